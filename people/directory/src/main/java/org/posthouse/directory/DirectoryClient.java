package org.posthouse.directory;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.posthouse.cluster.directory.SendRight;
import org.posthouse.link.Link;
import org.posthouse.link.Opening;
import org.posthouse.login.Sasl.Credentials;
import org.posthouse.login.ScramSalt;
import org.posthouse.login.Secret;

/// A front end's side of [DirectoryService].
public final class DirectoryClient {

    /// Of a session that a node of an earlier release has let in, which cannot be asked about it either.
    public static final long NO_GENERATION = -1;

    private DirectoryClient() {}

    /// Where an address leads.
    ///
    /// @param kind what the node said
    /// @param virtualServer for `LOCAL`, else `""`
    /// @param users canonical addresses of the mailboxes' owners and names of [Redirect]s, for `LOCAL`, else empty
    /// @param places each a `LOCAL`, for `SEVERAL`, else empty
    public record Located(Kind kind, String virtualServer, List<String> users, List<Located> places) {
        private static Located local(String place) {
            String[] words = place.split(" ", 2);
            return new Located(Kind.LOCAL, words[0], List.of(words[1].split(",")), List.of());
        }

        private static Located none(Kind kind) {
            return new Located(kind, "", List.of(), List.of());
        }
    }

    /// What a node said of an address. All are final: a node that cannot be sure does not answer.
    public enum Kind {
        LOCAL,
        SEVERAL,
        UNKNOWN,
        FOREIGN,
        DISABLED,
        MALFORMED
    }

    /// A user whose secret was right.
    ///
    /// @param signature the server's, in base64, for a SCRAM proof; else `""`
    /// @param generation of the user's sessions; [#NO_GENERATION] if the node does not say
    public record Verified(String virtualServer, String user, String signature, long generation) {}

    /// Asks a node where an address leads.
    ///
    /// @throws IOException if this node cannot say now: ask another, or later
    public static Located locate(Link node, String address, Duration deadline) throws IOException {
        String answer = call(node, DirectoryService.LOCATE, Map.of("address", address), new byte[0], deadline);
        String[] words = answer.split(" ", 2);
        return switch (words[0]) {
            case "local" -> Located.local(words[1]);
            case "several" ->
                new Located(
                        Kind.SEVERAL,
                        "",
                        List.of(),
                        Arrays.stream(words[1].split(";")).map(Located::local).toList());
            case "unknown" -> Located.none(Kind.UNKNOWN);
            case "foreign" -> Located.none(Kind.FOREIGN);
            case "disabled" -> Located.none(Kind.DISABLED);
            case "malformed" -> Located.none(Kind.MALFORMED);
            default -> throw new IOException(node.peer() + " sent an unexpected response to 'locate': " + answer);
        };
    }

    /// Asks a node [Directory#delegated].
    ///
    /// @throws IOException if this node cannot say now: ask another, or later
    public static Optional<Delegates.Access> delegated(Link node, String user, String address, Duration deadline)
            throws IOException {
        Map<String, String> fields = Map.of("address", address, DirectoryService.DELEGATE, user);
        String[] words = call(node, DirectoryService.LOCATE, fields, new byte[0], deadline)
                .split(" ", 4);
        return words[0].equals(DirectoryService.GRANTED)
                ? Optional.of(
                        new Delegates.Access(words[3], Boolean.parseBoolean(words[2]), SendRight.valueOf(words[1])))
                : Optional.empty();
    }

    /// Asks a node [Redirects#mayPost].
    ///
    /// @throws IOException if this node cannot say now: ask another, or later
    public static boolean mayPost(Link node, String list, String sender, String account, Duration deadline)
            throws IOException {
        Map<String, String> fields = Map.of("list", list, "sender", sender, "account", account);
        return Boolean.parseBoolean(call(node, DirectoryService.MAY_POST, fields, new byte[0], deadline));
    }

    /// Asks a node to check a secret.
    ///
    /// @return the user, or empty if name and secret do not belong together
    /// @throws IOException if this node cannot say now: ask another, or later
    public static Optional<Verified> verify(Link node, Credentials credentials, Duration deadline) throws IOException {
        Secret secret = credentials.secret();
        String client = credentials
                .client()
                .map(address -> address.getHostAddress().replaceFirst("%.*", ""))
                .orElse("");
        Map<String, String> fields =
                Map.of("user", credentials.user(), "kind", secret.kind(), DirectoryService.CLIENT, client);
        byte[] request = secret.text().getBytes(StandardCharsets.UTF_8);
        String[] words =
                call(node, DirectoryService.VERIFY, fields, request, deadline).split(" ", 5);
        long generation = words.length == 5 ? Long.parseLong(words[4]) : NO_GENERATION;
        return words[0].equals("accepted")
                ? Optional.of(new Verified(words[1], words[2], words[3], generation))
                : Optional.empty();
    }

    /// Asks a node whether a user's session of this generation goes on.
    ///
    /// @throws IOException if this node cannot say now: ask another, or later
    public static boolean signedIn(Link node, String user, long generation, Duration deadline) throws IOException {
        Map<String, String> fields = Map.of("user", user, "generation", Long.toString(generation));
        return Boolean.parseBoolean(call(node, DirectoryService.SIGNED_IN, fields, new byte[0], deadline));
    }

    /// Asks a node for the salt of a user, with which a client makes its SCRAM proof.
    ///
    /// @throws IOException if this node cannot say now: ask another, or later
    public static ScramSalt salt(Link node, String user, Duration deadline) throws IOException {
        String[] words = call(node, DirectoryService.SALT, Map.of("user", user), new byte[0], deadline)
                .split(" ");
        try {
            return new ScramSalt(words[0], Integer.parseInt(words[1]));
        } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
            throw new IOException(node.peer() + " sent an unexpected response to 'salt'", e);
        }
    }

    private static String call(Link node, String kind, Map<String, String> fields, byte[] request, Duration deadline)
            throws IOException {
        byte[] answer = node.call(new Opening(kind, new TreeMap<>(fields)), request, deadline);
        return new String(answer, StandardCharsets.UTF_8);
    }
}
