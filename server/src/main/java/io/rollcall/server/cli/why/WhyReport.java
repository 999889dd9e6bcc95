package io.rollcall.server.cli.why;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.ClusterDocument;
import io.rollcall.server.api.HistoryDocument;
import io.rollcall.server.api.ProtectionDocument;
import io.rollcall.server.cli.remote.InstanceClient;
import io.rollcall.server.cli.remote.KnownNames;
import io.rollcall.server.cli.remote.NodeClient;
import io.rollcall.server.diagnosis.why.Borrowed;
import io.rollcall.server.diagnosis.why.Diagnosis;
import io.rollcall.server.diagnosis.why.Explanation;
import io.rollcall.server.diagnosis.why.InstanceFacts;
import io.rollcall.server.diagnosis.why.InstanceStory;
import io.rollcall.server.diagnosis.why.NodeFindings;
import io.rollcall.server.diagnosis.why.PastEvent;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.logging.Words;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What several nodes know of an instance.
 *
 * @param failures why others could not be asked
 */
record WhyReport(InstanceKey key, Explanation explanation, List<NodeFindings> nodes, List<String> failures)
        implements WhyCommand.Report {

    /** Asks one node what it knows of an instance. */
    static NodeFindings ask(InstanceClient instance, Instant now) {
        NodeClient node = instance.node();
        ClusterDocument cluster = node.get("cluster", ClusterDocument.class);
        Optional<InstanceFacts> facts = instance.isKnown() ? Optional.of(instance.factsWithCheck()) : Optional.empty();
        HistoryDocument history = WhyCommand.history(node, instance.path());
        List<String> story = new ArrayList<>(
                facts.isPresent()
                        ? InstanceStory.ofKnown(
                                instance.key(),
                                facts.get(),
                                node.get("protection", ProtectionDocument.class),
                                history,
                                now)
                        : InstanceStory.ofMissing(cluster));
        story.addAll(Borrowed.story(
                node.namespace().stored(instance.key().app()),
                facts.flatMap(known -> Borrowed.origin(known.listed())),
                WhyCommand.ranking(node, instance.key().app()),
                cluster));
        story.addAll(InstanceStory.ofMemory(history, now));
        KnownNames names = new KnownNames(node);
        List<StoredName> elsewhere = facts.isPresent() ? List.of() : names.otherPlaces(instance.key());
        String unknown = facts.isPresent() || !elsewhere.isEmpty()
                ? ""
                : names.unknownInstance(instance.key()).getMessage();
        return new NodeFindings(
                Words.printable(cluster.node()),
                facts,
                unknown,
                elsewhere,
                history,
                story.stream().map(Words::printable).toList());
    }

    /** Explains an instance, given by its stored key, from what at least one node knows. */
    static WhyReport of(
            InstanceKey key,
            List<NodeFindings> nodes,
            List<HistoryDocument> others,
            List<String> failures,
            Instant now) {
        return new WhyReport(Namespace.shown(key), Explanation.of(key, nodes, others, now), nodes, failures);
    }

    @Override
    public boolean isListed() {
        return nodes.stream().anyMatch(node -> node.facts().isPresent());
    }

    @Override
    public void print(PrintWriter out) {
        Diagnosis diagnosis = explanation.diagnosis();
        List<PastEvent> past = explanation.past();
        out.println(Words.printable(key.app() + " " + key.id()) + " " + diagnosis.cause() + ".");
        if (!diagnosis.next().isEmpty()) {
            out.println(diagnosis.next());
        }
        if (!explanation.address().isEmpty()) {
            out.println("How callers reach it:");
            explanation.address().forEach(line -> out.println("- " + line));
        }
        for (NodeFindings node : nodes) {
            out.println("At node " + node.node() + " now:");
            node.story().forEach(line -> out.println("- " + line));
        }
        if (!past.isEmpty()) {
            out.println("What happened:");
            past.forEach(event -> out.println("- " + event.line()));
        }
        failures.forEach(failure -> out.println("Not asked: " + failure));
    }

    record Printed(
            String app,
            String id,
            String cause,
            String next,
            List<String> address,
            List<Node> nodes,
            List<PastEvent.Printed> events,
            List<String> notAsked) {
        record Node(String node, boolean known, List<String> story) {}
    }

    @Override
    public Printed json() {
        return new Printed(
                key.app(),
                key.id(),
                explanation.diagnosis().cause(),
                explanation.diagnosis().next(),
                explanation.address(),
                nodes.stream()
                        .map(each -> new Printed.Node(each.node(), each.facts().isPresent(), each.story()))
                        .toList(),
                explanation.past().stream().map(event -> event.printed(null)).toList(),
                failures);
    }
}
