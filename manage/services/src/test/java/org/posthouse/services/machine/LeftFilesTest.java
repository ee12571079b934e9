package org.posthouse.services.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.posthouse.clock.TrustedClock;
import org.posthouse.feature.WipeStep.Remainder;

/// What is kept for the operator goes when its term is over, and never unannounced.
class LeftFilesTest {
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    @TempDir
    private Path node;

    private KeptFolders kept;

    private Path make(String folder) throws IOException {
        Path made = Files.createDirectories(node.resolve(folder));
        Files.writeString(made.resolve("1.eml"), "mail");
        return Files.setLastModifiedTime(made, FileTime.from(START.minus(Duration.ofDays(400))));
    }

    private static Instant day(int day) {
        return START.plus(Duration.ofDays(day));
    }

    /// Reviews as a node that has just started.
    private List<Optional<Instant>> review(int day, int erasureDays) throws IOException {
        kept = new KeptFolders(node, () -> day(day));
        return kept.review(Duration.ofDays(erasureDays)).stream()
                .map(Remainder::until)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "set-aside/vs1/2",
                "set-aside/vs1.outvoted-7",
                "set-aside/vs1.unapplied-log-7",
                "removed/vs1.1",
                "raft/vs1.quarantined-1",
                "store/vs1.before-recovery-2",
                "raft/vs1/before-recovery"
            })
    void anOldFolderGetsAWholeTermAndAWeeksNotice(String name) throws IOException {
        Path folder = make(name);
        List<Path> inUse = List.of(make("store/vs1/segments"), make("raft/vs1/snapshots"), make("raft/vs1.former"));

        assertThat(review(0, 30)).containsExactly(Optional.of(day(30)));
        assertThat(kept.notice()).isEmpty();
        assertThat(review(23, 30)).containsExactly(Optional.of(day(30)));
        assertThat(kept.notice().orElseThrow().what()).contains("2030-01-31");
        assertThat(kept.notice().orElseThrow().remedy()).contains(folder.toString());
        assertThat(review(29, 30)).hasSize(1);

        assertThat(review(30, 30)).isEmpty();
        assertThat(kept.notice()).isEmpty();
        assertThat(folder).doesNotExist();
        assertThat(node.resolve("set-aside/vs1")).doesNotExist();
        assertThat(inUse).allMatch(Files::exists);
    }

    @Test
    void noticeIsGivenAfterALongStopAShorterTermAndALostList() throws IOException {
        make("removed/vs1.1");
        review(0, 30);
        assertThat(review(10, 2)).containsExactly(Optional.of(day(11)));
        assertThat(review(10, 30)).containsExactly(Optional.of(day(30)));
        assertThat(review(100, 30)).containsExactly(Optional.of(day(107)));
        Files.writeString(node.resolve(KeptFolders.FILE), "{");
        assertThat(review(107, 30)).containsExactly(Optional.of(day(137)));
    }

    @Test
    void aWallClockThatJumpsDeletesNothing() throws IOException {
        Path folder = make("removed/vs1.1");
        long[] wall = {START.toEpochMilli()};
        kept = new KeptFolders(node, new TrustedClock(() -> wall[0], () -> 0));
        for (int day : List.of(0, 100, 200)) {
            wall[0] = day(day).toEpochMilli();
            kept.review(Duration.ofDays(30));
        }
        assertThat(folder).exists();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "set-aside/vs1.outvoted-7 set-aside/vs1.outvoted-7/store",
                "set-aside/vs1/2 agent/vs1.diverged",
                "raft/vs1/before-recovery recovery.json"
            })
    void whatUnfinishedWorkNeedsHasNoDate(String folderAndMark) throws IOException {
        for (String name : folderAndMark.split(" ", -1)) {
            make(name);
        }
        for (int day : List.of(0, 100, 200)) {
            assertThat(review(day, 30)).containsExactly(Optional.empty());
        }
    }

    @Test
    void theSocketOfARunningNodeHoldsUpNoWipe() throws IOException {
        Path socket = make("run").resolve("commands");
        Path copy = make("store/vs1/copy");
        try (ServerSocketChannel commands = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            commands.bind(UnixDomainSocketAddress.of(socket));
            assertThat(LeftFiles.tidy(node, day(1))).extracting(Remainder::what).containsExactly(copy.toString());
        }
    }

    @Test
    void scratchGoesAtTheStartAndWhatWorkUsesIsNamed() throws IOException {
        List<Path> scratch = List.of(make("repair/vs1.index"), make("spool/a"), make("agent/vs1.outvoted-new"));
        Path copy = make("store/vs1/copy");
        Path old = Files.setLastModifiedTime(Files.createFile(node.resolve("agent/a.tmp")), FileTime.from(day(0)));
        Path fresh = Files.setLastModifiedTime(Files.createFile(node.resolve("b.tmp")), FileTime.from(day(1)));

        LeftFiles.deleteScratch(node, day(-401));
        assertThat(scratch).allMatch(Files::exists);
        LeftFiles.deleteScratch(node, day(0));

        assertThat(LeftFiles.tidy(node, day(1))).extracting(Remainder::what).containsExactly(copy.toString());
        assertThat(scratch).noneMatch(Files::exists);
        assertThat(old).doesNotExist();
        assertThat(fresh).exists();
    }
}
