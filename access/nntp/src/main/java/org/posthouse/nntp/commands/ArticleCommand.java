package org.posthouse.nntp.commands;

import java.io.IOException;
import org.posthouse.folders.PublicFolder;
import org.posthouse.mailstore.index.MessageRow;
import org.posthouse.nntp.Article;
import org.posthouse.nntp.Articles;
import org.posthouse.nntp.NewsArguments;
import org.posthouse.nntp.NewsRefusal;
import org.posthouse.nntp.NewsReplies;
import org.posthouse.nntp.NewsSession;
import org.posthouse.nntp.Newsgroup;
import org.posthouse.nntp.Newsgroups;
import org.posthouse.nntp.Selection;

/// ARTICLE, HEAD, BODY and STAT (RFC 3977 section 6.2). The place is the mailbox, the article's number, and how far
/// its body is sent.
enum ArticleCommand {
    ARTICLE(220),
    HEAD(221),
    BODY(222),
    STAT(223);

    private final int code;

    ArticleCommand(int code) {
        this.code = code;
    }

    void run(NewsSession session, NewsArguments in) throws IOException {
        if (session.out().begun()) {
            goOn(session);
        } else if (in.atMessageId()) {
            String id = in.messageId();
            in.end();
            Articles.Found found = Articles.find(session, id);
            try (Article article =
                    found.in().open(found.in().row(found.number()).orElseThrow(Articles::unknownId))) {
                reply(session.out(), found.in(), 0, article);
            }
        } else {
            byNumber(session, in);
        }
    }

    private void byNumber(NewsSession session, NewsArguments in) throws IOException {
        boolean named = in.more();
        long number = named ? in.number() : 0;
        in.end();
        Articles articles = Articles.selected(session);
        MessageRow row = session.ahead()
                .row(articles, named ? number : session.selection().current())
                .orElseThrow(() -> named ? new NewsRefusal(423, "No article has that number") : Selection.noCurrent());
        try (Article article = session.ahead().open(articles, row)) {
            session.selection().select(articles.folder(), row.uid());
            reply(session.out(), articles, row.uid(), article);
        }
    }

    private void reply(NewsReplies out, Articles in, long number, Article article) throws IOException {
        out.line(code + " " + number + " " + article.messageId());
        switch (this) {
            case ARTICLE -> {
                article.writeHead(out);
                out.endLine();
                body(out, in.folder(), article, 0);
            }
            case HEAD -> {
                article.writeHead(out);
                out.end();
            }
            case BODY -> body(out, in.folder(), article, 0);
            case STAT -> {}
        }
    }

    private static void body(NewsReplies out, PublicFolder group, Article article, long from) throws IOException {
        MessageRow row = article.row();
        article.writeBody(
                out, from, offset -> out.reached(() -> group.mailbox().number() + " " + row.uid() + " " + offset));
        out.end();
    }

    /// Also with an article that was removed meanwhile: the store keeps it for a while.
    private static void goOn(NewsSession session) throws IOException {
        String[] place = session.out().place().split(" ", 3);
        Newsgroup group =
                new Newsgroups(session).byNumber(Long.parseLong(place[0])).orElseThrow(Articles::unknownId);
        MessageRow row =
                session.store().message(group.id(), Long.parseLong(place[1])).orElseThrow(Articles::unknownId);
        try (Article article = Articles.of(session, group).open(row)) {
            body(session.out(), group.folder(), article, Long.parseLong(place[2]));
        }
    }
}
