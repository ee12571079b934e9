package org.posthouse.compliance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.posthouse.compliance.TestHost.ANN;
import static org.posthouse.compliance.TestHost.BOB;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.posthouse.calendars.CollectionId;
import org.posthouse.calendars.StoredItem;
import org.posthouse.calendars.format.CalendarItems;
import org.posthouse.calendars.format.TimeRange;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.link.Link;
import org.posthouse.link.LinkServices;
import org.posthouse.link.Opening;
import org.posthouse.link.call.CallRefusedException;
import org.posthouse.mailstore.MoveScope;
import org.posthouse.mailstore.StoreException;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.actions.MoveStep;
import org.posthouse.testkit.DavTexts;

/// Pins the call's released bytes, and runs the feature's ticks by hand.
class ComplianceFeatureTest extends WithHost {
    private ComplianceFeature feature;
    private final LinkServices services = new LinkServices();

    @BeforeEach
    void open() {
        feature = new ComplianceFeature(host, _ -> Optional.empty(), List::of);
        feature.calls().forEach(offer -> offer.register(services));
    }

    /// Calls as the console of release 0.4.0 does.
    private String call(String server, String request, String body) throws IOException {
        Link node = (Link) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Link.class}, (_, _, _) -> "node:n2");
        var fields = new TreeMap<>(
                Map.of("virtual-server", server, "operator-names", "true", "version", "1", "request", request));
        return new String(
                services.service("compliance")
                        .orElseThrow()
                        .call(node, new Opening("compliance", fields), body.getBytes(UTF_8)),
                UTF_8);
    }

    @Test
    void aRequestKeepsItsReleasedForm() throws IOException {
        var encoded = ComplianceCall.CALL
                .request()
                .encode(new ComplianceCall<>("vs1", new ComplianceRequest.CancelRemoval("r")));
        assertThat(encoded.fields()).isEqualTo(Map.of("request", "CancelRemoval"));
        assertThat(encoded.body()).asString(UTF_8).isEqualTo("{\"id\":\"r\"}");
    }

    @Test
    void aRenamedServerAnswersToItsNewName() throws IOException {
        assertThat(host.decide(new Command.RenameGroup("vs1", "sales")).accepted())
                .isTrue();
        assertThat(call("sales", "ListRemovals", "{}")).isEqualTo("{\"answer\":[]}");
    }

    @Test
    void refusalsKeepTheirReleasedForms() throws IOException {
        assertThat(call("vs1", "OfALaterRelease", "{}"))
                .isEqualTo("{\"refused\":\"its owner has an earlier release\"}");
        assertThat(call("vs2", "ListRemovals", "{}")).startsWith("{\"failed\":\"vs2 is not online");
        assertThat(encoded(StoreException.Kind.LIMIT)).isEqualTo("{\"refused\":\"why\"}");
        assertThat(encoded(StoreException.Kind.GONE)).isEqualTo("{\"failed\":\"why\"}");
        assertThatThrownBy(() -> ComplianceCall.CALL.result().decode("{\"refused\":\"why\"}".getBytes(UTF_8)))
                .isInstanceOf(CallRefusedException.class)
                .hasMessage("why");
        assertThatThrownBy(() -> ComplianceCall.CALL.result().decode("{\"failed\":\"why\"}".getBytes(UTF_8)))
                .isExactlyInstanceOf(IOException.class);
    }

    private static String encoded(StoreException.Kind kind) throws IOException {
        var refusal =
                new CallRefusedException(CallRefusedException.Reason.CONFLICT, "why", new StoreException(kind, "why"));
        return new String(ComplianceCall.CALL.result().encodeRefusal(refusal).orElseThrow(), UTF_8);
    }

    @Test
    void theMailOfARemovedUserIsDeletedWhenItIsDue() throws IOException {
        host.add(ANN, "INBOX", 2, "Subject: a\r\n\r\n");
        host.add(BOB, "INBOX", 1, "Subject: b\r\n\r\n");
        assertThat(host.decide(new Command.RemoveUser(ANN.address(), Optional.of(Command.Remains.DELETE), ""))
                        .accepted())
                .isTrue();
        feature.ticks().getLast().work().run();
        assertThat(host.folders(ANN.storedAs())).isEmpty();
        assertThat(host.folders(BOB.storedAs())).containsExactly("INBOX 1");
        assertThat(host.image().directory().removed()).isEmpty();
    }

    @Test
    void anHeirGetsTheCalendarsThoughTheAddressIsReusedAndItsNewHolderHasMovedAway() throws IOException {
        addEvent(BOB, "old");
        host.add(BOB, "INBOX", 1, "Subject: b\r\n\r\n");
        host.cluster.run(new Command.RemoveUser(BOB.address(), Optional.of(Command.Remains.HAND_OVER), ANN.address()));
        host.cluster.run(new Command.AddUser(BOB.address(), "{PLAIN}x", Optional.empty(), 0));
        User next = host.image().directory().users().get(BOB.address());
        addEvent(next, "new");
        host.add(next, "INBOX", 2, "Subject: c\r\n\r\n");
        host.run(new Action.MoveMail(MoveScope.ofUser(next.storedAs()), 1, MoveStep.Signal.FREEZE));
        assertThat(host.store().numbers().hasLeft(BOB.storedAs()))
                .as("the former holder's stored name is taken for the address")
                .isTrue();

        feature.ticks().getLast().work().run();

        assertThat(host.image().directory().removed()).isEmpty();
        assertThat(host.server().collections(ANN.storedAs()).all(CollectionId.Type.CALENDAR))
                .flatMap(calendar -> calendar.list(TimeRange.ALWAYS).keySet())
                .containsExactly("old");
        assertThat(host.folders(ANN.storedAs())).singleElement().asString().endsWith(" 1");
    }

    private void addEvent(User user, String uid) {
        String text = DavTexts.event(uid, "DTSTART:20270104T100000Z|SUMMARY:" + uid);
        StoredItem event = StoredItem.of(text, CalendarItems.check(text), Instant.EPOCH);
        host.server().collections(user.storedAs()).change(uid, change -> {
            change.put(CollectionId.Type.CALENDAR.first(), uid, event);
            return 0;
        });
    }
}
