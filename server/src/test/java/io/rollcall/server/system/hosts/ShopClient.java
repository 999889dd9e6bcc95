package io.rollcall.server.system.hosts;

import io.rollcall.server.process.RollcallProcess;
import java.util.List;
import java.util.Set;

/**
 * A real client that runs on its own host, and knows all nodes. It registers one instance of the {@link Shop}, and
 * watches all its instances.
 */
interface ShopClient extends AutoCloseable {
    /** Returns the id of its own instance. */
    String id();

    /** Waits until this client watches a node, and returns that node. */
    RollcallProcess awaitNode();

    /** Returns each list of callable instances that the client has given to its application, the oldest first. */
    List<Set<String>> lists();

    default Set<String> list() {
        List<Set<String>> all = lists();
        return all.isEmpty() ? Set.of() : all.get(all.size() - 1);
    }

    @Override
    void close();
}
