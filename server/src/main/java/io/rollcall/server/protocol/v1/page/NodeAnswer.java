package io.rollcall.server.protocol.v1.page;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.HistoryDocument;
import io.rollcall.server.api.InstanceDocument;
import io.rollcall.server.api.ListedInstance;
import io.rollcall.server.diagnosis.why.InstanceFacts;
import io.rollcall.server.diagnosis.why.NodeFindings;
import io.rollcall.server.platform.StoredName;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The answer of one node to a {@link Question}. The parts that the topic does not need are null or empty.
 *
 * @param histories by the name of the application
 */
record NodeAnswer(
        String node,
        @JsonProperty("glance") PageDocuments.@Nullable Summary summary,
        List<PageDocuments.LeaseFacts> leases,
        @Nullable Findings findings,
        Map<String, HistoryDocument> histories) {

    /** What the node knows of one instance. The first two are null unless it lists the instance. */
    record Findings(
            @Nullable InstanceDocument document,
            @Nullable ListedInstance listed,
            HistoryDocument history,
            List<String> story) {}

    NodeFindings findings(InstanceKey key, List<StoredName> elsewhere) {
        Findings found = Objects.requireNonNull(findings);
        Optional<InstanceFacts> facts = found.document == null || found.listed == null
                ? Optional.empty()
                : Optional.of(new InstanceFacts(found.document, found.listed));
        String unknown = Namespace.shown(key.app()) + " has no instance with the id " + key.id();
        return new NodeFindings(node, facts, facts.isPresent() ? "" : unknown, elsewhere, found.history, found.story);
    }
}
