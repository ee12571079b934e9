package org.posthouse.compliance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.posthouse.compliance.TestHost.ANN;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.posthouse.feature.Feature;
import org.posthouse.feature.MailNotes;
import org.posthouse.mailstore.RecordCodec;
import org.posthouse.mailstore.RecordLifetime;
import org.posthouse.mailstore.records.RecordKind;
import org.posthouse.mailstore.records.RecordRole;
import org.posthouse.mailstore.records.Records;

class NoteSweepTest extends WithHost {
    private static final RecordKind<Long> OWN =
            RecordKind.ofUser("note/", RecordCodec.NUMBER, RecordLifetime.TRANSIENT, RecordRole.data());
    private static final RecordKind<Long> COMMON =
            RecordKind.ofServer("notes", RecordCodec.NUMBER, RecordLifetime.TRANSIENT);

    @Test
    void notesOfAnIdleAccountGoWithinHalfOfTheErasureDays() {
        Feature noting = new Feature() {
            @Override
            public List<MailNotes<?>> mailNotes() {
                return List.of(
                        new MailNotes<>(OWN, true, (_, at) -> at), new MailNotes<>(COMMON, false, (_, at) -> at));
            }
        };
        List<Records<Long>> tables = List.of(OWN.in(host.store(), ANN.address()), COMMON.in(host.store()));
        tables.forEach(table -> table.put("old", host.seconds()));
        host.passDays(7);
        tables.forEach(table -> table.put("new", host.seconds()));
        host.passDays(1);

        assertThat(new NoteSweep(host.server(), () -> List.of(noting)).run().toDays())
                .isLessThan(7);

        assertThat(tables).allSatisfy(table -> assertThat(table.keys("")).containsExactly("new"));
    }
}
