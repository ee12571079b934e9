package org.posthouse.operations.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.UpdateRegistry;
import org.posthouse.cluster.directory.DirectoryImage.Removed;
import org.posthouse.cluster.tables.TableKind;
import org.posthouse.operations.Invocation;

/// Remembers which removals `--prune` has made. The file may undo those, but not a person's.
public final class PrunedUsers implements TableKind.Declarations {
    /// A key stands for one removal, and names nobody.
    public static final TableKind TABLE =
            TableKind.ofCluster("pruned-users", TableKind.Restore.ALWAYS).holdingNotes();

    static boolean has(ClusterImage image, Removed removed) {
        return image.registry().table(TABLE.name()).containsKey(key(removed));
    }

    /// Notes the removals of a plan that was carried out, and forgets those whose mail is gone or back.
    static void note(Invocation call, ConfigPlan plan) throws IOException {
        Set<String> pruned = plan.end().directory().removed().keySet().stream()
                .filter(name -> !plan.start.directory().removed().containsKey(name))
                .collect(Collectors.toSet());
        if (pruned.isEmpty()) {
            return;
        }
        ClusterImage image = call.control().wholeImage();
        Set<String> current = image.directory().removed().values().stream()
                .map(PrunedUsers::key)
                .collect(Collectors.toSet());
        List<UpdateRegistry.Write> writes = new ArrayList<>();
        image.registry().table(TABLE.name()).keySet().stream()
                .filter(key -> !current.contains(key))
                .forEach(key -> writes.add(UpdateRegistry.Write.remove(TABLE.name(), key)));
        image.named().directory().removed().forEach((name, removed) -> {
            if (pruned.contains(name)) {
                writes.add(UpdateRegistry.Write.put(TABLE.name(), key(removed), "pruned"));
            }
        });
        for (int from = 0; from < writes.size(); from += UpdateRegistry.WRITES_MAX) {
            int to = Math.min(writes.size(), from + UpdateRegistry.WRITES_MAX);
            var _ = call.submit(new UpdateRegistry(List.copyOf(writes.subList(from, to)), ""));
        }
    }

    private static String key(Removed removed) {
        return UUID.nameUUIDFromBytes((removed.user().address() + " " + removed.at()).getBytes(UTF_8))
                .toString();
    }
}
