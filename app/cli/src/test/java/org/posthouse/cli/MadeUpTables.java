package org.posthouse.cli;

import org.posthouse.cluster.tables.TableKind;
import org.posthouse.cluster.tables.TableKind.Export;
import org.posthouse.cluster.tables.TableKind.Nature;
import org.posthouse.cluster.tables.TableKind.Removal;
import org.posthouse.cluster.tables.TableKind.Restore;
import org.posthouse.cluster.tables.TableKind.Way;
import org.posthouse.cluster.tables.TableKind.Writer;

/// A credential and a protection that the product knows only by these declarations.
public final class MadeUpTables implements TableKind.Declarations {
    public static final TableKind BADGES = TableKind.ofUser(
                    "user.badges",
                    Writer.MANAGER,
                    new Way.Credential("token", "the badge {name}", false),
                    Removal.WITH_PERSON,
                    Restore.UNLESS_REVOKED,
                    Export.NO)
            .holding(Nature.ACCESS, "badges");

    public static final TableKind CURFEWS = TableKind.ofUser(
                    "user.curfews", Writer.MANAGER, Way.NONE, Removal.WITH_PERSON, Restore.ALWAYS, Export.NO)
            .holding(Nature.PROTECTION, "curfew");
}
