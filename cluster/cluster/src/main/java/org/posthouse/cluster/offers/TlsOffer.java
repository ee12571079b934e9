package org.posthouse.cluster.offers;

import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.MailSettings;

/// The value of [MailSettings#TLS_PROFILE], as nodes tell it to front ends.
///
/// @param version of the image that says so
public record TlsOffer(long version, String profile) {
    /// Begins its line on the stream of routes, and asks for it in the opening. No virtual server has such a name.
    public static final String WORD = "tls.offer";

    public static TlsOffer of(ClusterImage image) {
        return new TlsOffer(image.version(), image.settings().get(MailSettings.TLS_PROFILE));
    }

    /// Without a line end.
    public String line() {
        return WORD + " " + version + " " + profile;
    }

    /// @throws IllegalArgumentException if it is no such line
    public static TlsOffer parse(String line) {
        String[] words = line.split(" ", -1);
        if (words.length < 3) {
            throw new IllegalArgumentException("invalid TLS profile: " + line);
        }
        return new TlsOffer(Long.parseLong(words[1]), words[2]);
    }
}
