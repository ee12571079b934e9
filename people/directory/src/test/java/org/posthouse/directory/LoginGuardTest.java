package org.posthouse.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.directory.Directory.LogIn;
import org.posthouse.login.LoginSuccess;
import org.posthouse.login.LoginThrottle;
import org.posthouse.login.Sasl.Credentials;
import org.posthouse.login.Secret;

/// Wrong passwords as a node counts them, and the queue of those to be checked.
@Timeout(120)
class LoginGuardTest {
    private static final String ANN = "ann@example.org";
    private static final StoredPassword STORED =
            StoredPassword.of("right", new byte[16], ScramCredential.saltOf("", ANN));
    private static final DirectoryImage IMAGE = new DirectoryImage(
            new TreeMap<>(Map.of("example.org", new DirectoryImage.Domain("example.org"))),
            new TreeMap<>(Map.of(ANN, new User(ANN, STORED.text(), "vs1", true, 0))),
            new TreeMap<>(Map.of("a@example.org", new DirectoryImage.Alias("a@example.org", List.of(ANN)))));

    private final AtomicInteger read = new AtomicInteger();
    private final List<LoginSuccess> told = new ArrayList<>();
    private final PasswordVerifier verifier = new PasswordVerifier(() -> 0, new SecureRandom(), (stored, password) -> {
        read.addAndGet(stored.text().equals(STORED.text()) ? 1 : 0);
        return password.equals("right");
    });
    private long nanos;

    private LoginGuard guard(Directory.Newest newest) {
        Directory directory = new Directory(() -> IMAGE, newest, verifier, () -> "", _ -> Optional.empty());
        return new LoginGuard(directory, LoginThrottle.Limits.DEFAULT, () -> nanos, told::add);
    }

    private static boolean in(LoginGuard guard, String name, String password, int from) throws IOException {
        return guard.logIn(new Credentials(
                        name, new Secret.Password(password), Optional.of(InetAddress.ofLiteral("192.0.2." + from))))
                instanceof LogIn.Accepted;
    }

    @Test
    void aHundredAreReadWhateverNamesAndAddressesAreClaimedAndAnnGetsInAtHome() throws Exception {
        assertThat(in(guard(() -> IMAGE), ANN, "right", 250))
                .as("at another node")
                .isTrue();
        LoginGuard guard = guard(() -> IMAGE);
        guard.learn(LoginSuccess.parse(told.getFirst().line()));
        read.set(0);

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 200; i++) {
                int n = i;
                var _ = threads.submit(
                        () -> in(guard, n % 2 == 0 ? "a@example.org" : "ann+" + n + "@example.org", "wrong" + n, n));
            }
        }

        assertThat(read).hasValue(100);
        assertThat(in(guard, ANN, "right", 251)).isFalse();
        assertThat(in(guard, ANN, "right", 250)).isTrue();
        nanos += Duration.ofSeconds(30).toNanos();
        assertThat(in(guard, ANN, "right", 251)).isTrue();
    }

    @Test
    void guessesCountAlsoWhileNobodyCanSayButRepeatsDoNot() throws Exception {
        LoginGuard guard = guard(() -> {
            throw new IOException("no quorum");
        });
        for (int i = 0; i < 150; i++) {
            assertThatThrownBy(() -> in(guard, ANN, "the same", 1)).hasMessage("no quorum");
        }
        assertThat(in(guard, ANN, "right", 2)).isTrue();
        for (int i = 0; i < 100; i++) {
            String guess = "guess" + i;
            assertThatThrownBy(() -> in(guard, ANN, guess, 1)).hasMessage("no quorum");
        }
        assertThatThrownBy(() -> in(guard, ANN, "right", 3)).hasMessage("no quorum");
    }

    @ParameterizedTest
    @CsvSource({"0, PT1H", "10, PT0.001S"})
    void theQueueHasALimitAndADeadline(int waitingMax, Duration waitMax) throws Exception {
        Semaphore begun = new Semaphore(0);
        Semaphore mayEnd = new Semaphore(0);
        PasswordVerifier slow = new PasswordVerifier(
                () -> 0,
                new SecureRandom(),
                (_, _) -> {
                    begun.release();
                    mayEnd.acquireUninterruptibly();
                    return true;
                },
                waitingMax,
                waitMax);
        Directory directory = new Directory(() -> IMAGE, () -> IMAGE, slow, () -> "", _ -> Optional.empty());
        Secret secret = new Secret.Password("right");
        try (var threads = Executors.newCachedThreadPool()) {
            try {
                for (int i = 0; i < PasswordVerifier.AT_ONCE; i++) {
                    threads.execute(() -> slow.waste(""));
                    begun.acquire();
                }
                assertThatThrownBy(() -> directory.logIn(ANN, secret))
                        .isInstanceOf(IOException.class)
                        .hasMessage(PasswordVerifier.BUSY);
            } finally {
                mayEnd.release(PasswordVerifier.AT_ONCE + 1);
            }
        }
        assertThat(directory.logIn(ANN, secret)).isInstanceOf(LogIn.Accepted.class);
    }

    @Test
    void failedTestsCountAsFailedLoginsAndASuccessfulOneIsNoLogin() throws IOException {
        LoginGuard guard = guard(() -> IMAGE);
        List<User> logins = new ArrayList<>();
        guard.onLogin(logins::add);
        assertThat(guard.test(ANN, "right").accepted()).isTrue();
        assertThat(logins).isEmpty();
        assertThat(in(guard, ANN, "right", 250)).isTrue();
        assertThat(logins).hasSize(1);

        read.set(0);
        for (int i = 0; i < 30; i++) {
            assertThat(guard.test(ANN, "guess" + i).accepted()).isFalse();
        }
        assertThat(read).hasValue(20);
        assertThat(guard.test(ANN, "right").reason()).contains("too many failed tests");
        for (int i = 0; i < 100; i++) {
            assertThat(in(guard, ANN, "wrong" + i, i)).isFalse();
        }
        assertThat(read).hasValue(100);
        assertThat(guard.test(ANN, "right").reason()).contains("too many wrong passwords");
    }
}
