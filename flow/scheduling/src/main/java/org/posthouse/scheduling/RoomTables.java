package org.posthouse.scheduling;

import org.posthouse.cluster.tables.TableKind;
import org.posthouse.cluster.tables.TableKind.Export;
import org.posthouse.cluster.tables.TableKind.Nature;
import org.posthouse.cluster.tables.TableKind.Removal;
import org.posthouse.cluster.tables.TableKind.Restore;
import org.posthouse.cluster.tables.TableKind.Way;
import org.posthouse.cluster.tables.TableKind.Writer;

/// The registry's table of the rooms' booking policies.
public final class RoomTables implements TableKind.Declarations {
    public static final TableKind ROOMS = TableKind.ofUser(
                    "user.rooms", Writer.MANAGER, Way.NONE, Removal.WITH_OWNER, Restore.ALWAYS, Export.WITH_TENANT)
            .holding(Nature.CHOICE, "booking policy");
}
