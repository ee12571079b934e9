package org.posthouse.scan;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.posthouse.scan.EngineSelection.Candidate;
import org.posthouse.testkit.Wait;

class ScannerTest {
    private static final ScanReport FOUND = ScanReport.found(Finding.Kind.VIRUS, "Test");

    @AutoClose
    private final Rig rig = new Rig();

    /// Passes its trial, and answers as told about messages that mention lunch.
    private final class Fake implements Engine {
        final AtomicInteger scans = new AtomicInteger();
        final WatchedEngine watched;
        volatile CompletableFuture<ScanReport> answer = CompletableFuture.completedFuture(ScanReport.CLEAN);
        volatile String version = "1";
        volatile boolean down;

        Fake(Duration timeout) {
            this(timeout, 2, 10_000);
        }

        Fake(Duration timeout, int scansMax, long bytesMax) {
            int number = rig.engines.size() + 1;
            watched = rig.add(new WatchedEngine(
                    "e" + number,
                    this,
                    new WatchedEngine.Settings(Purpose.VIRUS, scansMax, timeout, bytesMax, number)));
        }

        Fake() {
            this(Wait.PATIENCE);
        }

        Fake hanging() {
            answer = new CompletableFuture<>();
            return this;
        }

        @Override
        public ScanReport scan(Body body, Origin origin, Deadline deadline) throws IOException {
            ByteArrayOutputStream text = new ByteArrayOutputStream();
            body.copyTo(text::write);
            if (!text.toString(UTF_8).contains("Lunch")) {
                return text.toString(UTF_8).contains("eicar.com") ? FOUND : ScanReport.CLEAN;
            }
            scans.incrementAndGet();
            CompletableFuture<ScanReport> own = answer.copy();
            deadline.closes(() -> own.complete(null));
            return Optional.ofNullable(own.join()).orElseThrow(IOException::new);
        }

        @Override
        public Signatures signatures(Deadline deadline) throws IOException {
            if (down) {
                throw new IOException("down");
            }
            return new Signatures(version, 0);
        }
    }

    @ParameterizedTest
    @CsvSource({"ALL, 4", "MOST, 3", "BALANCED, 2", "BEST, 1"})
    void theBiasSaysHowManyAreAsked(Bias bias, int asked) throws IOException {
        List<Fake> fakes = List.of(new Fake(), new Fake(), new Fake(), new Fake());
        assertThat(rig.scan(Rig.GOOD, Rig.policy(bias, 1, 1)).clean()).isTrue();
        assertThat(fakes.stream().filter(fake -> fake.scans.get() == 1))
                .containsExactlyElementsOf(fakes.subList(0, asked));
    }

    @ParameterizedTest
    @CsvSource({"NO_ENGINE", "NONSENSE"})
    void aMessageOnWhichAHealthyEngineKeepsFailingIsQuarantined(WorstCase error) throws IOException {
        Fake fake = new Fake();
        fake.answer = CompletableFuture.completedFuture(ScanReport.unscanned(error, "exit status 2"));
        List<ScanAction> actions = new ArrayList<>();
        for (int attempt = 0; attempt < 6; attempt++) {
            fake.down = attempt == 2; // An outage starts the count anew.
            Rig.await(fake.watched, fake.down ? WatchedEngine.State.DOWN : WatchedEngine.State.UP);
            actions.add(rig.scan(Rig.GOOD).under(Policy.STANDARD).action());
        }
        assertThat(actions).hasToString("[DEFER, DEFER, DEFER, DEFER, DEFER, QUARANTINE]");
        fake.answer = CompletableFuture.completedFuture(ScanReport.CLEAN);
        assertThat(rig.scan(Rig.GOOD).clean()).isTrue();
    }

