package org.posthouse.feature;

import java.util.function.Function;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.records.RecordKind;

/// A kind of users' records of which each is a way out of the account, for `user ways`.
/// `WayNotes` must list its prefix.
///
/// @param what describes one for people, without secrets
public record WayRecords<T>(RecordKind<T> kind, Function<T, String> what, Closing closing) {
    public interface Closing {
        void close(MailStore store, String user, String key);
    }
}
