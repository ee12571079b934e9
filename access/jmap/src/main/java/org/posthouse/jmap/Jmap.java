package org.posthouse.jmap;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.posthouse.fulltext.FullText;
import org.posthouse.jmap.contacts.JmapContacts;
import org.posthouse.jmap.index.EmailIndexes;
import org.posthouse.jmap.methods.CoreEcho;
import org.posthouse.jmap.methods.EmailChanges;
import org.posthouse.jmap.methods.EmailGet;
import org.posthouse.jmap.methods.EmailQuery;
import org.posthouse.jmap.methods.EmailQueryChanges;
import org.posthouse.jmap.methods.MailboxChanges;
import org.posthouse.jmap.methods.MailboxGet;
import org.posthouse.jmap.methods.MailboxQuery;
import org.posthouse.jmap.methods.MailboxQueryChanges;
import org.posthouse.jmap.methods.MailboxSet;
import org.posthouse.jmap.methods.PrincipalGet;
import org.posthouse.jmap.methods.PrincipalQuery;
import org.posthouse.jmap.methods.QuotaChanges;
import org.posthouse.jmap.methods.QuotaGet;
import org.posthouse.jmap.methods.QuotaQuery;
import org.posthouse.jmap.methods.QuotaQueryChanges;
import org.posthouse.jmap.methods.SearchSnippetGet;
import org.posthouse.jmap.methods.ThreadChanges;
import org.posthouse.jmap.methods.ThreadGet;
import org.posthouse.mailstore.Epoch;
import org.posthouse.mailstore.MailStore;
import org.posthouse.wire.TrustedClock;

/// JMAP for the users of one virtual server. May be called by many threads.
///
/// Every method lets a [StoreException] of the kinds `NOT_OPEN` and `UNKNOWN` pass: then the same request is to be
/// repeated, with the same id, on whichever node owns the virtual server.
public final class Jmap implements AutoCloseable {
    /// RFC 8620.
    public static final String CORE = "urn:ietf:params:jmap:core";

    /// RFC 8621.
    public static final String MAIL = "urn:ietf:params:jmap:mail";

    /// RFC 9425.
    public static final String QUOTA = "urn:ietf:params:jmap:quota";
    /// RFC 8887. Whoever serves HTTP adds it to the session, and some clients are `using` all that they find there.
    public static final String WEB_SOCKET = "urn:ietf:params:jmap:websocket";

    private final Extension extension;
    private final EmailIndexes indexes;
    private final JmapCluster cluster;
    private final AccountQuota quotas;
    private final Journal journal = new Journal(TrustedClock.system());
    private final ChangedFolders changedFolders = new ChangedFolders();
    private final Map<String, JmapMethod> methods = new HashMap<>();
    private final ObjectNode capabilities;
    private final Map<String, Supplier<Optional<ObjectNode>>> addedCapabilities = new TreeMap<>();
    private Optional<JmapContacts> contacts = Optional.empty();

    /// More methods and types than those that read mail.
    public interface Extension {
        /// Nothing more.
        Extension NONE = new Extension() {};

        /// By name.
        default Map<String, JmapMethod> methods() {
            return Map.of();
        }

        default SizeLimits sizes() {
            return SizeLimits.DEFAULT;
        }

        /// Empty if nothing can be uploaded or downloaded.
        default Optional<Blobs> offeredBlobs() {
            return Optional.empty();
        }

        /// For the session's `capabilities`.
        default Map<String, ObjectNode> capabilities() {
            return Map.of();
        }

        /// For an account's `accountCapabilities`.
        default Map<String, ObjectNode> accountCapabilities(MailAccount account) {
            return Map.of();
        }

        /// For push, by type.
        default Map<String, String> states(MailAccount account) {
            return Map.of();
        }
    }

    /// @param quotaBytes of a user; 0 for no limit
    /// @param texts the virtual server's text index while it has one; without, searches read messages
    public Jmap(ToLongFunction<String> quotaBytes, Supplier<Optional<FullText>> texts, Extension extension) {
        this(quotaBytes, texts, extension, EmailIndexes.SHARED);
    }

    public Jmap(
            ToLongFunction<String> quotaBytes,
            Supplier<Optional<FullText>> texts,
            Extension extension,
            EmailIndexes indexes) {
        this(quotaBytes, texts, extension, indexes, JmapCluster.STANDALONE);
    }

