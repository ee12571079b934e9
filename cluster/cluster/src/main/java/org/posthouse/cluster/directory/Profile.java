package org.posthouse.cluster.directory;

import com.fasterxml.jackson.annotation.JsonInclude;

/// What the directory tells colleagues about a user besides name and address. Texts are `""` for none.
///
/// @param hidden whether an operator has taken the user out of the directory
/// @param hiddenInLdap whether the user's LDAP entry has
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record Profile(String title, String phone, String mobile, boolean hidden, boolean hiddenInLdap) {
    public static final Profile NONE = new Profile("", "", "", false, false);

    /// Of each text. Profiles are part of the image.
    public static final int CHARACTERS_MAX = 64;

    public Profile {
        title = title == null ? "" : title;
        phone = phone == null ? "" : phone;
        mobile = mobile == null ? "" : mobile;
    }

    public Profile withHidden(boolean now) {
        return new Profile(title, phone, mobile, now, hiddenInLdap);
    }

    /// Whether colleagues can find the user.
    public boolean listed() {
        return !hidden && !hiddenInLdap;
    }

    /// Makes one line of a text, and truncates it.
    public static String clean(String text) {
        return DisplayNames.clean(text, CHARACTERS_MAX);
    }
}
