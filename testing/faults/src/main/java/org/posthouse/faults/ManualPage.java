package org.posthouse.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A Markdown page of the manual, with its commands, links and headings.
public record ManualPage(Path file, String text) {
    static final Path ROOT = Path.of(System.getProperty("posthouse.root")).normalize();

    /// A fenced block (language, content), or a span.
    private static final Pattern CODE = Pattern.compile("(?s)```(\\w*)\n(.*?)```|`([^`]+)`");

    /// The program where a shell would run it, and its arguments up to a comment or an operator.
    private static final Pattern COMMAND = Pattern.compile("(?:^|[$#|;&(]|\\bexec(?: \\S+)*?) *(?:sudo (?:-u \\S+ )?)?"
            + "(?:\\w+=\\S+ )*(?:\\S*/)?posthouse +((?:'[^']*'|\"[^\"]*\"|[^#|;&<>)])+)");

    private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\"[^\"]*\"|\\S)+");
    private static final Pattern LINK = Pattern.compile("]\\((?!\\w+:)([^)]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");

    static ManualPage read(Path file) throws IOException {
        return new ManualPage(file, Files.readString(file));
    }

    /// A page in `docs`, by its name without the extension.
    public static ManualPage named(String name) throws IOException {
        return read(ROOT.resolve("docs/" + name + ".md"));
    }

    static List<ManualPage> all() throws IOException {
        List<ManualPage> pages = new ArrayList<>();
        try (Stream<Path> top = Files.list(ROOT);
                Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
            for (Path file : Stream.concat(top, docs).sorted().toList()) {
                if (file.toString().endsWith(".md")) {
                    pages.add(read(file));
                }
            }
        }
        return pages;
    }

    /// The lines of all fenced blocks in this language; `""` for those without one.
    List<String> blockLines(String language) {
        return CODE.matcher(text)
                .results()
                .filter(code -> language.equals(code.group(1)))
                .flatMap(code -> code.group(2).lines())
                .toList();
    }

    /// The arguments of each `posthouse` command, in reading order.
    public List<List<String>> commands() {
        return CODE.matcher(text)
                .results()
                .map(code -> code.group(3) == null
                        ? code.group(2).replace("\\\n", " ")
                        : code.group(3).replace('\n', ' '))
                .flatMap(String::lines)
                .flatMap(line -> COMMAND.matcher(line).results())
                .map(command -> words(command.group(1)))
                .filter(words -> !words.isEmpty())
                .toList();
    }

    /// Splits a line at the blanks outside quotes.
    public static List<String> words(String line) {
        return WORD.matcher(line)
                .results()
                .map(word -> word.group().replaceAll("['\"]", ""))
                .toList();
    }

    /// The targets of relative links.
    List<String> links() {
        return LINK.matcher(prose()).results().map(link -> link.group(1)).toList();
    }

    List<String> anchors() {
        return HEADING.matcher(prose())
                .results()
                .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
                .map(title -> title.replaceAll("[^\\w -]", "").replace(' ', '-'))
                .toList();
    }

    private String prose() {
        return text.replaceAll("(?s)```.*?```", "");
    }
}
