package org.posthouse.mailstore.service;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.posthouse.cluster.Capability;
import org.posthouse.mail.NamePrefixes;
import org.posthouse.mail.UidSet;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.Epoch;
import org.posthouse.mailstore.Mailbox;
import org.posthouse.mailstore.MailboxStatus;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.index.MessageRow;
import org.posthouse.mailstore.replica.StoreSource;
import org.posthouse.mailstore.views.Changes;
import org.posthouse.mailstore.views.MailboxView;

/// Passes every call on to another store, so that a subclass need only say what it does otherwise.
public abstract class ForwardingStore implements MailStore {
    private final MailStore behind;

    protected ForwardingStore(MailStore behind) {
        this.behind = behind;
    }

    /// The store that has a mailbox' messages.
    protected MailStore at(long mailboxId) {
        return behind;
    }

    @Override
    public Epoch enter() {
        return behind.enter();
    }

    @Override
    public void confirm(Epoch epoch) {
        behind.confirm(epoch);
    }

    @Override
    public void dropExpunged(Duration deadline) {
        behind.dropExpunged(deadline);
    }

    @Override
    public MailStore of(String user) {
        return behind.of(user);
    }

    @Override
    public boolean has(Capability capability) {
        return behind.has(capability);
    }

    @Override
    public boolean apart(String one, String other) {
        return behind.apart(one, other);
    }

    @Override
    public boolean isWalledOff(Mailbox mailbox, String user) {
        return behind.isWalledOff(mailbox, user);
    }

    @Override
    public boolean inGroup(String list, String user) {
        return behind.inGroup(list, user);
    }

    @Override
    public List<String> teams(String user) {
        return behind.teams(user);
    }

    @Override
    public List<Mailbox> mailboxes(String user) {
        return behind.mailboxes(user);
    }

    @Override
    public List<Mailbox> mailboxes(String user, NamePrefixes names) {
        return behind.mailboxes(user, names);
    }

    @Override
    public List<AccountScan.Folder> eventFileFolders(String user) {
        return behind.eventFileFolders(user);
    }

    @Override
    public Optional<Mailbox> mailbox(String user, String name) {
        return behind.mailbox(user, name);
    }

    @Override
    public Optional<Mailbox> mailbox(long mailboxId) {
        return behind.mailbox(mailboxId);
    }

    @Override
    public List<Mailbox> grantedTo(String user) {
        return behind.grantedTo(user);
    }

    @Override
    public MailboxStatus status(long mailboxId) {
        return at(mailboxId).status(mailboxId);
    }

    @Override
    public long deletedBytes(long mailboxId) {
        return at(mailboxId).deletedBytes(mailboxId);
    }

    @Override
    public MailboxView view(long mailboxId) {
        return at(mailboxId).view(mailboxId);
    }

    @Override
    public Changes changes(long mailboxId, long afterModSeq) {
        return at(mailboxId).changes(mailboxId, afterModSeq);
    }

    @Override
    public UidSet expunged(long mailboxId, long afterModSeq) {
        return at(mailboxId).expunged(mailboxId, afterModSeq);
    }

    @Override
    public Optional<MessageRow> message(long mailboxId, long uid) {
        return at(mailboxId).message(mailboxId, uid);
    }

    @Override
    public List<MessageRow> messages(long mailboxId, UidSet uids) {
        return at(mailboxId).messages(mailboxId, uids);
    }

    @Override
    public Upload upload() {
        return behind.upload();
    }

    @Override
    public <R> R execute(CommandId command, Action<R> action, Duration deadline) {
        return behind.execute(command, action, deadline);
    }

    @Override
    public Optional<Object> recorded(CommandId command) {
        return behind.recorded(command);
    }

    @Override
    public StoreSource source() {
        return behind.source();
    }

    @Override
    public Bodies bodies() {
        return behind.bodies();
    }

    @Override
    public AccountRows accountRows() {
        return behind.accountRows();
    }

    @Override
    public Summaries summaries() {
        return behind.summaries();
    }

    @Override
    public Metadata metadata() {
        return behind.metadata();
    }

    @Override
    public UserData users() {
        return behind.users();
    }

    @Override
    public Memos memos() {
        return behind.memos();
    }

    @Override
    public Memos memosBeside(long mailboxId) {
        return at(mailboxId).memosBeside(mailboxId);
    }

    @Override
    public DeliveryRecords deliveries() {
        return behind.deliveries();
    }

    @Override
    public Watches watches() {
        return behind.watches();
    }

    @Override
    public ObjectNumbers numbers() {
        return behind.numbers();
    }
}
