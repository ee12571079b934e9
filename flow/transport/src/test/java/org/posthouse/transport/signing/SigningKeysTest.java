package org.posthouse.transport.signing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.cluster.change.MailFlowCommand;
import org.posthouse.cluster.flow.DomainKeys;
import org.posthouse.feature.DirectNodes;
import org.posthouse.feature.LocalNode;
import org.posthouse.feature.secrets.Secrets;
import org.posthouse.mailauth.DkimKey;

/// Signing keys on three nodes that call each other directly. Each use of the keys is a fresh start of its node.
class SigningKeysTest {
    private static final String DOMAIN = "example.org";

    @TempDir
    private Path folder;

    private final DirectNodes nodes = DirectNodes.planned(3, 1, DOMAIN);

    private Secrets start(String node) throws IOException {
        return nodes.serve(node, new Secrets(nodes.node(node)));
    }

    private List<DkimKey> signing(String name, String domain) throws IOException {
        LocalNode node = nodes.node(name);
        return new SigningKeys(node, start(name), new DkimKeys(folder.resolve("dkim"), node::peers)).of(domain);
    }

    @Test
    void aDomainGetsKeysWithItsFirstMessageAndAFileSignsUntilItIsRetired() throws IOException {
        nodes.foldersIn(folder);
        start("n2");
        List<DkimKey> made = signing("n1", DOMAIN);
        assertThat(made).map(key -> DkimKey.isRsa(key.published())).containsExactly(true, false);
        assertThat(signing("n3", DOMAIN)).isEqualTo(made);
        assertThat(signing("n3", "far.example")).isEmpty();
        assertThat(nodes.image().toString()).doesNotContain(made.getLast().encoded());

        Files.writeString(
                Files.createDirectories(folder.resolve("dkim/" + DOMAIN)).resolve("old"),
                made.getFirst().encoded());
        assertThat(signing("n1", DOMAIN))
                .map(DkimKey::selector)
                .containsExactly("old", made.getLast().selector());
        DomainKeys keys = nodes.image().mailFlow().keys(DOMAIN);
        nodes.decide(new MailFlowCommand.SetDomainKeys(DOMAIN, DomainKeys.NONE, DomainKeys.NONE));
        assertThat(nodes.image().mailFlow().keys(DOMAIN))
                .as("who has not seen the keys cannot replace them")
                .isEqualTo(keys);
        nodes.decide(new MailFlowCommand.SetDomainKeys(DOMAIN, keys, keys.signingWith(List.of(), List.of("old"))));
        assertThat(signing("n1", DOMAIN)).isEmpty();
    }
}
