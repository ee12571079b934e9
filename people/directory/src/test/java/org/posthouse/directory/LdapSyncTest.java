package org.posthouse.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.unboundid.ldap.listener.InMemoryListenerConfig;
import com.unboundid.ldap.sdk.ResultCode;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.cluster.change.AddressingCommand;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.cluster.directory.Forward;
import org.posthouse.cluster.directory.LdapSource;
import org.posthouse.cluster.directory.MailingList;
import org.posthouse.cluster.directory.Providers;
import org.posthouse.directory.LdapSync.Flag;

@Timeout(120)
class LdapSyncTest extends LdapFixture {
    @Test
    void entriesBecomeUsersAsThePreviewSays() throws Exception {
        person(
                "ann",
                "proxyAddresses: SMTP:Ann.Lee@Example.ORG",
                "proxyAddresses: smtp:a@xn--bcher-kva.example.",
                "proxyAddresses: SIP:voice@example.org",
                "proxyAddresses: smtp:ann@elsewhere.example");
        person("bob", "proxyAddresses: smtp:ann@example.org");
        person("printer", "objectClass: computer");
        person("far");
        change("far", "mail", "far@elsewhere.example");
        server.add("dn: ou=branch," + BASE, "objectClass: referral", "ref: " + url("ldap") + "/dc=other");

        LdapSync.Report preview = sync(Flag.DRY_RUN);
        assertThat(image().users()).isEmpty();
        assertThat(preview.changes())
                .containsExactly(
                        "ann.lee@example.org: added on vs1, +a@bücher.example, +ann@example.org",
                        "bob@example.org: added on vs2");
        assertThat(String.join("\n", preview.notes()))
                .contains("bob@example.org does not get ann@", "uid=far")
                .hasLineCount(2);
        assertThat(sync()).isEqualTo(preview);
        assertThat(image().aliases().get(at("ann")).targets()).containsExactly(at("ann.lee"));
        long version = cluster.image().version();
        sync();
        assertThat(cluster.image().version()).isEqualTo(version);
        for (Command local : List.of(
                new Command.RemoveAlias(at("ann")),
                new Command.RemoveUser(at("bob")),
                new Command.SetPassword(at("bob"), "x"))) {
            assertThatThrownBy(() -> cluster.run(local)).hasMessageContaining("change it there");
        }
    }

    @Test
    void groupsPlaceNewUsersAlsoOnARenamedVirtualServer() throws Exception {
        person("old");
        sync();
        List<String> members = List.of("a", "b", "c", "d");
        for (String name : members) {
            person(name);
        }
        server.add(
                "dn: cn=g," + BASE,
                "objectClass: top",
                "member: UID=A, DC=Example,DC=org",
                "member: " + dn("old"),
                "member: " + dn("b"),
                "uniqueMember: " + dn("c"),
                "memberUid: d");
        set(source(plain(url("ldap")), 7, new LdapSource.GroupPlacement("cn=g," + BASE, "vs2")));
        cluster.run(new Command.RenameGroup("vs2", "sales"));
        assertThat(sync().notes()).singleElement().asString().contains("old@example.org stays on vs1");
        assertThat(members).allMatch(name -> user(name).virtualServer().equals("vs2"));
    }

