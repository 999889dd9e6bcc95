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

    /** Whether this node has given up waiting for its peers at its start, and none has sent its records since. */
    default boolean areSilentSinceStart() {
        return false;
    }

    /** The name of the synchronized node from which this one has copied the registry at its start. */
    default Optional<String> copiedFrom() {
        return Optional.empty();
    }
}
