package io.rollcall.client;

import io.rollcall.client.internal.EventCounter;
import io.rollcall.client.internal.servers.Delays;
import io.rollcall.client.internal.servers.Failover;
import io.rollcall.client.loop.Loop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the registry to keep the {@link RegistryCache} fresh: one round per interval, and sooner after a failure. A round
 * normally reads a delta. It reads the full list if nothing is known yet, if the last answer is older than the history
 * that servers keep, or if the delta does not lead to the server's state. Confined to the loop.
 */
final class Poller {
    private static final Logger log = LoggerFactory.getLogger(Poller.class);

    /**
     * Largest age of the last answer for which a delta is used. Eureka keeps 3 minutes of changes. Its hash contains
     * only counts, so it may not reveal missed changes.
     */
    private static final Duration DELTA_REACH = Duration.ofMinutes(2);

    private final RegistryCache cache;
    private final Failover failover;
    private final Loop loop;
    private final RandomGenerator random;
    private final Duration interval;
    private final Backoff retry;
    private final EventCounter events;

    /** The current round; null if none runs. Answers to earlier rounds are ignored. */
    private @Nullable CompletableFuture<Void> round;

    private boolean paused = true;
    private boolean stopped;
    private int failuresInARow;
    private Loop.Timer timer = () -> {};

    Poller(
            RegistryCache cache,
            Failover failover,
            ClientSettings settings,
            ClientEnvironment environment,
            EventCounter events) {
        this.cache = cache;
        this.failover = failover;
        this.loop = environment.loop();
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
        if (known.source() == Freshness.Source.SERVER
                && known.directory().size() > 0
                && known.age(loop.nanos()).compareTo(DELTA_REACH) < 0) {
            fetchDelta(started);
        } else {
            fetchAll(started);
        }
        return started;
    }

    private void startRound() {
        CompletableFuture<Void> unused = refresh();
    }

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

    private void fetchAll(CompletableFuture<Void> current) {
        // A server that has just started lists few instances; another one may know more.
        Predicate<RegistryReply> doubtful = reply -> reply instanceof RegistryReply.Listed listed
                && cache.isDoubtful(listed.applications().instances().count());
        failover.send(new RegistryRequest.FetchAll(), doubtful, reply -> {
            if (round != current) {
                return;
            }
            if (reply instanceof RegistryReply.Listed listed && cache.full(listed.applications(), loop.nanos())) {
                succeeded(current);
            } else {
                failed(current, reply);
            }
        });
    }

    private void succeeded(CompletableFuture<Void> current) {
        failuresInARow = 0;
        // Up to a tenth earlier, so that clients that started together do not poll together.
        scheduleNext(interval.minusNanos(random.nextLong(interval.toNanos() / 10 + 1)));
        current.complete(null);
    }

    private void failed(CompletableFuture<Void> current, RegistryReply reply) {
        failuresInARow++;
        Duration wait = Delays.after(retry, failuresInARow, random);
        events.failedRefreshes.increment();
        // A list is not logged, because it may contain the whole registry.
        String reason = "the list is too short to be accepted yet";
        if (!(reply instanceof RegistryReply.Listed)) {
            reason = reply.toString();
            cache.notRefreshed(loop.nanos());
        }
        log.atLevel(Failover.levelOf(failuresInARow))
                .log("refresh failed, retrying in {} ms: {}", wait.toMillis(), reason);
        scheduleNext(wait);
        current.completeExceptionally(new RegistryUnavailableException("the registry could not be read: " + reason));
    }

    private void scheduleNext(Duration wait) {
        round = null;
        if (!paused) {
            timer = loop.after(wait, this::startRound);
        }
    }
}
