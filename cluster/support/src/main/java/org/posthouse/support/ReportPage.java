package org.posthouse.support;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.posthouse.mail.Markup;

/// A report as one HTML page that needs nothing else: no script, no picture, no address.
public final class ReportPage {
    private static final String STYLE = """
            :root{color-scheme:light dark;--ink:#1c2430;--soft:#5b6675;--line:#d8dde4;--paper:#fff;--pane:#f5f7f9;
            --error:#b3261e;--warning:#9a6200;--note:#3a5a8c;--kept:#2e6b3e}
            @media(prefers-color-scheme:dark){:root{--ink:#e6e9ee;--soft:#9aa5b4;--line:#333c48;--paper:#14181d;
            --pane:#1c2229;--error:#ff8a80;--warning:#ffc266;--note:#9cc0ff;--kept:#8fd3a0}}
            body{margin:0;background:var(--paper);color:var(--ink);font:15px/1.5 system-ui,sans-serif}
            main{max-width:62rem;margin:0 auto;padding:2rem 1.25rem 4rem}
            h1{font-size:1.5rem;margin:0}h2{font-size:1.1rem;margin:2.25rem 0 .75rem}
            p{margin:.4rem 0}.soft{color:var(--soft)}
            .level{display:inline-block;padding:.1rem .7rem;border-radius:1rem;font-weight:600;border:1.5px solid}
            .supported{color:var(--kept)}.limited{color:var(--warning)}.unsupported{color:var(--error)}
            .verdict{border:1px solid var(--line);border-left:5px solid var(--c);border-radius:6px;
            padding:.75rem 1rem;margin:.75rem 0;background:var(--pane)}
            .error{--c:var(--error)}.warning{--c:var(--warning)}.note{--c:var(--note)}
            .verdict h3{margin:0 0 .25rem;font-size:1rem}.verdict h3 span{color:var(--c)}
            .verdict ul{margin:.4rem 0;padding-left:1.2rem}
            code{font:0.92em ui-monospace,monospace;overflow-wrap:anywhere}
            .scroll{overflow-x:auto}table{border-collapse:collapse;font-size:.93em;min-width:100%}
            th,td{text-align:left;padding:.3rem .9rem .3rem 0;border-bottom:1px solid var(--line);vertical-align:top}
            th{color:var(--soft);font-weight:600}td.n{white-space:nowrap}
            """;

    private final StringBuilder html = new StringBuilder();

    private ReportPage() {}

    /// The page.
    ///
    /// @param when the moment, as the reader's clock has it
    public static String of(Report report, String when) {
        ReportPage page = new ReportPage();
        page.head(report, when);
        page.findings(report);
        page.list("What it survives", report.survives());
        page.nodes(report.facts());
        page.servers(report.facts());
        page.paths(report.facts());
        page.rules(report);
        return page.html.append("</main></body></html>\n").toString();
    }

    private void head(Report report, String when) {
        String level = report.level().text();
        write("<!doctype html><html lang=\"en\"><head><meta charset=\"utf-8\">"
                + "<meta name=\"viewport\" content=\"width=device-width,initial-scale=1\">");
        write("<title>Validation of %s</title>", report.cluster());
        html.append("<style>" + STYLE + "</style></head><body><main>");
        write("<h1>Validation of %s <span class=\"level %s\">%s</span></h1>", report.cluster(), level, level);
        write("<p class=\"soft\">%s, %s, catalog %s</p>", when, report.origin(), report.catalog());
        write("<p>%s</p><p>%s.</p>", report.summary(), report.counts());
    }

    /// Adds markup, with each text escaped in the place of a `%s`.
    private void write(String markup, String... texts) {
        html.append(markup.formatted(Stream.of(texts).map(Markup::html).toArray()));
    }

    private void findings(Report report) {
        Findings findings = report.findings();
        html.append("<h2>Findings</h2><p>").append(findings.headline()).append(".</p>");
        for (Severity severity : Severity.values()) {
            for (Rule.Verdict verdict : findings.listed(severity)) {
                String word = severity.text();
                String heading = word.toUpperCase(Locale.ROOT).charAt(0) + word.substring(1);
                write(
                        "<section class=\"verdict %s\"><h3><span>%s</span> · %s</h3><ul>",
                        word, heading, verdict.title());
                verdict.findings().forEach(one -> write("<li><strong>%s</strong>: %s</li>", one.subject(), one.text()));
                write("</ul><p>%s</p><p><strong>Remedy:</strong> %s</p>", verdict.reason(), verdict.remedy());
                write("<p class=\"soft\">" + support(verdict));
                write("Rule <code>%s</code>, %s</p></section>", verdict.rule(), verdict.source());
            }
        }
        if (!findings.redundancy().isEmpty()) {
            html.append("<h2>" + Findings.NO_REDUNDANCY + "</h2><p>" + Findings.NO_REDUNDANCY_MEANS + "</p>");
        }
    }

