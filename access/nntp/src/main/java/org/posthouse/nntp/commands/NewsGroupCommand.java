package org.posthouse.nntp.commands;

import java.io.IOException;
import org.posthouse.nntp.ArticleRange;
import org.posthouse.nntp.Articles;
import org.posthouse.nntp.NewsArguments;
import org.posthouse.nntp.NewsArguments.Range;
import org.posthouse.nntp.NewsSession;
import org.posthouse.nntp.Newsgroup;
import org.posthouse.nntp.Newsgroup.WaterMarks;
import org.posthouse.nntp.Newsgroups;

/// GROUP and LISTGROUP (RFC 3977 sections 6.1.1 and 6.1.2).
final class NewsGroupCommand {
    private NewsGroupCommand() {}

    static void run(NewsSession session, NewsArguments in) {
        String name = in.word();
        in.end();
        Newsgroup group = new Newsgroups(session).named(name);
        session.out().line(select(session, group, WaterMarks.of(session.store().view(group.id()))));
    }

    static void list(NewsSession session, NewsArguments in) throws IOException {
        String name = in.more() ? in.word() : "";
        Range range = in.more() ? in.range() : Range.ALL;
        in.end();
        // A reply that has begun has selected its group, whatever the name stands for by now.
        Newsgroup group = name.isEmpty() || session.out().begun()
                ? session.selection().group(session)
                : new Newsgroups(session).named(name);
        ArticleRange all = ArticleRange.of(session, Articles.of(session, group), range);
        all.reply(select(session, group, WaterMarks.of(all.view())), slice -> {
            for (int at = slice.from(); at < slice.to(); at++) {
                session.out().number(slice.view().uid(at)).endLine();
            }
        });
    }

    private static String select(NewsSession session, Newsgroup group, WaterMarks marks) {
        session.selection().select(group.folder(), marks.count() == 0 ? 0 : marks.low());
        return "211 " + marks.count() + " " + marks.low() + " " + marks.high() + " " + group.name();
    }
}
