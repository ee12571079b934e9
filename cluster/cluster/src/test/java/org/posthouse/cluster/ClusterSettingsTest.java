package org.posthouse.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.posthouse.cluster.change.Change;
import org.posthouse.cluster.change.Command;
import org.posthouse.cluster.change.Decision;
import org.posthouse.cluster.change.Event;
import org.posthouse.cluster.change.Transition;
import org.posthouse.cluster.coordinator.Coordinator;

class ClusterSettingsTest {
    private ClusterImage image = created();

    private static ClusterImage created() {
        ClusterImage planned = new FirstPlan(
                        "id",
                        "acme",
                        List.of(new FirstPlan.PlannedNode("n1", "127.0.0.1", 1, 2, "")),
                        List.of(),
                        List.of())
                .image(0);
        return new Change(0, 0, List.of(new Event.ClusterCreated(planned)))
                .applyTo(ClusterImage.EMPTY)
                .image();
    }

    private Decision decide(Command command) {
        Decision decision = Coordinator.decide(image, command, 1000);
        image = Plans.applied(image, decision, 1000);
        return decision;
    }

    private Decision set(String property, String value) {
        return decide(new Command.SetClusterProperty(property, value));
    }

    private static Command found(String level, String... findings) {
        return new Command.NoteValidation(new ClusterSettings.Validation(1000, level, List.of(findings)));
    }

    @Test
    void theStrictTlsProfileWaitsForAllNodesToFollowIt() {
        image = Transition.after(image, new Event.FeatureLevelRaised(29), image.version(), 0);
        assertThat(set("tls-profile", "old-devices").reply().message()).endsWith("now old-devices");
        assertThat(set("tls-profile", "strict").reply().message()).contains("finish the upgrade");
        image = Transition.after(image, new Event.FeatureLevelRaised(30), image.version(), 0);
        assertThat(set("tls-profile", "strict").reply().message()).endsWith("now strict");
    }

    @Test
    void propertiesAreSetAndWhatTheyCannotBeIsRefused() {
        assertThat(image.settings().validatesEveryHours()).contains(24);
        set("validate-every", "12");
        assertThat(image.settings().validatesEveryHours()).contains(12);
        set("validate-every", "never");
        assertThat(image.settings().validatesEveryHours()).isEmpty();
        set("vendor", "ClusterLabs");
        assertThat(image.settings().shown()).contains("validate-every=never", "vendor=ClusterLabs");
        assertThat(set("validate-every", "0").reply().message()).contains("hours from 1 to");
        assertThat(set("colour", "red").reply().message())
                .startsWith("no property 'colour'; there are [validate-every, vendor, ");
        assertThat(image.history().getLast().text()).startsWith("the cluster's vendor is now ClusterLabs");
    }

    @ParameterizedTest
    @CsvSource({
        "outgoing, kept, outgoing=kept",
        "outgoing, DIRECT, outgoing=direct",
        "outgoing, relay.example.net:587, outgoing=relay.example.net:587",
        "outgoing, SMTP://Relay.Example.NET.:25, outgoing=relay.example.net:25",
        "outgoing, [2001:db8::1]:25, outgoing=[2001:db8::1]:25",
        "outgoing, relay.example.net, ''",
        "outgoing, relay.example.net:70000, ''",
        "outgoing, http://relay.example.net:25, ''",
        "outgoing, '', ''",
        "outgoing-tls, offered, outgoing-tls=offered",
        "outgoing-tls, no, ''",
        "outgoing-tls, verified, outgoing-tls=required",
        "outgoing-tls, unverified, ''",
        "outgoing-networks, '10.1.0.0/16, fd00::/8', 'outgoing-networks=10.1.0.0/16,fd00::/8'",
        "outgoing-networks, office, ''",
        "name-servers, '127.0.0.1 ::1, [FD00::2]:54', 'name-servers=127.0.0.1:53,[::1]:53,[fd00::2]:54'",
        "name-servers, dns.example.org, ''",
        "name-servers, 10.0.0.256, ''",
        "name-servers, 1::2::3, ''",
        "name-servers, 10.0.0.1:65536, ''",
        "block-lists, 'BL.example.net., b.example', 'block-lists=bl.example.net,b.example'",
        "block-lists, http://bl.example.net, ''",
        "trusted-gateways, '10.0.0.0/8 FD00::/8', 'trusted-gateways=10.0.0.0/8,fd00::/8'",
        "trusted-gateways, 10.0.0.0/33, ''",
        "greylisting, On, greylisting=60",
        "greylisting, 0, ''",
    })
    void howMailLeaves(String property, String value, String shown) {
        String before = String.join("\n", image.settings().shown());
        Decision decision = set(property, value);
        if (shown.isEmpty()) {
            assertThat(decision.events()).isEmpty();
            assertThat(String.join("\n", image.settings().shown())).isEqualTo(before);
        } else {
            assertThat(image.settings().shown()).contains(shown);
        }
    }

    @Test
    void howMuchOfEachDiskIsToBeFree() {
        for (String[] each : new String[][] {{"8", "8"}, {"12 %", "12"}, {"0", "0"}, {"5%", "5"}}) {
            set("free-space-min", each[0]);
            assertThat(image.settings().shown()).contains("free-space-min=" + each[1]);
        }
        for (String wrong : List.of("", "51", "-1", "1 GB", "2.5")) {
            assertThat(set("free-space-min", wrong).reply().message()).contains("a percentage from 0 to 50");
        }
    }

    @Test
    void onlyWhatIsNewInAValidationIsTold() {
        decide(found("limited", "swap/n1", "mtu/lan"));
        assertThat(image.history().getLast().text())
                .isEqualTo("validation: the cluster is limited; new: swap/n1, mtu/lan");
        int lines = image.history().size();
        decide(found("limited", "swap/n1", "mtu/lan"));
        assertThat(image.history()).hasSize(lines);
        decide(found("supported", "mtu/lan"));
        assertThat(image.history().getLast().text()).isEqualTo("validation: the cluster is supported; mended: swap/n1");
        assertThat(image.settings().validation()).isPresent();
    }
}
