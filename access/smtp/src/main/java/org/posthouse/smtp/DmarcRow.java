package org.posthouse.smtp;

import java.util.Map;
import org.posthouse.link.LinkServices;
import org.posthouse.link.call.LinkNotice;
import org.posthouse.link.call.RequestCodec;

/// One message in a domain's DMARC report, which the owner of a virtual server counts.
public record DmarcRow(String virtualServer, String domain, String row) {
    /// Tells the owner. A row that gets lost is missing in a report, and no more.
    public static final LinkNotice<DmarcRow> NOTICE = new LinkNotice<>(
            "dmarc-tally",
            RequestCodec.fields(
                    row -> Map.of("virtual-server", row.virtualServer, "domain", row.domain, "row", row.row),
                    head -> new DmarcRow(head.field("virtual-server"), head.field("domain"), head.field("row"))),
            LinkServices::nodesAndFrontEnds);
}
