package org.posthouse.cli;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.posthouse.wire.Csv;

/// A table of users as people save it from a spreadsheet or another server: with commas, semicolons or tabs, in any
/// usual encoding, with a title above the row that names the columns, and with empty rows.
final class UserTable {
    /// The columns that are read; others may be there.
    enum Column {
        ADDRESS,
        PASSWORD,
        QUOTA,
        VIRTUAL_SERVER,
        PASSWORD_HASH,
        ENABLED,
        ALIASES,
        FORWARD,
        /// At an old server; only for `import imap`.
        OLD_LOGIN,
        /// Of an alias; only in Postfix's tables.
        TARGETS
    }

    private static final int LINES_NAMED = 10;

    private static final Map<String, Column> HEADINGS = Map.ofEntries(
            Map.entry("address", Column.ADDRESS),
            Map.entry("email", Column.ADDRESS),
            Map.entry("mail", Column.ADDRESS),
            Map.entry("emailaddress", Column.ADDRESS),
            Map.entry("mailaddress", Column.ADDRESS),
            Map.entry("user", Column.ADDRESS),
            Map.entry("username", Column.ADDRESS),
            Map.entry("login", Column.ADDRESS),
            Map.entry("mailbox", Column.ADDRESS),
            Map.entry("password", Column.PASSWORD),
            Map.entry("pass", Column.PASSWORD),
            Map.entry("initialpassword", Column.PASSWORD),
            Map.entry("quota", Column.QUOTA),
            Map.entry("quotabytes", Column.QUOTA),
            Map.entry("passwordhash", Column.PASSWORD_HASH),
            Map.entry("hash", Column.PASSWORD_HASH),
            Map.entry("quotakb", Column.QUOTA),
            Map.entry("quotamb", Column.QUOTA),
            Map.entry("quotagb", Column.QUOTA),
            Map.entry("enabled", Column.ENABLED),
            Map.entry("active", Column.ENABLED),
            Map.entry("aliases", Column.ALIASES),
            Map.entry("alias", Column.ALIASES),
            Map.entry("forward", Column.FORWARD),
            Map.entry("forwardto", Column.FORWARD),
            Map.entry("virtualserver", Column.VIRTUAL_SERVER),
            Map.entry("oldlogin", Column.OLD_LOGIN),
            Map.entry("server", Column.VIRTUAL_SERVER));

    /// One user.
    ///
    /// @param line on which the row begins, from 1
    /// @param error why the row cannot be read; `""` if it can
    record Row(int line, Map<Column, String> cells, String error) {
        static Row wrong(int line, String error) {
            return new Row(line, Map.of(), error);
        }

        boolean has(Column column) {
            return !cell(column).isEmpty();
        }

        String cell(Column column) {
            return cells.getOrDefault(column, "");
        }
    }

    /// @param warnings sentences about what is not read
    record Table(String format, List<Row> rows, List<String> warnings) {
        /// As `user add --from` reads it. Its scripts may have columns such as `Forward` that must stay without effect.
        Table basic() {
            Set<Column> read = EnumSet.of(Column.ADDRESS, Column.PASSWORD, Column.QUOTA, Column.VIRTUAL_SERVER);
            List<Row> fewer = new ArrayList<>();
            for (Row row : rows) {
                Map<Column, String> cells = new HashMap<>(row.cells);
                cells.keySet().retainAll(read);
                fewer.add(new Row(row.line, cells, row.error));
            }
            List<String> told = new ArrayList<>(warnings);
            if (!fewer.equals(rows)) {
                told.add("Only address, password, quota and virtual server are read; 'user import' reads more.");
            }
            return new Table(format, fewer, told);
        }
    }

    private record Line(int number, List<String> cells) {
        boolean blank() {
            return cells.stream().allMatch(String::isEmpty);
        }
    }

    private UserTable() {}

    /// Names the first few.
    static String lineNumbers(Collection<Integer> lines) {
        return (lines.size() == 1 ? "line " : "lines ")
                + lines.stream().limit(LINES_NAMED).map(String::valueOf).collect(Collectors.joining(", "))
                + (lines.size() > LINES_NAMED ? " and " + (lines.size() - LINES_NAMED) + " more" : "");
    }

