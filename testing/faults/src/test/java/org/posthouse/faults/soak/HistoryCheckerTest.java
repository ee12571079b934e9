package org.posthouse.faults.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.posthouse.faults.soak.ClientHistory.Step;
import org.posthouse.faults.soak.Violations.Kind;
import picocli.CommandLine;

/// A history here is its steps with `;` between them, a second apart. `WHO OPERATION > OUTCOME` stands for two lines,
/// `ALL` for the range of all UIDs, and `+N` in front for another distance in milliseconds.
class HistoryCheckerTest {
    private static final String SENT = "s DELIVER in m > OK; ";
    private static final String SEEN = SENT + "a READ in ALL > OK 7 1:m:; ";

    private static Set<Kind> violations(String steps) throws IOException {
        StringBuilder history = new StringBuilder();
        long now = 0;
        for (String step : steps.replace("ALL", "1 " + ClientHistory.UID_MAX).split("; ")) {
            String[] timed = step.startsWith("+") ? step.split(" ", 2) : new String[] {"1000", step};
            now += Long.parseLong(timed[0]);
            String[] said = timed[1].split(" ", 2);
            String head = now + " " + said[0] + " ";
            history.append(head)
                    .append(said[1].contains(" > ") ? "INVOKE " : "")
                    .append(said[1].replace(" > ", "\n" + head))
                    .append('\n');
        }
        return HistoryChecker.read(new BufferedReader(new StringReader(history.toString())))
                .violations()
                .kinds();
    }

    /// Whether the final reads are there has a test of its own.
    private static void finds(String steps, Kind... expected) throws IOException {
        assertThat(violations(steps).stream().filter(kind -> kind != Kind.INCOMPLETE))
                .as(steps)
                .containsExactlyInAnyOrder(expected);
    }

    private static void allows(String steps) throws IOException {
        finds(steps);
    }

    @Test
    void whatIsAcknowledgedOrWasSeenMustStay() throws IOException {
        finds(SENT + "z FINAL_READ in ALL > OK 7", Kind.LOST);
        finds("a APPEND in m > OK 1; z FINAL_READ in ALL > OK 7", Kind.LOST);
        finds("s DELIVER in m > UNKNOWN; a READ in ALL > OK 7 1:m:; z FINAL_READ in ALL > OK 7", Kind.LOST);
        finds(SEEN + "a FLAG in m > OK; z FINAL_READ in ALL > OK 7 1:m:", Kind.LOST);
        finds(SEEN + "a EXPUNGE in m > REFUSED NO [LIMIT] full; z FINAL_READ in ALL > OK 7", Kind.LOST);
        allows("s DELIVER in m > UNKNOWN; z FINAL_READ in ALL > OK 7");
        allows("s DELIVER in m > UNKNOWN; a READ in ALL > OK 7; z FINAL_READ in ALL > OK 7 1:m:");
        allows(SEEN + "a EXPUNGE in m > UNKNOWN; z FINAL_READ in ALL > OK 7");
    }

    @Test
    void aMoveHappensWhollyOrNotAtAll() throws IOException {
        String unknown = SEEN + "a MOVE in m out > UNKNOWN; ";
        finds(SEEN + "a MOVE in m out > OK 1; z FINAL_READ out ALL > OK 8", Kind.LOST);
        finds(SEEN + "a MOVE in m out > OK; z FINAL_READ out ALL > OK 8", Kind.LOST);
        finds(unknown + "z FINAL_READ in ALL > OK 7; z FINAL_READ out ALL > OK 8", Kind.LOST);
        finds(unknown + "a READ out ALL > OK 8 1:m:; a READ in ALL > OK 7 1:m:", Kind.DOUBLED);
        finds(SEEN + "a FLAG in m > OK; a MOVE in m out > OK 1; z FINAL_READ out ALL > OK 8 1:m:", Kind.LOST);
        allows(unknown + "z FINAL_READ in ALL > OK 7; z FINAL_READ out ALL > OK 8 1:m:");
        allows(unknown + "z FINAL_READ in ALL > OK 7 1:m:; z FINAL_READ out ALL > OK 8");
    }

    @Test
    void ofTwoSessionsEitherMayWin() throws IOException {
        String both = SEEN + "a INVOKE MOVE in m out; b EXPUNGE in m > OK; ";
        allows(both + "a OK; z FINAL_READ out ALL > OK 8");
        allows(both + "a OK 1; z FINAL_READ out ALL > OK 8 1:m:");
        allows(SEEN + "a INVOKE MOVE in m out; b FLAG in m > OK; a OK 1; z FINAL_READ out ALL > OK 8 1:m:");
        finds(SEEN + "b EXPUNGE in m > OK; a MOVE in m out > OK 1", Kind.UNWANTED);
    }

