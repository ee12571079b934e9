package org.posthouse.nntp;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.posthouse.folders.PublicFolders;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.MessageRow;
import org.posthouse.mailstore.StoreException;
import org.posthouse.nntp.NewsArguments.Range;

/// The articles of one newsgroup, as readers are shown them: with Xref.
record Articles(NewsSession session, Newsgroup group) {
    /// Takes one after the other.
    interface Reader {
        void read(Article article) throws IOException;
    }

    /// Where an article is.
    record Found(Articles in, long number) {}

    /// Those of the selected group.
    static Articles selected(NewsSession session) {
        return new Articles(session, session.selection().group(session));
    }

    /// A copy that the user may read.
    ///
    /// @throws NewsRefusal if there is none
    static Found find(NewsSession session, String messageId) {
        Newsgroups groups = new Newsgroups(session);
        return session.server().intake().history().find(messageId).stream()
                .flatMap(copy -> groups.byId(copy.mailboxId()).stream()
                        .map(group -> new Found(new Articles(session, group), copy.uid())))
                .findFirst()
                .orElseThrow(Articles::unknownId);
    }

    static NewsRefusal unknownId() {
        return new NewsRefusal(430, "No article has that message-id");
    }

    MailStore store() {
        return session.store();
    }

    /// Empty if it is not there.
    Optional<MessageRow> row(long number) {
        return number > Range.NUMBER_MAX
                ? Optional.empty()
                : store().message(group.id(), number).filter(row -> row.expungedModSeq() == 0);
    }

    Article open(MessageRow row) {
        return open(store().bodies().open(row.bodyId()), row);
    }

    /// In the order of their numbers; one that goes meanwhile is left out.
    void read(UidSet numbers, Reader reader) throws IOException {
        List<MessageRow> rows = store().messages(group.id(), numbers);
        LongFunction<MailStore.Body> bodies = store().bodies()
                .opener(rows.stream().mapToLong(MessageRow::bodyId).toArray());
        for (MessageRow row : rows) {
            try (Article article = open(bodies.apply(row.bodyId()), row)) {
                reader.read(article);
            } catch (StoreException e) {
                if (e.kind() != StoreException.Kind.GONE) {
                    throw e;
                }
            }
        }
    }

    private Article open(MailStore.Body body, MessageRow row) {
        return Article.of(body, session.server().pathName(), group.name(), row, this::xref);
    }

    /// By it a reader marks a crosspost as read in its other groups (RFC 5536 section 3.2.14).
    private String xref(Article article) {
        String own = group.name() + ":" + article.row().uid();
        if (article.newsgroups().size() == 1) {
            return session.server().pathName() + " " + own;
        }
        PublicFolders folders = new PublicFolders(store());
        List<ArticleHistory.Place> copies = session.server().intake().history().find(article.messageId());
        StringBuilder xref = new StringBuilder(session.server().pathName());
        for (String name : article.newsgroups().stream().distinct().toList()) {
            if (name.equals(group.name())) {
                xref.append(' ').append(own);
            } else {
                folders.byNewsgroup(name)
                        .flatMap(folder -> copies.stream()
                                .filter(copy -> copy.mailboxId() == folder.id())
                                .findFirst())
                        .ifPresent(copy -> xref.append(" " + name + ":" + copy.uid()));
            }
        }
        return xref.toString();
    }
}
