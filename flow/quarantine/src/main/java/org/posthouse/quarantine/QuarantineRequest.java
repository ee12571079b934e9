package org.posthouse.quarantine;

import java.util.List;

/// What can be asked of the quarantine of a virtual server, and by whom; `R` is the answer. The names of the records
/// and of their fields go over links, and must stay.
public sealed interface QuarantineRequest<R> {
    /// @param by who asks
    R on(QuarantineControl control, String by);

    /// Whether restricted operators are refused: it reads mail, takes it away, or lets a virus out.
    default boolean privileged() {
        return false;
    }

    /// Whether the request may be made again after an attempt whose outcome is unknown. A change that answers with a
    /// count may not: the repeat would leave out what the first attempt did.
    default boolean repeatable() {
        return switch (this) {
            case Messages _, Incidents _, Report _, Read _, StartScan _, Scans _, UserRelease _ -> true;
            case TakeBack recall -> recall.id.isEmpty();
            case Release _, Delete _ -> false;
        };
    }

    record Messages(QuarantineFilter which, boolean released, int max) implements QuarantineRequest<Listed[]> {
        @Override
        public Listed[] on(QuarantineControl control, String by) {
            return control.list(which, released, max).toArray(Listed[]::new);
        }
    }

    record Incidents(QuarantineFilter which, int max) implements QuarantineRequest<Listed[]> {
        @Override
        public Listed[] on(QuarantineControl control, String by) {
            return control.incidents(which, max).toArray(Listed[]::new);
        }
    }

    record Report(QuarantineFilter which) implements QuarantineRequest<QuarantineReport> {
        @Override
        public QuarantineReport on(QuarantineControl control, String by) {
            return control.report(which);
        }
    }

    record Read(String id, long offset) implements QuarantineRequest<byte[]> {
        @Override
        public byte[] on(QuarantineControl control, String by) {
            return control.read(id, offset);
        }

        @Override
        public boolean privileged() {
            return true;
        }
    }

    record Release(QuarantineFilter which, String to, boolean force)
            implements QuarantineRequest<QuarantineControl.Changed> {
        @Override
        public QuarantineControl.Changed on(QuarantineControl control, String by) {
            return control.release(which, to, force, by);
        }

        @Override
        public boolean privileged() {
            return force || !to.isEmpty();
        }
    }

    record Delete(QuarantineFilter which) implements QuarantineRequest<QuarantineControl.Changed> {
        @Override
        public QuarantineControl.Changed on(QuarantineControl control, String by) {
            return control.delete(which, by);
        }
    }

    /// @param id `""` for a preview
    record TakeBack(QuarantineFilter which, String id) implements QuarantineRequest<Recall.Result> {
        @Override
        public Recall.Result on(QuarantineControl control, String by) {
            return id.isEmpty()
                    ? control.recall().preview(which)
                    : control.recall().take(id, which, by);
        }

        @Override
        public boolean privileged() {
            return true;
        }
    }

    record StartScan(String recipient, long sinceSeconds) implements QuarantineRequest<StoreScans.Status> {
        @Override
        public StoreScans.Status on(QuarantineControl control, String by) {
            return control.scans().start(recipient, sinceSeconds);
        }
    }

    record Scans(boolean stop) implements QuarantineRequest<StoreScans.Status> {
        @Override
        public StoreScans.Status on(QuarantineControl control, String by) {
            return stop ? control.scans().stop() : control.scans().status();
        }
    }

    /// Comes from the node that has a user's reply to a digest. The answer counts what was released now or before.
    record UserRelease(String user, List<Long> numbers, String replyId) implements QuarantineRequest<Integer> {
        @Override
        public Integer on(QuarantineControl control, String by) {
            return control.digests().release(user, numbers, replyId).size();
        }

        @Override
        public boolean privileged() {
            return true;
        }
    }
}
