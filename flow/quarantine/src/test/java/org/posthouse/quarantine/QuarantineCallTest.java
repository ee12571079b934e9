package org.posthouse.quarantine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.posthouse.calls.CallRoutes;
import org.posthouse.calls.Calls;
import org.posthouse.calls.OwnerUnavailableException;
import org.posthouse.cluster.ClusterImage;
import org.posthouse.cluster.OpenEpoch;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.change.Event;
import org.posthouse.cluster.change.Reply;
import org.posthouse.delivery.SpoolSpace;
import org.posthouse.feature.LocalNode;
import org.posthouse.jobs.Background;
import org.posthouse.link.Link;
import org.posthouse.link.LinkServices;
import org.posthouse.link.Opening;
import org.posthouse.link.call.CallContext;
import org.posthouse.link.call.CallOffer;
import org.posthouse.link.call.CallRefusedException;
import org.posthouse.link.call.CallRefusedException.Reason;
import org.posthouse.link.call.Codec;
import org.posthouse.link.call.RequestCodec;
import org.posthouse.mail.Flags;
import org.posthouse.mailstore.MailStore;
import org.posthouse.quarantine.QuarantineControl.Changed;
import org.posthouse.wire.TrustedClock;

/// Requests to an owner that is lost halfway, and whose heir takes over while the caller pauses.
class QuarantineCallTest extends QuarantineFixture implements LocalNode, CallRoutes, Background {
    private static final QuarantineFilter OFFERS = about("offer", "");

    private LinkServices services;
    private boolean owned = true;
    private int takeovers;

    @BeforeEach
    void serve() throws IOException {
        apply(new Event.OpenRecorded("vs1", "n1", new OpenEpoch(1, image.version()), 0));
        services = new LinkServices();
        new Quarantines(this, this, new SpoolSpace(folder.resolve("spool"), SpoolSpace.Limits.DEFAULT))
                .calls()
                .forEach(offer -> offer.register(services));
        hold("offer", "spam", ANN);
    }

    private <R> R ask(QuarantineRequest<R> request, Class<R> type) throws IOException {
        return QuarantineCall.ask(calls(), "vs1", "root", request, type);
    }

    @Test
    void aChangeThatCountsIsNotRepeatedAfterAnUnknownOutcome() throws IOException {
        deliver("offer", Flags.NONE, BOB);
        for (QuarantineRequest<?> change : List.of(
                new QuarantineRequest.Release(OFFERS, "", false),
                new QuarantineRequest.Delete(OFFERS),
                new QuarantineRequest.TakeBack(OFFERS, "0123456789ab"))) {
            entriesLeft.set(1);
            assertThatThrownBy(() -> ask(change, null))
                    .as(change.toString())
                    .isInstanceOf(OwnerUnavailableException.class)
                    .hasMessageContaining("the change may have been made");
        }
        assertThat(takeovers).isZero();
    }

    @Test
    void aChangeWaitsForAnOwnerIfItHasNotBegun() throws IOException {
        owned = false;
        assertThat(ask(new QuarantineRequest.Release(OFFERS, "", false), Changed.class))
                .isEqualTo(new Changed(1, 1, 0));
        assertThat(takeovers).isOne();
        assertThat(subjects(ANN)).containsExactly("offer");
    }

    @Test
    void aReplyToADigestIsRepeatedAndCountsWhatTheLostOwnerReleased() throws IOException {
        hold("another offer", "spam", ANN);
        List<Long> numbers = quarantine.messages().map(Held::number).toList();
        entriesLeft.set(3);
        assertThat(ask(new QuarantineRequest.UserRelease(ANN, numbers, "reply"), Integer.class))
                .isEqualTo(2);
        assertThat(takeovers).isOne();
        assertThat(subjects(ANN)).containsExactlyInAnyOrder("offer", "another offer");
    }

