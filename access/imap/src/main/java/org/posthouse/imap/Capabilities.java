package org.posthouse.imap;

import java.util.Arrays;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.posthouse.login.AccessFile;

/// Which of this server's capabilities are not offered. Some clients switch on whatever they see and then cannot go on
/// with it; what is withdrawn is left out of CAPABILITY, and ENABLE does not know it.
///
/// @param withdrawn in upper case; `THREAD` stands for all `THREAD=...`
public record Capabilities(SortedSet<String> withdrawn) {
    /// Without UIDONLY: the sync servers behind Outlook enable it and go on by sequence numbers.
    public static final Capabilities DEFAULT = new Capabilities(new TreeSet<>(java.util.Set.of("UIDONLY")));

    /// Returns the default with the changes that `access.json` makes.
    public static Capabilities of(AccessFile file) {
        return DEFAULT.with(file.capabilities().orElse(""));
    }

    /// With some more offered, or, with `-` before the name, withdrawn.
    ///
    /// @param words `UIDONLY -NOTIFY`
    public Capabilities with(String words) {
        SortedSet<String> changed = new TreeSet<>(withdrawn);
        for (String word : words.strip().split(" +")) {
            String name = word.toUpperCase(Locale.ROOT);
            if (name.startsWith("-")) {
                changed.add(name.substring(1));
            } else {
                changed.remove(name);
            }
        }
        return new Capabilities(changed);
    }

    public boolean offers(String capability) {
        String name = capability.toUpperCase(Locale.ROOT);
        int value = name.indexOf('=');
        return !withdrawn.contains(name) && (value < 0 || !withdrawn.contains(name.substring(0, value)));
    }

    /// Those of a list that are offered.
    public String of(String list) {
        return Arrays.stream(list.split(" ")).filter(this::offers).collect(Collectors.joining(" "));
    }
}
