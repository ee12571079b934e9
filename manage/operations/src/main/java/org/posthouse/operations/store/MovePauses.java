package org.posthouse.operations.store;

import java.io.IOException;
import java.util.Set;
import java.util.function.Predicate;
import org.posthouse.jobs.Background;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.operations.Invocation;
import org.posthouse.sharing.moves.MovePause;

/// Begins the [MovePause] of an operation, which ends as incomplete if mail moves all the same.
final class MovePauses {
    private MovePauses() {}

    static MovePause forAllMail(Invocation call) throws IOException {
        return begin(call, _ -> true, false);
    }

    /// @param owners stored names
    static MovePause forMailOf(Invocation call, Set<String> owners) throws IOException {
        return begin(call, owners::contains, false);
    }

    static MovePause forPublicFolders(Invocation call) throws IOException {
        return begin(call, Mailbox.PUBLIC::equals, false);
    }

    static MovePause forDeletedMailOf(Invocation call, String owner) throws IOException {
        return begin(call, owner::equals, true);
    }

    private static MovePause begin(Invocation call, Predicate<String> owners, boolean deletedMail) throws IOException {
        String why = "mail that is being moved may have been missed; see 'posthouse user moves', and try again";
        return call.control().movePause(owners, () -> call.incomplete(why)).begin(Background.system(), deletedMail);
    }
}
