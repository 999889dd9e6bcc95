package io.rollcall.server.platform.http;

import java.util.List;

/** Whether a node may receive traffic and answer reads. */
public interface NodeState {
    /** All reasons why load balancers should send no clients to this node; empty if it is ready. */
    List<NotReadyReason> notReadyBecause();

    /** Defects that leave the node ready, because all nodes may have them at once and most clients do not mind. */
    default List<NotReadyReason> reservations() {
        return List.of();
    }

    /** Whether the node has synchronized, so that it may answer reads of instances. Each read calls this method. */
    boolean mayBeRead();
}
