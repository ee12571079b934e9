package org.posthouse.operations.support;

import static org.posthouse.admin.Operation.Kind.UPLOAD;
import static org.posthouse.admin.Permission.VIEW_CLUSTER;
import static org.posthouse.operations.Arg.Mark.DOWNLOAD;
import static org.posthouse.operations.Arg.Mark.FORMAT;
import static org.posthouse.operations.Arg.Mark.LOCAL;
import static org.posthouse.operations.Op.Trait.REPORT;
import static org.posthouse.operations.Op.Trait.TASK;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.posthouse.agent.FactsGatherer;
import org.posthouse.agent.validation.NodeTest;
import org.posthouse.operations.Arg;
import org.posthouse.operations.Invocation;
import org.posthouse.operations.Op;
import org.posthouse.operations.OperationRequest;
import org.posthouse.operations.Topic;
import org.posthouse.operations.client.ClusterControl;
import org.posthouse.operations.client.Failures.UsageException;
import org.posthouse.services.machine.Installation;
import org.posthouse.services.text.Reports;
import org.posthouse.services.text.TextTable;
import org.posthouse.support.Catalog;
import org.posthouse.support.ClusterFacts.FrontEndFacts;
import org.posthouse.support.Comparison;
import org.posthouse.support.OperatingSystem;
import org.posthouse.support.Report;
import org.posthouse.support.ReportPage;
import org.posthouse.support.ReportText;
import org.posthouse.support.Rule;
import org.posthouse.support.Rules;
import org.posthouse.support.Severity;

