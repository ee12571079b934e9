package org.posthouse.operations.disclosure;

import static org.posthouse.admin.Permission.SEARCH_MAIL;
import static org.posthouse.admin.Restriction.USER_MAIL;
import static org.posthouse.operations.Arg.Mark.DOWNLOAD;
import static org.posthouse.operations.Op.Trait.REPORT;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.posthouse.formats.LogText;
import org.posthouse.operations.Arg;
import org.posthouse.operations.Invocation;
import org.posthouse.operations.Op;
import org.posthouse.operations.OperationRequest;
import org.posthouse.operations.Topic;
import org.posthouse.services.text.TextTable;

@Topic(name = "access-request", restricted = USER_MAIL)
public final class AccessRequestOperations {
    private AccessRequestOperations() {}

    public record Count(String kind, long count) {}

    /// @param user the address of the person's account; `""` for an outsider
    /// @param addresses all that were looked for
    /// @param bytes of the messages, events and contacts, uncompressed
    /// @param gaps what could not be searched
    public record Found(String user, List<String> addresses, List<Count> counts, long bytes, List<String> gaps) {
        @Override
        public String toString() {
            TextTable table = new TextTable("FOUND", "KIND");
            counts.forEach(each -> table.row(each.count, each.kind));
            return "Addresses: " + String.join(", ", addresses) + "\nAccount:   " + (user.isEmpty() ? "none" : user)
                    + "\n\n" + table + "\n"
                    + (gaps.isEmpty()
                            ? ""
                            : gaps.stream()
                                    .map(LogText::plain)
                                    .collect(Collectors.joining("\n- ", "INCOMPLETE:\n- ", "\n\n")));
        }
    }

    @Op(
            name = "access-request",
            needs = SEARCH_MAIL,
            is = REPORT,
            help = "Find all that concerns an address: mail, events, contacts, traces, logins and audit entries."
                    + " Without --save, only count it.",
            footer = {"Exit status:", "  0   all was searched", "  1   something could not be searched"})
    public record Find(
            @Arg(value = "ADDRESS", help = "A user's, with all aliases and former addresses, or an outsider's.")
            String address,

            @Arg(value = "--save FILE", is = DOWNLOAD, help = "Write it all to a new zip file, with a list.")
            Optional<Path> file)
            implements OperationRequest<Found> {
        @Override
        public Found run(Invocation call) throws IOException {
            Person person = Person.of(call, address);
            try (Dossier dossier = new Dossier(file, call.caller().isPresent())) {
                new Disclosure(call, person, dossier).search();
                return dossier.complete(person, call.caller());
            }
        }

        @Override
        public Object text(Found found) {
            return found + file.map(path -> "Saved to " + path + ".").orElse("Add --save FILE to export it.");
        }

        @Override
        public int exitStatus(Found found) {
            return found.gaps.isEmpty() ? 0 : 1;
        }
    }
}
