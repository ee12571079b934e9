package org.posthouse.cli;

import org.posthouse.cluster.tables.TableKind;
import org.posthouse.cluster.tables.TableKind.Export;
import org.posthouse.cluster.tables.TableKind.Nature;
import org.posthouse.cluster.tables.TableKind.Removal;
import org.posthouse.cluster.tables.TableKind.Restore;
import org.posthouse.cluster.tables.TableKind.Way;
import org.posthouse.cluster.tables.TableKind.Writer;

/// A credential that the product knows only by this declaration.
public final class MadeUpTables implements TableKind.Declarations {
    public static final TableKind BADGES = TableKind.ofUser(
                    "user.badges",
                    Writer.MANAGER,
                    new Way.Credential("token", "the badge {name}", false),
                    Removal.WITH_PERSON,
                    Restore.UNLESS_REVOKED,
                    Export.NO)
            .holding(Nature.ACCESS, "badges");
}
