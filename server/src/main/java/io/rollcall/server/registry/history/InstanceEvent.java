package io.rollcall.server.registry.history;

import io.rollcall.replication.record.Dot;
import io.rollcall.replication.replica.state.RegistryFullException.Limit;
import org.jspecify.annotations.Nullable;

/**
 * One event of an instance.
 *
 * @param atMillis milliseconds since the epoch by this node's clock; for repeated events, the last time
 * @param says what happened, as the end of a sentence about the instance
 * @param by who caused it; empty if the registry did, or if only another node knows
 * @param write the write by which other nodes learn of the event; null if they do not
 * @param times how often it happened
 * @param limit the cause of {@link EventType#REFUSED}
 */
public record InstanceEvent(
        long atMillis, EventType type, String says, String by, @Nullable Dot write, int times, @Nullable Limit limit) {
    InstanceEvent(long atMillis, EventType type, String says, String by, @Nullable Dot write, int times) {
        this(atMillis, type, says, by, write, times, null);
    }

    /** Returns the name of the node that made the change, or {@code here} if it is this node's own observation. */
    public String node(String here) {
        return write == null || write.writer().equals(EntryHistory.LOG)
                ? here
                : write.writer().name();
    }

    boolean isRepetitionOf(InstanceEvent other) {
        return type.isRepeated() && other.type == type && says.equals(other.says) && by.equals(other.by);
    }

    InstanceEvent by(String author) {
        return new InstanceEvent(atMillis, type, says, author, write, times, limit);
    }

    InstanceEvent times(int all) {
        return new InstanceEvent(atMillis, type, says, by, write, all, limit);
    }
}