    @Test
    void nothingIsThereTwiceOrUnasked() throws IOException {
        finds(SENT + "a READ in ALL > OK 7 1:m: 2:m:", Kind.DOUBLED);
        finds(SEEN + "a EXPUNGE in m > OK; a READ in ALL > OK 7 1:m:", Kind.RESURRECTED);
        finds(SEEN + "a EXPUNGE in m > UNKNOWN; a READ in ALL > OK 7; a READ in ALL > OK 7 1:m:", Kind.RESURRECTED);
        finds("s DELIVER in m > REFUSED 452 full; a READ in ALL > OK 7 1:m:", Kind.UNWANTED);
        finds("s INVOKE DELIVER in m; a READ in ALL > OK 7 1:m:; s REFUSED 452 full", Kind.UNWANTED);
        finds("a READ in ALL > OK 7 1:m:; a FLAG in m > OK", Kind.UNWANTED);
        finds(SENT + "a READ other ALL > OK 7 1:m:", Kind.UNWANTED);
        finds(SENT + "a READ in ALL > OK 7 1:m:F", Kind.UNWANTED);
        finds(SENT + "a READ in 1 1 > OK 7 1:m:D", Kind.DAMAGED);
    }

    @Test
    void uidsRiseAndAreNotReused() throws IOException {
        finds("a APPEND in m > OK 5; a APPEND in n > OK 4", Kind.UID);
        finds("a INVOKE APPEND in m; b APPEND in n > OK 5; a OK 5", Kind.UID);
        finds(SEEN + "a EXPUNGE in m > OK; s DELIVER in n > OK; a READ in ALL > OK 7 1:n:", Kind.UID);
        finds(SEEN + "a READ in ALL > OK 8 1:m:", Kind.UID);
        allows("a INVOKE APPEND in m; b APPEND in n > OK 5; a OK 4");
    }

    @Test
    void aReadMayLagByTheLeaseAndNoMore() throws IOException {
        finds(SENT + "+271 a READ in ALL > OK 7", Kind.STALE);
        finds(SEEN + "a READ in 1 5 > OK 7", Kind.STALE);
        finds(SEEN + "a FLAG in m > UNKNOWN; a READ in ALL > OK 7 1:m:F; b READ in ALL > OK 7 1:m:", Kind.STALE);
        allows(SENT + "+270 a READ in ALL > OK 7");
        allows("a INVOKE READ in ALL; " + SENT + "a OK 7");
        allows(SEEN + "a EXPUNGE in m > OK; +270 b READ in ALL > OK 7 1:m:");
        allows(SEEN + "a READ in 2 5 > OK 7");
    }

    @Test
    void onlyTheDeathOfItsFrontEndEndsASession() throws IOException {
        String connected = "a CONNECT f1 > OK; ";
        finds(connected + "n1 FAULT KILL; a DISCONNECTED reset", Kind.SESSION);
        finds(connected + "f1 FAULT FREEZE; a DISCONNECTED reset", Kind.SESSION);
        finds("f1 FAULT KILL; f1 MENDED KILL; " + connected + "a DISCONNECTED reset", Kind.SESSION);
        finds(connected + "f1 FAULT KILL; a BREACH 3 EXPUNGE of 2", Kind.SESSION);
        finds("s DELIVER in m > REFUSED 550 5.1.1 no such user here", Kind.REFUSAL);
        allows(connected + "f1 FAULT KILL; a DISCONNECTED reset");
        allows(connected + "f1 FAULT KILL; f1 MENDED KILL; a DISCONNECTED reset");
    }

    @Test
    void replicasAreComparedAtTheSameIndex() throws IOException {
        finds("n1 DIGEST vs1 9 aa; n2 DIGEST vs1 9 bb", Kind.REPLICAS);
        allows("n1 DIGEST vs1 9 aa; n2 DIGEST vs1 9 aa; n3 DIGEST vs1 8 bb; n1 DIGEST vs2 9 cc");
    }

    @Test
    void aHistoryWithoutItsFinalReadsProvesNothing() throws IOException {
        assertThat(violations("soak NOTE seed 1")).containsExactly(Kind.INCOMPLETE);
        assertThat(violations(SEEN)).containsExactly(Kind.INCOMPLETE);
        assertThat(violations("z FINAL_READ in ALL > OK 7; " + SENT)).containsExactly(Kind.INCOMPLETE);
        assertThat(violations(SENT + "z FINAL_READ in ALL > OK 7 1:m:")).isEmpty();
    }

    @Test
    void aKeptHistoryIsCheckedAgain(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("history");
        checks(file, 2, "there is no such file");
        try (ClientHistory history = new ClientHistory(file)) {
            history.write("s", Step.INVOKE, "DELIVER in m");
            history.write("s", Step.REFUSED, "452 no room\r\nnow");
            checks(file, 1, "has no final read of in");
            checks(file, 1, "FAILED: the history has acknowledged mail");
            history.write("s", Step.INVOKE, "DELIVER in n");
            history.write("s", Step.OK, "");
            history.write("z", Step.INVOKE, "FINAL_READ in 1 " + ClientHistory.UID_MAX);
            history.write("z", Step.OK, "7 1:n:");
        }
        checks(file, 0, "answered 1 times: 452 no room  now");
        Files.writeString(file, "1 s INVOKE DELIVER in m\n2 a OK\n");
        checks(file, 2, "line 2 of the history cannot be read");
    }

    private static void checks(Path file, int code, String said) {
        StringWriter printed = new StringWriter();
        int ended = new CommandLine(new CheckHistory())
                .setOut(new PrintWriter(printed))
                .execute(file.toString());
        assertThat(printed.toString()).contains(said);
        assertThat(ended).isEqualTo(code);
    }
}
