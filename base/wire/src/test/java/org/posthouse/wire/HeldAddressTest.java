package org.posthouse.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.posthouse.testkit.Installed;
import org.posthouse.testkit.Wait;

/// Addresses on real interfaces: two network namespaces, `here` and `there`, with a cable between them.
@Timeout(120)
class HeldAddressTest {
    private static final String ID = Long.toString(ProcessHandle.current().pid());
    private static final String HERE = "ph-here-" + ID;
    private static final String THERE = "ph-there-" + ID;
    private static final String FOUR = "192.0.2.7/24";
    private static final String SIX = "2001:db8::7/64";
    private static final String ELSEWHERE = "02:00:00:00:00:01";

    private final AtomicLong lease = new AtomicLong(4_000);
    private final List<HeldAddress> held = new ArrayList<>();
    private boolean made;

    @BeforeEach
    void connect() throws IOException {
        assumeTrue(Installed.program("ip").isPresent(), "ip is not installed (Debian: iproute2)");
        assumeTrue(Installed.program("arping").isPresent(), "arping is not installed (Debian: iputils-arping)");
        assumeTrue(succeeds("ip", "netns", "add", HERE), "network namespaces cannot be made here; that takes root");
        made = true;
        must("ip", "netns", "add", THERE);
        must("ip", "-n", HERE, "link", "add", "ph0", "type", "veth", "peer", "name", "ph0", "netns", THERE);
        must("ip", "-n", HERE, "link", "set", "ph0", "up");
        must("ip", "-n", THERE, "link", "set", "ph0", "up");
        must("ip", "-n", HERE, "addr", "add", "192.0.2.1/24", "dev", "ph0");
        must("ip", "-n", THERE, "addr", "add", "192.0.2.2/24", "dev", "ph0");
    }

    @AfterEach
    void disconnect() throws IOException {
        held.forEach(HeldAddress::giveUp);
        if (made) {
            Tool.REAL.run(List.of("ip", "netns", "del", HERE));
            Tool.REAL.run(List.of("ip", "netns", "del", THERE));
        }
    }

    private static boolean succeeds(String... words) {
        try {
            return Tool.REAL.run(List.of(words)).done();
        } catch (IOException _) {
            return false; // It is not installed.
        }
    }

    private static void must(String... words) throws IOException {
        Tool.Result result = Tool.REAL.run(List.of(words));
        assertThat(result.done())
                .as(String.join(" ", words) + ": " + result.output())
                .isTrue();
    }

    private HeldAddress open(String address) {
        HeldAddress opened = new HeldAddress(address, "ph0", lease::get, HeldAddressTest::here);
        held.add(opened);
        return opened;
    }

    private static Tool.Result here(List<String> words) throws IOException {
        List<String> all = new ArrayList<>(List.of("ip", "netns", "exec", HERE));
        all.addAll(words);
        return Tool.REAL.run(all);
    }

    private static String shown(String address) throws IOException {
        return here(List.of("ip", "-o", "addr", "show", "dev", "ph0", "to", address))
                .output();
    }

    /// For how many seconds more the kernel has the address.
    private static int life(String address) throws IOException {
        Matcher life = Pattern.compile("valid_lft (\\d+)sec").matcher(shown(address));
        assertThat(life.find()).as(address + " is there").isTrue();
        return Integer.parseInt(life.group(1));
    }

    @Test
    void isTakenRenewedAndGivenUp() throws IOException {
        HeldAddress address = open(FOUR);
        address.take(true);
        assertThat(shown("192.0.2.7")).contains("valid_lft").doesNotContain("forever");
        assertThat(address.present()).isTrue();
        assertThat(succeeds("ip", "netns", "exec", THERE, "arping", "-c", "1", "-w", "2", "-I", "ph0", "192.0.2.7"))
                .as("the neighbour finds it")
                .isTrue();
        AtomicInteger before = new AtomicInteger(Integer.MAX_VALUE);
        Wait.until("the kernel has it for longer again", () -> {
            int now = life("192.0.2.7");
            return now > before.getAndSet(now);
        });
        address.giveUp();
        assertThat(shown("192.0.2.7")).isEmpty();
        assertThat(address.present()).isFalse();
    }

