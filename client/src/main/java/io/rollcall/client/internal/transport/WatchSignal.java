package io.rollcall.client.internal.transport;

import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.internal.InstanceUpdate;
import io.rollcall.client.model.internal.Standing;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An event of a watch. An open stream begins with {@link Opened}. {@link Refused}, {@link Unreadable} and {@link
 * Broken} end the watch, and no signal follows them.
 */
public sealed interface WatchSignal {
    /** The server accepted the watch. The stream continues from the token that was sent, or starts with a snapshot. */
    record Opened() implements WatchSignal {}

    /**
     * A part of a snapshot.
     *
     * @param complete whether this is the last part
     * @param token position after the snapshot, valid at every server; only the last part has one
     */
    record Snapshot(
            List<RegisteredInstance> instances,
            boolean complete,
            @Nullable String token) implements WatchSignal {
        public Snapshot {
            instances = List.copyOf(instances);
        }
    }

    /**
     * The changes since the last signal.
     *
     * @param complete whether they lead to a consistent state; if not, further changes follow
     * @param token position after these changes, valid at every server
     */
    record Changes(
            List<InstanceUpdate> updates,
            boolean complete,
            @Nullable String token) implements WatchSignal {
        public Changes {
            updates = List.copyOf(updates);
        }
    }

    /**
     * The whole registry in brief, for a client with an {@link Interest}. It precedes a snapshot or changes.
     *
     * @param size the number of all instances
     * @param complete whether {@code appeared} replaces all earlier names
     * @param appeared applications that have an instance that is UP
     * @param vanished applications that have lost their last such instance
     */
    record Overview(int size, boolean complete, List<String> appeared, List<String> vanished) implements WatchSignal {
        public Overview {
            appeared = List.copyOf(appeared);
            vanished = List.copyOf(vanished);
        }
    }

    /** The server is alive, and everything has been sent. */
    record Beat() implements WatchSignal {}

    /** Part of an event arrived. */
    record Heard() implements WatchSignal {}

    /** The server reports a change in how up to date its list is. Each stream begins with {@link Standing#CURRENT}. */
    record StandingChanged(Standing standing) implements WatchSignal {}

    /** The applications of which the server has only held instances or outdated pods. Each stream begins with none. */
    record Unconfirmed(List<String> applications) implements WatchSignal {}

    /**
     * The server asks this client to confirm a drain.
     *
     * @param confirm sends the confirmation, and must not block; the client runs it once look-ups and listeners
     *     have all earlier changes
     */
    record ConfirmationWanted(Runnable confirm) implements WatchSignal {}

    /** The server will close the stream. */
    record Bye(String why) implements WatchSignal {}

    /** The server opened no stream. Its status is 200 for another document; the delay is null unless requested. */
    record Refused(int status, @Nullable Duration retryAfter) implements WatchSignal {}

    /** The stream contains invalid data, or exceeds a size limit. */
    record Unreadable(String reason) implements WatchSignal {}

    /** The connection failed or was lost. */
    record Broken(String reason) implements WatchSignal {}
}
