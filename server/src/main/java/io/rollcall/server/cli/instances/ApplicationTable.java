package io.rollcall.server.cli.instances;

import io.rollcall.server.cli.console.TextTable;
import io.rollcall.server.cli.remote.KnownNames;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.protocol.v1.document.ApplicationDocument;
import io.rollcall.server.protocol.v1.document.ListedInstance;
import io.rollcall.server.protocol.v1.document.OverviewDocument;
import io.rollcall.server.protocol.v1.document.ProtectionDocument;
import io.rollcall.server.protocol.v1.document.VerdictDocument;
import io.rollcall.server.protocol.v1.why.Borrowed;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table of {@code ls} without arguments. */
record ApplicationTable(NodeClient node, OverviewDocument overview, List<VerdictDocument> served) {
    /** The status of a skipped instance in the overview. */
    private static final String UNKNOWN = "UNKNOWN";

    /**
     * Prints one row for each application.
     *
     * @param showsVerdicts whether the table gets a verdict column, and rows for applications without instances
     */
    void print(boolean showsVerdicts, PrintWriter out) {
        List<VerdictDocument> verdicts = showsVerdicts ? served : List.of();
        if (overview.applications().isEmpty() && verdicts.isEmpty()) {
            out.println(
                    new KnownNames(node).namespaces().isEmpty()
                            ? "No instance is registered."
                            : "No instance is registered in the namespace " + node.namespace()
                                    + ". Others have instances: rollcall namespaces");
            return;
        }
        Map<String, Held> held = held();
        Map<String, Counts> rows = new TreeMap<>();
        overview.applications()
                .forEach(application -> rows.put(
                        application.name(),
                        counts(application, held.getOrDefault(application.name(), new Held(0, 0)))));
        Map<String, String> words = new HashMap<>();
        for (VerdictDocument verdict : verdicts) {
            rows.putIfAbsent(verdict.name(), new Counts(Integer.toString(verdict.instances()), verdict.reason()));
            words.put(verdict.name(), Words.words(verdict.verdict()));
        }
        TextTable table;
        if (verdicts.isEmpty()) {
            table = new TextTable("APPLICATION", "INSTANCES", "STATUS");
            rows.forEach((name, row) -> table.add(name, row.instances, row.status));
        } else {
            table = new TextTable("APPLICATION", "INSTANCES", "STATUS", "VERDICT");
            rows.forEach((name, row) -> table.add(name, row.instances, row.status, words.getOrDefault(name, "-")));
        }
        table.print(out);
    }

    private record Counts(String instances, String status) {}

    /** The numbers of an application's held instances that get calls, and that get none. */
    private record Held(int offered, int skipped) {}

    private Counts counts(OverviewDocument.Application application, Held held) {
        int skipped = application.origin() == null ? held.skipped : skippedOfBorrowed(application);
        Map<String, Integer> statuses = new LinkedHashMap<>(application.statuses());
        statuses.computeIfPresent(UNKNOWN, (status, count) -> count > skipped ? count - skipped : null);
        String text = statuses.entrySet().stream()
                .map(count -> count.getValue() + " " + Words.words(count.getKey()))
                .collect(Collectors.joining(", "));
        if (application.origin() == null && held.offered > 0) {
            text += "; " + held.offered + " of them held";
        }
        if (skipped > 0) {
            text += "; " + ListedInstance.countSkipped(skipped);
        }
        if (!application.sources().isEmpty()) {
            Map<String, Integer> joined = new LinkedHashMap<>(application.sources());
            joined.remove(node.namespace().name());
            text += "; " + Borrowed.counts(joined);
        } else if (application.origin() != null) {
            text += "; borrowed from " + application.origin();
        }
        return new Counts(
                application.statuses().values().stream().reduce(0, Integer::sum).toString(), text);
    }

    /** Reads the instances, because the verdict after a failover counts only the own ones. */
    private int skippedOfBorrowed(OverviewDocument.Application application) {
        if (!application.statuses().containsKey(UNKNOWN)) {
            return 0;
        }
        return (int)
                node
                        .findIfServed(NodeClient.path("applications", application.name()), ApplicationDocument.class)
                        .stream()
                        .flatMap(found -> found.instances().stream())
                        .filter(ListedInstance::skipped)
                        .count();
    }

    /** The verdicts of earlier releases have no counts. Such a node reports only the instances that it holds itself. */
    private Map<String, Held> held() {
        Map<String, Held> held = new HashMap<>();
        for (VerdictDocument verdict : served) {
            if (verdict.held() != null) {
                held.put(verdict.name(), new Held(verdict.held() - verdict.skipped(), verdict.skipped()));
            }
        }
        if (held.isEmpty()) {
            ProtectionDocument protection = node.get("protection", ProtectionDocument.class);
            Stream.concat(
                            protection.held().stream(),
                            protection.silentNodes().stream().flatMap(silent -> silent.held().stream()))
                    .distinct()
                    .forEach(
                            each -> held.merge(each.app(), new Held(1, 0), (sum, one) -> new Held(sum.offered + 1, 0)));
        }
        return held;
    }
}