    @Test
    void aSmallMessageDoesNotWaitForLargeOnes() throws Exception {
        Fake fake = new Fake(Wait.PATIENCE, 4, Long.MAX_VALUE).hanging();
        Body large = Body.of("Lunch\r\n".repeat(10_000).getBytes(UTF_8));
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                Deadline whole = new Deadline(Wait.PATIENCE)) {
            List<Future<Opinion>> slow = Stream.generate(
                            () -> threads.submit(() -> fake.watched.scan(large, "large", Origin.UNKNOWN, whole)))
                    .limit(6)
                    .toList();
            Wait.until("all are scanned or wait", () -> fake.watched.candidate().load() == 1.5);

            assertThat(fake.watched
                            .scan(Body.of(new byte[1]), "small", Origin.UNKNOWN, whole)
                            .report())
                    .isEqualTo(ScanReport.CLEAN);
            assertThat(slow).noneMatch(Future::isDone);
            fake.answer.complete(ScanReport.CLEAN);
            for (Future<Opinion> each : slow) {
                assertThat(each.get().report()).isEqualTo(ScanReport.CLEAN);
            }
        }
    }

    @Test
    void errorsBetweenTwoTrialsCountOnce() {
        RepeatedErrors errors = new RepeatedErrors();
        ScanReport error = ScanReport.unscanned(WorstCase.NO_ENGINE, "connection refused");
        for (int attempt = 0; attempt < 5; attempt++) {
            assertThat(errors.note("hash", error)).isEqualTo(error);
        }
    }

    @Test
    void balancedWeighsLoadAndAgeWhereBestTakesTheFreshest() {
        long day = Duration.ofDays(1).toMillis();
        List<Candidate> all = List.of(
                new Candidate("down", false, 0, 1, day),
                new Candidate("stale", true, 0, 5, 0),
                new Candidate("busy", true, 0.5, 5, day),
                new Candidate("idle", true, 0, 5, day - 1000));
        assertThat(EngineSelection.order(all, Bias.BALANCED))
                .map(Candidate::name)
                .containsExactly("idle", "busy", "stale", "down");
        assertThat(EngineSelection.order(all, Bias.BEST))
                .map(Candidate::name)
                .containsExactly("busy", "idle", "stale", "down");
    }

    @Test
    void fastestWaitsForNoOther() throws IOException {
        Fake slow = new Fake().hanging();
        var _ = new Fake();
        assertThat(rig.scan(Rig.GOOD, Rig.policy(Bias.FASTEST, 1, 1)).opinions())
                .map(Opinion::engine)
                .containsExactly("e2");
        Wait.until("the other scan is cancelled", slow.watched::idle);
    }

    @Test
    void anotherEngineAnswersForOneThatHangs() throws IOException {
        var _ = new Fake(Duration.ofMillis(10)).hanging();
        new Fake().answer = CompletableFuture.completedFuture(FOUND);
        assertThat(rig.scan(Rig.GOOD, Rig.policy(Bias.BEST, 1, 1)).reason()).isEqualTo("e2 found a virus: Test");
    }

    @Test
    void aFindGetsASecondOpinion() throws IOException {
        new Fake().answer = CompletableFuture.completedFuture(FOUND);
        var _ = new Fake();
        assertThat(rig.scan(Rig.GOOD, Rig.policy(Bias.BEST, 2, 1)).reason()).endsWith("(1 of 2 engines)");
    }

    @Test
    void aMessageThatAlwaysTimesOutIsQuarantinedUnlessTheEngineWasAtFault() throws IOException {
        Fake fake = new Fake(Duration.ofMillis(10)).hanging();
        assertThat(rig.scan(Rig.GOOD).timeouts()).isEqualTo(1);
        fake.down = true;
        Rig.await(fake.watched, WatchedEngine.State.DOWN);
        fake.down = false;
        Rig.await(fake.watched, WatchedEngine.State.UP);
        for (ScanAction expected :
                List.of(ScanAction.DEFER, ScanAction.DEFER, ScanAction.QUARANTINE, ScanAction.QUARANTINE)) {
            assertThat(rig.scan(Rig.GOOD).action()).isEqualTo(expected);
        }
        assertThat(fake.scans).hasValue(4);
    }

    @Test
    void aVerdictIsKeptWhileTheSignaturesAreKnownToBeTheSame() throws IOException {
        Fake fake = new Fake();
        List<Integer> scans = new ArrayList<>();
        for (String version : List.of("1", "1", "2", "2", "", "")) {
            fake.version = version;
            Rig.await(fake.watched, WatchedEngine.State.UP);
            assertThat(rig.scan(Rig.GOOD).opinions())
                    .anyMatch(each -> each.engine().equals("e1")
                            && each.report().answered()
                            && each.signatures().equals(version));
            scans.add(fake.scans.get());
        }
        assertThat(scans).containsExactly(1, 1, 2, 2, 3, 4);
    }

    @Test
    void scansAreBoundedAndOneMessageHasOneAtATime() throws Exception {
        Fake fake = new Fake().hanging();
        Policy hasty = Rig.within(Duration.ofMillis(20));
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<Verdict> first = threads.submit(() -> rig.scan(Rig.GOOD));
            Wait.until("one scan runs", () -> fake.scans.get() == 1);
            assertThatThrownBy(() -> rig.scan(Rig.GOOD, hasty)).hasMessageContaining("still being scanned");
            var _ = threads.submit(() -> rig.scan("Lunch 2".getBytes(UTF_8)));
            Wait.until("two scans run", () -> fake.scans.get() == 2);
            assertThat(rig.scan("Lunch 3".getBytes(UTF_8), hasty).action()).isEqualTo(ScanAction.DEFER);
            assertThat(fake.scans).hasValue(2);
            fake.answer.complete(ScanReport.CLEAN);
            assertThat(first.get().clean()).isTrue();
        }
    }

    @Test
    void anUnreadableBodyGetsNoVerdict() {
        var _ = new Fake();
        Body body = new Body(10, (_, _) -> {
            throw new IOException("disk");
        });
        assertThatThrownBy(() -> rig.scanner.scan(body, "", Origin.UNKNOWN, rig.engines, Policy.STANDARD))
                .hasMessage("disk");
    }
}
