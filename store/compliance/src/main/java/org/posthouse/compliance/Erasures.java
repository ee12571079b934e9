package org.posthouse.compliance;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.posthouse.cluster.Capability;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.change.UpdateRegistry;
import org.posthouse.cluster.change.UpdateRegistry.Write;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.cluster.tables.ErasedUsers;
import org.posthouse.cluster.tables.LegalHolds;
import org.posthouse.cluster.values.Reply;
import org.posthouse.compliance.Erasure.Phase;
import org.posthouse.compliance.wipe.Wipes;
import org.posthouse.feature.LocalNode;
import org.posthouse.feature.RegistryTable;
import org.posthouse.link.LinkServices;
import org.posthouse.link.call.CallRefusedException;
import org.posthouse.link.call.CallRefusedException.Reason;
import org.posthouse.link.call.LinkCall;

/// Starts erasures and keeps their receipts. Each owner does its part ([ErasureJob]); the coordinator then asks the
/// nodes about their files.
public final class Erasures {
    public static final RegistryTable<Erasure> TABLE = new RegistryTable<>(ErasureTables.ERASURES, Erasure.class);

    /// A node submits the changes, since the role `compliance` may not remove users otherwise. Answers with the id.
    public static final LinkCall<Order, String> START = LinkCall.json("erase", Order.class, String.class)
            .from(LinkServices::nodesAndFullOperators)
            .sinceLevel(Capability.ERASURE.level())
            .mayRepeat();

    private static final Duration WITHIN = Duration.ofSeconds(10);
    private static final int RUNNING_MAX = 100;
    private static final int RECEIPTS_MAX = 1000;
    private static final int ATTEMPTS_MAX = 20;

    private final LocalNode node;
    private long readVersion = -1;
    private List<Erasure> unfinished = List.of();

    /// @param heading its time is set by the node
    public record Order(Erasure.Heading heading, Erasure.Target target) {}

    Erasures(LocalNode node) {
        this.node = node;
    }

    /// Read once for each image, since every tick asks.
    synchronized List<Erasure> unfinished() {
        ClusterImage image = node.image();
        if (image.version() != readVersion) {
            unfinished = image.registry().table(TABLE.name()).values().stream()
                    .filter(entry -> entry.value().contains("\"finishedSeconds\":0"))
                    .map(entry -> TABLE.read(entry.value()))
                    .filter(each -> !each.finished())
                    .toList();
            readVersion = image.version();
        }
        return unfinished;
    }

    String start(Order order) throws IOException {
        ClusterImage image = node.newestImage(WITHIN);
        Erasure.Heading asked = order.heading;
        if (TABLE.get(image, asked.id()).isPresent()) {
            return asked.id();
        }
        if (unfinished().size() >= RUNNING_MAX) {
            throw refused(RUNNING_MAX + " erasures are unfinished; see 'posthouse erase list'");
        }
        var heading = new Erasure.Heading(
                asked.id(), asked.by(), seconds(), asked.person(), asked.domains(), asked.skipped(), asked.messages());
        Erasure erasure = Erasure.of(heading, order.target);
        List<Write> writes = new ArrayList<>();
        if (LegalHolds.has(image, order.target.account())) {
            erasure = erasure.ended(Phase.HELD, heading.seconds());
        } else {
            Optional<String> objection = removeAccount(image, order.target.account());
            if (objection.isPresent()) {
                throw refused(objection.get());
            }
            if (order.target.account().isEmpty() && !heading.person().isEmpty()) {
                writes.add(ErasedUsers.barFormerHolders(image, heading.person(), heading.seconds() * 1000));
            }
        }
        TABLE.all(image)
                .filter(Erasure::finished)
                .sorted(Comparator.comparingLong(Erasure::finishedSeconds).reversed())
                .skip(RECEIPTS_MAX - 1)
                .forEach(each -> writes.add(TABLE.remove(each.id())));
        writes.add(TABLE.put(asked.id(), erasure).ifUnchanged(image.registry()));
        Reply reply = node.submit(new UpdateRegistry(writes, ""), WITHIN);
        if (!reply.accepted() && !UpdateRegistry.conflict(reply)) {
            throw refused(reply.message());
        }
        return asked.id();
    }

    private static CallRefusedException refused(String why) {
        return new CallRefusedException(Reason.INVALID, why);
    }

