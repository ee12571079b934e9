package org.posthouse.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.posthouse.admin.Permission;
import picocli.CommandLine.ParseResult;

/// The classification of all commands, from `operations.txt`, which explains its marks.
final class OperationTable {
    static final List<Row> ROWS = read();

    private OperationTable() {}

    enum Mode {
        READ,
        CHANGE,
        /// Not in the API.
        LOCAL
    }

    /// @param marks for a local command, the words of the reason
    record Row(String command, Mode mode, Permission permission, List<String> marks) {
        /// The first word of the command.
        String group() {
            return command.split(" ")[0];
        }

        boolean has(String mark) {
            return marks.contains(mark);
        }

        /// The arguments with a mark: `a` and `b` for `upload=a,b`.
        List<String> arguments(String mark) {
            return marks.stream()
                    .filter(each -> each.startsWith(mark + "="))
                    .flatMap(each -> Stream.of(each.substring(mark.length() + 1).split(",")))
                    .toList();
        }
    }

    /// The words of the command that was given: `user add`.
    static String name(ParseResult parsed) {
        return parsed.asCommandLineList()
                .getLast()
                .getCommandSpec()
                .qualifiedName()
                .replaceFirst("^\\S+ ?", "");
    }

    /// @param command its words: `user add`
    static Optional<Row> find(String command) {
        return ROWS.stream().filter(row -> row.command.equals(command)).findFirst();
    }

    private static List<Row> read() {
        Pattern columns = Pattern.compile(" {2,}");
        Pattern words = Pattern.compile(" +");
        try (InputStream in = OperationTable.class.getResourceAsStream("operations.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> columns.split(line, 4))
                    .map(cells -> new Row(
                            cells[0],
                            Mode.valueOf(cells[1].toUpperCase(Locale.ROOT)),
                            Permission.valueOf(cells[2]),
                            cells.length > 3 ? List.of(words.split(cells[3])) : List.of()))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
