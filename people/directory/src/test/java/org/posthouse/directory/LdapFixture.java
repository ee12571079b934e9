package org.posthouse.directory;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import com.unboundid.ldap.listener.interceptor.InMemoryInterceptedSearchEntry;
import com.unboundid.ldap.listener.interceptor.InMemoryInterceptedSearchRequest;
import com.unboundid.ldap.listener.interceptor.InMemoryInterceptedSimpleBindRequest;
import com.unboundid.ldap.listener.interceptor.InMemoryOperationInterceptor;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.Modification;
import com.unboundid.ldap.sdk.ModificationType;
import com.unboundid.ldap.sdk.ReadOnlySearchRequest;
import com.unboundid.ldap.sdk.ResultCode;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.posthouse.cluster.change.AddressingCommand;
import org.posthouse.cluster.change.ProviderCommand;
import org.posthouse.cluster.directory.Delegation;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.DirectoryImage.User;
import org.posthouse.cluster.directory.LdapSource;
import org.posthouse.cluster.directory.SendRight;
import org.posthouse.login.Secret;
import org.posthouse.testkit.Wait;

/// An LDAP server in memory, and a cluster that takes its users.
abstract class LdapFixture {
    static final String BASE = "dc=example,dc=org";
    static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    final List<String> binds = new CopyOnWriteArrayList<>(); // their passwords
    FakeCluster cluster;
    InMemoryDirectoryServer server;
    volatile Function<ReadOnlySearchRequest, ResultCode> searches = _ -> ResultCode.SUCCESS;
    volatile Predicate<InMemoryInterceptedSearchEntry> hidden = _ -> false;

    @BeforeEach
    void start() throws Exception {
        cluster = new FakeCluster();
        listen(InMemoryListenerConfig.createLDAPConfig("ldap", LOOPBACK, 0, null));
        set(source(plain(url("ldap")), 7));
    }

    @AfterEach
    void stop() {
        server.shutDown(true);
    }

    void listen(InMemoryListenerConfig... listeners) throws Exception {
        var config = new InMemoryDirectoryServerConfig(BASE);
        config.setSchema(null);
        config.setListenerConfigs(listeners);
        config.addAdditionalBindCredentials("cn=reader", "reads");
        config.addInMemoryOperationInterceptor(new InMemoryOperationInterceptor() {
            @Override
            public void processSearchRequest(InMemoryInterceptedSearchRequest search) throws LDAPException {
                if (search.getRequest().getBaseDN().isEmpty()) {
                    return; // the root DSE
                }
                ResultCode result = searches.apply(search.getRequest());
                if (!result.equals(ResultCode.SUCCESS)) {
                    throw new LDAPException(result);
                }
            }

            @Override
            public void processSimpleBindRequest(InMemoryInterceptedSimpleBindRequest bind) {
                binds.add(bind.getRequest().getPassword().stringValue());
            }

            @Override
            public void processSearchEntry(InMemoryInterceptedSearchEntry entry) {
                if (hidden.test(entry)) {
                    entry.setSearchEntry(null);
                }
            }
        });
        server = new InMemoryDirectoryServer(config);
        server.add("dn: " + BASE, "objectClass: domain");
        server.startListening();
    }

    String url(String scheme) {
        return scheme + "://127.0.0.1:" + server.getListenPort(scheme);
    }

    static LdapSource.Connection plain(String... urls) {
        return new LdapSource.Connection(List.of(urls), false, List.of(), "cn=reader", "reads");
    }

    static LdapSource source(LdapSource.Connection connection, int offlineDays, LdapSource.GroupPlacement... groups) {
        var search = new LdapSource.Search(
                BASE,
                "(objectClass=person)",
                "mail",
                List.of("proxyAddresses"),
                List.of("pwdLastSet", "pwdChangedTime"),
                "targetAddress");
        return new LdapSource(connection, search, List.of(groups), 60, offlineDays, "cache secret");
    }

    void set(LdapSource source) throws IOException {
        cluster.run(new ProviderCommand.SetLdap(Optional.of(source)));
    }

    LdapSync.Report sync(LdapSync.Flag... flags) throws IOException {
        return new LdapSync(cluster.context(), cluster, Wait.PATIENCE).run(Set.of(flags));
    }

    static String dn(String name) {
        return "uid=" + name + "," + BASE;
    }

    static String at(String name) {
        return name + "@example.org";
    }

    /// With the password `secret`.
    void person(String name, String... more) throws Exception {
        Stream<String> usual = Stream.of(
                "dn: " + dn(name), "objectClass: person", "uid: " + name, "mail: " + at(name), "userPassword: secret");
        server.add(Stream.concat(usual, Stream.of(more)).toArray(String[]::new));
    }

    void change(String name, String attribute, String... values) throws LDAPException {
        server.modify(dn(name), new Modification(ModificationType.REPLACE, attribute, values));
    }

    DirectoryImage image() {
        return cluster.image().directory();
    }

    /// Who gets the mail for a name; nobody if it is refused.
    List<String> recipients(String name) {
        return Directory.resolve(image(), at(name)) instanceof Resolution.Local local ? local.names() : List.of();
    }

    boolean logsIn(String name, String password) throws IOException {
        return cluster.directory().logIn(at(name), new Secret.Password(password)) instanceof Directory.LogIn.Accepted;
    }

    /// Uses a real server, with `modifyTimestamp` as the last resort, as `ldap set` does.
    void use(String url, String base, String bindDn, String password) throws IOException {
        var changed = List.of("pwdLastSet", "pwdChangedTime", "modifyTimestamp");
        var search = new LdapSource.Search(
                base, "(objectClass=person)", "mail", List.of("proxyAddresses"), changed, "targetAddress");
        set(new LdapSource(
                new LdapSource.Connection(List.of(url), false, List.of(), bindDn, password),
                search,
                List.of(),
                60,
                7,
                "cache secret"));
    }

    /// Makes a team mailbox for a group, syncs, and returns who has access.
    Set<String> teamOf(String groupDn) throws IOException {
        List<String> members = List.of(Delegation.LDAP_GROUP + LdapGroups.dn(groupDn));
        if (!image().isTeam(at("help"))) {
            cluster.run(
                    new AddressingCommand.AddTeamMailbox(at("help"), Optional.empty(), 0, "", members, SendRight.AS));
        }
        sync();
        return Delegates.users(image(), members);
    }

    User user(String name) {
        return image().users().get(at(name));
    }
}