    public Jmap(
            ToLongFunction<String> quotaBytes,
            Supplier<Optional<FullText>> texts,
            Extension extension,
            EmailIndexes indexes,
            JmapCluster cluster) {
        this.cluster = cluster;
        this.extension = extension;
        this.indexes = indexes;
        this.quotas = new AccountQuota(quotaBytes);
        this.capabilities = SessionObject.capabilities().setAll(new TreeMap<>(extension.capabilities()));
        methods.put("Core/echo", new CoreEcho());
        methods.put("Mailbox/get", new MailboxGet());
        methods.put("Mailbox/changes", new MailboxChanges());
        methods.put("Mailbox/query", new MailboxQuery());
        methods.put("Mailbox/queryChanges", new MailboxQueryChanges());
        methods.put("Mailbox/set", new MailboxSet());
        methods.put("Thread/get", new ThreadGet());
        methods.put("Thread/changes", new ThreadChanges());
        methods.put("Email/get", new EmailGet());
        methods.put("Email/changes", new EmailChanges());
        methods.put("Email/query", new EmailQuery(texts));
        methods.put("Email/queryChanges", new EmailQueryChanges(texts));
        methods.put("SearchSnippet/get", new SearchSnippetGet());
        methods.put("Quota/get", new QuotaGet(quotas));
        methods.put("Quota/changes", new QuotaChanges(quotas));
        methods.put("Quota/query", new QuotaQuery(quotas));
        methods.put("Quota/queryChanges", new QuotaQueryChanges(quotas));
        methods.put("Principal/get", new PrincipalGet());
        methods.put("Principal/query", new PrincipalQuery());
        methods.putAll(extension.methods());
    }

    /// Adds methods whose work needs this engine. Only before it serves anybody.
    ///
    /// @param value of their capability in the session; empty while it is not offered
    public void add(Map<String, JmapMethod> more, String capability, Supplier<Optional<ObjectNode>> value) {
        methods.putAll(more);
        addedCapabilities.put(capability, value);
    }

    /// Adds address books. Only before it serves anybody.
    public void add(JmapContacts added) {
        methods.putAll(added.methods());
        contacts = Optional.of(added);
    }

    Optional<JmapContacts> contacts() {
        return contacts;
    }

    /// The session object (RFC 8620 section 2).
    ///
    /// @param baseUrl such as `https://mail.example.org`
    public ObjectNode session(JmapCaller caller, String baseUrl) {
        Epoch epoch = caller.store().enter();
        ObjectNode session = SessionObject.withUrls(session(caller), baseUrl);
        caller.store().confirm(epoch);
        return session;
    }

    ObjectNode session(JmapCaller caller) {
        ObjectNode offered = capabilities.deepCopy();
        addedCapabilities.forEach((name, value) -> value.get().ifPresent(json -> offered.set(name, json)));
        return SessionObject.of(caller.user(), offered, accounts(caller).listed(), extension, contacts);
    }

    /// Carries out a request (RFC 8620 section 3.3).
    ///
    /// @param requestId the same for each repeat of this request
    /// @throws RequestException if it is none
    public ObjectNode request(JmapCaller caller, String requestId, byte[] body) {
        Request request = new Request(accounts(caller), requestId, body);
        Epoch epoch = caller.store().enter();
        ObjectNode response =
                request.answer().set("sessionState", session(caller).get("state"));
        caller.store().confirm(epoch);
        return response;
    }

    /// Answers what another virtual server has given to [JmapCluster#send].
    ///
    /// @param store this virtual server's
    public byte[] serve(MailStore store, byte[] message) throws IOException {
        return ForwardedService.serve(this, store, message);
    }

    /// For push. Calls back when the states may have changed, on the thread that applies the log: it has to return at
    /// once.
    public StateWatch watch(JmapCaller caller, Runnable changed) {
        return new StateWatch(this, caller, changedFolders, changed);
    }

    /// By type.
    Map<String, String> states(MailAccount account) {
        Map<String, String> states = new TreeMap<>(extension.states(account));
        contacts.ifPresent(each -> states.putAll(each.states(account)));
        String emails = account.emailState();
        states.put("Mailbox", account.mailboxState());
        states.put("Email", emails);
        states.put("Thread", emails);
        states.put("EmailDelivery", account.tree().deliveryState());
        if (account.personal()) {
            states.put("Quota", quotas.of(account).state());
        }
        return states;
    }

    /// One of a user's accounts, if it is served here. Whoever reads it confirms.
    public Optional<MailAccount> account(JmapCaller caller, String accountId) {
        return accounts(caller).local(accountId);
    }

    /// For one request.
    public JmapAccounts accounts(JmapCaller caller) {
        return new JmapAccounts(this, caller, Optional.empty());
    }

    JmapCluster cluster() {
        return cluster;
    }

    EmailIndexes indexes() {
        return indexes;
    }

    Optional<Blobs> blobs() {
        return extension.offeredBlobs();
    }

    Optional<JmapMethod> method(String name) {
        return Optional.ofNullable(methods.get(name));
    }

    SizeLimits sizes() {
        return extension.sizes();
    }

    public Journal journal() {
        return journal;
    }

    AccountQuota quotas() {
        return quotas;
    }

    boolean offers(String capability) {
        return capabilities.has(capability)
                || addedCapabilities.containsKey(capability)
                || (contacts.isPresent() && capability.equals(JmapContacts.CAPABILITY))
                || capability.equals(WEB_SOCKET);
    }

    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    public static ArrayNode array() {
        return JsonNodeFactory.instance.arrayNode();
    }

    /// Frees the memory of its accounts.
    @Override
    public void close() {
        indexes.drop(this);
        changedFolders.close();
    }
}
