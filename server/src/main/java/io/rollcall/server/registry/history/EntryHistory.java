package io.rollcall.server.registry.history;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.raft.entry.Applied;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.state.RegistryFullException.Limit;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Records the committed changes of persistent entries. Thread-safe. */
public record EntryHistory(InstanceHistory history) {
    /** The writer of all persistent entries. Its stream is the log. */
    static final NodeId LOG = new NodeId("raft", 0);

    /** Records a change that this node applied. */
    public void applied(@Nullable PersistentEntry before, Applied change) {
        PersistentEntry after = change.after();
        if (after == null) {
            if (change.released() == null) {
                add(change, history.now(), EventType.CANCELLED, "was removed from the persistent entries");
            } else {
                add(change, history.now(), EventType.MODE_CHANGED, "became an ephemeral instance");
            }
        } else if (before == null) {
            add(change, after.updatedAt(), EventType.REGISTERED, "was registered as a persistent entry");
        } else if (before.override() == after.override()) {
            add(change, after.updatedAt(), EventType.CHANGED, "was registered again with other data");
        } else if (after.override() == null) {
            add(change, after.updatedAt(), EventType.STATUS_CLEARED, "has no set status any more");
        } else {
            add(change, after.updatedAt(), EventType.STATUS_SET, "was set to " + after.override());
        }
    }

    private void add(Applied change, long atMillis, EventType type, String says) {
        history.add(change.key(), new InstanceEvent(atMillis, type, says, "", new Dot(LOG, change.seq()), 1));
    }

    /**
     * Attributes a proposed change to its author once it is committed.
     *
     * @param before the entry before the proposal. A proposal that changes nothing does not raise its version
     */
    public CompletableFuture<ProposeResult> attributed(
            InstanceKey key,
            @Nullable PersistentEntry before,
            String author,
            CompletableFuture<ProposeResult> proposal) {
        long version = before == null ? 0 : before.version();
        return proposal.thenApply(answer -> {
            if (answer instanceof ProposeResult.Committed committed && committed.version() > version) {
                history.attribute(key, new Dot(LOG, committed.version()), author);
            }
            return answer;
        });
    }

    public void refused(InstanceKey key, Limit limit, String author) {
        history.refused(key, limit, author);
    }
}
