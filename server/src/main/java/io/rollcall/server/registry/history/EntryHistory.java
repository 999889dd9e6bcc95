package io.rollcall.server.registry.history;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.raft.entry.Applied;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.state.InstanceEventListener.Cause;
import io.rollcall.replication.replica.state.RegistryFullException.Limit;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Records the committed changes of persistent entries. Thread-safe. */
public record EntryHistory(InstanceHistory history) {
    /** The text of the event for a removed entry. */
    public static final String REMOVED = "was removed from the persistent entries";

    /** The writer of all persistent entries. Its stream is the log. */
    static final NodeId LOG = new NodeId("raft", 0);

    /** Records a change that this node applied. */
    public void applied(@Nullable PersistentEntry before, Applied change) {
        PersistentEntry after = change.after();
        if (after == null) {
            if (change.released() == null) {
                InstanceAddress address = before == null ? null : InstanceAddress.decode(before.encoded());
                add(change, EventType.CANCELLED, REMOVED, new EventDetail.Gone(address, Cause.CANCELLED, false));
            } else {
                add(change, EventType.MODE_CHANGED, "became an ephemeral instance", null);
            }
        } else if (before == null) {
            add(change, EventType.REGISTERED, "was registered as a persistent entry", null);
        } else if (before.override() == after.override()) {
            changed(before, after, change);
        } else if (after.override() == null) {
            add(change, EventType.STATUS_CLEARED, "has no set status any more", status(after, null));
        } else {
            add(change, EventType.STATUS_SET, "was set to " + after.override(), status(after, after.override()));
        }
    }

    private void changed(PersistentEntry before, PersistentEntry after, Applied change) {
        InstanceStatus old = before.encoded().status();
        InstanceStatus now = after.encoded().status();
        if (old == now) {
            String changes =
                    RegistrationChanges.of(before.encoded(), after.encoded()).text();
            add(change, EventType.CHANGED, "was registered again with other data" + changes, null);
        } else {
            add(change, EventType.CHANGED, "changed from " + old + " to " + now, status(after, now));
        }
    }

    private static EventDetail status(PersistentEntry entry, @Nullable InstanceStatus status) {
        return new EventDetail.Status(status, InstanceAddress.decode(entry.encoded()));
    }

    private void add(Applied change, EventType type, String says, @Nullable EventDetail detail) {
        long atMillis = change.after() == null ? history.now() : change.after().updatedAt();
        history.add(change.key(), new InstanceEvent(atMillis, type, says, "", new Dot(LOG, change.seq()), 1, detail));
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
