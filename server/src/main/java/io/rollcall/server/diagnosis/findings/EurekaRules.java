package io.rollcall.server.diagnosis.findings;

import static io.rollcall.server.diagnosis.findings.Sentences.lookAt;
import static io.rollcall.server.platform.logging.Words.ended;

import io.rollcall.server.api.ClusterDocument;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.platform.logging.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Judges both directions of a node's replication with Eureka servers. */
final class EurekaRules {
    private static final Set<String> HEALTHY_LINKS = Set.of("UP", "SELF");

    private EurekaRules() {}

    static List<Finding> of(String node, ClusterDocument.Eureka eureka) {
        List<Finding> found = new ArrayList<>();
        for (ClusterDocument.EurekaPeer server : eureka.peers()) {
            // A link stays new until a batch was sent, also if the server's list cannot be read.
            boolean isUntried = server.link().equals("NEW") && server.detail() == null;
            if (!isUntried && !HEALTHY_LINKS.contains(server.link())) {
                found.add(Finding.problem(
                        ended("Eureka server " + server.address() + ": "
                                + Objects.toString(server.detail(), Words.words(server.link()))),
                        lookAt("that server, and the setting 'eureka-peers' of node " + node)));
            }
        }
        refusal(node, eureka).or(() -> missingRenewals(node, eureka)).ifPresent(found::add);
        return found;
    }

    /** Any client can send a batch, so a refusal is only a note at a node that expects none. */
    private static Optional<Finding> refusal(String node, ClusterDocument.Eureka eureka) {
        return Optional.ofNullable(eureka.received())
                .map(ClusterDocument.Received::lastRefusal)
                .map(refusal -> new Finding(
                        eureka.peers().isEmpty() ? Finding.Result.NOTE : Finding.Result.PROBLEM,
                        ended("Node " + node + " has rejected the changes of a Eureka server in the last minute: "
                                + refusal),
                        lookAt("the node's URL and credentials in that server's defaultZone,"
                                + " and docs/migration.md#who-may-replicate")));
    }

    /** Only a note, because every migration begins in this state. */
    private static Optional<Finding> missingRenewals(String node, ClusterDocument.Eureka eureka) {
        return eureka.peers().stream()
                .flatMap(server -> Stream.ofNullable(server.comparison()))
                .map(ClusterDocument.Comparison::copied)
                .filter(copied -> copied > 0)
                .max(Integer::compare)
                .map(copied -> Finding.note(
                        "Node " + node + " gets no heartbeats for " + copied
                                + " of the instances of the Eureka servers, so it polls their lists.",
                        "Add the node to the defaultZone of each Eureka server."
                                + " If it is there, read that server's log."));
    }
}
