package io.rollcall.testkit;

import io.rollcall.client.loop.Loop;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.Timer;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * A loop with virtual time. Tasks and timers run only when a test calls {@link #settle} or {@link #advance}, timers in
 * the order of their time. Also provides the time of day, which a test can set independently.
 * Other threads may only call {@link #execute} and {@link #nanos}, and cancel timers.
 */
public final class ManualLoop implements Loop, InstantSource {
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final NavigableSet<Waiting> timers = new ConcurrentSkipListSet<>(
            Comparator.comparingLong(Waiting::atNanos).thenComparingLong(Waiting::number));
    private volatile long nanos = 5_000_000_000L;
    private long numbers;
    private Instant timeOfDay = Instant.ofEpochMilli(1_700_000_000_000L);

    private record Waiting(long atNanos, long number, Runnable task) {}

    @Override
    public long nanos() {
        return nanos;
    }

    @Override
    public Instant instant() {
        return timeOfDay;
    }

    public void timeOfDay(Instant now) {
        timeOfDay = now;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
        Waiting waiting = new Waiting(nanos + Math.max(0, delay.toNanos()), numbers++, task);
        timers.add(waiting);
        return () -> timers.remove(waiting);
    }

    /** Runs all tasks that are due without advancing the time. */
    public void settle() {
        for (int steps = 0; !tasks.isEmpty(); steps++) {
            if (steps > 100_000) {
                throw new AssertionError("the loop does not become idle");
            }
            tasks.remove().run();
        }
    }

    /** Advances the time and runs all timers that become due. */
    public void advance(Duration time) {
        settle();
        long end = nanos + time.toNanos();
        NavigableSet<Waiting> due = timers.headSet(new Waiting(end, Long.MAX_VALUE, () -> {}), true);
        for (Waiting next = due.pollFirst(); next != null; next = due.pollFirst()) {
            moveTo(next.atNanos());
            next.task().run();
            settle();
        }
        moveTo(end);
    }

    private void moveTo(long then) {
        timeOfDay = timeOfDay.plusNanos(then - nanos);
        nanos = then;
    }

    /** Number of pending timers. */
    public int waiting() {
        return timers.size();
    }
}
