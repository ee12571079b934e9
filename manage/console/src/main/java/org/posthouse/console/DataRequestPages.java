package org.posthouse.console;

import static org.posthouse.admin.Permission.SEARCH_MAIL;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.posthouse.http.Problem;
import org.posthouse.mail.WholeAddress;
import org.posthouse.operations.disclosure.AccessRequestOperations;
import org.posthouse.operations.store.EraseOperations;
import org.posthouse.operations.store.ErasureReceipt;

/// People's requests for access and for erasure. Each operation is audited, so no page here is live.
final class DataRequestPages {
    static final String PATH = "/data-requests";
    static final String ACCESS = "access";
    static final String ACCOUNT = "account";
    static final String MAIL = "mail";

    private static final List<String> FIELDS = List.of("request", "address");

    private DataRequestPages() {}

    static void register(PageRoutes routes) {
        routes.get(PATH, SEARCH_MAIL, DataRequestPages::show);
        routes.post(PATH, visit -> request(visit).start(visit, PATH, visit.form(FIELDS)));
        routes.get(PATH + "/archive.zip", SEARCH_MAIL, DataRequestPages::download);
        routes.post(PATH + "/erase", DataRequestPages::erase);
        routes.get(
                PATH + "/receipt",
                SEARCH_MAIL,
                visit -> visit.show("erasureReceipt", Map.of("receipt", receipt(visit))));
        routes.get(
                PATH + "/receipt.txt",
                SEARCH_MAIL,
                visit -> visit.download("receipt.txt", receipt(visit).toString().getBytes(StandardCharsets.UTF_8)));
    }

    private static FormTask.Request request(Visit visit) {
        ObjectNode arguments = visit.arguments("address");
        return new FormTask.Request(
                switch (visit.field("request")) {
                    case ACCESS -> new PageRequest<>(AccessRequestOperations.Find.class, arguments);
                    case ACCOUNT -> new PageRequest<>(EraseOperations.Person.class, arguments);
                    case MAIL -> new PageRequest<>(EraseOperations.Mail.class, mailNaming(visit));
                    default -> throw new Problem(400, "choose what the request is for");
                });
    }

    /// Any text but a whole address would also match parts of words.
    private static ObjectNode mailNaming(Visit visit) {
        String address = visit.field("address").strip();
        if (address.startsWith("@") || WholeAddress.of(address).isEmpty()) {
            throw new Problem(400, "'" + address + "' is not an address like ann@example.org");
        }
        ObjectNode arguments = visit.arguments().put("all-users", true);
        arguments.withArrayProperty("text").add(address);
        return arguments;
    }

    /// A page with a task is loaded again and again, so it leaves out the receipts.
    private static void show(Visit visit) {
        if (visit.field("task").isEmpty()) {
            var receipts = Paged.matching(visit, visit.run(new EraseOperations.ListAll()), DataRequestPages::subject);
            visit.show("dataRequests", Map.of("form", visit.form(FIELDS), "receipts", receipts));
        } else {
            visit.show(
                    "dataRequest",
                    Map.of("form", visit.form(FIELDS), "task", request(visit).find(visit)));
        }
    }

    private static void download(Visit visit) throws IOException {
        JsonNode saved = visit.json(new PageRequest<>(
                AccessRequestOperations.Find.class, visit.arguments("address").put("save", true)));
        visit.download("access-request.zip", saved.path("save").binaryValue());
    }

    private static void erase(Visit visit) {
        if (visit.field("request").equals(ACCESS)) {
            throw new Problem(400, "a request for access erases nothing");
        }
        FormTask.Request preview = request(visit);
        preview.requirePreviewed(visit);
        preview.asked().arguments().put("yes", true).put("background", true);
        String id = PartialResult.of(visit, preview.asked()).json().path("id").asText();
        visit.redirect(Text.url(PATH + "/receipt", "id", id));
    }

    private static ErasureReceipt receipt(Visit visit) {
        return visit.run(new EraseOperations.Show(visit.field("id")));
    }

    static String subject(ErasureReceipt receipt) {
        return receipt.person().isEmpty() ? "the matches of a search" : receipt.person();
    }

    /// A receipt is read years later, and elsewhere, so its times have the year and are in UTC.
    static String time(long seconds) {
        return Instant.ofEpochSecond(seconds).toString();
    }

    static String tone(ErasureReceipt receipt) {
        return receipt.state().equals("done") ? "good" : "warn";
    }
}
