package io.rollcall.server.registry.history;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.record.Dot;
import org.jspecify.annotations.Nullable;

/**
 * One event of an instance.
 *
 * @param atMillis milliseconds since the epoch by this node's clock; for repeated events, the last time
 * @param says what happened, as a phrase that follows the instance's name, such as "expired"
 * @param by who caused the event; empty if the registry did, or if only another node knows
 * @param write the write that replicates the event; null if the event is not replicated
 * @param times how often the event happened
 * @param detail null for most registrations, because reading their address would require decoding them
 */
public record InstanceEvent(
        long atMillis,
        EventType type,
        String says,
        String by,
        @Nullable Dot write,
        int times,
        @Nullable EventDetail detail) {
    InstanceEvent(long atMillis, EventType type, String says, String by, @Nullable Dot write, int times) {
        this(atMillis, type, says, by, write, times, null);
    }

    /** Returns the name of the node that made the change, or {@code here} if it is this node's own observation. */
    public String node(String here) {
        return write == null || write.writer().equals(EntryHistory.LOG)
                ? here
                : write.writer().name();
    }

    public @Nullable InstanceAddress address() {
        return detail == null ? null : detail.address();
    }

    public boolean isFailure() {
        return detail instanceof EventDetail.Gone gone && gone.isFailure();
    }

    /** The status that the event has set; null if it has set none. */
    public @Nullable InstanceStatus status() {
        return detail instanceof EventDetail.Status set ? set.status() : null;
    }

    /** Whether the instance came, went or changed its status. */
    public boolean changesAvailability() {
        return type.isComingOrGoing() || detail instanceof EventDetail.Status;
    }

    /** Whether the history of the whole application includes the event. */
    boolean isNotable() {
        return changesAvailability() || detail instanceof EventDetail.At;
    }

    boolean isRepetitionOf(InstanceEvent other) {
        return type.isRepeated() && other.type == type && says.equals(other.says) && by.equals(other.by);
    }

    InstanceEvent by(String author) {
        return new InstanceEvent(atMillis, type, says, author, write, times, detail);
    }

    InstanceEvent times(int all) {
        return new InstanceEvent(atMillis, type, says, by, write, all, detail);
    }
}
