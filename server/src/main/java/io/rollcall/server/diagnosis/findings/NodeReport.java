package io.rollcall.server.diagnosis.findings;

import io.rollcall.server.api.ClusterDocument;
import io.rollcall.server.api.ProtectionDocument;
import io.rollcall.server.api.RaftDocument;
import io.rollcall.server.feature.Finding;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What one running node says about itself and its cluster. */
public record NodeReport(ClusterDocument cluster, ProtectionDocument protection, RaftDocument raft) {
    public String name() {
        return cluster.node();
    }

    /** Applies all rules. */
    public List<Finding> findings() {
        return findings(Set.of());
    }

    /** Applies all rules, given the names of the nodes that report a stalled disk. */
    public List<Finding> findings(Set<String> stalled) {
        return Stream.of(
                        NodeRules.of(cluster),
                        RemoteRules.ofServices(cluster.remotes()),
                        HoldRules.of(name(), protection),
                        RaftRules.of(raft, stalled))
                .flatMap(List::stream)
                .toList();
    }
}
