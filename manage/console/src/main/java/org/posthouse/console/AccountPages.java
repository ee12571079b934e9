package org.posthouse.console;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.posthouse.admin.Access;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.http.Account;
import org.posthouse.http.ClientSettings;
import org.posthouse.http.OwnDevices;
import org.posthouse.http.Problem;
import org.posthouse.http.QrPicture;
import org.posthouse.http.SecondFactors;
import org.posthouse.http.ThunderbirdAddOn;
import org.posthouse.http.Totp;
import org.posthouse.http.WebSession;
import org.posthouse.languages.Phrase;

/// People's own pages.
record AccountPages(PageRoutes routes, Access access) {
    private static final String HOME = "/account";

    private interface Page {
        void serve(Visit visit, Account account) throws IOException;
    }

    void register() {
        routes.get(HOME, own(this::security));
        routes.post(HOME + "/password", own(AccountPages::password));
        routes.get(HOME + "/second-factor", own((visit, account) -> {
            Totp key = Totp.draw();
            visit.show(
                    "accountFactor",
                    Map.of(
                            "key",
                            key.secret(),
                            "qr",
                            QrPicture.of(key.uri(account.user().address()))));
        }));
        routes.post(HOME + "/second-factor", own(AccountPages::enrol));
        routes.post(HOME + "/second-factor/remove", own((visit, account) -> {
            account.removeSecondFactor(visit.secret("password"), visit.field("code"));
            visit.redirect(
                    HOME,
                    SecondFactors.has(access.web().image(), account.user())
                            ? visit.text("factor.appIsOff")
                            : visit.text("factor.isOff"));
        }));
        routes.post(
                HOME + "/app-passwords",
                own((visit, account) -> AccessPages.showOnce(
                        visit,
                        visit.text("apps.yours"),
                        visit.text("apps.enter"),
                        List.of(account.addAppPassword(
                                visit.secret("password"), visit.field("name"), AppPasswordRow.ticked(visit))),
                        HOME)));
        routes.post(HOME + "/app-passwords/revoke", own((visit, account) -> {
            SessionCookie.set(visit, account.revokeAppPassword(visit.field("name")));
            visit.redirect(HOME, visit.text("apps.revoked"));
        }));
        routes.post(HOME + "/sessions/end", own((visit, account) -> {
            account.endSession(visit.field("id"));
            visit.redirect(HOME, visit.text("sessions.ended"));
        }));
        OwnDevices.ACTIONS.forEach(action -> routes.post(HOME + "/devices/" + action, own((visit, account) -> {
            account.devices().change(action, visit.field("id"));
            visit.redirect(HOME, visit.text("devices.changed"));
        })));
        registerPasskeys();
        registerRecovery();
        registerMail();
    }

    private void registerPasskeys() {
        routes.post(
                HOME + "/passkeys/options",
                own((visit, account) -> visit.send(
                        "application/json",
                        account.passkeys()
                                .options(visit.origin(), visit.secret("password"), visit.field("name"))
                                .toString())));
        routes.post(
                HOME + "/passkeys",
                own((visit, account) -> account.passkeys()
                        .add(visit.origin(), visit.field("name"), visit.field("answer"))
                        .ifPresentOrElse(
                                first -> enrolled(visit, first),
                                () -> visit.redirect(HOME, visit.text("passkeys.added")))));
        routes.post(HOME + "/passkeys/revoke", own((visit, account) -> {
            SessionCookie.set(visit, account.passkeys().revoke(visit.secret("password"), visit.field("name")));
            visit.redirect(HOME, visit.text("passkeys.revoked"));
        }));
    }

    private void registerRecovery() {
        routes.post(
                HOME + "/recovery-codes",
                own((visit, account) -> AccessPages.showOnce(
                        visit,
                        visit.text("recovery"),
                        visit.text("recovery.replaced"),
                        account.newRecoveryCodes(visit.secret("password")),
                        HOME)));
        routes.post(
                HOME + "/second-address",
                own((visit, account) -> visit.redirect(
                        HOME,
                        account.setSecondAddress(visit.secret("password"), visit.field("address"))
                                ? visit.text("second.isConfirmed")
                                : visit.text("second.sent"))));
        routes.post(HOME + "/second-address/remove", own((visit, account) -> {
            account.removeSecondAddress();
            visit.redirect(HOME, visit.text("second.removed"));
        }));
    }

    /// The inbox may be typed as the page shows it, in the user's language.
    private static ObjectNode deletedFilter(Visit visit, String... fields) {
        String inbox = "(?iu)^" + Pattern.quote(visit.text("deleted.inbox")) + "(?=/|$)";
        String folder = visit.field("folder").replaceFirst(inbox, "INBOX");
        return folder.isEmpty()
                ? visit.arguments(fields)
                : visit.arguments(fields).put("folder", folder);
    }

