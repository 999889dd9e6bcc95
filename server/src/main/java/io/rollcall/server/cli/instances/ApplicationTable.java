package io.rollcall.server.cli.instances;

import io.rollcall.server.api.ApplicationDocument;
import io.rollcall.server.api.ListedInstance;
import io.rollcall.server.api.OverviewDocument;
import io.rollcall.server.cli.console.TextTable;
import io.rollcall.server.cli.remote.KnownNames;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.diagnosis.why.Borrowed;
import io.rollcall.server.outages.VerdictDocument;
import io.rollcall.server.platform.logging.Words;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** The table of {@code ls} without arguments. */
record ApplicationTable(NodeClient node, OverviewDocument overview, List<VerdictDocument> served) {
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
        Map<String, Map<String, String>> marks =
                node.findOfPage("page.json", Marks.class).map(Marks::groups).orElse(Map.of());
        Map<String, Counts> rows = new TreeMap<>();
        overview.applications()
                .forEach(application -> rows.put(
                        application.name(),
                        row(
                                application,
                                count(
                                        application,
                                        held.getOrDefault(application.name(), new Held(0, 0)),
                                        marks.getOrDefault(application.name(), Map.of())
                                                .values()))));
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

    /** The instances that the web page does not count as up, whatever their status. */
    record Marks(List<Name> held, List<Name> remembered, List<Name> checkProblems) {
        record Name(String app, String id) {}

        /** Returns the group of {@link StateCounts} by application and id. */
        Map<String, Map<String, String>> groups() {
            Map<String, Map<String, String>> groups = new HashMap<>();
            BiConsumer<List<Name>, String> add = (names, group) -> names.forEach(name ->
                    groups.computeIfAbsent(name.app, app -> new HashMap<>()).putIfAbsent(name.id, group));
            add.accept(held, StateCounts.HELD);
            add.accept(remembered, StateCounts.REMEMBERED);
            add.accept(checkProblems, StateCounts.UNCHECKED);
            return groups;
        }
    }

    /** Reads the instances only if the sums are ambiguous, because a restart or a fault can concern every application. */
    private StateCounts count(OverviewDocument.Application application, Held held, Collection<String> marks) {
        StateCounts counts = new StateCounts(application.statuses());
        if (application.origin() != null) {
            // After a failover, the verdict counts only the own instances.
            return marks.isEmpty() && !application.statuses().containsKey("UNKNOWN")
                    ? counts
                    : read(application).orElse(counts);
        }
        counts.move(held.skipped, "unknown", ListedInstance.SKIPPED);
        counts.move(held.offered, "up", StateCounts.HELD);
        List<String> unconfirmed =
                marks.stream().filter(group -> !group.equals(StateCounts.HELD)).toList();
        if (!unconfirmed.isEmpty() && application.statuses().size() > 1) {
            return read(application).orElse(counts);
        }
        unconfirmed.forEach(group -> counts.move(1, "up", group));
        return counts;
    }

    private Optional<StateCounts> read(OverviewDocument.Application application) {
        return node.findDetail(
                        NodeClient.path("applications", application.name()) + "?brief=true", ApplicationDocument.class)
                .map(StateCounts::of);
    }

    private Counts row(OverviewDocument.Application application, StateCounts counts) {
        String text = counts.describe();
        if (!application.sources().isEmpty()) {
            Map<String, Integer> joined = new LinkedHashMap<>(application.sources());
            joined.remove(node.namespace().name());
            text += "; " + Borrowed.counts(joined);
        } else if (application.origin() != null) {
            text += "; falls back to " + application.origin();
        }
        return new Counts(Integer.toString(counts.total()), text);
    }

    private Map<String, Held> held() {
        Map<String, Held> held = new HashMap<>();
        served.forEach(
                verdict -> held.put(verdict.name(), new Held(verdict.held() - verdict.skipped(), verdict.skipped())));
        return held;
    }
}
