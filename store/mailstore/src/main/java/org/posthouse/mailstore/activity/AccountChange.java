package org.posthouse.mailstore.activity;

import java.util.List;
import org.posthouse.mail.Flags;
import org.posthouse.mail.Rights;
import org.posthouse.mail.UidSet;

/// One change in an account, with what is needed to take it back. Folders are named by their numbers, which
/// survive renames and moves.
public sealed interface AccountChange {
    /// Messages were stored by a client, or came from another account.
    record Added(long folder, UidSet uids) implements AccountChange {}

    /// Messages got the UIDs from `firstUid` on in a folder of the same account.
    record Transferred(How how, long folder, UidSet uids, long toFolder, long firstUid) implements AccountChange {}

    enum How {
        COPIED,
        MOVED,
        UNDELETED
    }

    /// @param byFlag whether they went because they had `\Deleted`
    record Removed(long folder, UidSet uids, boolean byFlag) implements AccountChange {}

    /// @param named the messages whose flags the client has decided on, also if they had them already
    /// @param asked those flags; empty for all
    record Flagged(long folder, UidSet named, Flags asked, List<Toggled> changes) implements AccountChange {}

    record Toggled(UidSet uids, Flags added, Flags removed) {}

    /// A folder was created, renamed or deleted.
    record FolderChanged(long folder, String specialUse, Named before, Named after) implements AccountChange {}

    /// @param parent 0 at the top
    /// @param name with all levels
    record Named(long parent, String name) {
        public static final Named ABSENT = new Named(0, "");
    }

    /// @param inheritedFrom the parent from which a new folder has the rights, else 0
    record Granted(long folder, String identifier, Rights before, Rights after, long inheritedFrom)
            implements AccountChange {}

    record Subscribed(String name, boolean before, boolean after) implements AccountChange {}

    record Annotated(long folder) implements AccountChange {}

    /// An event, contact, script or the like was written. Its former text is among [ActivityLog#TEXTS].
    ///
    /// @param before the [TrackedRecord#version] of that text
    record RecordChanged(String key, long before, long after) implements AccountChange {}
}
