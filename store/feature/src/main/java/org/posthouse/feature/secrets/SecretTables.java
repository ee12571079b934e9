package org.posthouse.feature.secrets;

import org.posthouse.cluster.tables.TableKind;
import org.posthouse.cluster.tables.TableKind.Restore;

/// The registry's table of rotating secrets.
public final class SecretTables implements TableKind.Declarations {
    public static final TableKind ROTATING =
            TableKind.ofCluster("rotating-secrets", Restore.ALWAYS).holdingNotes();
}
