package io.rollcall.server.cli.why;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.ApplicationDocument;
import io.rollcall.server.api.CallersDocument;
import io.rollcall.server.api.ClusterDocument;
import io.rollcall.server.api.HistoryDocument;
import io.rollcall.server.api.ListedInstance;
import io.rollcall.server.api.MaintenanceRuleDocument;
import io.rollcall.server.api.OutageDocument;
import io.rollcall.server.cli.instances.StateCounts;
import io.rollcall.server.cli.remote.KnownNames;
import io.rollcall.server.cli.remote.MaintenanceNotes;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.diagnosis.why.Borrowed;
import io.rollcall.server.diagnosis.why.InstanceStory;
import io.rollcall.server.diagnosis.why.PastEvent;
import io.rollcall.server.outages.VerdictDocument;
import io.rollcall.server.platform.logging.Words;
import io.rollcall.server.registry.history.FairSelection;
import io.rollcall.server.registry.history.InstanceHistory;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What several nodes list of an application, and what has happened to its instances lately.
 *
 * @param scope the command-line option that selects the namespace, for use in suggested commands
 * @param nodes at least one
 * @param others the histories from further nodes
 * @param failures a line for each request that has failed
 */
record ApplicationReport(
        String app,
        Namespace namespace,
        String scope,
        OutageReport summary,
        List<Findings> nodes,
        List<HistoryDocument> others,
        List<String> failures)
        implements WhyCommand.Report {
    /**
     * What one node knows.
     *
     * @param history null if the node cannot say
     * @param story what it lists now, in sentences
     */
    record Findings(
            String node,
            int instances,
            @JsonIgnore @Nullable HistoryDocument history,
            List<String> story,
            @Nullable VerdictDocument verdict,
            @JsonIgnore @Nullable OutageDocument outage) {
        static Findings ask(NodeClient node, String app, Instant now) {
            String path = "applications/" + NodeClient.path(app);
            Optional<ApplicationDocument> application =
                    node.find("GET", path + "?brief=true").map(found -> node.as(ApplicationDocument.class, found));
            Optional<StateCounts> counts = application.map(StateCounts::of);
            List<ListedInstance> listed =
                    application.map(ApplicationDocument::instances).orElse(List.of());
            HistoryDocument history = WhyCommand.history(node, path);
            VerdictDocument verdict =
                    node.findIfServed(path + "/verdict", VerdictDocument.class).orElse(null);
            OutageDocument outage =
                    node.findIfServed(path + "/outage", OutageDocument.class).orElse(null);
            List<String> notes = outage == null ? List.of() : outage.serviceNotes();
            List<String> story = new ArrayList<>();
            story.add(counts.map(Findings::count)
                    .orElseGet(() -> notes.isEmpty()
                            ? missing(new KnownNames(node), app, history, verdict != null)
                            : "No instance is listed."));
            notes.forEach(note -> story.add(Words.printable(note)));
            ClusterDocument cluster = node.get("cluster", ClusterDocument.class);
            Optional<String> origin = listed.stream().findFirst().flatMap(Borrowed::origin);
            story.addAll(Borrowed.story(node.namespace().stored(app), origin, WhyCommand.ranking(node, app), cluster));

            List<OutageDocument.Lost> lost = outage == null ? List.of() : outage.lost();
            if (history == null || lost.isEmpty()) {
                story.addAll(InstanceStory.ofMemory(history, now));
            }
            story.addAll(MaintenanceNotes.of(node)
                    .filter(MaintenanceNotes.covering(listed).or(rule -> concerns(rule, app, lost)))
                    .lines());
            String name = Words.printable(cluster.node());
            return new Findings(name, counts.map(StateCounts::total).orElse(0), history, story, verdict, outage);
        }

        /** Whether a rule names the application, or the host of one of its lost instances. */
        private static boolean concerns(MaintenanceRuleDocument rule, String app, List<OutageDocument.Lost> lost) {
            return rule.app() == null
                    ? lost.stream()
                            .anyMatch(each -> each.host() != null && each.host().equals(rule.host()))
                    : app.equals(rule.app());
        }

        private static String missing(
                KnownNames names, String app, @Nullable HistoryDocument history, boolean isMissed) {
            boolean hasNoEvents = history == null || history.events().isEmpty();
            if (isMissed && hasNoEvents) {
                return "No instance is listed, and this node does not remember the last one. Search the nodes' logs for 'lost instance'.";
            }
            return names.whereElse(app)
                    .map(places -> "No instance is listed here. The application is " + places)
                    .or(() -> names.whereRemembered(app)
                            .map(places -> "No instance is listed here. The application has recent changes " + places))
                    .orElseGet(() -> hasNoEvents
                            ? "Check the name: "
                                    + Words.ended(String.valueOf(
                                            names.unknownApplication(app).getMessage()))
                            : "No instance is listed.");
        }

        private static String count(StateCounts counts) {
            return "Instances: " + counts.total() + " listed; " + counts.describe() + ".";
        }
    }

    private List<PastEvent> past() {
        List<PastEvent> all = PastEvent.merged(
                Stream.concat(nodes.stream().flatMap(node -> Stream.ofNullable(node.history())), others.stream()));
        return FairSelection.newest(all, PastEvent::id, InstanceHistory.MOST_PER_APPLICATION);
    }

    @Override
    public boolean isListed() {
        return nodes.stream().anyMatch(node -> node.instances() > 0);
    }

    @Override
    public void print(PrintWriter out) {
        summary.lines(app, namespace).forEach(out::println);
        boolean nodesDisagree = nodes.stream()
                        .flatMap(node -> Stream.ofNullable(node.verdict()))
                        .map(VerdictDocument::verdict)
                        .distinct()
                        .count()
                > 1;
        for (Findings node : nodes) {
            out.println(Words.printable(app) + " at node " + node.node() + " now:");
            if (nodesDisagree && node.verdict() != null) {
                out.println("- Here it is " + OutageReport.describe(node.verdict()) + ".");
            }
            node.story().forEach(line -> out.println("- " + line));
        }
        List<PastEvent> past = past();
        if (!past.isEmpty()) {
            out.println("Recent changes:");
            past.forEach(event -> out.println("- " + event.lineWithId()));
            out.println("All about one instance: rollcall why " + Words.argument(app) + " ID" + scope);
        }
        failures.forEach(failure -> out.println("Not asked: " + failure));
    }

    record Printed(
            String app,
            @Nullable VerdictDocument verdict,
            @Nullable OutageDocument outage,
            @Nullable CallersDocument callers,
            List<Findings> nodes,
            List<PastEvent.Printed> events,
            List<String> notAsked) {}

    @Override
    public Printed json() {
        return new Printed(
                app,
                summary.verdict(),
                summary.outage(),
                summary.callers(),
                nodes,
                past().stream().map(event -> event.printed(event.id())).toList(),
                failures);
    }
}
