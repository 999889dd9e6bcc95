package io.rollcall.server.cli.instances;

import io.rollcall.server.cli.console.TextTable;
import io.rollcall.server.cli.remote.KnownNames;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.protocol.v1.document.OverviewDocument;
import io.rollcall.server.protocol.v1.document.ProtectionDocument;
import io.rollcall.server.protocol.v1.document.VerdictDocument;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table of {@code ls} without arguments. */
record ApplicationTable(NodeClient node, OverviewDocument overview) {

    /**
     * Prints one row for each application.
     *
     * @param verdicts if not empty, the table gets a verdict column, and rows for applications without instances
     */
    void print(List<VerdictDocument> verdicts, PrintWriter out) {
        if (overview.applications().isEmpty() && verdicts.isEmpty()) {
            out.println(
                    new KnownNames(node).namespaces().isEmpty()
                            ? "No instance is registered."
                            : "No instance is registered in the namespace " + node.namespace()
                                    + ". Others have instances: rollcall namespaces");
            return;
        }
        Map<String, Long> held = held(node.get("protection", ProtectionDocument.class));
        Map<String, Counts> rows = new TreeMap<>();
        overview.applications().forEach(application -> rows.put(application.name(), counts(application, held)));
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

    private static Counts counts(OverviewDocument.Application application, Map<String, Long> held) {
        String statuses = application.statuses().entrySet().stream()
                .map(count -> count.getValue() + " " + Words.words(count.getKey()))
                .collect(Collectors.joining(", "));
        return new Counts(
                application.statuses().values().stream().reduce(0, Integer::sum).toString(),
                statuses + remark(application, held));
    }

    private static String remark(OverviewDocument.Application application, Map<String, Long> held) {
        if (application.origin() != null) {
            return "; borrowed from " + application.origin();
        }
        return held.containsKey(application.name()) ? "; " + held.get(application.name()) + " of them held" : "";
    }

    /** Counts by application the instances that the node lists without renewals. */
    private static Map<String, Long> held(ProtectionDocument protection) {
        return Stream.concat(
                        protection.held().stream(),
                        protection.silentNodes().stream().flatMap(silent -> silent.held().stream()))
                .distinct()
                .collect(Collectors.groupingBy(ProtectionDocument.Held::app, Collectors.counting()));
    }
}
