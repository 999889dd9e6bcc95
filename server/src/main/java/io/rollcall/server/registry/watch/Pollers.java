package io.rollcall.server.registry.watch;

import java.net.InetAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Counts clients that poll the registry instead of watching it, by address. Thread-safe. */
public final class Pollers {
    /** An address without a request for this long is no longer counted. */
    private static final Duration EXPIRY = Duration.ofMinutes(5);

    /** Of Eureka clients. Several clients behind one address look like one that polls more often. */
    private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(30);

    static final int MAX_ADDRESSES = 50_000;

    /** The shortest time between two searches of a full table for old addresses. */
    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(10);

    private final ConcurrentHashMap<InetAddress, Poll> polls = new ConcurrentHashMap<>();
    private final LongSupplier nanos;
    private final AtomicLong sweptAt;

    /** The longest time for which a client with the usual settings uses one answer. */
    private volatile Duration answerLifetime = DEFAULT_INTERVAL;

    /** Until when a client may use an answer of the node's last run. */
    private volatile long unheardUntil;

    /**
     * @param last time of the last request, or of the answer to a long poll
     * @param interval before that request; 0 after the first one
     * @param cachedUntil until when the client may use an answer without asking again
     */
    private record Poll(long last, long interval, long cachedUntil) {}

    Pollers(LongSupplier nanos) {
        this.nanos = nanos;
        this.sweptAt = new AtomicLong(nanos.getAsLong());
        this.unheardUntil = nanos.getAsLong();
    }

    /** Declares that the clients of a protocol may cache each answer. Call it before the node starts. */
    public void expectCaching(Duration ttl) {
        answerLifetime = Collections.max(List.of(answerLifetime, ttl));
    }

    /** The wait for clients that no node has counted. */
    public Duration answerLifetime() {
        return answerLifetime;
    }

    /** Assumes a poller for one {@link #answerLifetime}, because the clients of the last run have not asked again yet. */
    public void restarted() {
        unheardUntil = nanos.getAsLong() + answerLifetime.toNanos();
    }

    public void polled(InetAddress address) {
        polled(address, Duration.ZERO);
    }

    /** Counts a request that is answered after {@code wait} at the latest. The next one is expected after that. */
    public void polled(InetAddress address, Duration wait) {
        polled(address, wait, Duration.ZERO);
    }

    /** Counts a request whose answer the client may cache for {@code ttl}. */
    public void polledAndCaches(InetAddress address, Duration ttl) {
        polled(address, Duration.ZERO, ttl);
    }

    private void polled(InetAddress address, Duration wait, Duration ttl) {
        long now = nanos.getAsLong();
        if (polls.size() >= MAX_ADDRESSES && !polls.containsKey(address) && !makeRoom(now)) {
            return;
        }
        long last = now + wait.toNanos();
        long cachedUntil = now + ttl.toNanos();
        polls.compute(
                address,
                (unused, before) -> before == null
                        ? new Poll(last, 0, cachedUntil)
                        : new Poll(last, now - before.last, Math.max(cachedUntil, before.cachedUntil)));
    }

    private boolean makeRoom(long now) {
        long last = sweptAt.get();
        if (now - last >= SWEEP_INTERVAL.toNanos() && sweptAt.compareAndSet(last, now)) {
            forgetOld(now);
        }
        return polls.size() < MAX_ADDRESSES;
    }

    private void forgetOld(long now) {
        polls.values().removeIf(poll -> now - poll.last > EXPIRY.toNanos() && now - poll.cachedUntil > 0);
    }

    /** The longest time until an address asks again is at least 30 s, or 0 without pollers. */
    public record Polling(int addresses, Duration slowest) {}

    public Polling count() {
        return count(unheardUntil - nanos.getAsLong());
    }

    /** Counts for a node that refuses reads. Its clients keep their answers, and it cannot count their requests. */
    Polling countWhileRefusing() {
        return count(answerLifetime.toNanos());
    }

    /** An assumed poller counts as one address, because the commands of earlier releases name no wait for 0. */
    private Polling count(long assumedNanos) {
        long now = nanos.getAsLong();
        forgetOld(now);
        long slowest = polls.values().stream()
                .mapToLong(poll -> Math.max(poll.interval, poll.cachedUntil - now))
                .reduce(Math.max(DEFAULT_INTERVAL.toNanos(), assumedNanos), Math::max);
        int addresses = Math.max(polls.size(), assumedNanos > 0 ? 1 : 0);
        return new Polling(addresses, addresses == 0 ? Duration.ZERO : Duration.ofNanos(slowest));
    }
}
