package org.posthouse.nntp.commands;

import org.posthouse.mailstore.index.MessageRow;
import org.posthouse.mailstore.views.MailboxView;
import org.posthouse.nntp.Article;
import org.posthouse.nntp.ArticleRange;
import org.posthouse.nntp.Articles;
import org.posthouse.nntp.NewsArguments;
import org.posthouse.nntp.NewsRefusal;
import org.posthouse.nntp.NewsSession;
import org.posthouse.nntp.Selection;

/// NEXT and LAST (RFC 3977 sections 6.1.4 and 6.1.3).
final class NextCommand {
    private NextCommand() {}

    static void run(NewsSession session, NewsArguments in) {
        in.end();
        move(session, true);
    }

    static void last(NewsSession session, NewsArguments in) {
        in.end();
        move(session, false);
    }

    private static void move(NewsSession session, boolean forward) {
        Articles articles = Articles.selected(session);
        long current = session.selection().current();
        MailboxView view = session.store().view(articles.id());
        int at = forward ? ArticleRange.from(view, current + 1) : ArticleRange.from(view, current) - 1;
        if (at < 0 || at == view.size()) {
            throw forward ? new NewsRefusal(421, "No next article") : new NewsRefusal(422, "No previous article");
        }
        MessageRow row = session.store().message(articles.id(), view.uid(at)).orElseThrow(Selection::noCurrent);
        try (Article article = articles.open(row)) {
            session.out().line("223 " + row.uid() + " " + article.messageId());
        }
        session.selection().select(articles.folder(), row.uid());
    }
}
