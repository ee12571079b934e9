package org.posthouse.operations.client;

import static org.posthouse.certificates.CertificateReport.time;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.posthouse.certificates.CertificateReport;
import org.posthouse.certificates.ShownCertificate;
import org.posthouse.services.text.TextTable;

/// Prints a [CertificateReport].
public final class CertificateText {
    private CertificateText() {}

    /// Returns a table with one row for the ports of one owner that show the same certificate.
    public static String table(CertificateReport report) {
        List<ShownCertificate> ports = report.ports();
        Map<List<String>, List<ShownCertificate>> rows = ports.stream()
                .collect(Collectors.groupingBy(
                        port -> List.of(port.owner(), port.serial(), port.error()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        TextTable table = new TextTable("TLS AT", "PORTS", "CERTIFICATE", "FROM", "EXPIRES");
        for (List<ShownCertificate> row : rows.values()) {
            ShownCertificate first = row.getFirst();
            boolean all = row.size()
                    == ports.stream()
                            .filter(port -> port.owner().equals(first.owner()))
                            .count();
            String numbers = all
                    ? "all " + row.size()
                    : row.stream().map(port -> Integer.toString(port.port())).collect(Collectors.joining(","));
            if (first.error().isEmpty()) {
                table.row(
                        first.owner(),
                        numbers,
                        first.name(),
                        report.current().isEmpty() ? "file" : report.lags(first) ? "other" : "ACME",
                        time(first.ends()));
            } else {
                table.row(first.owner(), numbers, "no handshake", "-", "-");
            }
        }
        return table.toString();
    }

    /// Returns the output of `certificate show`.
    public static String of(CertificateReport report, long now) {
        var acme = report.acme();
        List<String> lines = new ArrayList<>();
        lines.add(acme.map(on -> "Requested: " + String.join(", ", on.names()) + " by " + on.challenge() + " from "
                        + on.server() + (on.ordering() ? "; an order is under way" : ""))
                .orElse("ACME is off; 'posthouse certificate request' turns it on."));
        report.current().ifPresent(issued -> {
            lines.add("Issued:    " + String.join(", ", issued.names()) + " until " + time(issued.ends()));
            lines.add("Renewal:   " + time(issued.renewAt()));
            lines.add("Key:       TLSA " + issued.tlsa());
        });
        acme.flatMap(CertificateReport.AcmeStatus::nextTlsa).ifPresent(next -> lines.add("Next key:  TLSA " + next));
        report.failures()
                .forEach(failure ->
                        lines.add(failure.text() + "\n  Next try: " + time(Math.max(now, failure.nextTry()))));
        report.authorities()
                .forEach(each -> lines.add("Cluster CA: until " + time(each.ends()) + ", " + each.fingerprint()));
        return String.join("\n", lines) + (report.ports().isEmpty() ? "" : "\n\n" + table(report));
    }
}
