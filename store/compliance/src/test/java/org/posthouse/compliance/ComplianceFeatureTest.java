package org.posthouse.compliance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.posthouse.compliance.TestHost.ANN;
import static org.posthouse.compliance.TestHost.BOB;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.cluster.change.Command;
import org.posthouse.link.Link;
import org.posthouse.link.LinkServices;
import org.posthouse.link.Opening;
import org.posthouse.link.call.CallRefusedException;
import org.posthouse.mailstore.StoreException;

/// Pins the call's released bytes, and runs the feature's ticks by hand.
class ComplianceFeatureTest {
    private TestHost host;
    private ComplianceFeature feature;
    private final LinkServices services = new LinkServices();

    @BeforeEach
    void open(@TempDir Path folder) {
        host = new TestHost(folder);
        feature = new ComplianceFeature(host, _ -> Optional.empty());
        feature.calls().forEach(offer -> offer.register(services));
    }

    @AfterEach
    void close() {
        host.close();
    }

    /// Calls as the console of an earlier release does.
    private String call(String server, String request, String body) throws IOException {
        Link node = (Link) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Link.class}, (_, _, _) -> "node:n2");
        var fields = new TreeMap<>(Map.of("virtual-server", server, "version", "1", "request", request));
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
}
