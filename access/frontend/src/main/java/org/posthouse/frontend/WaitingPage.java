package org.posthouse.frontend;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a browser shows while no node serves its page. It needs no other file, and loads the page again by itself.
final class WaitingPage {
    static final String POLICY = "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'";
    static final int AGAIN_SECONDS = 5;

    private static final Map<String, Wording> WORDS = Map.of(
            "en", new Wording("The mail server is not answering", "This page will try again by itself."),
            "de", new Wording("Der Mailserver antwortet nicht", "Diese Seite versucht es von selbst erneut."),
            "fr", new Wording("Le serveur de messagerie ne répond pas", "Cette page réessaiera automatiquement."));

    private record Wording(String title, String text) {}

    private WaitingPage() {}

    /// Returns the page in ASCII.
    ///
    /// @param accepted the value of Accept-Language, which browsers write in order of preference
    static String html(String accepted) {
        String language = Stream.of(accepted.split(","))
                .map(each -> each.strip().split("[-;]", 2)[0])
                .filter(WORDS::containsKey)
                .findFirst()
                .orElse("en");
        Wording words = WORDS.get(language);
        String page = """
                <!doctype html>
                <html lang="%s">
                <meta name="viewport" content="width=device-width, initial-scale=1">
                <title>%s</title>
                <style>
                html { color-scheme: light dark; font: 1rem/1.45 system-ui, sans-serif; text-align: center;
                  background: light-dark(#f7f6f2, #13171c); color: light-dark(#1e2730, #e4e8ec) }
                main { padding: 30vh 1rem 0 }
                h1 { font-size: 1.35rem; font-weight: 600 }
                </style>
                <main><h1>%s</h1><p>%s</p></main>
                </html>
                """.formatted(language, words.title, words.title, words.text);
        return page.codePoints()
                .mapToObj(c -> c < 128 ? Character.toString(c) : "&#" + c + ";")
                .collect(Collectors.joining());
    }
}
