package io.rollcall.server.protocol.v1.page;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.InstanceDocument;
import io.rollcall.server.diagnosis.findings.HoldRules;
import io.rollcall.server.diagnosis.why.Diagnosis;
import io.rollcall.server.diagnosis.why.Explanation;
import io.rollcall.server.diagnosis.why.NodeFindings;
import io.rollcall.server.diagnosis.why.PastEvent;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.health.CheckState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Merges the answers of all nodes to one {@link Question} into a document of the page.
 *
 * @param nodes this node first
 * @param notAsked the names of the nodes that gave no answer
 */
record Answers(List<NodeAnswer> nodes, List<String> notAsked) {

    PageDocuments.Summaries summaries() {
        List<PageDocuments.Summary> summaries =
                nodes.stream().map(NodeAnswer::summary).filter(Objects::nonNull).toList();
        List<Finding> holds = new ArrayList<>();
        Set<String> silentNodes = new HashSet<>();
        for (PageDocuments.Summary summary : summaries) {
            for (PageDocuments.Hold hold : summary.holds()) {
                if (hold.silentNode() == null) {
                    holds.add(HoldRules.selfPreservation(summary.node(), hold.count(), hold.reason()));
                } else if (silentNodes.add(hold.silentNode())) {
                    // Every other node holds the same instances of a silent one.
                    holds.add(HoldRules.silentNode(
                            summary.node(),
                            hold.silentNode(),
                            hold.count(),
                            String.valueOf(hold.until()),
                            hold.reason()));
                }
            }
        }
        return new PageDocuments.Summaries(summaries, holds);
    }

    PageDocuments.Leases leases() {
        Map<String, PageDocuments.LeaseFacts> leases = new LinkedHashMap<>();
        nodes.stream()
                .flatMap(node -> node.leases().stream())
                .forEach(lease -> leases.merge(lease.id(), lease, PageDocuments.LeaseFacts::with));
        return new PageDocuments.Leases(List.copyOf(leases.values()));
    }

    /** Returns each event of a kind, or of all kinds, once and newest first. */
    List<PageDocuments.Happening> events(@Nullable String kind) {
        List<PageDocuments.Happening> events = new ArrayList<>();
        nodes.stream()
                .flatMap(node -> node.histories().keySet().stream())
                .distinct()
                .sorted()
                .forEach(app -> PastEvent.merged(
                                nodes.stream().map(node -> node.histories().get(app)))
                        .forEach(past -> events.add(PageDocuments.Happening.of(app, past))));
        events.removeIf(event -> kind != null && !kind.equals(event.kind()));
        events.sort(Comparator.comparing(event -> Instant.parse(event.at())));
        Collections.reverse(events);
        return events.subList(0, Math.min(events.size(), LocalAnswers.MOST_EVENTS));
    }

    /** Returns the last event of each instance that this node does not list. */
    PageDocuments.Happenings gone(Predicate<PageDocuments.Happening> isListed) {
        Set<List<String>> seen = new HashSet<>();
        return new PageDocuments.Happenings(events(null).stream()
                .filter(event -> !isListed.test(event) && seen.add(List.of(event.app(), event.id())))
                .toList());
    }

    PageDocuments.Story story(InstanceKey key, List<StoredName> elsewhere, Instant now) {
        List<NodeFindings> findings =
                nodes.stream().map(node -> node.findings(key, elsewhere)).toList();
        Explanation explanation = Explanation.of(key, findings, List.of(), now);
        Diagnosis diagnosis = explanation.diagnosis();
        List<PageDocuments.Happening> events = new ArrayList<>();
        explanation
                .past()
                .forEach(event -> events.add(0, PageDocuments.Happening.of(Namespace.shown(key.app()), event)));
        InstanceDocument.HealthCheck check = findings.stream()
                .flatMap(node -> node.facts().stream())
                .map(facts -> facts.document().check())
                .filter(Objects::nonNull)
                // Only the node that runs the check has its result.
                .min(Comparator.comparing(each -> each.standing().equals(CheckState.Standing.ELSEWHERE.name())))
                .orElse(null);
        List<PageDocuments.AtNode> atNodes = findings.stream()
                .map(node -> new PageDocuments.AtNode(node.node(), node.facts().isPresent(), node.story()))
                .toList();
        return new PageDocuments.Story(
                diagnosis.cause(),
                diagnosis.next(),
                explanation.doubtsAddress(),
                explanation.address(),
                check,
                atNodes,
                events,
                notAsked);
    }
}
