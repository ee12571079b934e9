package org.posthouse.delivery.intake;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.posthouse.delivery.Answer;
import org.posthouse.delivery.DeliveryHead;
import org.posthouse.delivery.Likeness;
import org.posthouse.delivery.MovedRecipients;
import org.posthouse.delivery.Quotas;
import org.posthouse.delivery.Targets;
import org.posthouse.delivery.scanning.ServerScanner;
import org.posthouse.link.Link;
import org.posthouse.link.LinkService;
import org.posthouse.link.LinkStream;
import org.posthouse.link.Opening;
import org.posthouse.mailstore.Action;
import org.posthouse.mailstore.MailStore;
import org.posthouse.mailstore.StoreException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The node's side of [RemoteReception].
///
/// - Stream `deliver`: a [DeliveryHead], the message, the end of the stream; back comes one line, either
///   `answer CODE ENHANCED TEXT` for the client, or `retry WHY`: not the owner, or outcome unknown.
/// - Stream `enqueue`: the same for a message that others get on other virtual servers, who are named behind the head.
/// - Call `recipient` (fields `virtual-server`, `size`; the request is the users, one in a line): `ok`, `full`,
///   `retry WHY`, or `answer CODE ENHANCED TEXT` for the address of a public folder that is gone. To a call with
///   the field `unlimited`, that word is the answer if none of them has a quota. For `delivery` see [RoomCheck].
/// - Call `outgoing`: the same for a message that others get outside the cluster; `answer CODE ENHANCED TEXT` if it is
///   not taken for them.
/// - Call `heard` (field `virtual-server`; the request is one answer in a line: key, space, delivery id): which answers
///   were written to clients; the answer is empty.
///
/// The stream's fields `content` (SHA-256 of what the client sent, in base64) and `apart` (delivery ids, with commas
/// between) are what a client's own repeat is known by; a front end of an earlier release leaves them out.
public final class DeliverService implements LinkService {

    /// Kind of the call that asks whether there is room for one.
    public static final String RECIPIENT = "recipient";

    /// Kind of the call that asks the same, and whether mail may leave the cluster.
    public static final String OUTGOING = "outgoing";

    /// Kind of the call that says which answers clients have heard.
    public static final String HEARD = "heard";

    public static final String CONTENT = "content";
    public static final String APART = "apart";
    public static final String UNLIMITED = "unlimited";
    public static final String ANSWER = "answer ";
    static final String RETRY = "retry ";

    private static final Logger LOG = LoggerFactory.getLogger(DeliverService.class);
    private static final Answer NO_TRANSPORT = new Answer(
            452, "4.5.3", "recipients are on several servers, and none delivers onward: send to each separately");
    private static final int BLOCK_BYTES = 32 << 10;
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(60);

    private final Function<String, Optional<Served>> stores;
    private final Quotas quotas;
    private final DeliverySteps steps;

    /// A virtual server that takes mail on this node, open or not.
    ///
    /// @param clientRepeats how long a delivery whose answer was never heard is known again; zero for not at all
    /// @param onward whether it has a transport queue that somebody delivers from
    public record Served(
            MailStore store, Duration clientRepeats, boolean onward, Supplier<Optional<ServerScanner>> scanner) {}

    /// @param stores by virtual server
    public DeliverService(Function<String, Optional<Served>> stores, Quotas quotas, DeliverySteps steps) {
        this.stores = stores;
        this.quotas = quotas;
        this.steps = steps;
    }

    @Override
    public byte[] call(Link from, Opening head, byte[] request) throws IOException {
        List<String> lines = new String(request, StandardCharsets.UTF_8).lines().toList();
        return switch (head.kind()) {
            case RECIPIENT, OUTGOING -> {
                String virtualServer = head.field("virtual-server");
                long size = Long.parseLong(head.field("size"));
                Optional<Answer> refusal =
                        head.kind().equals(OUTGOING) ? steps.outgoing().refusal(virtualServer) : Optional.empty();
                yield refusal.map(answer -> ANSWER + answer.line())
                        .orElseGet(() -> room(virtualServer, lines, size, head.fields()))
                        .getBytes(StandardCharsets.UTF_8);
            }
            case HEARD -> {
                heard(head.field("virtual-server"), lines);
                yield new byte[0];
            }
            default -> LinkService.super.call(from, head, request);
        };
    }

    private void heard(String virtualServer, List<String> lines) throws IOException {
        List<Action.Answered> answers = lines.stream()
                .map(line -> {
                    int space = line.indexOf(' ');
                    return new Action.Answered(UUID.fromString(line.substring(0, space)), line.substring(space + 1));
                })
                .toList();
        try {
            StoreDelivery.heard(
                    stores.apply(virtualServer)
                            .orElseThrow(() -> new IOException(virtualServer + " is not on this node"))
                            .store(),
                    answers);
        } catch (StoreException e) {
            throw new IOException("cannot record reply confirmations: " + e.getMessage(), e);
        }
    }

