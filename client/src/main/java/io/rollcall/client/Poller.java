package io.rollcall.client;

import io.rollcall.client.internal.EventCounter;
import io.rollcall.client.internal.Supervisor;
import io.rollcall.client.internal.directory.Extent;
import io.rollcall.client.internal.servers.Delays;
import io.rollcall.client.internal.servers.Failover;
import io.rollcall.client.internal.transport.ClientEnvironment;
import io.rollcall.client.internal.transport.Interest;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.internal.transport.RegistryTransport;
import io.rollcall.client.log.SafeLog;
import io.rollcall.client.loop.Loop;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Polls the registry to keep the {@link RegistryCache} fresh: one round per interval, and sooner after a failure. A round
 * normally reads a delta. It reads the full list if nothing is known yet, if the last answer is older than the history
 * that servers keep, if the wall clock has jumped, or if the delta does not lead to the server's state.
 * A client that follows some applications reads no deltas, because it cannot check their hash. Confined to the loop.
 */
final class Poller {
    private static final SafeLog log = SafeLog.of(Poller.class);

    /**
     * Largest age of the last answer for which a delta is used. Eureka keeps 3 minutes of changes. Its hash contains
     * only counts, so it may not reveal missed changes.
     */
    private static final Duration DELTA_REACH = Duration.ofMinutes(2);

    /**
     * Smallest jump of the wall clock that counts. The loop's clock stands still while the machine sleeps, so the age of
     * the last answer is unknown after a jump.
     */
    private static final Duration CLOCK_JUMP = Duration.ofSeconds(10);

    private final RegistryCache cache;
    private final Demand demand;
    private final Failover failover;
    private final RegistryTransport transport;
    private final Loop loop;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final Duration interval;
    private final Backoff retry;
    private final EventCounter events;

    /** The current round; null if none runs. Answers to earlier rounds are ignored. */
    private @Nullable CompletableFuture<Void> round;

    /** The wall clock minus the loop's clock, at the start of the last round. */
    private long clockOffsetMillis;
    /** Whether the cache may lack changes that no delta has. */
    private boolean needsFullList;

    private boolean paused = true;
    private boolean stopped;
    private int failuresInARow;
    private Loop.Timer timer = () -> {};

    Poller(
            RegistryCache cache,
            Demand demand,
            Failover failover,
            Loop loop,
            ClientSettings settings,
            ClientEnvironment environment,
            EventCounter events) {
        this.cache = cache;
        this.demand = demand;
        this.failover = failover;
        this.transport = environment.transport();
        this.loop = loop;
        this.clock = environment.clock();
        this.clockOffsetMillis = clockOffsetMillis();
        this.random = environment.random();
        this.interval = settings.lookUp().interval();
        this.retry = Delays.atMost(settings.calls().retry(), interval);
        this.events = events;
    }

    void resume() {
        if (paused && !stopped) {
            paused = false;
            startRound();
        }
    }

    /** Stops polling until {@link #resume}, because a watch now receives each change. A running round succeeds. */
    void pause() {
        paused = true;
        failuresInARow = 0;
        abandonRound().complete(null);
    }

    void stop() {
        stopped = true;
        abandonRound().completeExceptionally(RegistryUnavailableException.closed());
    }

    /** The new servers may be another cluster, whose deltas do not fit. */
    void serversChanged() {
        needsFullList = true;
    }

    boolean isPolling() {
        return !paused;
    }

    /** Starts the next round now, unless polling is paused. */
    void hurry() {
        if (!paused) {
            startRound();
        }
    }

    /** Goes on after a task threw, which counts as a failed round. */
    void restart() {
        failover.abandon();
        needsFullList = true;
        if (!stopped && (round != null || !paused)) {
            cache.notRefreshed(loop.nanos());
            retryLater(abandonRound(), Supervisor.TASK_FAILED);
        }
    }

    private CompletableFuture<Void> abandonRound() {
        CompletableFuture<Void> abandoned = round == null ? new CompletableFuture<>() : round;
        timer.cancel();
        round = null;
        return abandoned;
    }