    private void registerMail() {
        routes.get("/my/programs", own(this::programs));
        routes.get("/my/programs/thunderbird.xpi", own(this::addOn));
        routes.get(
                "/my/deleted",
                own((visit, account) -> visit.show(
                        "myDeleted",
                        Map.of(
                                "deleted",
                                account.deleted(deletedFilter(visit, "words")),
                                "words",
                                visit.field("words"),
                                "folder",
                                visit.field("folder")))));
        routes.post(
                "/my/deleted/restore",
                own((visit, account) -> visit.redirect(
                        "/my/deleted", visit.reported(account.undelete(deletedFilter(visit, "id", "words"))))));
        routes.get(
                "/my/forward",
                own((visit, account) -> visit.show(
                        "myForward",
                        Map.of(
                                "forward",
                                Optional.ofNullable(routes.cluster()
                                        .image()
                                        .directory()
                                        .forwards()
                                        .get(account.user().address()))))));
        routes.post("/my/forward", own((visit, account) -> {
            account.forward(
                    visit.secret("password"),
                    visit.field("targets"),
                    !visit.field("keep-copy").isEmpty());
            visit.redirect("/my/forward", visit.text("forward.isOn"));
        }));
        routes.post("/my/forward/remove", own((visit, account) -> {
            account.stopForwarding();
            visit.redirect("/my/forward", visit.text("forward.isOff"));
        }));
        routes.get(
                "/my/quarantine", own((visit, account) -> visit.show("myQuarantine", Map.of("held", account.held()))));
        routes.post("/my/quarantine/release", own((visit, account) -> {
            account.release(visit.field("id"));
            visit.redirect("/my/quarantine", visit.text("held.released"));
        }));
    }

    private PageRoutes.Page own(Page page) {
        return PageRoutes.own((visit, user) -> {
            try {
                page.serve(
                        visit,
                        new Account(
                                access.web(),
                                routes.operations(),
                                user,
                                visit.request().client()));
            } catch (IllegalArgumentException e) {
                throw Problem.ofInput(e);
            }
        });
    }

    private void security(Visit visit, Account account) {
        ClusterImage image = routes.cluster().image();
        User user = account.user();
        visit.show(
                "account",
                Map.of(
                        "image",
                        image,
                        "user",
                        user,
                        "whyNoPasskeys",
                        SignInPages.whyNoPasskeys(image, visit),
                        "ldap",
                        user.ldap().isPresent(),
                        "factor",
                        SecondFactors.has(image, user),
                        "recoveryCodes",
                        SecondFactors.recoveryCodes(image, user),
                        "appPasswords",
                        AppPasswordRow.of(image, account),
                        "devices",
                        account.devices(),
                        "sessions",
                        WebSession.of(image, user, access.now()),
                        "current",
                        SessionCookie.found(visit.request()).orElseThrow().session()));
    }

    private void programs(Visit visit, Account account) throws IOException {
        ClusterImage image = routes.cluster().image();
        String address = account.user().address();
        visit.show(
                "myPrograms",
                Map.of(
                        "address",
                        address,
                        "factor",
                        SecondFactors.has(image, account.user()),
                        "addOn",
                        ThunderbirdAddOn.of(image, account.user()).isPresent(),
                        "settings",
                        ClientSettings.of(image, routes.cluster().status(), address)));
    }

    private void addOn(Visit visit, Account account) throws IOException {
        ClusterImage image = routes.cluster().image();
        ThunderbirdAddOn addOn =
                ThunderbirdAddOn.of(image, account.user()).orElseThrow(() -> new Problem(404, "no add-on is offered"));
        String host = ClientSettings.of(
                        image, routes.cluster().status(), account.user().address())
                .host();
        visit.download("single-sign-on.xpi", addOn.file(access.web(), host));
    }

    static String newPassword(Visit visit) {
        if (!visit.secret("new").equals(visit.secret("again"))) {
            throw new Problem(400, "the two new passwords differ", Phrase.of("error.differ"));
        }
        return visit.secret("new");
    }

    private static void password(Visit visit, Account account) throws IOException {
        SessionCookie.set(visit, account.changePassword(visit.secret("password"), newPassword(visit)));
        visit.redirect(HOME, visit.text("password.changed"));
    }

    private static void enrol(Visit visit, Account account) throws IOException {
        enrolled(
                visit,
                account.addSecondFactor(visit.secret("password"), new Totp(visit.field("key")), visit.field("code")));
    }

    private static void enrolled(Visit visit, Account.Enrolled enrolled) {
        SessionCookie.dropRemark(visit.request());
        SessionCookie.set(visit, enrolled.session());
        AccessPages.showOnce(visit, visit.text("recovery"), visit.text("factor.isOn"), enrolled.recoveryCodes(), HOME);
    }
}
