package org.posthouse.operations.store;

import static org.posthouse.admin.Operation.Kind.PLAIN;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.posthouse.cluster.ByteSize;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.compliance.MailQuery;
import org.posthouse.compliance.UserSet;
import org.posthouse.http.DeniedException;
import org.posthouse.operations.Arg;
import org.posthouse.operations.Invocation;
import org.posthouse.operations.client.Accounts;
import org.posthouse.operations.client.Failures.UsageException;
import org.posthouse.services.text.Since;

/// Whose mail `mail search` and `mail remove` look at, and for what.
record MailSelection(
        @Arg(value = "USER", count = "0..*", help = "Removed users too, while their mail is kept.")
        List<String> names,

        @Arg(value = "--domain DOMAIN", help = "All users of this domain.")
        List<String> domains,

        @Arg(value = "--all-users", help = "All users.") boolean everybody,

        @Arg(value = "--folder NAME", kind = PLAIN, help = "Only in this folder and those below it.")
        Optional<String> folder,

        @Arg(value = "--from TEXT", help = "From this address or @DOMAIN; or with this text in From.")
        Optional<String> from,

        @Arg(value = "--to TEXT", help = "The same for To, Cc or Bcc.")
        Optional<String> to,

        @Arg(value = "--subject TEXT", help = "With this in the subject.")
        Optional<String> subject,

        @Arg(value = "--message-id ID", help = "With this Message-ID.")
        Optional<String> messageId,

        @Arg(value = "--header NAME:TEXT", help = "With this in a header field.")
        List<String> headers,

        @Arg(value = "--text TEXT", help = "With this in the header, the text or an attachment's name.")
        List<String> texts,

        @Arg(value = "--since TIME", parser = Since.class, help = "Received since: " + Since.FORM + ".")
        Optional<Long> since,

        @Arg(value = "--before TIME", parser = Since.class, help = "Received before then.")
        Optional<Long> before,

        @Arg(value = "--larger SIZE", help = "Of at least this size, such as 10M.")
        Optional<ByteSize> larger,

        @Arg(value = "--id ID", split = ",", help = "Only these messages of one user, as listed.")
        List<String> ids) {
    private static final int CONDITIONS_MAX = 20;

    /// Users who may do more than the caller are refused if named, and otherwise left out.
    UserSet users(Invocation call, ComplianceClient client) throws IOException {
        if (names.isEmpty() && domains.isEmpty() && !everybody) {
            throw new UsageException("say whose mail: users, --domain or --all-users");
        }
        if (!ids.isEmpty() && (names.size() != 1 || !domains.isEmpty() || everybody)) {
            throw new UsageException("--id needs exactly one user");
        }
        Set<String> scopes = new HashSet<>(everybody ? client.everybody() : Set.of());
        for (String name : names) {
            scopes.add(user(call, client, name).storedAs());
        }
        for (String domain : domains) {
            scopes.add(client.domain(domain));
        }
        Set<String> except = new HashSet<>();
        for (User user :
                new UserSet(scopes, Set.of()).users(client.image(), true).toList()) {
            try {
                call.control().requireAccount(user.address());
            } catch (DeniedException _) {
                except.add(user.storedAs());
            }
        }
        return new UserSet(scopes, except);
    }

    static User user(Invocation call, ComplianceClient client, String name) throws IOException {
        User user = Accounts.userOrRemoved(client.image(), name);
        call.control().requireAccount(user.address());
        return user;
    }

    MailQuery query() {
        if (headers.size() + texts.size() > CONDITIONS_MAX) {
            throw new UsageException("--header and --text are limited to " + CONDITIONS_MAX + " together");
        }
        List<MailQuery.Field> fields = new ArrayList<>();
        from.ifPresent(text -> fields.add(field(text, "From")));
        to.ifPresent(text -> fields.add(field(text, "To", "Cc", "Bcc")));
        subject.ifPresent(text -> fields.add(field(text, "Subject")));
        messageId.ifPresent(id -> fields.add(field("<" + given(id).replaceAll("^<|>$", "") + ">", "Message-ID")));
        for (String header : headers) {
            String[] parts = header.split(":", 2);
            if (parts.length < 2) {
                throw new UsageException("--header takes NAME:TEXT, such as List-Id:news.example");
            }
            fields.add(field(parts[1], given(parts[0])));
        }
        return new MailQuery(
                folder.map(name -> given(name.replaceAll("^[/\\\\]|/$", ""))).orElse(""),
                fields,
                texts.stream().map(MailSelection::given).toList(),
                since.orElse(Long.MIN_VALUE),
                before.orElse(Long.MAX_VALUE),
                larger.map(ByteSize::bytes).orElse(0L),
                Set.copyOf(ids));
    }

    private static MailQuery.Field field(String text, String... names) {
        return new MailQuery.Field(List.of(names), given(text));
    }

    /// An unset shell variable must not select all mail.
    private static String given(String text) {
        if (text.isBlank()) {
            throw new UsageException("a condition is empty, and would match all mail");
        }
        return text.strip();
    }
}
