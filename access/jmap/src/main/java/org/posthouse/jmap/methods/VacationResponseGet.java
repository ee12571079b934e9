package org.posthouse.jmap.methods;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.posthouse.delivery.Vacation;
import org.posthouse.jmap.Call;
import org.posthouse.jmap.JmapMethod;
import org.posthouse.jmap.MailAccount;
import org.posthouse.jmap.protocol.Arguments;
import org.posthouse.jmap.protocol.JmapJson;
import org.posthouse.jmap.standard.StandardGet;

/// `VacationResponse/get` (RFC 8621 section 8.1).
public record VacationResponseGet() implements JmapMethod {
    static final String ID = "singleton";
    static final List<String> PROPERTIES =
            List.of("id", "isEnabled", "fromDate", "toDate", "subject", "textBody", "htmlBody");

    @Override
    public ObjectNode call(Call call, Arguments arguments) throws IOException {
        MailAccount account = call.personal(arguments.only("accountId", "ids", "properties"));
        Vacation vacation = Vacation.of(account.store(), account.user());
        return StandardGet.answer(
                call,
                account,
                Long.toString(vacation.version()),
                StandardGet.ids(call, arguments, () -> List.of(ID)),
                StandardGet.properties(arguments, PROPERTIES),
                id -> Optional.of(json(vacation)).filter(_ -> id.equals(ID)));
    }

    static ObjectNode json(Vacation vacation) {
        return JmapJson.object()
                .put("id", ID)
                .put("isEnabled", vacation.enabled())
                .put("fromDate", vacation.from().map(Instant::toString).orElse(null))
                .put("toDate", vacation.to().map(Instant::toString).orElse(null))
                .put("subject", vacation.subject().orElse(null))
                .put("textBody", vacation.text().orElse(null))
                .put("htmlBody", vacation.html().orElse(null));
    }
}
