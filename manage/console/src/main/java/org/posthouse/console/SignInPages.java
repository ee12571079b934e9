package org.posthouse.console;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.posthouse.http.HttpServer;
import org.posthouse.http.SignIn;
import org.posthouse.http.WebmailSignIn;

/// Signing in and out. With the field `mail`, which a visitor of `/` brings, a user without a role goes on to webmail.
record SignInPages(SignIn signIn, WebmailSignIn webmail) {
    void register(PageRoutes routes) {
        routes.get("/sign-in", this::form);
        routes.post("/sign-in", this::password);
        routes.get("/sign-in/code", visit -> visit.show("signInCode", Map.of("mail", forMail(visit))));
        routes.post("/sign-in/code", this::code);
        // Only the button uses a link up: terminals and chat programs fetch links for previews.
        routes.get("/sign-in/link", visit -> visit.show("signInLink", Map.of("key", visit.field("key"))));
        routes.post("/sign-in/link", visit -> {
            SessionCookie.set(visit, signIn.withLink(visit.field("key"), HttpServer.client(visit.request())));
            visit.redirect("/");
        });
        routes.post("/sign-out", visit -> {
            signIn.signOut(SessionCookie.secret(visit.request()));
            SessionCookie.set(visit, "");
            visit.redirect("/sign-in", "You are signed out.");
        });
    }

    private static boolean forMail(Visit visit) {
        return !visit.field("mail").isEmpty();
    }

    private void form(Visit visit) {
        String mailSession =
                visit.request().headers().cookies().first(WebmailSignIn.COOKIE).orElse("");
        if (forMail(visit) && webmail.onlyReadsMail(mailSession)) {
            visit.redirect("/mail/");
        } else {
            visit.show("signIn", Map.of("mail", forMail(visit)));
        }
    }

    private void password(Visit visit) throws IOException {
        SignIn.Begun begun = signIn.withPassword(
                visit.field("address"), visit.secret("password"), HttpServer.client(visit.request()));
        if (begun.needsCode()) {
            SessionCookie.set(visit, begun.secret());
            visit.redirect(forMail(visit) ? "/sign-in/code?mail=1" : "/sign-in/code");
        } else {
            enter(visit, begun.secret());
        }
    }

    private void code(Visit visit) throws IOException {
        Optional<String> session = signIn.withCode(
                SessionCookie.secret(visit.request()), visit.field("code"), HttpServer.client(visit.request()));
        if (session.isEmpty()) {
            visit.redirect(forMail(visit) ? "/sign-in?mail=1" : "/sign-in", "That took too long. Please begin again.");
            return;
        }
        enter(visit, session.get());
    }

    private void enter(Visit visit, String secret) throws IOException {
        Optional<String> mailSession = forMail(visit)
                ? webmail.insteadOfConsole(secret, WebmailSignIn.Browser.of(visit.request(), false))
                : Optional.empty();
        mailSession.ifPresent(opened -> SessionCookie.set(visit, WebmailSignIn.COOKIE, opened));
        SessionCookie.set(visit, mailSession.isPresent() ? "" : secret);
        visit.redirect(mailSession.isPresent() ? "/mail/" : "/");
    }
}
