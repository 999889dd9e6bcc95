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
    /** An address without a request for this long, or for a longer {@link #delay}, is no longer counted. */
    private static final Duration EXPIRY = Duration.ofMinutes(5);

    /** The poll interval of Eureka clients. */
    private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(30);

    static final int MAX_ADDRESSES = 50_000;

    /** The shortest time between two searches of the table for old addresses. */
    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(10);

    private final ConcurrentHashMap<InetAddress, Poll> polls = new ConcurrentHashMap<>();
    private final LongSupplier nanos;
    private final AtomicLong sweptAt;
    private final Duration configuredDelay;

    /** The longest time for which a client with the usual settings uses one answer. */
    private volatile Duration answerLifetime = DEFAULT_INTERVAL;

    /** Until when a client may use an answer of the node's last run. */
    private volatile long unheardUntil;

    /** Whether the node had no pollers when it last answered reads, in this run or in the last one. */
    private volatile boolean hadNone;

    /**
     * @param last time of the last request, or of the answer to a long poll
     * @param cachedUntil until when the client may use an answer without asking again
     */
    private record Poll(long last, long cachedUntil) {}

    /** @param configuredDelay the setting {@code maintenance.delay} */
    Pollers(LongSupplier nanos, Duration configuredDelay) {
        this.nanos = nanos;
        this.configuredDelay = configuredDelay;
        this.sweptAt = new AtomicLong(nanos.getAsLong());
        this.unheardUntil = nanos.getAsLong();
    }

    /** Declares that the clients of a protocol may cache each answer. Call it before the node starts. */
    public void expectCaching(Duration ttl) {
        answerLifetime = Collections.max(List.of(answerLifetime, ttl));
    }

    /** How long a client with the usual settings uses one answer, without the cache of its load balancer. */
    public Duration answerLifetime() {
        return answerLifetime;
    }

    /** How long a drain must wait for polling clients and their caches. */
    Duration delay() {
        return Collections.max(List.of(configuredDelay, answerLifetime));
    }

    /**
     * Assumes a poller for one {@link #delay}, because the clients of the last run have not asked again yet. Does nothing
     * after {@link #lastRunHadNone}.
     */
    public void restarted() {
        if (!hadNone) {
            unheardUntil = nanos.getAsLong() + delay().toNanos();
        }
    }

    public void lastRunHadNone() {
        hadNone = true;
        unheardUntil = nanos.getAsLong();
    }

    /** Notes and returns whether no poller is counted or assumed. Call it only while the node answers reads. */
    public boolean checkIfNone() {
        long now = nanos.getAsLong();
        sweep(now);
        boolean hasNone = polls.isEmpty() && now - unheardUntil >= 0;
        hadNone = hasNone;
        return hasNone;
    }

    public void polled(InetAddress address) {
        polled(address, Duration.ZERO);
    }

    /** Counts a request that is answered after {@code wait} at the latest. */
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
        polls.merge(
                address,
                new Poll(last, cachedUntil),
                (before, any) -> new Poll(last, Math.max(cachedUntil, before.cachedUntil)));
    }

    private boolean makeRoom(long now) {
        sweep(now);
        return polls.size() < MAX_ADDRESSES;
    }

    private void sweep(long now) {
        long last = sweptAt.get();
        if (now - last >= SWEEP_INTERVAL.toNanos() && sweptAt.compareAndSet(last, now)) {
            forgetOld(now);
        }
    }

    private void forgetOld(long now) {
        long expiry = Math.max(EXPIRY.toNanos(), delay().toNanos());
        polls.values().removeIf(poll -> now - poll.last > expiry && now - poll.cachedUntil > 0);
    }

    /** {@code slowest} is the {@link #delay}, or longer while a client may cache an answer. It is 0 without pollers. */
    public record Polling(int addresses, Duration slowest) {}

    public Polling count() {
        return count(unheardUntil - nanos.getAsLong() > 0);
    }

    /** Counts for a node that refuses reads. Its clients keep their answers, and it cannot count their requests. */
    Polling countWhileRefusing() {
        return count(!hadNone);
    }

    /** An assumed poller counts as one address, because commands name no wait without a poller. */
    private Polling count(boolean assumesPoller) {
        long now = nanos.getAsLong();
        forgetOld(now);
        long slowest = polls.values().stream()
                .mapToLong(poll -> poll.cachedUntil - now)
                .reduce(delay().toNanos(), Math::max);
        int addresses = Math.max(polls.size(), assumesPoller ? 1 : 0);
        return new Polling(addresses, addresses == 0 ? Duration.ZERO : Duration.ofNanos(slowest));
    }
}
