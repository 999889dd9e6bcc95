package io.rollcall.server.protocol.consul;

import io.rollcall.client.loop.Loop;
import io.rollcall.server.platform.memory.NoRoomException;
import io.rollcall.server.registry.read.CallerList;
import io.rollcall.server.registry.view.ListVersion;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The requests that wait until the hash of their answer changes. They cost no thread, and each answer is checked once
 * for all that wait for it. Any thread may call the methods; the state belongs to the loop.
 */
final class BlockingQueries {

    /** Changes that follow a check within this time are checked together. */
    private static final Duration MIN_PAUSE = Duration.ofMillis(10);

    /** A slow check is followed by a longer pause, so that checks take at most a quarter of a processor. */
    private static final int PAUSE_FACTOR = 3;

    private static final Duration HANG_UP_CHECK = Duration.ofSeconds(5);

    private final Catalog catalog;
    private final Loop loop;
    private final Map<CatalogQuery, Group> groups = new HashMap<>();
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicBoolean isCheckDue = new AtomicBoolean();
    private long nextCheckNanos;
    private boolean stopped;

    private record Waiter(long hash, CompletableFuture<Void> over) {}

    private static final class Group {
        final Set<Waiter> waiters = new LinkedHashSet<>();

        /** The version of the answer at the last check. */
        WeakReference<@Nullable ListVersion> checked = new WeakReference<>(null);
    }

    BlockingQueries(Catalog catalog, Loop loop) {
        this.catalog = catalog;
        this.loop = loop;
        this.nextCheckNanos = loop.nanos();
    }

    /** Completes when the answer has another hash, the time is over, the client has left, or the node stops. */
    CompletableFuture<Void> await(CatalogQuery query, long hash, Duration time, BooleanSupplier hasLeft) {
        Waiter waiter = new Waiter(hash, new CompletableFuture<>());
        Loop.Timer timer = loop.after(time, () -> waiter.over.complete(null));
        Loop.Timer hangUps = loop.every(HANG_UP_CHECK, () -> {
            // After the wait, the connection's input belongs to the next request.
            if (!waiter.over.isDone() && hasLeft.getAsBoolean()) {
                waiter.over.complete(null);
            }
        });
        waiting.incrementAndGet();
        loop.execute(() -> add(query, waiter));
        CompletableFuture<Void> _ = waiter.over.thenRun(() -> {
            timer.cancel();
            hangUps.cancel();
            waiting.decrementAndGet();
            loop.execute(() -> remove(query, waiter));
        });
        return waiter.over;
    }

    private void add(CatalogQuery query, Waiter waiter) {
        // The answer may have changed since the request read it.
        if (stopped || hash(catalog.list(query), query) != waiter.hash) {
            waiter.over.complete(null);
            return;
        }
        Group group = groups.computeIfAbsent(query, _ -> new Group());
        group.waiters.add(waiter);
        // This waiter may have a later answer, and a switch to a fallback can bring the checked version back.
        group.checked.clear();
    }

    private void remove(CatalogQuery query, Waiter waiter) {
        Group group = groups.get(query);
        if (group != null && group.waiters.remove(waiter) && group.waiters.isEmpty()) {
            groups.remove(query);
        }
    }

    /** Notes a change of the registry. It does not block. */
    void changed() {
        if (waiting.get() > 0 && isCheckDue.compareAndSet(false, true)) {
            loop.execute(this::checkInTurn);
        }
    }

    private void checkInTurn() {
        long early = nextCheckNanos - loop.nanos();
        if (early > 0) {
            loop.after(Duration.ofNanos(early), this::checkInTurn);
            return;
        }
        isCheckDue.set(false);
        long begin = loop.nanos();
        groups.forEach(this::check);
        long end = loop.nanos();
        nextCheckNanos = end + Math.max(MIN_PAUSE.toNanos(), PAUSE_FACTOR * (end - begin));
    }

    private void check(CatalogQuery query, Group group) {
        CallerList list = catalog.list(query);
        ListVersion version = catalog.version(list, query);
        if (version != null && group.checked.refersTo(version)) {
            return;
        }
        group.checked = new WeakReference<>(version);
        long hash = hash(list, query);
        for (Waiter waiter : group.waiters) {
            if (waiter.hash != hash) {
                waiter.over.complete(null);
            }
        }
    }

    /** Without room for the answer, a hash that no client has. Its wait ends, and it gets the refusal. */
    private long hash(CallerList list, CatalogQuery query) {
        try {
            return catalog.document(list, query).hash();
        } catch (NoRoomException refused) {
            return -1;
        }
    }

    int waiting() {
        return waiting.get();
    }

    /** Ends all waits, also later ones. */
    void stop() {
        loop.execute(() -> {
            stopped = true;
            groups.values().forEach(group -> group.waiters.forEach(waiter -> waiter.over.complete(null)));
        });
    }
}
