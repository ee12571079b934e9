package org.posthouse.migration;

import org.posthouse.cluster.tables.TableKind;
import org.posthouse.cluster.tables.TableKind.Export;
import org.posthouse.cluster.tables.TableKind.Nature;
import org.posthouse.cluster.tables.TableKind.Removal;
import org.posthouse.cluster.tables.TableKind.Restore;
import org.posthouse.cluster.tables.TableKind.Way;
import org.posthouse.cluster.tables.TableKind.Writer;

/// The registry's tables of imports from an old server.
public final class ImportTables implements TableKind.Declarations {
    public static final TableKind ACCOUNTS = TableKind.ofUser(
                    "import-accounts", Writer.IMPORTER, Way.NONE, Removal.BY_FEATURE, Restore.AFTER_MAIL, Export.NO)
            .holding(Nature.CHOICE, "import from the old server");

    public static final TableKind SERVERS =
            TableKind.ofCluster("import-servers", Restore.AFTER_MAIL).holding(Nature.CHOICE, "old servers for imports");

    /// Two tenants may leave the same provider, each with credentials of its own.
    public static final TableKind TENANT_SERVERS = TableKind.ofTenant(
                    "import-tenant-servers", Writer.IMPORTER, Restore.AFTER_MAIL, Export.NO)
            .holding(Nature.CHOICE, "tenants' old servers for imports");
}
