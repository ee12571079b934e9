package org.posthouse.nntp;

import org.posthouse.cluster.tables.TableKind;
import org.posthouse.cluster.tables.TableKind.Nature;
import org.posthouse.cluster.tables.TableKind.Restore;

/// The registry's table of news feeds.
public final class NewsTables implements TableKind.Declarations {
    public static final TableKind FEEDS =
            TableKind.ofCluster(FeedTable.NAME, Restore.ALWAYS).holding(Nature.CHOICE, "news feeds");
}