    /// @throws IllegalArgumentException if it is no such table
    static Table parse(String text) {
        String why = "no row names the columns; above the users there must be one like 'address,password,quota', with"
                + " the address and at least one other";
        for (char separator : new char[] {',', ';', '\t', '|'}) {
            try {
                List<Line> lines = lines(text, separator);
                for (int i = 0; i < lines.size(); i++) {
                    Map<Column, Integer> columns = columns(lines.get(i));
                    if (columns.containsKey(Column.ADDRESS) && columns.size() > 1) {
                        return table(lines.subList(i, lines.size()), columns);
                    }
                }
            } catch (IllegalArgumentException e) {
                why = e.getMessage(); // perhaps only with this separator
            }
        }
        throw new IllegalArgumentException(why);
    }

    /// Headings count in any letter case, with or without what stands between words.
    private static String letters(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("\\P{L}", "");
    }

    private static Map<Column, Integer> columns(Line heading) {
        Map<Column, Integer> columns = new EnumMap<>(Column.class);
        for (int i = 0; i < heading.cells().size(); i++) {
            Column column = HEADINGS.get(letters(heading.cells().get(i)));
            if (column != null) {
                columns.putIfAbsent(column, i);
            }
        }
        return columns;
    }

    private static Table table(List<Line> lines, Map<Column, Integer> columns) {
        List<String> unread = new ArrayList<>();
        List<String> headings = lines.getFirst().cells();
        for (int i = 0; i < headings.size(); i++) {
            if (!columns.containsValue(i) && !headings.get(i).isEmpty()) {
                unread.add(headings.get(i));
            }
        }
        List<Row> rows = new ArrayList<>();
        for (Line line : lines.subList(1, lines.size())) {
            if (line.cells().stream().skip(headings.size()).anyMatch(cell -> !cell.isEmpty())) {
                rows.add(Row.wrong(line.number(), "more cells than headings; put a cell with the separator in quotes"));
            } else if (!line.blank() && !line.cells().equals(headings)) {
                Map<Column, String> cells = new EnumMap<>(Column.class);
                columns.forEach((column, at) -> {
                    if (at < line.cells().size() && !line.cells().get(at).isEmpty()) {
                        cells.put(
                                column,
                                value(column, headings.get(at), line.cells().get(at)));
                    }
                });
                rows.add(new Row(line.number(), cells, ""));
            }
        }
        return new Table(
                "CSV",
                rows,
                unread.isEmpty()
                        ? List.of()
                        : List.of("Columns that are not read: " + String.join(", ", unread) + "."));
    }

    private static String value(Column column, String heading, String cell) {
        if (column == Column.PASSWORD || column == Column.PASSWORD_HASH) {
            return cell;
        }
        String text = Csv.unguarded(cell).replace('\u00a0', ' ').strip();
        if (column == Column.QUOTA
                && text.matches("\\d([.,]\\d{1,15})?[Ee]\\+?\\d\\d?")) { // as Excel shows large numbers
            text = new BigDecimal(text.replace(',', '.')).stripTrailingZeros().toPlainString();
        }
        boolean unitInHeading = column == Column.QUOTA && text.matches("[\\d.,]+");
        return unitInHeading ? text + letters(heading).substring("quota".length()) : text;
    }

    /// RFC 4180, with any separator and any line end. Blanks around a cell count only within quotes.
    private static List<Line> lines(String text, char separator) {
        List<Line> lines = new ArrayList<>();
        List<String> cells = new ArrayList<>();
        int begun = 1;
        int number = 1;
        int at = 0;
        while (at <= text.length()) {
            StringBuilder quoted = new StringBuilder();
            int open = at;
            while (open < text.length() && text.charAt(open) == ' ') {
                open++;
            }
            boolean quotes = open < text.length() && text.charAt(open) == '"';
            if (quotes) {
                at = open + 1;
                while (at < text.length() && (text.charAt(at) != '"' || text.startsWith("\"\"", at))) {
                    number += text.charAt(at) == '\n' ? 1 : 0;
                    quoted.append(text.charAt(at));
                    at += text.charAt(at) == '"' ? 2 : 1;
                }
                if (at >= text.length()) {
                    throw new IllegalArgumentException(
                            "line " + begun + ": a quotation mark is opened and never closed");
                }
                at++;
            }
            int from = Math.min(at, text.length());
            while (at < text.length()
                    && text.charAt(at) != separator
                    && text.charAt(at) != '\n'
                    && text.charAt(at) != '\r') {
                at++;
            }
            String plain = text.substring(from, Math.min(Math.max(at, from), text.length()))
                    .strip();
            cells.add(quotes ? quoted + plain : plain);
            if (at >= text.length() || text.charAt(at) != separator) {
                lines.add(new Line(begun, List.copyOf(cells)));
                cells.clear();
                at += text.startsWith("\r\n", at) ? 1 : 0;
                number++;
                begun = number;
            }
            at++;
        }
        return lines;
    }
}
