package io.rollcall.server.platform.http;

import io.rollcall.server.platform.http.route.Route;
import java.util.List;

/** Whether a node may receive traffic and answer reads. */
public interface NodeState {
    /** All reasons why load balancers should send no clients to this node; empty if it is ready. */
    List<NotReadyReason> notReadyBecause();

    /** Defects that leave the node ready, because all nodes may have them at once and most clients do not mind. */
    default List<NotReadyReason> reservations() {
        return List.of();
    }

    /** Whether the node may answer with lists of instances. Each read calls this method. */
    boolean mayBeRead();

    /** Whether the node has the ephemeral instances. It may still refuse lists, if it lacks its persistent entries. */
    default boolean isSynchronized() {
        return mayBeRead();
    }

    /** Whether the node knows enough to answer a request of this route. */
    default boolean mayAnswer(Route route) {
        return !route.needsSync() || (route.worksWithoutEntries() ? isSynchronized() : mayBeRead());
    }

    /** Tells a caller why the node does not answer with a list. */
    default String whyNotReadable() {
        return isSynchronized()
                ? "this node lacks its persistent entries; ask another"
                : "this node has not learned yet what the others know; ask another";
    }
}
