package io.rollcall.server.registry.persistent;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.raft.entry.HeapLimit;
import io.rollcall.replication.replica.Replica;
import io.rollcall.server.platform.memory.HeapBudget;
import java.util.Optional;

/**
 * The heap for committed entries. They may exceed the budget, as data of an earlier release or of a node with a larger
 * heap can, up to all the heap that the ephemeral instances leave.
 */
public record EntryHeap(HeapBudget budget, Replica replica) implements HeapLimit {
    @Override
    public long bytes(InstanceKey key, EncodedInstance statement) {
        return EntryFootprint.of(key, statement);
    }

    @Override
    public Optional<String> whyTooSmall(long bytes) {
        long registry = bytes + replica.bytes();
        return budget.canHold(registry)
                ? Optional.empty()
                : Optional.of(budget.tooSmallFor("its persistent entries", registry));
    }
}