    /** Starts a round, or joins the current one, and returns its outcome. */
    CompletableFuture<Void> refresh() {
        if (stopped) {
            return CompletableFuture.failedFuture(RegistryUnavailableException.closed());
        }
        if (round != null) {
            return round;
        }
        timer.cancel();
        CompletableFuture<Void> started = new CompletableFuture<>();
        round = started;
        RegistryCache.Known known = cache.known();
        long offset = clockOffsetMillis();
        needsFullList |= Math.abs(offset - clockOffsetMillis) >= CLOCK_JUMP.toMillis();
        clockOffsetMillis = offset;
        if (!needsFullList
                && !transport.needsFullList()
                && !known.directory().isPart()
                && known.source() == Freshness.Source.SERVER
                && known.directory().size() > 0
                && known.age(loop.nanos()).compareTo(DELTA_REACH) < 0) {
            fetchDelta(started);
        } else {
            fetchAll(started);
        }
        return started;
    }

    private long clockOffsetMillis() {
        return clock.millis() - loop.nanos() / 1_000_000;
    }

    private void startRound() {
        CompletableFuture<Void> unused = refresh();
    }

    @SuppressWarnings("ReferenceEquality") // a future stands for one round
    private void fetchDelta(CompletableFuture<Void> current) {
        failover.send(new RegistryRequest.FetchDelta(), reply -> {
            if (round != current) {
                return;
            }
            if (reply instanceof RegistryReply.Listed listed && cache.delta(listed.applications(), loop.nanos())) {
                succeeded(current);
            } else if (reply instanceof RegistryReply.Listed
                    || reply instanceof RegistryReply.Unknown
                    || (reply instanceof RegistryReply.Refused refused && refused.status() == 403)) {
                fetchAll(current);
            } else {
                failed(current, reply);
            }
        });
    }

    @SuppressWarnings("ReferenceEquality") // a future stands for one round
    private void fetchAll(CompletableFuture<Void> current) {
        // After a failure, a refused delta would count as a recovery of the server.
        needsFullList = true;
        // A server that has just started lists few instances; another one may know more.
        Predicate<RegistryReply> doubtful = reply -> registrySize(reply) >= 0 && cache.isDoubtful(registrySize(reply));
        Extent wanted = demand.wanted();
        Interest interest = wanted.interest();
        RegistryRequest request =
                interest == null ? new RegistryRequest.FetchAll() : new RegistryRequest.FetchSome(interest);
        failover.send(request, doubtful, reply -> {
            if (round != current) {
                return;
            }
            Directory listed = cache.directoryOf(reply);
            if (listed != null) {
                needsFullList = !cache.full(listed, wanted, loop.nanos());
                demand.loaded(cache.extent());
            }
            if (listed == null || needsFullList) {
                failed(current, reply);
            } else if (cache.extent().covers(demand.wanted()) || demand.isUrgent()) {
                succeeded(current);
            } else {
                // A look-up added a name during this request, and its wait has timed out. Fetch again to load that
                // name.
                fetchAll(current);
            }
        });
    }

    /** Negative unless the reply is a list. */
    private static long registrySize(RegistryReply reply) {
        if (reply instanceof RegistryReply.Selected part) {
            return part.overview().size();
        }
        return reply instanceof RegistryReply.Listed listed
                ? listed.applications().instances().count()
                : -1;
    }

    private void succeeded(CompletableFuture<Void> current) {
        current.complete(null);
        failuresInARow = 0;
        // Up to a tenth earlier, so that clients that started together do not poll together.
        scheduleNext(interval.minusNanos(random.nextLong(interval.toNanos() / 10 + 1)));
    }

    private void failed(CompletableFuture<Void> current, RegistryReply reply) {
        if (registrySize(reply) >= 0) {
            retryLater(current, "the list is too short to be accepted yet");
        } else {
            cache.notRefreshed(loop.nanos());
            retryLater(current, failover.causes());
        }
    }

    private void retryLater(CompletableFuture<Void> current, String cause) {
        events.failedRefreshes.increment();
        current.completeExceptionally(new RegistryUnavailableException("the registry could not be read: " + cause));
        failuresInARow++;
        Duration wait = Delays.after(retry, failuresInARow, random);
        log.failure(failuresInARow, "refresh failed, retrying in {} ms: {}", wait.toMillis(), cause);
        scheduleNext(wait);
    }

    private void scheduleNext(Duration wait) {
        round = null;
        if (!paused) {
            timer = loop.after(wait, this::startRound);
        }
    }
}