    @Test
    void aRestrictedOperatorCannotReadMail() {
        var handler = CallOffer.handlerIn(services, QuarantineCall.CALL).orElseThrow();
        var caller = new CallContext("restricted-operator:help", Optional.empty(), Map.of());
        assertThatThrownBy(() ->
                        handler.answer(caller, new QuarantineCall("vs1", "", new QuarantineRequest.Read("id", 0))))
                .hasMessage("a restricted operator may not do that");
    }

    @Test
    void theReleasedBytesStay() throws IOException {
        var call = new QuarantineCall("vs1", "root", new QuarantineRequest.Read("abc", 7));
        RequestCodec.Encoded sent = QuarantineCall.CALL.request().encode(call);
        assertThat(sent.fields()).isEqualTo(Map.of("by", "root", "server", "vs1", "request", "Read"));
        assertThat(new String(sent.body(), UTF_8)).isEqualTo("{\"id\":\"abc\",\"offset\":7}");
        assertThat(QuarantineCall.CALL
                        .request()
                        .decode(new Opening("quarantine", new TreeMap<>(sent.fields())), sent.body()))
                .isEqualTo(call);

        Codec<JsonNode> results = QuarantineCall.CALL.result();
        assertThat(results.encode(results.decode("{\"answer\":2}".getBytes(UTF_8))))
                .asString(UTF_8)
                .isEqualTo("{\"answer\":2}");
        Map.of(Reason.INVALID, "{\"refused\":\"no\"}", Reason.NOT_OWNER, "{\"failed\":\"it is offline, or moving\"}")
                .forEach((reason, json) -> assertThatThrownBy(() -> {
                            byte[] bytes = results.encodeRefusal(new CallRefusedException(reason, "no"))
                                    .orElseThrow();
                            assertThat(bytes).asString(UTF_8).isEqualTo(json);
                            results.decode(bytes);
                        })
                        .isInstanceOfSatisfying(CallRefusedException.class, e -> assertThat(e.reason())
                                .isEqualTo(reason)));
        assertThatThrownBy(() -> results.decode("{\"failed\":\"lost\"}".getBytes(UTF_8)))
                .isExactlyInstanceOf(IOException.class);
    }

    @Override
    public void sleep(Duration time) {
        takeovers++;
        owned = true;
        nextOwner();
    }

    @Override
    public long nanos() {
        return Duration.ofSeconds(takeovers).toNanos();
    }

    @Override
    public void start(String name, Runnable work) {
        work.run();
    }

    @Override
    public void startHeavy(String name, Runnable work) {
        work.run();
    }

    @Override
    public String name() {
        return "n1";
    }

    @Override
    public Path folder() {
        return folder;
    }

    @Override
    public ClusterImage image() {
        return image;
    }

    @Override
    public ClusterImage newestImage(Duration within) {
        return image;
    }

    @Override
    public void onImage(Consumer<ClusterImage> listener) {
        listener.accept(image);
    }

    @Override
    public Reply submit(Command command, Duration within) {
        throw new AssertionError("the quarantine submits no commands");
    }

    @Override
    public boolean coordinates() {
        return false;
    }

    @Override
    public boolean stopped() {
        return false;
    }

    @Override
    public Optional<MailStore> store(String virtualServer) {
        return Optional.of(losing).filter(_ -> owned);
    }

    @Override
    public Calls calls() {
        return new Calls(this, this);
    }

    @Override
    public List<Link> peers() {
        return List.of();
    }

    @Override
    public List<Link> nodes() {
        return List.of();
    }

    @Override
    public Optional<Link> link(String node) {
        return Optional.empty();
    }

    @Override
    public Optional<Self> self() {
        return Optional.of(new Self("n1", services));
    }

    @Override
    public TrustedClock clock() {
        return TrustedClock.system();
    }

    @Override
    public RandomGenerator random() {
        return RandomGenerator.getDefault();
    }

    @Override
    public Background background() {
        return this;
    }
}
