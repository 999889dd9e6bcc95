package io.rollcall.server.cluster;

import io.rollcall.replication.peer.ClusterView;
import io.rollcall.server.registry.watch.DeliveryTracker;
import java.util.Map;
import java.util.Optional;

/** The other nodes of the cluster. Thread-safe. */
public interface Peers extends DeliveryTracker.Others {
    /** Returns the current state of the links to the other nodes. */
    ClusterView view();

    PeerQuestions questions();

    /** Returns HMACs by which peers can compare a text with secrets; empty on a node without a cluster secret. */
    default Map<String, String> digests(String topic, String text) {
        return Map.of();
    }

    /** The name of the synchronized node from which this one has copied the registry at its start. */
    default Optional<String> copiedFrom() {
        return Optional.empty();
    }
}