    /// Has an account removed and its mail deleted, as `user remove --delete-now` does.
    ///
    /// @return why that was refused; empty also if it is under way or done
    Optional<String> removeAccount(ClusterImage image, String storedAs) throws IOException {
        Optional<User> user = storedAs.isEmpty() ? Optional.empty() : UserSet.stored(image, storedAs);
        DirectoryImage.Removed removed = image.directory().removed().get(storedAs);
        if (user.isEmpty()
                || (removed != null && removed.due() && removed.heir().isEmpty())) {
            return Optional.empty();
        }
        String name = removed == null ? user.get().address() : storedAs;
        User named = Optional.ofNullable(image.directory().users().get(name))
                .orElseGet(() -> image.directory().removed(name).orElseThrow().user());
        if (!named.storedAs().equals(storedAs)) {
            return Optional.of(name + " is another user's address by now");
        }
        Reply reply = node.submit(new Command.RemoveUser(name, Optional.of(Command.Remains.DELETE), ""), WITHIN);
        return reply.accepted() ? Optional.empty() : Optional.of(reply.message());
    }

    /// Takes a person whose account is gone out of the image.
    void forget(String address, String storedAs) throws IOException {
        Reply reply = node.submit(new Command.ForgetPerson(address, storedAs), WITHIN);
        if (!reply.accepted()) {
            throw new IOException(reply.message());
        }
    }

    /// Changes an unfinished erasure, and begins its next phase if that is due. The wipe is requested with its phase.
    void update(String id, UnaryOperator<Erasure> change) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            ClusterImage image = node.newestImage(WITHIN);
            Erasure before =
                    TABLE.get(image, id).filter(each -> !each.finished()).orElse(null);
            Erasure after = before == null ? null : change.apply(before).advanced(image, seconds());
            if (after == null) {
                return;
            }
            List<Write> writes = new ArrayList<>();
            // Only once the mail is gone, since a legal hold may stop the erasure until then.
            before.target()
                    .map(Erasure.Target::account)
                    .filter(name ->
                            !name.isEmpty() && UserSet.stored(image, name).isEmpty() && !ErasedUsers.has(image, name))
                    .ifPresent(name -> writes.add(ErasedUsers.bar(name, seconds() * 1000)));
            // A restore brings back no request for a wipe.
            if (after.phase() == Phase.WIPING && (before.phase() != Phase.WIPING || Wipes.ticket(image) == 0)) {
                writes.add(Wipes.request(node.clock().latest()));
            } else if (after.equals(before) && writes.isEmpty()) {
                return;
            }
            writes.add(TABLE.put(id, after).ifUnchanged(image.registry()));
            Reply reply = node.submit(new UpdateRegistry(writes, ""), WITHIN);
            if (reply.accepted()) {
                return;
            }
            if (!UpdateRegistry.conflict(reply)) {
                throw new IOException("erasure " + id + " cannot be recorded: " + reply.message());
            }
        }
        throw new IOException("erasure " + id + " keeps changing");
    }

    /// On the coordinator, notes how far the nodes are, and ends a phase whose last virtual server was deleted.
    void follow() throws IOException {
        List<Erasure> open = node.coordinates() ? unfinished() : List.of();
        ClusterImage image = node.image(); // Not older than those, so it has their requests.
        SortedMap<String, Wipes.Progress> answers = new TreeMap<>();
        if (open.stream().anyMatch(each -> each.phase() == Phase.WIPING) && Wipes.ticket(image) != 0) {
            answers.putAll(node.calls().callAll(Wipes.PROGRESS, Wipes.ticket(image)));
        }
        for (Erasure each : open) {
            boolean wiping = each.phase() == Phase.WIPING;
            update(each.id(), now -> wiping ? now.with(merged(now, answers)) : now);
        }
    }

    /// A node that has finished stays so, whatever it says of a later erasure's wipe.
    private static SortedMap<String, Erasure.Wipe> merged(Erasure erasure, SortedMap<String, Wipes.Progress> answers) {
        SortedMap<String, Erasure.Wipe> all = new TreeMap<>(erasure.nodes());
        all.values().removeIf(wipe -> wipe.finishedSeconds() == 0);
        answers.forEach((name, progress) -> all.putIfAbsent(
                name,
                new Erasure.Wipe(
                        seconds(progress.finished()),
                        progress.wiped(),
                        progress.remains().stream()
                                .map(left -> new Erasure.Remains(left.what(), seconds(left.until()), left.why()))
                                .toList(),
                        progress.waitsFor())));
        return all;
    }

    private static long seconds(Optional<Instant> time) {
        return time.map(Instant::getEpochSecond).orElse(0L);
    }

    private long seconds() {
        return node.clock().latest().getEpochSecond();
    }
}
