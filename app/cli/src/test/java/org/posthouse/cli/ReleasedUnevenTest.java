package org.posthouse.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.GroupState;
import org.posthouse.operations.client.ClusterControl;
import org.posthouse.services.machine.ClusterFolder;
import org.posthouse.testkit.ImapClient;
import org.posthouse.testkit.SmtpClient;
import org.posthouse.testkit.Wait;

/// Each release's cluster of three nodes and a witness is upgraded while it is stopped. In the samples of `write
/// --uneven`, n3 has missed the last mail and the last user, and the owner n1 was killed.
@Timeout(600)
class ReleasedUnevenTest extends ReleasedFixture {
    static final List<String> RELEASES = List.of(FIRST, SECOND, "48b1261b", "4a3812d1", NEWEST);

    private static final String LAST_USER = "late@example.org";

    @ParameterizedTest
    @FieldSource("RELEASES")
    void allNodesReachTheNewFormatAndTheOneThatWasBehindHasAllMail(String release) throws Exception {
        ClusterFolder folder = unpack(release + "-uneven");
        JsonNode mail = storedMail(release + "-uneven");
        ClusterControl control = start(folder);
        assertMail(mail, "");
        awaitWellAtTheNewFormat(control);
        deliverOneMore(mail);
        assertServedBy("n3", folder, control, mail);
    }

    /// The majority then needs the node that was behind, and only n2 has all that was acknowledged.
    @ParameterizedTest
    @FieldSource("RELEASES")
    void aDeadOwnerDoesNotHoldUpTheMigrationAndCatchesUpLater(String release) throws Exception {
        ClusterFolder folder = unpack(release + "-uneven");
        JsonNode mail = storedMail(release + "-uneven");
        ClusterControl control = start(folder, List.of("n3", "w1", "n2"));
        assertMail(mail, "");
        deliverOneMore(mail);
        assertThat(control.image().featureLevel()).isEqualTo(ClusterImage.OLDEST_SERVED_LEVEL);

        startNode(folder, "n1");
        awaitWellAtTheNewFormat(control);
        assertServedBy("n1", folder, control, mail);
    }

    /// @param mail what the users have; the new message is added
    private void deliverOneMore(JsonNode mail) throws Exception {
        byte[] message = "From: ann@sender.example\r\nSubject: after the upgrade\r\n\r\nHello\r\n".getBytes(UTF_8);
        try (SmtpClient sender = SampleFixture.smtp(smtp)) {
            assertThat(sender.deliver("ann@sender.example", LAST_USER, message)).matches(SmtpClient.Reply::positive);
        }
        ObjectNode boxes = (ObjectNode) mail.get(LAST_USER).get("boxes");
        JsonNode before = boxes.at("/INBOX/messages");
        try (ImapClient client = ImapClient.login(imap, LAST_USER, "secret", Wait.PATIENCE)) {
            Wait.until("the new message is in the inbox", () -> client.messages("INBOX") > before.size());
            boxes.set("INBOX", mailbox(client, "INBOX"));
        }
        assertThat(boxes.at("/INBOX/messages").properties())
                .hasSize(before.size() + 1)
                .containsAll(before.properties());
    }

    /// The node becomes the only possible owner: else any pause of this process could let the heir serve in its place.
    private void assertServedBy(String node, ClusterFolder folder, ClusterControl control, JsonNode mail)
            throws Exception {
        done(folder, "group prop vs1 preferred-owners=" + node);
        done(folder, "group prop vs1 possible-owners=" + node);
        done(folder, "move vs1 " + node);
        var _ = control.awaitReport(
                Wait.PATIENCE,
                server -> server.owner().equals(node)
                        && server.heir().isEmpty()
                        && server.move().isEmpty()
                        && server.state() == GroupState.ONLINE);
        assertMail(mail, "");
    }
}
