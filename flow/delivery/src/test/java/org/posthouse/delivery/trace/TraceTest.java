package org.posthouse.delivery.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.delivery.Trace;
import org.posthouse.jobs.Background;

class TraceTest {
    @TempDir
    Path folder;

    private List<TraceLine> found(String term) throws IOException {
        return new TraceService(folder)
                .find(TraceQuery.allOf(List.of(term)))
                .lines()
                .map(line -> TraceLine.parse(line).orElseThrow())
                .toList();
    }

    @Test
    void stepsEndByTheirAgeWhileNoneAreAdded() throws IOException {
        var files = new TraceFiles(folder, 120, 10);
        for (int millis = 1; millis <= 9; millis++) {
            var line = new StringBuilder();
            TraceLine.of(new Trace.Step(millis, "ab12", Trace.Event.SENT, "", List.of("a@example.org"), ""), "n1")
                    .appendTo(line);
            files.append(line.toString().getBytes(StandardCharsets.UTF_8));
        }
        files.expire(1);
        assertThat(files.expired()).isFalse();

        for (int before = 2; before <= 10; before++) {
            files.expire(before);
            assertThat(files.expired()).isTrue();
            assertThat(files.begins()).isEqualTo(before % 10);
            assertThat(files.find(TraceQuery.allOf(List.of("ab12")), 10_000)).hasSize(10 - before);
        }
    }

    @Test
    void bothCallsTravelAsReleased() throws IOException {
        var keep = TraceService.KEEP.request().encode(new TraceService.Lines(true, "a\n"));
        assertThat(keep.fields()).isEqualTo(Map.of("refusals", "true"));
        assertThat(keep.body()).asString(StandardCharsets.UTF_8).isEqualTo("a\n");
        var find = TraceService.FIND
                .request()
                .encode(new TraceQuery(List.of("id"), List.of("@example.org"), 1, new TracePosition(2, 3), 4));
        assertThat(find.fields()).isEqualTo(Map.of("since", "1", "before", "2", "tie", "3", "messages", "4"));
        assertThat(find.body()).asString(StandardCharsets.UTF_8).isEqualTo("id\n\t@example.org\n");
    }

    @Test
    void stepsAreFoundByIdAddressAndDomainAndNoStrangerWritesOne() throws IOException {
        new TraceKeeper("n1", Optional.of(new TraceService(folder)), List::of, Background.system(), new Random(1))
                .keep(List.of(
                        new Trace.Step(
                                1,
                                "ab12",
                                Trace.Event.ACCEPTED,
                                "Eve@far.example",
                                List.of("list:all@example.org"),
                                ""),
                        new Trace.Step(
                                2,
                                "ab12.x",
                                Trace.Event.SENT,
                                "",
                                List.of("steve@far.example"),
                                "ok\n3\tff\tn1\tsent\t\tforged"),
                        new Trace.Step(3, "cab1", Trace.Event.REFUSED, "eve@far.example", List.of(), "no")));
        assertThat(found("ab1")).extracting(TraceLine::message).containsExactly("ab12", "ab12");
        assertThat(found("eve@far.example")).extracting(TraceLine::event).containsExactly("accepted", "refused");
        assertThat(found("all@example.org")).hasSize(1);
        assertThat(found("@far.example")).hasSize(3);
        assertThat(found("ff")).isEmpty();
    }

    @Test
    void theOldestGoesAndHalfALineSpoilsNoOther() throws IOException {
        TraceFiles files = new TraceFiles(folder, 40, 2);
        for (int i = 100; i < 120; i++) {
            files.append((line(i) + "\n").getBytes(StandardCharsets.UTF_8));
        }
        files.append("ha".getBytes(StandardCharsets.UTF_8));
        new TraceFiles(folder, 40, 2).append((line(120) + "\n").getBytes(StandardCharsets.UTF_8));
        TraceQuery all = TraceQuery.allOf(List.of(""));
        assertThat(files.find(all, 1000)).containsExactly(line(120), line(119), line(118));
        assertThat(files.find(all, 3)).containsExactly(line(120));
        assertThat(files.begins()).isEqualTo(118);
        assertThat(files.expired()).isTrue();
    }

    /// What is put into a file after it was indexed shows whether it is read again.
    @Test
    void aFullFileIsReadOnlyIfItCanMatch() throws IOException {
        TraceFiles files = new TraceFiles(folder, 1, 9);
        for (int i = 100; i < 103; i++) {
            files.append((line(i) + "\tu" + i + "@example.org\n").getBytes(StandardCharsets.UTF_8));
        }
        assertThat(files.find(TraceQuery.allOf(List.of("u100@example.org")), 1000))
                .hasSize(1);
        String planted = line(200) + "\tu100@example.org\tnew@example.org";
        Files.writeString(folder.resolve("0.tsv"), planted);
        TracePosition end = TracePosition.at(999);
        assertThat(files.newest(new TraceQuery(List.of("u100@example.org"), List.of(), 0, end, 1)))
                .containsExactly(planted);
        for (TraceQuery query : List.of(
                new TraceQuery(List.of("new@example.org"), List.of(), 0, end, 9),
                new TraceQuery(List.of(""), List.of(), 101, end, 9),
                new TraceQuery(List.of("@example.org"), List.of(), 0, end, 2))) {
            assertThat(files.newest(query)).doesNotContain(planted);
        }
    }

    private static String line(int millis) {
        return millis + "\tid" + millis + "\tn1\tsent\t\tok";
    }
}
