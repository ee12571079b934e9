package org.posthouse.cli;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.posthouse.cluster.Setting;

/// A [Setting] under its full name, with its value: a line of `settings list`.
record SettingValue(
        String name,
        String value,
        @JsonProperty("default") String standard,
        String type,
        String meaning,
        String applies) {

    /// @param prefix says whose it is
    SettingValue(String prefix, Setting setting, String value) {
        this(prefix + setting.name(), value, setting.standard(), setting.type(), setting.meaning(), setting.applies());
    }
}
