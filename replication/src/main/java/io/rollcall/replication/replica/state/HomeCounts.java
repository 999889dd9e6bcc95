package io.rollcall.replication.replica.state;

import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.RecordTable;
import io.rollcall.replication.record.RegistryRecord;
import java.util.Collections;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Counts instances by home. As an observer of a {@link RecordTable}, it counts the live records. */
public final class HomeCounts implements RecordTable.Observer {
    private final TreeMap<NodeId, Integer> counts = new TreeMap<>();

    @Override
    public void replaced(@Nullable RegistryRecord before, @Nullable RegistryRecord now) {
        if (before instanceof InstanceRecord instance && instance.isLive()) {
            remove(instance.version().home());
        }
        if (now instanceof InstanceRecord instance && instance.isLive()) {
            add(instance.version().home());
        }
    }

    void add(NodeId home) {
        counts.merge(home, 1, Integer::sum);
    }

    void remove(NodeId home) {
        counts.computeIfPresent(home, (node, count) -> count == 1 ? null : count - 1);
    }

    public int of(NodeId home) {
        return counts.getOrDefault(home, 0);
    }

    public Set<NodeId> all() {
        return Collections.unmodifiableSet(counts.keySet());
    }
}
