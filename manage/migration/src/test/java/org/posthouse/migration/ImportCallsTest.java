package org.posthouse.migration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.posthouse.link.Opening;
import org.posthouse.link.call.RequestCodec;
import org.posthouse.pop3.UidlImport;

/// Pins the released forms of the calls that are not plain JSON.
class ImportCallsTest {
    @Test
    void uidlsTravelAsBinaryPairs() throws IOException {
        var uidls = new ImportCalls.Uidls("ann@example.org", List.of(new UidlImport.Old(5, "a")));
        RequestCodec.Encoded sent = ImportCalls.UIDLS.request().encode(uidls);
        assertThat(sent.fields()).isEqualTo(Map.of("user", "ann@example.org"));
        assertThat(sent.body()).containsExactly(0, 0, 0, 0, 0, 0, 0, 5, 0, 1, 'a');
        assertThat(ImportCalls.UIDLS.request().decode(new Opening("uidls", new TreeMap<>(sent.fields())), sent.body()))
                .isEqualTo(uidls);
        byte[] counts = {0, 0, 0, 2, 0, 0, 0, 3};
        assertThat(ImportCalls.UIDLS.result().encode(new UidlImport.Result(2, 3)))
                .isEqualTo(counts);
        assertThat(ImportCalls.UIDLS.result().decode(counts)).isEqualTo(new UidlImport.Result(2, 3));
    }

    @Test
    void reportsAreAskedForByAListOfUsers() throws IOException {
        var asked = new NodeImports.Asked("", List.of("ann"), OptionalLong.of(7));
        RequestCodec.Encoded sent = NodeImports.REPORTS.request().encode(asked);
        assertThat(sent.fields()).isEqualTo(Map.of("await", "7"));
        assertThat(sent.body()).asString(UTF_8).isEqualTo("[\"ann\"]");
        assertThat(NodeImports.REPORTS
                        .request()
                        .decode(new Opening("imports", new TreeMap<>(sent.fields())), sent.body()))
                .isEqualTo(asked);
        assertThat(NodeImports.REPORTS.result().decode("[null]".getBytes(UTF_8)))
                .singleElement()
                .isNull();
    }
}
