package io.rollcall.server.registry.watch;

import io.rollcall.client.model.internal.Standing;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes to each watcher every 6 s, which detects a broken connection with the second write. The watchers are spread
 * over slots, and each tick serves one slot. Confined to the hub's loop.
 */
final class KeepAlive {
    static final Duration TICK = Duration.ofMillis(500);
    static final int SLOTS = 12;

    /** Tokens are checked every 30 s and replaced if they have aged: an expired token would cost a full snapshot. */
    private static final int ROTATIONS_BETWEEN_TOKENS = 5;

    private final Watchers watchers;
    private final WatcherWriter writer;
    private final Consumer<Watcher> end;
    private int ticks;

    /** @param end ends the watches of those who may no longer watch */
    KeepAlive(Watchers watchers, WatcherWriter writer, Consumer<Watcher> end) {
        this.end = end;
        this.watchers = watchers;
        this.writer = writer;
    }

    /** @param now the last round; null if there was none */
    void tick(@Nullable Round now, Standing standing, long nanos) {
        ticks++;
        boolean refreshesTokens = ticks / SLOTS % ROTATIONS_BETWEEN_TOKENS == 0;
        Map<WatcherGroup, byte[]> tokenFrames = new HashMap<>();
        for (Watcher watcher : watchers.inSlot(ticks % SLOTS)) {
            if (!watcher.request.isAllowed().getAsBoolean()) {
                end.accept(watcher);
                continue;
            }
            if (watcher.confirmation.isOverdue(nanos)) {
                // Disconnect now. TCP would give up only after many minutes, and each drain would wait for this watcher
                // until then.
                watchers.disconnect(watcher);
                continue;
            }
            writer.announce(watcher, standing);
            if (!writer.canWrite(watcher)) {
                continue;
            }
            byte[] frame = watcher.request.isPoll() ? WatchFormat.BLANK : WatchFormat.BEAT;
            if (now != null && refreshesTokens && !watcher.request.isPoll() && watcher.isCurrent()) {
                WatchToken token = watcher.group.token(now);
                if (hasAged(watcher.position(), token)) {
                    watcher.moveTo(token);
                    frame = tokenFrames.computeIfAbsent(watcher.group, group -> group.noChanges(token, now));
                }
            }
            watcher.connection.write(frame);
        }
    }

    private static boolean hasAged(@Nullable WatchToken last, WatchToken now) {
        return last != null
                && (!now.hasSamePosition(last) || now.minute() - last.minute() >= CatchUp.MAX_TOKEN_AGE_MINUTES / 2);
    }
}
