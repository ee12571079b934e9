package org.posthouse.jmap.web;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.posthouse.account.AccountCaller;
import org.posthouse.account.AccountCluster;
import org.posthouse.account.Colleagues;
import org.posthouse.account.smime.keys.SmimeKeys;
import org.posthouse.calls.OwnerWait;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.VirtualServer;
import org.posthouse.cluster.directory.DirectoryImage;
import org.posthouse.cluster.directory.Tenants;
import org.posthouse.cluster.offers.WebResource;
import org.posthouse.feature.LocalNode;
import org.posthouse.fulltext.FullText;
import org.posthouse.imap.server.ImapType;
import org.posthouse.jmap.Jmap;
import org.posthouse.jmap.sending.ScheduledMail;
import org.posthouse.link.call.CallRefusedException;
import org.posthouse.mail.Rights;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.encoding.ByteReader;
import org.posthouse.mailstore.encoding.ByteWriter;
import org.posthouse.mailstore.service.MailStore;
import org.posthouse.sharing.ClusterStores;
import org.posthouse.sharing.HomeServer;

/// The cluster as the JMAP of one virtual server sees it.
record WebCluster(
        LocalNode node,
        String server,
        ClusterStores stores,
        Colleagues colleagues,
        SmimeKeys smimeKeys,
        Function<DirectoryImage.User, List<byte[]>> ldap,
        ImapType imap)
        implements AccountCluster {
    private static final String TOPIC = "jmap";
    private static final String SCHEDULED_TOPIC = "jmap-scheduled";

    /// A new owner opens its store first and starts JMAP a moment later.
    private static final Duration ONLINE_WITHIN = Duration.ofSeconds(3);

    /// Answers other virtual servers.
    ///
    /// @param engines by virtual server; empty while its `web` is not online here
    static void serve(ClusterStores stores, Function<String, Optional<Jmap>> engines) {
        stores.register(TOPIC, server -> (store, in, out) -> {
            Optional<Jmap> jmap = engines.apply(server);
            out.flag(jmap.isPresent());
            if (jmap.isPresent()) {
                out.blob(jmap.get().serve(store, in.blob()));
            }
        });
        stores.register(SCHEDULED_TOPIC, server -> (store, in, out) -> {
            Jmap jmap = engines.apply(server).orElseThrow(() -> offline(server));
            String user = in.text();
            String deliveryId = in.text();
            List<String> recipients = in.texts();
            out.flag(ScheduledMail.hasLeft(jmap, store, user, deliveryId, recipients));
        });
    }

    private static IOException offline(String server) {
        return new IOException("the web resource of " + server + " is offline");
    }

    @Override
    public boolean hasLeft(String earlier, String user, String deliveryId, List<String> recipients) {
        ByteWriter question = new ByteWriter().text(user).text(deliveryId).texts(recipients);
        return stores.ask(earlier, SCHEDULED_TOPIC, question).flag();
    }

    @Override
    public MailStore view(AccountCaller caller) {
        return new HomeServer(stores, server).view(caller.store(), caller.user());
    }

    @Override
    public Optional<ClusterStores> others() {
        return Optional.of(stores);
    }

    @Override
    public ClusterImage image() {
        return node.image();
    }

    @Override
    public List<byte[]> ldapCertificates(DirectoryImage.User user) {
        return ldap.apply(user);
    }

    @Override
    public Optional<FullText> texts() {
        return imap.texts(server);
    }

    @Override
    public Location locate(String user) {
        Optional<String> home = serverOf(user);
        if (home.equals(Optional.of(server))) {
            return Location.HERE;
        }
        return home.filter(this::hasWeb).isPresent() ? Location.ELSEWHERE : Location.NOWHERE;
    }

    @Override
    public boolean holderAnswers(long mailboxId) {
        return hasWeb(stores.serverOf(mailboxId));
    }

    private boolean hasWeb(String name) {
        VirtualServer known = node.image().virtualServers().get(name);
        return known != null && WebResource.of(known);
    }

    private Optional<String> serverOf(String user) {
        return Optional.ofNullable(node.image().directory().users().get(user)).map(DirectoryImage.User::virtualServer);
    }

    @Override
    public byte[] send(String user, byte[] message) throws IOException {
        return ask(serverOf(user).orElseThrow(() -> new IOException(user + " was removed")), message);
    }

    @Override
    public byte[] sendToHolder(long mailboxId, byte[] message) throws IOException {
        return ask(stores.serverOf(mailboxId), message);
    }

    private byte[] ask(String home, byte[] message) throws IOException {
        return new OwnerWait(node.background(), ONLINE_WITHIN).run(false, () -> {
            ByteReader answer = stores.ask(home, TOPIC, new ByteWriter().blob(message));
            if (!answer.flag()) {
                throw new CallRefusedException(
                        CallRefusedException.Reason.NOT_OWNER, offline(home).getMessage());
            }
            return answer.blob();
        });
    }

    /// Finds a user, also by an alias that leads to one user only.
    @Override
    public Optional<String> user(String address) {
        DirectoryImage directory = node.image().directory();
        return directory.soleUser(address).filter(DirectoryImage.User::enabled).map(DirectoryImage.User::address);
    }

    @Override
    public Rights rights(String user, Mailbox mailbox) {
        if (Tenants.apart(node.image().directory(), Mailbox.home(mailbox.user(), mailbox.name()), user)) {
            return Rights.NONE;
        }
        if (mailbox.user().equals(Mailbox.SHARED) && administers(user, mailbox)) {
            return Rights.ALL;
        }
        return stores.seenBy(user, server, mailbox).acl().of(user, mailbox.user());
    }

    private boolean administers(String user, Mailbox mailbox) {
        return stores.administered(user)
                .contains(ClusterStores.isRemote(mailbox.id()) ? stores.serverOf(mailbox.id()) : server);
    }

    @Override
    public boolean administersShared(String user) {
        return !stores.administered(user).isEmpty();
    }
}
