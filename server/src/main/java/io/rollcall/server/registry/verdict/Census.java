package io.rollcall.server.registry.verdict;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.StatusCounts;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.view.ApplicationView;
import java.util.Set;

/**
 * The numbers of an application's listed instances by state. Each instance is counted once.
 *
 * @param living UP and not held. A remembered instance counts, so that a restart of the nodes is no outage
 * @param held UP, but its lease has expired
 * @param down DOWN or UNKNOWN
 */
record Census(int living, int held, int down, int starting, int drained) {
    static final Census NONE = new Census(0, 0, 0, 0, 0);

    /** Counts the instances of an application. Only the held instances have to be examined one by one. */
    static Census of(ApplicationView application, Set<String> heldIds) {

        int held = 0;
        for (String id : heldIds) {
            LiveInstance instance = application.get(id);
            held += instance != null && instance.status() == InstanceStatus.UP ? 1 : 0;
        }
        StatusCounts counts = application.counts();
        return new Census(
                counts.of(InstanceStatus.UP) - held,
                held,
                counts.of(InstanceStatus.DOWN) + counts.of(InstanceStatus.UNKNOWN),
                counts.of(InstanceStatus.STARTING),
                counts.of(InstanceStatus.OUT_OF_SERVICE));
    }

    int total() {
        return living + held + down + starting + drained;
    }
}