    /// The lines of a call `heard`.
    public static byte[] lines(List<Action.Answered> answers) {
        return answers.stream()
                .map(answered -> answered.key() + " " + answered.deliveryId())
                .collect(Collectors.joining("\n"))
                .getBytes(StandardCharsets.UTF_8);
    }

    private String room(String virtualServer, List<String> users, long size, Map<String, String> fields) {
        Optional<Served> served = stores.apply(virtualServer);
        if (served.isEmpty()) {
            return RETRY + virtualServer + " is not on this node";
        }
        try {
            return RoomCheck.in(served.get().store(), quotas, users, size, fields.getOrDefault(RoomCheck.DELIVERY, ""))
                    .map(answer -> answer.equals(Answer.OVER_QUOTA) ? "full" : ANSWER + answer.line())
                    .orElseGet(
                            () -> fields.containsKey(UNLIMITED) && Targets.unlimited(quotas, users) ? UNLIMITED : "ok");
        } catch (StoreException e) {
            return RETRY + e.getMessage();
        }
    }

    @Override
    public void stream(Link from, LinkStream stream) throws IOException {
        String kind = stream.opening().kind();
        if (!kind.equals(DeliveryHead.DELIVER)
                && !kind.equals(DeliveryHead.ENQUEUE)
                && !kind.equals(DeliveryHead.ENQUEUE_BINDING)) {
            LinkService.super.stream(from, stream);
            return;
        }
        try (stream) {
            stream.readTimeout(READ_TIMEOUT);
            String line = take(from, stream);
            stream.output().write((line + "\r\n").getBytes(StandardCharsets.UTF_8));
            stream.output().flush();
            stream.finish();
        }
    }

    private String take(Link from, LinkStream stream) throws IOException {
        InputStream in = stream.input();
        DataInputStream data = new DataInputStream(in);
        DeliveryHead head = DeliveryHead.readFrom(stream.opening(), data);
        List<Action.Onward> onward = head.onward();
        if (head.users().isEmpty() && onward.isEmpty()) {
            throw new IOException("delivery has no recipients");
        }
        Optional<Served> served = stores.apply(head.virtualServer());
        if (served.isEmpty()) {
            return RETRY + head.virtualServer() + " is not on this node";
        }
        MailStore store = served.get().store();
        try (Delivery delivery = Delivery.begin(
                store,
                steps,
                served.get().scanner().get(),
                head.attributes(),
                head.stamp().seconds())) {
            copy(in, head.length(), delivery);
            LOG.debug("{} sent {} of {} bytes", from.peer(), head.deliveryId(), head.length());
            head = head.withTrailer(stream.opening(), data);
            // Another queue looks its recipients up again by itself.
            MovedRecipients moved = head.attributes().has(DeliveryHead.ACCEPTED)
                    ? MovedRecipients.NONE
                    : MovedRecipients.of(store, head);
            Action.Likeness likeness =
                    likeness(head, stream.opening(), served.get().clientRepeats());
            if (!served.get().onward()) {
                head = head.unconfirmed();
                if (!head.onward().isEmpty() || moved.anyIn(head)) {
                    return ANSWER + NO_TRANSPORT.line();
                }
            }
            return switch (delivery.finish(head, likeness, moved)) {
                case StoreDelivery.Outcome.Answered(Answer answer) -> ANSWER + answer.line();
                case StoreDelivery.Outcome.Retry(String why) -> RETRY + why;
            };
        } catch (StoreException e) {
            return RETRY + e.getMessage();
        }
    }

    private static Action.Likeness likeness(DeliveryHead head, Opening opening, Duration kept) {
        String content = opening.fields().get(CONTENT);
        if (content == null) {
            return Action.Likeness.NONE;
        }
        String apart = opening.fields().getOrDefault(APART, "");

        return StoreDelivery.likeness(
                new Likeness(head.sender(), content),
                head.everybody(),
                apart.isEmpty() ? List.of() : List.of(apart.split(",")),
                kept);
    }

    private static void copy(InputStream in, long length, Delivery delivery) throws IOException {
        byte[] block = new byte[Math.clamp(length, 1, BLOCK_BYTES)];
        long left = length;
        while (left > 0) {
            int taken = in.read(block, 0, (int) Math.min(left, block.length));
            if (taken < 0) {
                throw new EOFException("delivery truncated " + left + " bytes before its end");
            }
            delivery.write(block, 0, taken);
            left -= taken;
        }
    }
}
