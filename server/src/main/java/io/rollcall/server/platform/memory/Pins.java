package io.rollcall.server.platform.memory;

import io.rollcall.client.loop.Loop;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts what only {@link PinnedList}s keep in the heap. It may take half of the share of reads, so that slow clients
 * leave room for {@link Grant}s. Thread-safe.
 */
public final class Pins {

    private static final Logger log = LoggerFactory.getLogger(Pins.class);

    /** Changes within this time are counted together. Even over loopback they replace only a few megabytes. */
    private static final Duration MIN_PAUSE = Duration.ofMillis(25);

    /** A slow count is followed by a longer pause, so that counting takes at most a quarter of a processor. */
    private static final int PAUSE_FACTOR = 3;

    /** A reference to a piece, and a reader's objects around it. */
    private static final int PIECE_BYTES = 8;

    private final HeapBudget budget;
    private final AtomicLong lists = new AtomicLong();
    private final AtomicBoolean isCountDue = new AtomicBoolean();

    /** The number of pins of each list, the newest list first. */
    private final Map<PinnedList<?>, Integer> pinned =
            new ConcurrentSkipListMap<>(Comparator.comparingLong(list -> -list.number()));

    private volatile long bytes;
    private volatile long pauseNanos = MIN_PAUSE.toNanos();

    public Pins(HeapBudget budget) {
        this.budget = budget;
        budget.report(Share.READS, () -> pinned.isEmpty() ? 0 : bytes);
    }

    /** Creates a list without a pin. It does not copy the pieces, so the caller must drop its reference to them. */
    public <T> PinnedList<T> list(List<T> pieces, PinnedList.Measure<T> measure) {
        return new PinnedList<>(this, lists.incrementAndGet(), pieces, measure);
    }

    PinnedList.Pin add(PinnedList<?> list) {
        pinned.merge(list, 1, Integer::sum);
        return () -> pinned.computeIfPresent(list, (_, pins) -> pins == 1 ? null : pins - 1);
    }

    /** Notes a change of the registry, and has the loop count soon if a list is pinned. It does not block. */
    public void changed(Loop loop) {
        if (!pinned.isEmpty() && isCountDue.compareAndSet(false, true)) {
            loop.after(Duration.ofNanos(pauseNanos), () -> {
                isCountDue.set(false);
                long begin = loop.nanos();
                count();
                pauseNanos = Math.max(MIN_PAUSE.toNanos(), PAUSE_FACTOR * (loop.nanos() - begin));
            });
        }
    }

    /** Counts the lists from the newest to the oldest, and revokes each one that does not fit beside those before it. */
    public synchronized void count() {
        long maxBytes = budget.capacity(Share.READS) / 2;
        Set<Object> seenPieces = identitySet();
        Set<Object> counted = identitySet();
        long total = 0;
        for (PinnedList<?> list : pinned.keySet()) {
            if (list.isRevoked()) {
                continue;
            }
            Set<Object> ownPieces = identitySet();
            IdentityHashMap<Object, Long> own = new IdentityHashMap<>();
            list.addReplaced(piece -> !seenPieces.contains(piece) && ownPieces.add(piece), (replaced, size) -> {
                if (!counted.contains(replaced)) {
                    own.put(replaced, size);
                }
            });
            long added = (long) PIECE_BYTES * list.size()
                    + own.values().stream().mapToLong(Long::longValue).sum();
            if (total + added > maxBytes) {
                list.revoke();
                log.warn(
                        "ended the response of a slow client, which kept {} MiB of replaced instances: {}",
                        added >> 20,
                        budget.refuse(Share.READS));
            } else {
                total += added;
                seenPieces.addAll(ownPieces);
                counted.addAll(own.keySet());
            }
        }
        bytes = total;
    }

    private static Set<Object> identitySet() {
        return Collections.newSetFromMap(new IdentityHashMap<>());
    }
}
