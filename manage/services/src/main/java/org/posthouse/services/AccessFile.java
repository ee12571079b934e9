package org.posthouse.services;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.posthouse.cluster.LoginOffer;
import org.posthouse.directory.AddressClaim;
import org.posthouse.directory.JwtVerifier;
import org.posthouse.directory.KeyFileTokens;
import org.posthouse.directory.TokenVerifier;
import org.posthouse.imap.Capabilities;
import org.posthouse.imap.ImapAccess;
import org.posthouse.login.LoginThrottle;
import org.posthouse.login.SaslExchange;
import org.posthouse.login.SaslExchange.Mechanisms;
import org.posthouse.smtp.SmtpOptions;
import org.posthouse.wire.Balancers;
import org.posthouse.wire.Listener;
import org.posthouse.wire.TextFile;
import org.posthouse.wire.TrustedClock;

/// `access.json` in the folder of a node or a front end, read when its process starts: who may connect how often, and
/// whether OAuth 2 access tokens are taken. Everything has a default, the file too. docs/access.md says more.
///
/// @param connections in all, on one port
/// @param connectionsPerAddress from one IPv4 address or IPv6 /64; loopback has the larger of this and 5,000
/// @param connectionsPerUser logged in by IMAP
/// @param failedLogins of a user from one address, after which the user is refused there
/// @param failedLoginsPerAddress users with a failed log-in from one address, after which all are refused there
/// @param failedLoginsPerUser from anywhere, after which the user is refused
/// @param recipients of one message
/// @param commandSeconds how long an IMAP command may take to come, and what it asks for to be computed
/// @param balancers of a front end: addresses and networks whose connections begin with a PROXY header
/// @param capabilities of IMAP, offered or, with `-` before the name, withdrawn, with blanks between
/// @param oauth empty to take no tokens
public record AccessFile(
        Optional<Integer> connections,
        Optional<Integer> connectionsPerAddress,
        Optional<Integer> connectionsPerUser,
        Optional<Integer> failedLogins,
        Optional<Integer> failedLoginsPerAddress,
        Optional<Integer> failedLoginsPerUser,
        Optional<Integer> recipients,
        Optional<Integer> commandSeconds,
        Optional<List<String>> balancers,
        Optional<String> capabilities,
        Optional<OAuth> oauth) {
    public static final String NAME = "access.json";

    private static final JsonMapper JSON = JsonMapper.builder()
            .addModule(new com.fasterxml.jackson.datatype.jdk8.Jdk8Module())
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    /// @param issuer `iss` of all tokens
    /// @param audience one of their `aud`
    /// @param keys file with a JWK set, or with public keys in PEM, beside this one; a front end needs none
    /// @param userClaim the claim that holds the user's address; `email` if empty
    /// @param discovery URL that tells clients about the issuer
    /// @param acceptUnverified whether `email_verified: false` is ignored
    record OAuth(
            String issuer,
            String audience,
            Optional<String> keys,
            Optional<String> userClaim,
            Optional<String> discovery,
            Optional<Boolean> acceptUnverified) {}

    /// Reads the file of a process.
    ///
    /// @throws IOException if it is there and cannot be used; the message says why
    public static AccessFile of(Path folder) throws IOException {
        Path file = folder.resolve(NAME);
        if (!Files.exists(file)) {
            return JSON.readValue("{}", AccessFile.class);
        }
        try {
            return parse(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new IOException("cannot use " + file + ": " + e.getMessage(), e);
        }
    }

    /// @throws IOException if that cannot be its content
    public static AccessFile parse(byte[] content) throws IOException {
        AccessFile read = JSON.readValue(TextFile.utf8(content), AccessFile.class);
        read.check();
        return read;
    }

    private void check() throws IOException {
        boolean positive = Stream.of(
                        connections,
                        connectionsPerAddress,
                        connectionsPerUser,
                        failedLogins,
                        failedLoginsPerAddress,
                        failedLoginsPerUser,
                        recipients)
                .allMatch(number -> number.orElse(1) > 0);
        if (!positive) {
            throw new IOException("a number of connections, log-ins or recipients is 1 or more");
        }
        if (commandSeconds.orElse(1) < 1) {
            throw new IOException("commandSeconds is 1 or more");
        }
        if (!capabilities.orElse("").matches(Capabilities.FORM)) {
            throw new IOException("capabilities are names with a blank between, such as 'UIDONLY -NOTIFY'");
        }
        if (oauth.isPresent() && (oauth.get().issuer() == null || oauth.get().audience() == null)) {
            throw new IOException("oauth needs issuer and audience");
        }
        try {
            var _ = through();
        } catch (IllegalArgumentException e) {
            throw new IOException("balancers: " + e.getMessage(), e);
        }
    }

    /// For each port.
    public Listener.Limits listener() {
        Listener.Limits usual = Listener.Limits.DEFAULT;
        int perAddress = connectionsPerAddress.orElse(usual.perAddressMax());
        return new Listener.Limits(
                connections.orElse(usual.connectionsMax()),
                perAddress,
                Math.max(perAddress, usual.perLoopbackMax()),
                usual.holdingMax(),
                usual.holdFor(),
                usual.writeDeadline(),
                usual.backlog());
    }

    /// For a node, which has no balancers in front of it: its own checks of its ports would have to pass for one.
    ///
    /// @throws IOException if the file names some
    public static AccessFile ofNode(Path folder) throws IOException {
        AccessFile read = of(folder);
        if (!read.balancers().orElse(List.of()).isEmpty()) {
            throw new IOException("cannot use " + folder.resolve(NAME) + ": balancers are for front ends; have the"
                    + " balancer pass connections on to these");
        }
        return read;
    }

    /// What stands in front of each port.
    public Balancers through() {
        return balancers.map(Balancers::of).orElse(Balancers.NONE);
    }

    /// For IMAP.
    public ImapAccess imap() {
        ImapAccess usual = ImapAccess.DEFAULT;
        Duration command = commandSeconds.map(Duration::ofSeconds).orElse(usual.commandTime());
        return usual.sasl(sasl())
                .connectionsPerUserMax(connectionsPerUser.orElse(usual.connectionsPerUserMax()))
                .times(usual.loginTime(), command, usual.bytesPerSecondMin());
    }

    /// How many wrong passwords are looked at.
    public LoginThrottle.Limits logins() {
        LoginThrottle.Limits usual = LoginThrottle.Limits.DEFAULT;
        return usual.failures(
                failedLogins.orElse(usual.perUserAtAddressMax()),
                failedLoginsPerAddress.orElse(usual.usersPerAddressMax()),
                failedLoginsPerUser.orElse(usual.perUserMax()));
    }

    /// The same options for SMTP, with what the file says.
    public SmtpOptions smtp(SmtpOptions usual) {
        return usual.recipientsMax(recipients.orElse(usual.recipientsMax()));
    }

    /// What IMAP clients are offered.
    public Capabilities offered() {
        return Capabilities.DEFAULT.with(capabilities.orElse(""));
    }

    /// The mechanisms that this file offers.
    public Mechanisms sasl() {
        return oauth.map(some -> new Mechanisms(true, some.discovery().orElse("")))
                .orElse(Mechanisms.PASSWORDS);
    }

    /// What is offered by the cluster's word, and by this file while the cluster has no OpenID provider.
    public Mechanisms sasl(Supplier<LoginOffer> cluster) {
        Mechanisms own = sasl();
        return new Mechanisms(() -> {
            LoginOffer told = cluster.get();
            return new SaslExchange.Offer(
                    told.scram(), told.tokens() || own.tokens(), told.tokens() ? told.discovery() : own.discovery());
        });
    }

    /// Who verifies tokens, on a node.
    ///
    /// @param folder of the file
    public TokenVerifier tokens(Path folder) throws IOException {
        if (oauth.isEmpty()) {
            return TokenVerifier.NONE;
        }
        OAuth some = oauth.get();
        String keys = some.keys().orElseThrow(() -> new IOException(folder.resolve(NAME) + ": oauth needs keys"));
        var expected = new JwtVerifier.Expected(
                some.issuer(),
                some.audience(),
                new AddressClaim(
                        some.userClaim().orElse("email"),
                        some.acceptUnverified().orElse(false),
                        Set.of()));
        return new KeyFileTokens(
                folder.resolve(keys), expected, TrustedClock.system().stamps());
    }
}
