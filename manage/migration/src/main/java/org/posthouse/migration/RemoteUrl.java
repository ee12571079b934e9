package org.posthouse.migration;

import java.io.IOException;
import java.net.IDN;
import java.net.URL;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Where an old server is: `imaps://HOST[:PORT]`, `imap://` for STARTTLS, and the same for POP3; `sieve://`.
public record RemoteUrl(String protocol, boolean implicitTls, String host, int port) {
    static final int SIEVE_PORT = 4190;
    private static final Pattern URL =
            Pattern.compile("(?:(imap|pop3|sieve)(s?)://)?(?:\\[([0-9a-f:.]+)]|([^\\s:/@]+?)\\.?)(?::(\\d{1,5}))?/?");

    /// @param protocol `imap`, `pop3` or `sieve`
    /// @throws IOException if the text is no such URL
    public static RemoteUrl parse(String protocol, String text) throws IOException {
        Matcher url = URL.matcher(text.strip().toLowerCase(Locale.ROOT));
        boolean sieve = protocol.equals("sieve"); // which has only STARTTLS
        String form =
                "the server URL must be " + protocol + (sieve ? "" : "s") + "://HOST or " + protocol + "://HOST:PORT";
        if (!url.matches()
                || (url.group(1) != null && !url.group(1).equals(protocol))
                || (sieve && "s".equals(url.group(2)))) {
            throw new IOException(form);
        }
        int plainPort = sieve ? SIEVE_PORT : protocol.equals("imap") ? 143 : 110;
        int tlsPort = protocol.equals("imap") ? 993 : 995;
        boolean tls = url.group(1) == null
                ? !sieve && !Integer.toString(plainPort).equals(url.group(5))
                : !url.group(2).isEmpty();
        int port = url.group(5) != null ? Integer.parseInt(url.group(5)) : tls ? tlsPort : plainPort;
        if (port < 1 || port > 65_535) {
            throw new IOException(form);
        }
        try {
            return new RemoteUrl(protocol, tls, url.group(3) != null ? url.group(3) : IDN.toASCII(url.group(4)), port);
        } catch (IllegalArgumentException e) {
            throw new IOException(form, e);
        }
    }

    @Override
    public String toString() {
        return protocol + (implicitTls ? "s" : "") + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":"
                + port;
    }
}
