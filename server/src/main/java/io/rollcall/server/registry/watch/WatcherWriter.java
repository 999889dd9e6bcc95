package io.rollcall.server.registry.watch;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.internal.Standing;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.measurement.LimitHits;
import io.rollcall.server.platform.measurement.TimeHistogram;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes messages to watchers as fast as their connections accept them. Confined to the hub's loop, except for {@link
 * #lagging} and {@link #deliveries}.
 */
final class WatcherWriter {
    private static final Logger log = LoggerFactory.getLogger(WatcherWriter.class);

    private static final Duration NO_ROOM_RETRY = Duration.ofMillis(250);

    private final Watchers watchers;
    private final Loop loop;
    private final Consumer<Watcher> catchUp;
    private final LimitHits limitHits;
    private final TimeHistogram deliveries = new TimeHistogram();
    /** Watchers whose connection accepts no data, and since when by the loop's clock. */
    private final Map<Watcher, Long> blocked = new ConcurrentHashMap<>();

    /** @param catchUp receives watchers that accept data again and have missed a round */
    WatcherWriter(Watchers watchers, Loop loop, LimitHits limitHits, Consumer<Watcher> catchUp) {
        this.watchers = watchers;
        this.loop = loop;
        this.limitHits = limitHits;
        this.catchUp = catchUp;
    }

    /** Sends a message that brings the watcher to the position {@code next}, and completes a long poll. */
    void send(Watcher watcher, Frames<?> message, WatchToken next) {
        watcher.send(message, next);
        write(watcher);
    }

    private void write(Watcher watcher) {
        if (blocked.containsKey(watcher)) {
            return;
        }
        watchers.runOrDisconnect(List.of(watcher), () -> {
            Watcher.Progress progress = watcher.write();
            if (progress == Watcher.Progress.NO_ROOM) {
                blocked.put(watcher, loop.nanos());
                loop.after(NO_ROOM_RETRY, () -> writable(watcher));
            } else if (progress == Watcher.Progress.BLOCKED) {
                blocked.put(watcher, loop.nanos());
                watcher.connection.whenWritable(() -> loop.execute(() -> writable(watcher)));
            } else if (watcher.hasMissedRound() && !watcher.request.isPoll()) {
                catchUp.accept(watcher);
            } else {
                watcher.delivered().ifPresent(changed -> deliveries.add(loop.nanos() - changed));
                if (watcher.request.isPoll()) {
                    watcher.connection.finish();
                    watchers.remove(watcher);
                }
            }
        });
    }

    private void writable(Watcher watcher) {
        blocked.remove(watcher);
        if (!watcher.isGone()) {
            write(watcher);
        }
    }

    /** Sends this node's standing to a streaming watcher, unless the watcher already has it or is busy. */
    void announce(Watcher watcher, Standing standing) {
        if (watcher.knownStanding != standing && acceptsEvent(watcher)) {
            watcher.knownStanding = standing;
            watcher.connection.write(WatchFormat.standing(standing));
        }
    }

    /** The same for the applications that have no living instance. */
    void announce(Watcher relay, List<String> unconfirmed) {
        if (!relay.knownUnconfirmed.equals(unconfirmed) && acceptsEvent(relay)) {
            relay.knownUnconfirmed = unconfirmed;
            relay.connection.write(WatchFormat.unconfirmed(unconfirmed));
        }
    }

    /** Asks a stream to confirm its messages, unless the stream is busy. */
    void askToConfirm(Watcher watcher) {
        if (acceptsEvent(watcher)) {
            watcher.confirmation
                    .ask(watcher.messages(), loop.nanos())
                    .map(WatchFormat::confirm)
                    .ifPresent(watcher.connection::write);
        }
    }

    private boolean acceptsEvent(Watcher watcher) {
        return !watcher.request.isPoll() && !watcher.isWriting() && canWrite(watcher);
    }

    boolean canWrite(Watcher watcher) {
        return !blocked.containsKey(watcher) && watcher.connection.canWrite();
    }

    /** The time from a change until it was written to a watcher. Thread-safe. */
    TimeHistogram deliveries() {
        return deliveries;
    }

    /** Thread-safe. */
    int lagging(boolean isPoll) {
        return (int) blocked.keySet().stream()
                .filter(watcher -> !watcher.isGone() && watcher.request.isPoll() == isPoll)
                .count();
    }

    void disconnectLagging(Duration longest) {
        blocked.keySet().removeIf(Watcher::isGone);
        List<Watcher> late = blocked.entrySet().stream()
                .filter(entry -> loop.nanos() - entry.getValue() > longest.toNanos())
                .map(Map.Entry::getKey)
                .toList();
        if (!late.isEmpty()) {
            late.forEach(watcher -> {
                limitHits.count(Keys.LIMIT_WATCHER_LAG);
                watchers.disconnect(watcher);
            });
            log.info(
                    "disconnected {} watchers that accepted no data for {} ms (limits.watcher-lag)",
                    late.size(),
                    longest.toMillis());
        }
    }
}
