package io.rollcall.replication.sim;

import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Virtual time, and the events planned in it. They happen in the order of their times, and in the order of planning if
 * the times are equal. Time starts at 0. Not thread-safe.
 */
public final class Kernel {
    private final PriorityQueue<Event> queue =
            new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::number));
    private Consumer<@Nullable Host> observer = host -> {};
    private long now;
    private long numbers;
    private long handled;
    private long most = Long.MAX_VALUE;

    private record Event(long at, long number, @Nullable Host host, Runnable task) {}

    /** The place of an event. */
    @FunctionalInterface
    public interface Host {
        /** Returns until when this host is paused. Its events wait until then, and keep their order. */
        long standsStillUntil();
    }

    /** Sets what runs after each event. It receives the place of the event, or null if it has none. */
    public void observe(Consumer<@Nullable Host> newObserver) {
        observer = newObserver;
    }

    /** Sets the maximum number of events. More events mean an endless loop, and fail the run. */
    public void limit(long events) {
        most = events;
    }

    /** Nanoseconds since the beginning. */
    public long now() {
        return now;
    }

    /** Number of events so far. */
    public long handled() {
        return handled;
    }

    /** Plans {@code task}. A pause of {@code host} delays it. */
    public void at(long nanos, @Nullable Host host, Runnable task) {
        queue.add(new Event(Math.max(nanos, now), numbers++, host, task));
    }

    public void after(long delayNanos, @Nullable Host host, Runnable task) {
        at(now + delayNanos, host, task);
    }

    public void after(Duration delay, @Nullable Host host, Runnable task) {
        after(delay.toNanos(), host, task);
    }

    /** Runs all events that are due by then. */
    public void runUntil(long nanos) {
        for (Event next = queue.peek(); next != null && next.at <= nanos; next = queue.peek()) {
            queue.remove();
            now = next.at;
            if (next.host != null && next.host.standsStillUntil() > now) {
                queue.add(new Event(next.host.standsStillUntil(), next.number, next.host, next.task));
                continue;
            }
            if (++handled > most) {
                throw new IllegalStateException("it does not come to rest: " + handled + " events");
            }
            next.task.run();
            observer.accept(next.host);
        }
        now = nanos;
    }

    public void runFor(Duration time) {
        runUntil(now + time.toNanos());
    }
}