/// `posthouse validate`: whether a cluster, running or described, is sound, and how far it is supported.
@Topic(name = "validate")
public final class ValidateOperations {
    @Op(
            name = "validate",
            needs = VIEW_CLUSTER,
            is = {TASK, REPORT},
            help = "Check a cluster against the rules in docs/support.md, and show its support level and what to"
                    + " fix. Each node runs a few short, harmless tests; Ctrl-C cancels them.",
            footer = {
                "Exit status:",
                "  0   no rule of severity error is broken; nothing is to be compared, or it is the same",
                "  1   nothing could be validated",
                "  2   wrong arguments",
                "  3   a rule of severity error is broken; with --compare, something changed",
                "On a single machine, the rules that take more machines do not count."
            })
    public record Validate(
            @Arg(
                    value = "--inventory FILE",
                    kind = UPLOAD,
                    help = "Validate an inventory file (YAML, docs/inventory.md) instead of a running cluster.")
            Optional<Path> inventory,

            @Arg(value = "--html FILE", is = DOWNLOAD, help = "Also write the report to this HTML file.")
            Optional<Path> html,

            @Arg(value = "--explain RULE", is = FORMAT, help = "Explain a rule and its remedy.")
            Optional<String> explain,

            @Arg(
                    value = "--without TEST",
                    split = ",",
                    help = "Skip tests: folder, names, paths, access, encryption, mail, domains, certificates,"
                            + " scanning.")
            List<NodeTest> without,

            @Arg(
                    value = "--front-end NAME=MACHINE",
                    split = ",",
                    help = "The machine that a front end runs on: any label, or the name of a node there.")
            List<String> frontEnds,

            @Arg(
                    value = "--history",
                    is = {LOCAL, FORMAT},
                    help = "List the saved reports.")
            boolean history,

            @Arg(
                    value = "--compare REPORT",
                    is = LOCAL,
                    count = "0..2",
                    bare = Validate.LAST_TWO,
                    help = "Compare the last two saved reports, or two named ones (see --history), without validating.")
            List<String> compare,

            @Arg(
                    value = "--certify",
                    is = LOCAL,
                    help = "If all nodes answer and no error is found, sign a record that marks this cluster's"
                            + " platform as tested.")
            boolean certify)
            implements OperationRequest<Outcome> {
        private static final int BROKEN = 3;
        private static final String LAST_TWO = "last-two";

        @Override
        public Outcome run(Invocation call) throws IOException {
            if (explain.isPresent()) {
                return explain(explain.get());
            }
            Reports reports = new Reports(call.dir());
            if (history) {
                return history(reports);
            }
            if (!compare.isEmpty()) {
                return compare(reports);
            }
            if (inventory.isPresent()) {
                if (certify) {
                    throw new UsageException("--certify needs a running cluster, not an inventory");
                }
                return show(Report.of(
                        InventoryFile.read(inventory.get()),
                        Catalog.builtIn(),
                        System.currentTimeMillis(),
                        String.valueOf(inventory.get().getFileName())));
            }
            Report report = live(call);
            reports.keep(report);
            Validated result = show(report);
            try {
                return certify
                        ? new Validated(
                                report,
                                Optional.of(Certified.make(call.installation(), report)
                                        .toString()))
                        : result;
            } catch (IOException e) {
                call.incomplete(e.getMessage());
                return result;
            }
        }

        @Override
        public Object text(Outcome outcome) {
            return switch (outcome) {
                case Validated(var report, var certified) ->
                    ReportText.of(report, Reports.shown(report.at()))
                            + certified.map(file -> "\nCertified: " + file).orElse("");
                case Compared(var comparison, var title) -> title + ": " + comparison.text();
                case Text(var _, var message) -> message;
            };
        }

        @Override
        public int exitStatus(Outcome outcome) {
            return switch (outcome) {
                case Validated(var report, var _) ->
                    report.findings().listed(Severity.ERROR).isEmpty() ? 0 : BROKEN;
                case Compared(var comparison, var _) -> comparison.changed() ? BROKEN : 0;
                case Text _ -> 0;
            };
        }

        private Outcome explain(String id) {
            Rule rule = Rules.find(id)
                    .orElseThrow(() -> new UsageException("there is no rule '" + id + "', but "
                            + String.join(", ", Rules.ALL.stream().map(Rule::id).toList())));
            return new Text(true, Rules.explain(rule));
        }

        private Report live(Invocation call) throws IOException {
            List<NodeTest> tests = Arrays.stream(NodeTest.values())
                    .filter(test -> !without.contains(test))
                    .toList();
            if (!tests.contains(NodeTest.MACHINE)) {
                throw new UsageException("the test 'machine' cannot be skipped");
            }
            return gather(
                    call.installation(),
                    call.control(),
                    tests,
                    frontEnds.stream().map(this::frontEnd).toList(),
                    call::tell);
        }

        private FrontEndFacts frontEnd(String given) {
            int equals = given.indexOf('=');
            if (equals < 1 || equals == given.length() - 1) {
                throw new UsageException("'" + given + "' is not NAME=MACHINE");
            }
            return new FrontEndFacts(
                    given.substring(0, equals),
                    Optional.of(given.substring(equals + 1)),
                    Optional.of(OperatingSystem.LINUX),
                    true);
        }

        private Outcome history(Reports reports) throws IOException {
            TextTable table = new TextTable("REPORT", "LEVEL", "ERRORS", "WARNINGS", "NOTES");
            for (String name : reports.names()) {
                Report report = reports.read(name);
                table.row(
                        name,
                        report.level().text(),
                        report.findings().listed(Severity.ERROR).size(),
                        report.findings().listed(Severity.WARNING).size(),
                        report.findings().listed(Severity.NOTE).size());
            }
            return new Text(true, table.toString());
        }

        private Outcome compare(Reports reports) throws IOException {
            List<String> kept = reports.names();
            List<String> given = compare.stream()
                    .filter(name -> !name.isEmpty() && !name.equals(LAST_TWO))
                    .toList();
            if (given.isEmpty() && kept.size() < 2) {
                throw new IOException("there is nothing to compare: " + kept.size()
                        + " reports are kept in this folder; each 'posthouse validate' keeps one");
            }
            String newest = kept.isEmpty() ? "" : kept.getLast();
            String earlier = given.isEmpty() ? kept.get(kept.size() - 2) : given.getFirst();
            String later = given.size() > 1 ? given.get(1) : newest;
            return new Compared(Comparison.of(reports.read(earlier), reports.read(later)), earlier + " to " + later);
        }

        private Validated show(Report report) throws IOException {
            if (html.isPresent()) {
                Files.writeString(html.get(), ReportPage.of(report, Reports.shown(report.at())));
            }
            return new Validated(report, Optional.empty());
        }
    }

    sealed interface Outcome {}

    /// @param certified the file that `--certify` wrote
    record Validated(
            @JsonUnwrapped Report report,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> certified) implements Outcome {}

    record Compared(@JsonValue Comparison comparison, String title) implements Outcome {}

    record Text(boolean done, String message) implements Outcome {}

    /// Validates a running cluster.
    ///
    /// @param frontEnds in addition to those of a sample cluster, which run on this machine
    public static Report gather(
            Installation installation,
            ClusterControl control,
            List<NodeTest> tests,
            List<FrontEndFacts> frontEnds,
            Consumer<String> progress)
            throws IOException {
        List<FrontEndFacts> known = new ArrayList<>();
        for (Installation.KnownFrontEnd one : installation.frontEnds()) {
            known.add(new FrontEndFacts(
                    one.name(),
                    FactsGatherer.ownMachine(),
                    Optional.of(OperatingSystem.LINUX),
                    installation.running(one.name()).isPresent()));
        }
        known.addAll(frontEnds);
        return Report.of(
                control.facts(tests, known, progress),
                Certified.catalog(installation),
                System.currentTimeMillis(),
                "gathered from its nodes");
    }
}
