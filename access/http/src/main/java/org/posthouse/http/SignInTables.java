package org.posthouse.http;

import org.posthouse.cluster.tables.TableKind;
import org.posthouse.cluster.tables.TableKind.Export;
import org.posthouse.cluster.tables.TableKind.Nature;
import org.posthouse.cluster.tables.TableKind.Removal;
import org.posthouse.cluster.tables.TableKind.Restore;
import org.posthouse.cluster.tables.TableKind.Way;
import org.posthouse.cluster.tables.TableKind.Writer;

/// The registry's tables for signing in with a browser.
public final class SignInTables implements TableKind.Declarations {
    public static final TableKind CONSOLE_SESSIONS = TableKind.ofUser(
                    "user.sessions", Writer.CLUSTER, Way.Other.SESSION, Removal.WITH_PERSON, Restore.NEVER, Export.NO)
            .holding(Nature.ACCESS, "sessions");

    public static final TableKind WEBMAIL_SESSIONS = TableKind.ofUser(
                    "user.webmail-sessions",
                    Writer.CLUSTER,
                    Way.Other.SESSION,
                    Removal.WITH_PERSON,
                    Restore.NEVER,
                    Export.NO)
            .holding(Nature.ACCESS, "sessions");

    public static final TableKind PASSKEYS = TableKind.ofUser(
                    "user.passkeys",
                    Writer.MANAGER,
                    Way.Other.SPECIAL,
                    Removal.WITH_PERSON,
                    Restore.UNLESS_REVOKED,
                    Export.NO)
            .holding(Nature.PROTECTION, "passkeys");

    public static final TableKind SECOND_ADDRESSES = TableKind.ofUser(
                    "user.second-addresses",
                    Writer.MANAGER,
                    Way.Other.SPECIAL,
                    Removal.WITH_PERSON,
                    Restore.UNLESS_REVOKED,
                    Export.NO)
            .holding(Nature.CHOICE, "second address");

    public static final TableKind PASSWORD_LINKS = TableKind.ofUser(
                    "user.password-links",
                    Writer.HELP_DESK,
                    Way.Other.SPECIAL,
                    Removal.WITH_PERSON,
                    Restore.NEVER,
                    Export.NO)
            .holding(Nature.ACCESS, "password links");

    public static final TableKind OPENID_CLIENTS = TableKind.ofTenant(
                    "openid-client", Writer.CLUSTER, Restore.ALWAYS, Export.NO)
            .holding(Nature.CHOICE, "OpenID clients");

    public static final TableKind THUNDERBIRD_CLIENTS = TableKind.ofTenant(
                    "thunderbird-client", Writer.CLUSTER, Restore.ALWAYS, Export.NO)
            .holding(Nature.CHOICE, "Thunderbird's OpenID client");

    public static final TableKind KEY_PAIRS =
            TableKind.ofCluster("key-pairs", Restore.ALWAYS).holdingNotes();

    public static final TableKind KEYS =
            TableKind.ofCluster("web-keys", Restore.ALWAYS).holdingNotes();
}
