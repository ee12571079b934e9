package org.posthouse.jmap;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;

/// `Thread/changes` (RFC 8621 section 3.2).
final class ThreadChanges extends MailMethod {
    @Override
    public ObjectNode call(Call call, Arguments arguments) throws IOException {
        MailAccount account = call.account(arguments);
        return account.read(index ->
                StandardChanges.answer(account, arguments, index.state(), (from, to) -> account.history(index, from, to)
                        .ofThreads()));
    }
}