    @Test
    void aRenamedUserKeepsAllAndTheNextOneGetsNothing() throws Exception {
        person("ann");
        sync();
        User before = user("ann");
        cluster.run(new Command.AddAlias(at("sales"), List.of(at("ann"))));
        cluster.run(new AddressingCommand.SetForward(new Forward(at("ann"), List.of("a@home.example"), true)));
        cluster.run(new AddressingCommand.AddList(
                new MailingList(at("all"), at("ann"), MailingList.Posting.USERS, List.of(), List.of(at("ann")))));
        server.modifyDN(dn("ann"), "uid=lee", true);
        change("lee", "mail", at("lee"));
        person("ann", "proxyAddresses: smtp:new@example.org");
        sync();
        assertThat(user("lee").storedAs())
                .isEqualTo(before.storedAs())
                .isNotEqualTo(user("ann").storedAs());
        assertThat(user("ann").generation()).isGreaterThan(before.generation());
        assertThat(image().aliases().get(at("sales")).targets()).containsExactly(at("lee"));
        assertThat(image().aliases().get(at("new")).targets()).containsExactly(at("ann"));
        assertThat(image().forwards()).containsOnlyKeys(at("lee"));
        assertThat(image().lists().get(at("all")).members()).containsExactly(at("lee"));
        change("lee", "mail", at("first"), at("lee"));
        assertThat(sync().changes()).containsExactly("lee@example.org: +first@example.org");
    }

    @Test
    void accountsAreDisabledAsEachDirectorySaysItButNotByALockout() throws Exception {
        person("a", "userAccountControl: 514");
        person("b", "accountExpires: 132000000000000000");
        person("c", "nsAccountLock: TRUE");
        person("d", "pwdAccountLockedTime: 000001010000Z");
        person("e", "shadowExpire: 1");
        person(
                "f",
                "userAccountControl: 66048",
                "accountExpires: 9223372036854775807",
                "shadowExpire: -1",
                "pwdAccountLockedTime: 20260601115900Z");
        sync();
        cluster.run(new Command.SetEnabled(at("a"), true));
        assertThat(image().users().values())
                .hasSize(6)
                .filteredOn(User::enabled)
                .containsExactly(user("f"));
        cluster.run(new Command.SetEnabled(at("f"), false));
        change("a", "userAccountControl", "512");
        sync();
        assertThat(image().users().values()).filteredOn(User::enabled).containsExactly(user("a"));
    }

    @Test
    void anEmptyOrPartialAnswerChangesNobody() throws Exception {
        for (int i = 0; i < 510; i++) {
            person("u" + i, "proxyAddresses: smtp:" + at("alias" + i));
        }
        sync();
        var users = image().users();
        assertThat(users).hasSize(510);
        for (ResultCode failure : List.of(ResultCode.SIZE_LIMIT_EXCEEDED, ResultCode.REFERRAL)) {
            AtomicInteger pages = new AtomicInteger();
            searches = _ -> pages.incrementAndGet() == 2 ? failure : ResultCode.SUCCESS;
            assertThatThrownBy(this::sync).hasMessageContaining(url("ldap"));
            assertThat(cluster.providers().problem(Providers.Kind.LDAP_AWAY)).isPresent();
        }
        hidden = _ -> true;
        assertThat(sync().held()).startsWith("510 of 510");
        hidden = found -> found.getSearchEntry().getDN().equals(dn("u7"))
                && !found.getRequest().getFilter().toString().contains("entryUUID");
        sync();
        assertThat(image().users()).isEqualTo(users);
        assertThat(cluster.providers().problems()).isEmpty();
    }

    @Test
    void manyLossesWaitForAnOperatorButDisablingDoesNot() throws Exception {
        for (String name : List.of("a", "b", "c", "d")) {
            person(name, "proxyAddresses: smtp:" + at(name + name));
        }
        sync();
        server.delete(dn("a"));
        change("b", "proxyAddresses");
        change("c", "proxyAddresses");
        change("c", "nsAccountLock", "true");
        assertThat(sync().changes()).containsExactly("c@example.org: disabled");
        assertThat(cluster.providers().problem(Providers.Kind.LDAP_HELD)).isPresent();
        sync(Flag.FORCE);
        assertThat(user("a").enabled()).isFalse();
        assertThat(image().aliases()).containsOnlyKeys(at("dd"));
        cluster.run(new Command.RemoveUser(at("a")));
    }

