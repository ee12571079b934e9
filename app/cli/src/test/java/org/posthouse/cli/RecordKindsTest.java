package org.posthouse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.posthouse.delivery.rules.SieveScripts;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.Memos;
import org.posthouse.mailstore.records.RecordCodec;
import org.posthouse.mailstore.records.RecordKind;
import org.posthouse.mailstore.records.RecordKinds;
import org.posthouse.mailstore.records.RecordLifetime;
import org.posthouse.mailstore.records.RecordRole;
import org.posthouse.testkit.Wait;
import org.posthouse.wire.JsonMappers;

/// What follows from the declarations of all modules' record kinds.
class RecordKindsTest extends TenantFixture {
    /// A way that the product knows only by this declaration.
    private static final RecordKind<String> PAGERS = RecordKind.ofUser(
            "pager/",
            RecordCodec.TEXT,
            RecordLifetime.TRANSIENT,
            new RecordRole.Way<>("push", number -> "the pager " + number, RecordKindsTest::closePager));

    private final Map<RecordKind<?>, String> modules = new HashMap<>();

    private static void closePager(MailStore store, String user, String key) {
        PAGERS.in(store, user).remove(Stream.of(key));
    }

    @BeforeAll
    void findKinds() throws Exception {
        Path root = Path.of(System.getProperty("posthouse.root"));
        try (Stream<Path> sources = Files.find(root, 2, (_, attributes) -> attributes.isDirectory())) {
            for (Path source : sources.map(module -> module.resolve("src/main/java"))
                    .filter(Files::isDirectory)
                    .filter(source -> !source.startsWith(root.resolve("testing")))
                    .toList()) {
                try (Stream<Path> files = Files.walk(source)) {
                    for (Path file : files.filter(Files::isRegularFile).toList()) {
                        if (Files.readString(file).matches("(?s).*(Record|Versioned)Kind<.*")) {
                            String name = source.relativize(file)
                                    .toString()
                                    .replace(".java", "")
                                    .replace('/', '.');
                            for (Class<?> type : Class.forName(name).getNestMembers()) {
                                RecordKinds.declaredIn(type).forEach(kind -> modules.put(kind, source.toString()));
                            }
                        }
                    }
                }
            }
        }
        assertThat(modules).hasSizeGreaterThan(90);
    }

    private MailStore store() {
        return local.store("vs1").orElseThrow();
    }

    private String stored(String address) {
        return node.image().directory().users().get(address).storedAs();
    }

    /// Within a module, a kind may read several others at once.
    @Test
    void noKindReadsAnotherModulesRecords() {
        modules.forEach((kind, module) -> assertThat(modules.keySet())
                .filteredOn(kind::overlaps)
                .allMatch(other -> modules.get(other).equals(module), "of " + module + ", as " + kind + " is"));
    }

    @Test
    void everyKindThatConcernsOthersIsFound() {
        assertThat(RecordKinds.found())
                .as("the kinds of the classes in META-INF/record-kinds")
                .containsAll(modules.keySet().stream()
                        .filter(RecordKind::concernsOthers)
                        .toList());
    }

    @Test
    void aRenamedUserKeepsAllAndTheNextHolderOfEitherNameFindsNothing() throws IOException {
        String old = "maiden@acme.example";
        String now = "married@acme.example";
        addUsers(old);
        String stored = stored(old);
        Map<String, String> filled = modules.keySet().stream()
                .filter(kind -> kind.toString().startsWith(Memos.userTable("/")))
                .collect(Collectors.toMap(kind -> kind.storedKey("~filled"), _ -> "1", (one, _) -> one));
        assertThat(filled).hasSizeGreaterThan(50);
        remember(old, filled);

        type("user rename " + old + " " + now + " --no-alias");
        addUsers(old);
        assertThat(held(store().memos().tableOf(now), filled)).hasSameSizeAs(filled.keySet());
        assertThat(held(store().memos().tableOf(old), filled)).isEmpty();

        type("user remove " + now + " --delete-now");
        addUsers(now);
        assertThat(held(store().memos().tableOf(now), filled)).isEmpty();
        Wait.until("the deletion", () -> held(Memos.userTable(stored), filled).isEmpty());
    }

    private void remember(String user, Map<String, String> memos) {
        var action = new Action.Remember(store().memos().tableOf(user), new TreeMap<>(memos));
        var _ = store().execute(CommandId.NONE, action, Wait.PATIENCE);
    }

    private List<String> held(String table, Map<String, String> memos) {
        return memos.keySet().stream()
                .filter(key -> store().memos().get(table, key).isPresent())
                .toList();
    }

    @Test
    void aVirtualServerForgetsOnlyUsersWhoseMailIsDeleted() throws IOException {
        addUsers("kept@acme.example", "deleted@acme.example");
        List<String> users = List.of(stored(ANN), stored("kept@acme.example"), stored("deleted@acme.example"));
        var logins = RecordKind.ofServer("last-logins", RecordCodec.NUMBER, RecordLifetime.PERMANENT)
                .in(store());
        users.forEach(user -> logins.put(user, 1L));
        type("user remove kept@acme.example", "user remove deleted@acme.example --delete-now");
        Wait.until("the deletion", () -> !node.image().directory().removed().containsKey(users.getLast()));

        RecordKinds.forgetUsers(store(), node.image().directory());
        assertThat(logins.keys("")).containsAll(users.subList(0, 2)).doesNotContain(users.getLast());
    }

    @Test
    void aMadeUpWayIsListedAndClosedAndARestoreRevivesNoWayOrChoice() throws IOException {
        String user = "pager@acme.example";
        addUsers(user);
        PAGERS.in(store(), user).put("a", "555");
        byte[] script = {};
        var _ = SieveScripts.change(
                store(), user, node.image().featureLevel(), all -> all.activate(all.put("a", script, 1), 1));
        receive(user, "for the backup");
        type("sender allow eve@far.example --user " + user);
        type("backup setup --to ~/backup --key-file ~/backup.key", "backup run");

        remember(user, SieveScripts.ACTIVE.removing(""));
        type("user close " + user + " " + pagerIds(user).getFirst(), "sender remove eve@far.example --user " + user);
        type("restore mailbox " + user + " --in-place");
        assertThat(pagerIds(user)).isEmpty();
        assertThat(SieveScripts.ACTIVE.in(store(), user).get("")).isEmpty();
        assertThat(type("sender list --user " + user)).doesNotContain("eve@");
    }

    private List<String> pagerIds(String user) throws IOException {
        return JsonMappers.DATA
                .readTree(type("user ways " + user + " --json"))
                .get("ways")
                .valueStream()
                .filter(way -> way.get("what").asText().equals("the pager 555"))
                .map(way -> way.get("id").asText())
                .toList();
    }
}
