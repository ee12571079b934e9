package org.posthouse.compliance;

import org.posthouse.cluster.tables.TableKind;

/// The registry's table of erasures. A restored one that was unfinished goes on once the mail is there.
public final class ErasureTables implements TableKind.Declarations {
    public static final TableKind ERASURES =
            TableKind.ofCluster("erasures", TableKind.Restore.AFTER_MAIL).holdingNotes();
}
