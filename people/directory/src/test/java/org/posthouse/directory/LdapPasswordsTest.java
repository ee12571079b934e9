package org.posthouse.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.unboundid.ldap.sdk.ResultCode;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.testkit.Wait;

@Timeout(120)
class LdapPasswordsTest extends LdapFixture {
    private static final PasswordVerifier HASHES = new PasswordVerifier(System::nanoTime, new SecureRandom());

    private LdapPasswords node;

    @BeforeEach
    void ann() throws Exception {
        // Her GUID begins with *)(\ and a NUL.
        person("ann", "objectGUID:: KikoXAABAgMEBQYHCAkKCw==", "pwdLastSet: 134000000000000000");
        person("bob");
        sync();
        node = new LdapPasswords(cluster.context(), HASHES, cluster, Wait.PATIENCE);
    }

    private Optional<User> logIn(String password) throws IOException {
        return node.verify(user("ann"), password);
    }

    @Test
    void theBindIsAsTheUsersOwnEntryWhereverItIsNow() throws Exception {
        server.modifyDN(dn("ann"), "uid=moved", true);
        person("ann");
        change("ann", "userPassword", "successor");
        set(source(plain(url("ldap")), 0));
        for (String wrong : List.of("", "\0", "*", "successor")) {
            assertThat(logIn(wrong)).as(wrong).isEmpty();
        }
        assertThat(logIn("secret").orElseThrow().passwordHash())
                .as("nothing is cached")
                .isEmpty();
    }

    @Test
    void anotherNodeKnowsThePasswordForAWeekWithoutTheDirectory() throws Exception {
        assertThat(logIn("secret")).isPresent();
        assertThat(StoredPassword.parse(user("ann").passwordHash()).fits("secret"))
                .as("the image alone does not test guesses")
                .isFalse();
        searches = _ -> ResultCode.UNAVAILABLE;
        assertThatThrownBy(this::sync).isInstanceOf(IOException.class);
        node = new LdapPasswords(
                cluster.context(), new PasswordVerifier(System::nanoTime, new SecureRandom()), cluster, Wait.PATIENCE);
        cluster.now = cluster.now.plus(Duration.ofDays(6));
        assertThat(logIn("secret")).isPresent();
        assertThat(logIn("wrong")).isEmpty();
        assertThatThrownBy(() -> node.verify(user("bob"), "secret")).hasMessageContaining("none is cached");
        cluster.now = cluster.now.plus(Duration.ofDays(2));
        assertThatThrownBy(() -> logIn("secret")).isInstanceOf(IOException.class);
        searches = _ -> ResultCode.SUCCESS;
        node.probe();
        assertThat(logIn("secret")).isPresent();
    }

    @Test
    void aNewPasswordEndsOldSessionsAndTheCacheButNotItsOwnSession() throws Exception {
        User first = logIn("secret").orElseThrow();
        change("ann", "userPassword", "später");
        change("ann", "pwdLastSet", "134000000100000000");
        User second = logIn("später").orElseThrow();
        assertThat(second.generation()).isGreaterThan(first.generation());
        assertThat(logIn("secret")).isEmpty();
        change("ann", "pwdLastSet", "134000000000000000"); // a replica that lags
        sync();
        assertThat(user("ann")).isEqualTo(second);
        change("ann", "pwdLastSet", "0");
        sync();
        assertThat(user("ann").generation()).isGreaterThan(second.generation());
        assertThat(user("ann").passwordHash()).isEmpty();
    }

    @Test
    void aDisabledAccountIsRefusedBeforeTheSyncButAnEmptyAnswerStopsNobody() throws Exception {
        User before = logIn("secret").orElseThrow();
        hidden = _ -> true;
        assertThat(logIn("secret")).isPresent();
        hidden = _ -> false;
        change("ann", "userAccountControl", "514");
        assertThat(logIn("secret")).isEmpty();
        assertThat(user("ann").passwordHash()).isEmpty();
        assertThat(user("ann").generation()).isGreaterThan(before.generation());
    }

    @Test
    void noNodeSendsAWrongPasswordAgainUntilItMayBeRight() throws Exception {
        assertThat(logIn("next")).isEmpty();
        assertThat(logIn("next")).isEmpty();
        cluster.wrong = cluster.otherNode;
        node = new LdapPasswords(cluster.context(), HASHES, cluster, Wait.PATIENCE);
        cluster.now = cluster.now.plus(Duration.ofMinutes(59));
        assertThat(logIn("next")).isEmpty();
        assertThat(binds).containsOnlyOnce("next");
        cluster.now = cluster.now.plus(Duration.ofMinutes(1));
        assertThat(logIn("next")).isEmpty();
        assertThat(binds).filteredOn("next"::equals).hasSize(2);
        change("ann", "userPassword", "next");
        change("ann", "pwdLastSet", "134000000100000000");
        assertThat(logIn("next")).isPresent();

        assertThat(node.verify(user("bob"), "next")).isEmpty();
        change("bob", "userPassword", "next"); // his entry does not show it
        cluster.now = cluster.now.plus(Duration.ofMinutes(5));
        assertThat(node.verify(user("bob"), "next")).isPresent();
    }
}
