package org.posthouse.services;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.Node;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.change.MailFlowCommand;
import org.posthouse.cluster.flow.Connector;
import org.posthouse.cluster.flow.MailFlow;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.LinkServices;
import org.posthouse.link.Opening;
import org.posthouse.services.Keyring.Purpose;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Encrypts and decrypts the secrets of the image, and sees to it that every node has the keys ([Keyring]).
///
/// A key is on the disks of a majority before anything is encrypted with it, so it survives what the image survives.
/// A node that finds a secret in the image without its key (it has joined, was wiped, or was away) asks the others.
/// When the members change, what is encrypted from then on gets a new key: an evicted node does not have that.
///
/// Call `secrets` with the field `do`: `seal` (field `purpose`, the secret as request), and for nodes alone `keep`
/// (keys as request) and `keys`. No call decrypts.
public final class Secrets implements LinkService {
    public static final String KIND = "secrets";

    private static final Logger LOG = LoggerFactory.getLogger(Secrets.class);
    private static final Duration NODE_DEADLINE = Duration.ofSeconds(3);
    private static final Duration SEAL_DEADLINE = Duration.ofSeconds(30);
    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);
    private static final int SECRET_BYTES_MAX = 8192;

    private final Keyring keyring;
    private final Cluster cluster;
    private String key = "";
    private Set<String> keyMembers = Set.of();

    /// The cluster, as this node has it.
    public interface Cluster {
        ClusterImage image();

        /// To the other nodes, those that stand.
        List<Link> links();

        /// Has a command decided; returns the image after it, whether it was carried out or refused.
        ClusterImage after(Command command) throws IOException;
    }

    /// @param folder the node's
    public Secrets(Path folder, Cluster cluster) throws IOException {
        this.keyring = new Keyring(folder.resolve(Keyring.FILE));
        this.cluster = cluster;
    }

    /// What a connector logs in with.
    public String password(Connector connector) throws IOException {
        try {
            return open(Purpose.PASSWORD, connector.password());
        } catch (IOException e) {
            throw new IOException(
                    "the password of connector " + connector.name()
                            + " cannot be read ('connector add --replace' sets it again): " + e.getMessage(),
                    e);
        }
    }

    /// Signs the senders of forwarded mail: the same on all nodes, and made when it is first needed.
    ///
    /// @throws IOException if it cannot be had now
    public byte[] srsKey() throws IOException {
        String sealed = cluster.image().mailFlow().srsSecret();
        if (sealed.isEmpty() || lost(sealed)) {
            var offer = new MailFlowCommand.OfferSrsSecret(seal(Purpose.SRS, Keyring.newKey()), sealed);
            sealed = cluster.after(offer).mailFlow().srsSecret();
        }
        return Base64.getDecoder().decode(open(Purpose.SRS, sealed));
    }

    /// Whether every node was asked, and none has the key.
    private boolean lost(String sealed) {
        return !keyring.opens(sealed) && fetch() >= cluster.image().nodes().size() && !keyring.opens(sealed);
    }

    public String open(Purpose purpose, String sealed) throws IOException {
        if (!keyring.opens(sealed)) {
            fetch();
        }
        return keyring.open(purpose, sealed);
    }

    /// @throws IOException if no majority of nodes keeps the key
    public synchronized String seal(Purpose purpose, String secret) throws IOException {
        ClusterImage image = cluster.image();
        if (!image.created() || image.featureLevel() < MailFlow.LEVEL) {
            throw new IOException("passwords and keys are kept in the cluster after 'posthouse upgrade --finish'");
        }
        Set<String> members = image.nodes().keySet();
        if (!members.equals(keyMembers)) {
            key = Keyring.newKey();
            keyMembers = members;
        }
        keep(key);
        return Keyring.seal(key, purpose, secret);
    }

    /// Brings keys, one on each line, to the disks of a majority.
    public void keep(String keys) throws IOException {
        ClusterImage image = cluster.image();
        // A far copy counts for no majority, and fetches the keys that it lacks.
        List<String> far = image.nodes().values().stream()
                .filter(Node::farCopy)
                .map(node -> "node:" + node.name())
                .toList();
        List<Link> near = cluster.links().stream()
                .filter(link -> !far.contains(link.peer()))
                .toList();
        int members = image.nodes().size() - far.size();

        for (String each : keys.lines().toList()) {
            keyring.add(each);
            int holders = exchange(near, "keep", each);
            if (holders <= members / 2) {
                throw new IOException("only " + holders + " of " + members + " nodes can keep a key now");
            }
        }
    }

    /// All keys of all nodes that answer, for a backup.
    public String keys() {
        fetch();
        return keyring.lines();
    }

    /// Has a node encrypt a secret.
    public static String seal(Link node, Purpose purpose, String secret) throws IOException {
        return ask(node, Map.of("do", "seal", "purpose", purpose.name()), secret, SEAL_DEADLINE);
    }

    private int fetch() {
        return exchange(cluster.links(), "keys", "");
    }

    /// Calls other nodes, and keeps the keys that they answer with.
    ///
    /// @return how many nodes took part, this one among them
    private int exchange(List<Link> links, String what, String request) {
        int nodes = 1;
        for (Link node : links) {
            try {
                keyring.add(ask(node, Map.of("do", what), request, NODE_DEADLINE));
                nodes++;
            } catch (IOException e) {
                LOG.debug("Key exchange with {} failed: {}", node.peer(), e.toString());
            }
        }
        return nodes;
    }

    private static String ask(Link node, Map<String, String> fields, String request, Duration deadline)
            throws IOException {
        byte[] answer =
                node.call(new Opening(KIND, new TreeMap<>(fields)), request.getBytes(StandardCharsets.UTF_8), deadline);
        return new String(answer, StandardCharsets.US_ASCII);
    }

    @Override
    public byte[] call(Link from, Opening head, byte[] request) throws IOException {
        String what = head.field("do");
        if (!what.equals("seal") && !LinkServices.nodes(from.peer())) {
            throw new IOException("only nodes may request keys");
        }
        if (request.length > SECRET_BYTES_MAX) {
            throw new IOException("a secret has at most " + SECRET_BYTES_MAX + " bytes");
        }
        String text = new String(request, StandardCharsets.UTF_8);
        String answer =
                switch (what) {
                    case "seal" -> seal(Purpose.valueOf(head.field("purpose")), text);
                    case "keys" -> keyring.lines();
                    case "keep" -> {
                        keyring.add(text);
                        yield "";
                    }
                    default -> throw new IOException("unknown request '" + what + "'");
                };
        return answer.getBytes(StandardCharsets.US_ASCII);
    }

    /// Fetches keys before they are needed: this node may be the only one that is left by then.
    void catchUp() {
        if (!cluster.image().directory().providers().secrets().allMatch(keyring::opens)
                || !cluster.image().certificates().acme().secrets().allMatch(keyring::opens)
                || !cluster.image().registry().secrets().allMatch(keyring::opens)
                || !cluster.image().mailFlow().secrets().allMatch(keyring::opens)) {
            fetch();
        }
    }

    /// Does so for as long as the process lives.
    public void start() {
        Repeating.start(Thread.ofVirtual(), "secret-keys", LOOK_EVERY, this::catchUp);
    }
}