    @Test
    void aMailboxGoesToAnotherEntryOnlyByAdoption() throws Exception {
        cluster.run(new Command.AddUser(at("local"), "hash", Optional.empty(), 0));
        person("local");
        person("ann");
        person("bob");
        sync();
        User ann = user("ann");
        User bob = user("bob");
        server.delete(dn("ann"));
        person("ann");
        person("twin");
        change("twin", "mail", at("bob"));
        assertThat(sync().changes()).containsExactly("ann@example.org: missing, so disabled");
        assertThat(sync(Flag.ADOPT).changes())
                .containsExactly("ann@example.org: adopted", "local@example.org: adopted");
        assertThat(user("ann").storedAs()).isEqualTo(ann.storedAs());
        assertThat(user("ann").enabled()).isTrue();
        assertThat(user("local").passwordHash()).isEmpty();
        assertThat(user("bob")).isEqualTo(bob);
    }

    private void syncInTls(List<String> authorities, String... urls) throws IOException {
        set(source(new LdapSource.Connection(List.of(urls), true, authorities, "cn=reader", "reads"), 7));
        sync();
    }

    @Test
    void tlsIsRequiredAndVerifiedAndTheNextServerIsAsked(@TempDir Path folder) throws Exception {
        var right = ServerCertificate.of(folder.resolve("right"), "127.0.0.1");
        var misnamed = ServerCertificate.of(folder.resolve("misnamed"), "other.example");
        assertThatThrownBy(() -> syncInTls(right.authorities(), url("ldap"))).hasMessageContaining("refuses StartTLS");
        stop();
        listen(
                InMemoryListenerConfig.createLDAPConfig(
                        "ldap", LOOPBACK, 0, right.context().getSocketFactory()),
                InMemoryListenerConfig.createLDAPSConfig(
                        "ldaps", LOOPBACK, 0, right.context().getServerSocketFactory(), null),
                InMemoryListenerConfig.createLDAPConfig(
                        "other", LOOPBACK, 0, misnamed.context().getSocketFactory()));
        String other = url("other").replace("other", "ldap");
        assertThatThrownBy(() -> syncInTls(misnamed.authorities(), other))
                .hasMessageContaining("subject alternative name");
        for (String scheme : List.of("ldap", "ldaps")) {
            person(scheme);
            assertThatThrownBy(() -> syncInTls(List.of(), url(scheme)))
                    .hasMessageContaining("not signed by a trusted CA");
            syncInTls(right.authorities(), other, url(scheme));
            assertThat(user(scheme)).isNotNull();
        }
    }

    @Test
    void aFrozenServerIsNotWaitedFor() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 10, LOOPBACK)) {
            String where = "://127.0.0.1:" + silent.getLocalPort();
            set(source(
                    new LdapSource.Connection(List.of("ldaps" + where, "ldap" + where), true, List.of(), "", ""), 7));
            assertThatThrownBy(() -> new LdapSync(cluster.context(), cluster, Duration.ofMillis(50)).run(Set.of()))
                    .hasMessageContainingAll("ldaps" + where, "ldap" + where);
        }
    }

    @Test
    void whatOperatorsTypeIsUnderstoodOrExplained() {
        assertThat(Stream.of("LDAPS://DC1.Example.org./", "dc1:636", "bücher.example", "[::1]:1389")
                        .map(LdapSyntax::server))
                .containsExactly(
                        "ldaps://dc1.example.org:636",
                        "ldaps://dc1:636",
                        "ldap://xn--bcher-kva.example:389",
                        "ldap://[::1]:1389");
        assertThat(LdapSyntax.filter(" mail=*")).isEqualTo("mail=*");
        assertThatThrownBy(() -> LdapSyntax.filter("(uid=%u)")).hasMessageContaining("all users");
        assertThatThrownBy(() -> LdapSyntax.server("ldap://dc1/" + BASE)).hasMessageContaining("--base");
        assertThatThrownBy(() -> LdapSyntax.dn("example.org")).hasMessageContaining("dc=example");
    }
}
