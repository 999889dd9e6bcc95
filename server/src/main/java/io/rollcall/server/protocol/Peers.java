package io.rollcall.server.protocol;

import io.rollcall.replication.peer.ClusterView;
import io.rollcall.server.registry.watch.DeliveryTracker;

/** The other nodes of the cluster. Thread-safe. */
public interface Peers extends DeliveryTracker.Others {
    /** The links to them at this moment. */
    ClusterView view();
}