    private static String support(Rule.Verdict verdict) {
        return verdict.level() == SupportLevel.SUPPORTED
                ? ""
                : "Leads to: <span class=\"" + verdict.level().text() + "\">"
                        + verdict.level().text() + "</span>. ";
    }

    private void list(String title, List<String> lines) {
        html.append("<h2>").append(title).append("</h2><ul>");
        lines.forEach(line -> html.append("<li>").append(Markup.html(line)).append("</li>"));
        html.append("</ul>");
    }

    private void nodes(ClusterFacts facts) {
        table("Nodes", "Node", "Machine", "System", "Memory", "Data folder", "fsync, median · 99 of 100 · longest");
        for (NodeFacts node : facts.nodes()) {
            NodeFacts.Platform platform = node.platform();
            NodeFacts.Folder folder = node.folder();
            String system = platform.kernel()
                    .map(kernel -> "Linux " + kernel
                            + platform.java().map(java -> ", Java " + java).orElse(""))
                    .or(() -> platform.operatingSystem().map(OperatingSystem::title))
                    .orElse("");
            row(
                    node.name() + (node.witness() ? " (witness)" : ""),
                    node.place().machine().orElse(node.answered() ? "" : "does not answer"),
                    system,
                    platform.memoryBytes().map(Words::bytes).orElse(""),
                    folder.fileSystem().orElse("")
                            + node.encryption()
                                    .filter(how -> !how.equals("none"))
                                    .map(how -> ", " + how)
                                    .orElse("")
                            + folder.freeBytes()
                                    .map(free -> ", " + Words.bytes(free) + " free")
                                    .orElse(""),
                    folder.fsync()
                            .map(fsync -> Words.millis(fsync.medianMicros()) + " · " + Words.millis(fsync.p99Micros())
                                    + " · " + Words.millis(fsync.maxMicros()))
                            .orElse(""));
        }
        html.append("</table></div>");
    }

    private void servers(ClusterFacts facts) {
        if (facts.virtualServers().isEmpty()) {
            return;
        }
        table("Virtual servers", "Name", "Owner", "Mail", "May be on", "Room of its owner");
        for (ClusterFacts.ServerFacts server : facts.virtualServers()) {
            row(
                    server.name(),
                    server.owner().orElse("none"),
                    server.shared()
                            .map(shared -> "shared: " + shared.folder())
                            .orElse(server.replicas().isEmpty() ? "" : "replicas on " + Words.and(server.replicas())),
                    server.possibleOwners().isEmpty() ? "every node" : Words.and(server.possibleOwners()),
                    Integer.toString(server.room()));
        }
        html.append("</table></div>");
    }

    private void paths(ClusterFacts facts) {
        if (facts.paths().isEmpty()) {
            return;
        }
        table("Between nodes", "From", "To", "Round trip, median · longest", "Not answered", "Clock");
        for (ClusterFacts.PathFacts path : facts.paths()) {
            row(
                    path.from(),
                    path.to(),
                    path.medianMicros().map(Words::millis).orElse(path.linked() ? "" : "no link")
                            + path.maxMicros()
                                    .map(max -> " · " + Words.millis(max))
                                    .orElse(""),
                    path.sent() == 0 ? "" : path.lost() + " of " + path.sent(),
                    path.clockOffsetMillis()
                            .map(offset -> (offset > 0 ? "+" : "") + offset + " ms")
                            .orElse(""));
        }
        html.append("</table></div>");
    }

    private void rules(Report report) {
        table("All rules", "Rule", "What it demands", "Outcome");
        Findings findings = report.findings();
        for (Rule.Verdict verdict : report.verdicts()) {
            String outcome = switch (verdict.outcome()) {
                case KEPT -> "kept";
                case BROKEN ->
                    findings.redundancy().contains(verdict)
                            ? "needs more machines"
                            : "broken (" + verdict.severity().text() + ")";
                case UNKNOWN -> "not known: " + ReportText.some(verdict.unknown());
                case NOT_CONCERNED -> "does not apply";
            };
            row(verdict.rule(), verdict.title(), outcome);
        }
        html.append("</table></div>");
    }

    private void table(String title, String... columns) {
        html.append("<h2>").append(title).append("</h2><div class=\"scroll\"><table><tr>");
        for (String column : columns) {
            html.append("<th>").append(Markup.html(column)).append("</th>");
        }
        html.append("</tr>");
    }

    private void row(String... cells) {
        html.append("<tr>");
        for (int i = 0; i < cells.length; i++) {
            write(i == 0 ? "<td class=\"n\">%s</td>" : "<td>%s</td>", cells[i]);
        }
        html.append("</tr>");
    }
}
