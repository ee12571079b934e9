package org.posthouse.console;

import java.util.Map;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.http.HttpServer;
import org.posthouse.http.PasswordLink;
import org.posthouse.http.PasswordResets;
import org.posthouse.http.SecondAddress;

/// The pages for people who have no password, or have forgotten it. Only a form uses a link up: scanners and chat
/// programs fetch links too.
record PasswordLinkPages(PasswordResets resets) {
    private static final String SIGN_IN = "/sign-in?mail=1";

    void register(PageRoutes routes) {
        routes.get("/sign-in/forgot", visit -> visit.show("signInForgot", Map.of()));
        routes.post("/sign-in/forgot", visit -> {
            resets.request(visit.field("address"), HttpServer.client(visit.request()));
            visit.redirect(SIGN_IN, "If that account has a confirmed second address, a link is on its way there.");
        });
        routes.get(PasswordLink.PATH, visit -> show(visit, "signInPassword", resets.resetting(visit.field("key"))));
        routes.post(PasswordLink.PATH, visit -> {
            resets.setPassword(visit.field("key"), AccountPages.newPassword(visit), HttpServer.client(visit.request()));
            visit.redirect(SIGN_IN, "Your password is set. Sign in with it.");
        });
        routes.get(SecondAddress.PATH, visit -> show(visit, "signInAddress", resets.confirming(visit.field("key"))));
        routes.post(SecondAddress.PATH, visit -> {
            resets.confirm(visit.field("key"), HttpServer.client(visit.request()));
            visit.redirect("/account", "Your second address is confirmed.");
        });
    }

    private static void show(Visit visit, String template, User user) {
        visit.show(template, Map.of("key", visit.field("key"), "address", user.address()));
    }
}
