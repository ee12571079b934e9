package org.posthouse.activesync;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import org.posthouse.account.AccountCaller;
import org.posthouse.account.Journal;
import org.posthouse.account.MailAccount;
import org.posthouse.account.values.MethodException;
import org.posthouse.account.values.SendingQuota;
import org.posthouse.activesync.protocol.PhoneRequest;
import org.posthouse.mail.Hashing;
import org.posthouse.mailstore.CommandId;
import org.posthouse.mailstore.actions.Action;
import org.posthouse.mailstore.records.RecordKind;
import org.posthouse.mailstore.records.Records;
import org.posthouse.mailstore.service.MailStore;
import org.posthouse.smtp.Submitter;

/// What a command knows of its request.
///
/// @param id the same when a front end repeats the request, but not when the phone does
/// @param note what the former owner has left, if the request has waited there; else `""`
public record PhoneCall(
        PhoneServices services,
        AccountCaller caller,
        PhoneRequest request,
        String id,
        String note,
        PhoneMemory memory) {
    /// Returns the user's canonical address.
    public String user() {
        return caller.user();
    }

    public MailStore store() {
        return caller.store();
    }

    public String device() {
        return request.deviceId();
    }

    public Instant now() {
        return services.clock().instant();
    }

    public <T> Records<T> records(RecordKind<T> kind) {
        return kind.in(store(), user());
    }

    /// Returns the key of one of this device's records in [DeviceState].
    public String key(String name) {
        return DeviceState.key(device(), name);
    }

    /// Whether the user's quota has room for so many more bytes.
    public boolean hasRoomFor(long bytes) {
        return fits(bytes, services.quotas().applyAsLong(user()));
    }

    /// The same for mail that is about to leave.
    public boolean hasRoomToSend(long bytes) {
        return fits(bytes, quotaForSending());
    }

    /// Returns the user's [SendingQuota]; 0 for no limit.
    public long quotaForSending() {
        long quota = services.quotas().applyAsLong(user());
        long reserve = services.sending()
                .submitter()
                .get()
                .map(Submitter::sizeBytesMax)
                .orElse(0L);
        return SendingQuota.bytesMax(quota, reserve);
    }

    private boolean fits(long bytes, long max) {
        return max == 0 || store().users().usage(user()).bytes() + bytes <= max;
    }

    /// Carries out an action that does no harm if it is repeated.
    public <R> R execute(Action<R> action) {
        return store().execute(CommandId.NONE, action, Records.DEADLINE);
    }

    /// Makes a change once, and gives each repeat within a day the same answer.
    ///
    /// @param change tells it from the device's other changes
    /// @return empty if an attempt was interrupted too long ago to know what it has done
    public <P> Optional<ObjectNode> once(
            String change, Class<P> type, Journal.Decision<P> decision, Journal.Work<P> work) throws IOException {
        try {
            return Optional.of(services.accounts().journal().once(named(change), type, decision, work));
        } catch (MethodException e) {
            if (!e.json().path("type").asText().equals(Journal.TOO_OLD)) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /// The same for a change that is better made twice than never.
    public <P> ObjectNode onceOrAnew(String change, Class<P> type, Journal.Decision<P> decision, Journal.Work<P> work)
            throws IOException {
        Optional<ObjectNode> answer = once(change, type, decision, work);
        return answer.isPresent() ? answer.get() : onceOrAnew(change + " anew", type, decision, work);
    }

    /// The same for a change of nothing but records.
    public ObjectNode once(String change, Journal.MemoWork work) throws IOException {
        return services.accounts().journal().once(part -> named(change + part), work);
    }

    private Journal.Change named(String change) {
        return new Journal.Change(user(), store(), digest(device(), change), () -> {});
    }

    /// Opens the user's own account.
    public MailAccount account() {
        return services.accounts().personal(caller);
    }

    /// Returns 128 bits that stand for some texts, in hexadecimal.
    public static String digest(String... texts) {
        MessageDigest sha = Hashing.sha256();
        for (String text : texts) {
            sha.update((text.length() + ":" + text).getBytes(UTF_8));
        }
        return HexFormat.of().formatHex(sha.digest(), 0, 16);
    }
}