    /// The first address of a network on an interface takes the others along, if nobody tells Linux not to.
    @Test
    void othersOfItsNetworkStayWhenItGoes() throws IOException {
        must("ip", "netns", "exec", HERE, "sh", "-c", "echo 0 >/proc/sys/net/ipv4/conf/all/promote_secondaries");
        must("ip", "netns", "exec", HERE, "sh", "-c", "echo 0 >/proc/sys/net/ipv4/conf/ph0/promote_secondaries");
        HeldAddress first = open("198.51.100.7/24");
        HeldAddress second = open("198.51.100.8/24");
        first.take(false);
        second.take(false);
        assertThat(shown("198.51.100.8")).contains("secondary");
        first.giveUp();
        assertThat(shown("198.51.100.7")).isEmpty();
        assertThat(shown("198.51.100.8")).contains("198.51.100.8");
    }

    @Test
    void neighboursLearnWhereItIsNow() throws IOException {
        pointNeighbourElsewhere();
        open(FOUR).take(true);
        Wait.until("the neighbour's entry is corrected", () -> !neighbourEntry().contains(ELSEWHERE));
    }

    /// A late announcement would draw neighbours away from the next holder.
    @Test
    void announcementsEndWhenItIsGivenUp() throws IOException {
        pointNeighbourElsewhere();
        HeldAddress address = open(FOUR);
        address.take(false);
        Wait.until("the first announcement", () -> !neighbourEntry().contains(ELSEWHERE));
        address.giveUp();
        pointNeighbourElsewhere();
        assertThat(succeeds("ip", "netns", "exec", THERE, "arping", "-c", "1", "-w", "3", "-I", "ph0", "192.0.2.7"))
                .as("somebody answers for it within three seconds")
                .isFalse();
        assertThat(neighbourEntry()).contains(ELSEWHERE);
    }

    private static void pointNeighbourElsewhere() throws IOException {
        must("ip", "-n", THERE, "neigh", "replace", "192.0.2.7", "lladdr", ELSEWHERE, "nud", "stale", "dev", "ph0");
    }

    private static String neighbourEntry() throws IOException {
        return Tool.REAL
                .run(List.of("ip", "-n", THERE, "neigh", "show", "192.0.2.7"))
                .output();
    }

    @Test
    void oneThatIsInUseIsRefusedAndItsUserNamed() throws IOException {
        must("ip", "-n", THERE, "addr", "add", FOUR, "dev", "ph0");
        assertThatThrownBy(() -> open(FOUR).take(true))
                .hasMessageContaining("192.0.2.7 is in use on ph0")
                .hasMessageContaining("reply from 192.0.2.7");
        assertThat(shown("192.0.2.7")).isEmpty();
    }

    @Test
    void theMachinesOwnIsRefused() {
        assertThatThrownBy(() -> open("192.0.2.1/24").take(true))
                .hasMessageContaining("is permanently configured on ph0");
    }

    @Test
    void theKernelDropsItWhenTheLeaseIsNotHeldAnyMore() throws IOException {
        HeldAddress address = open(FOUR);
        address.take(true);
        lease.set(0);
        Wait.until("dropped", () -> shown("192.0.2.7").isEmpty());
        assertThat(address.renewed()).isFalse();
        assertThat(address.present()).isFalse();
        assertThatThrownBy(() -> open(FOUR).take(true)).hasMessageContaining("the lease on 192.0.2.7 has expired");
    }

    @Test
    void sixIsTakenByTheKernelsOwnDetection() throws IOException {
        HeldAddress address = open(SIX);
        address.take(true);
        assertThat(shown("2001:db8::7")).contains("valid_lft").doesNotContain("tentative");
        address.giveUp();
        assertThat(shown("2001:db8::7")).isEmpty();
        must("ip", "-n", THERE, "addr", "add", SIX, "dev", "ph0", "nodad");
        assertThatThrownBy(() -> open(SIX).take(true)).hasMessageContaining("2001:db8::7 is in use on ph0");
    }

    @Test
    void whoTakesOverAsksNobody() throws IOException {
        must("ip", "-n", THERE, "addr", "add", FOUR, "dev", "ph0");
        must("ip", "-n", THERE, "addr", "add", SIX, "dev", "ph0", "nodad");
        for (String each : List.of(FOUR, SIX)) {
            open(each).take(false);
            assertThat(shown(each.substring(0, each.indexOf('/'))))
                    .contains("valid_lft")
                    .doesNotContain("tentative");
        }
    }
}
