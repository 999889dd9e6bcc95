package io.rollcall.client;

import io.rollcall.client.internal.EventCounter;
import io.rollcall.client.internal.Supervisor;
import io.rollcall.client.internal.servers.OpenWatch;
import io.rollcall.client.internal.servers.ServerList;
import io.rollcall.client.internal.servers.ServerSearch;
import io.rollcall.client.internal.servers.WatchServers;
import io.rollcall.client.log.SafeLog;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.Standing;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Watches one server to keep the {@link RegistryCache} fresh: a snapshot first, then each change. When a stream ends, it
 * continues at the next server with the last token and receives only what it missed. Confined to the loop.
 *
 * <p>The watch is <em>live</em> while everything has been received. Polling pauses then, and resumes if no server
 * supports watches or none can be reached for some seconds.
 */
final class RegistryWatcher {
    private static final SafeLog log = SafeLog.of(RegistryWatcher.class);

    /** Longest pause of polling while a watch is being opened. */
    private static final Duration POLLING_DELAY = Duration.ofSeconds(3);

    /** How often the watcher checks whether it can return to a preferred server. */
    private static final Duration PREFERENCE_CHECK = Duration.ofMinutes(5);

    /** Limit of a random delay, so that the clients of a stopped server do not reach the next one at once. */
    private static final Duration RECONNECT_JITTER = Duration.ofMillis(200);

    private final WatchServers servers;
    private final ServerSearch search;
    private final Runnable whenMoved;
    private final RegistryCache cache;
    private final ClientEnvironment environment;
    private final Supervisor loop;
    private final Duration snapshotLimit;
    private final EventCounter events;
    private final Poller poller;
    private final WatchedState state;
    private final Demand demand;

    /** The part of the registry that the state has; null for all of it. */
    private @Nullable Interest interest;

    /** Open or being opened. */
    private @Nullable OpenWatch connection;

    private volatile boolean live;

    private boolean everLive;
    private Standing standing = Standing.CURRENT;

    /** The server that the log names as watched, until its stream fails. */
    private @Nullable ServerAddress announced;
    /** False before {@link #start} and after {@link #stop}. */
    private boolean running;

    private Loop.Timer reconnectTimer = () -> {};
    private Loop.Timer pollingTimer = () -> {};
    private Loop.Timer preferenceTimer = () -> {};

    /** @param whenMoved runs when the client has moved to a better server */
    RegistryWatcher(
            RegistryCache cache,
            Demand demand,
            ServerList servers,
            Poller poller,
            Supervisor loop,
            ClientSettings.Calls calls,
            ClientEnvironment environment,
            EventCounter events,
            Runnable whenMoved) {
        this.servers = new WatchServers(servers, calls.retry(), environment.random());
        this.search = new ServerSearch(servers, environment, loop, calls.fetchTimeout(), this::moveTo);
        this.whenMoved = whenMoved;
        this.cache = cache;
        this.environment = environment;
        this.loop = loop;
        this.snapshotLimit = calls.fetchTimeout();
        this.events = events;
        this.poller = poller;
        this.demand = demand;
        this.state = new WatchedState(cache);
    }

    void start() {
        running = true;
        resumePollingLater();
        connect();
    }

    void stop() {
        running = false;
        live = false;
        disconnect();
        reconnectTimer.cancel();
        pollingTimer.cancel();
    }

    /** Thread-safe. */
    boolean isLive() {
        return live;
    }

    /** Called when a server answers again: it may have been replaced by one that supports watches. */
    void serverAnswers(ServerAddress server) {
        if (running && servers.mayHaveChanged(server, loop.nanos()) && connection == null) {
            connect();
        }
    }

    /** Moves the watch to the best of the new servers. They may be another cluster, so it begins with a snapshot. */
    void serversChanged() {
        if (!running) {
            return;
        }
        applyLastChanges();
        servers.clear();
        startWithSnapshot();
    }

    /** Replaces the stream at the same server. Its snapshot also has the changes since the end of the old one. */
    void interestChanged() {
        if (connection != null && !Objects.equals(demand.interest(), interest)) {
            ServerAddress server = connection.server();
            applyLastChanges();
            if (connection.isOpen()) {
                resumePollingLater();
            }
            live = false;
            disconnect();
            open(server);
        }
    }

    /** Goes on after a task threw, which counts as a failed watch. The task may have lost a change. */
    void restart() {
        if (!running) {
            return;
        }
        if (connection != null) {
            countFailure(connection, Duration.ZERO);
        }
        startWithSnapshot();
    }

    private void startWithSnapshot() {
        live = false;
        state.discard();
        disconnect();
        start();
    }

    private void resumePollingLater() {
        pollingTimer.cancel();
        pollingTimer = loop.after(POLLING_DELAY, poller::resume);
    }

    private void connect() {
        reconnectTimer.cancel();
        if (!running) {
            return;
        }
        long now = loop.nanos();
        ServerAddress server = servers.best(now);
        if (server != null) {
            open(server);
            return;
        }
        Duration wait = servers.untilNext(now);
        reconnectTimer = loop.after(wait, this::connect);
        if (!everLive || wait.compareTo(POLLING_DELAY) > 0) {
            poller.resume();
        }
    }

    private void open(ServerAddress server) {
        Interest wanted = demand.interest();
        if (!Objects.equals(wanted, interest)) {
            state.discard();
            interest = wanted;
        }
        connection = new OpenWatch(server, loop, snapshotLimit, this::handle);
        connection.connect(environment.transport(), interest, state.beginStream(loop.nanos()));
    }

    private void handle(OpenWatch from, WatchSignal signal) {
        if (signal instanceof WatchSignal.Opened) {
            events.watches.increment();
            if (state.isKnown()) {
                events.resumedWatches.increment();
            }
            pollingTimer.cancel();
            schedulePreferenceCheck();
        } else if (signal instanceof WatchSignal.Snapshot part) {
            if (state.add(part, live, loop.nanos())) {
                events.watchedSnapshots.increment();
                goLive(from);
                demand.loaded(interest);
            }
        } else if (signal instanceof WatchSignal.Overview overview) {
            state.add(overview);
        } else if (signal instanceof WatchSignal.Changes changes) {
            changes(from, changes);
        } else if (signal instanceof WatchSignal.Beat) {
            state.applyPending(live, loop.nanos());
        } else if (signal instanceof WatchSignal.StandingChanged changed) {
            standingChanged(from, changed.standing());
        } else if (signal instanceof WatchSignal.ConfirmationWanted wanted) {
            if (live) {
                applyLastChanges();
                wanted.confirm().run();
            }
        } else if (signal instanceof WatchSignal.Bye bye) {
            failed(from, "the server ends it: " + bye.why(), Duration.ZERO);
        } else if (signal instanceof WatchSignal.Refused refused) {
            refused(from, refused);
        } else if (signal instanceof WatchSignal.Unreadable unreadable) {
            events.unreadableAnswers.increment();
            // A new stream with the same token might contain the same invalid data.
            applyLastChanges();
            state.discard();
            failed(from, unreadable.reason(), Duration.ZERO);
        } else if (signal instanceof WatchSignal.Broken broken) {
            failed(from, broken.reason(), Duration.ZERO);
        }
    }

    private void standingChanged(OpenWatch from, Standing next) {
        setStanding(next);
        state.applyPending(live, loop.nanos());
        if (next == Standing.CURRENT) {
            log.info("server {} is up to date again", from.server());
        } else {
            log.info("server {} is behind ({}), so the client looks for a better one", from.server(), next);
            search.leave(from.server(), next, interest);
        }
    }

    private void setStanding(Standing next) {
        standing = next;
        cache.serverIs(next);
        search.stop();
    }

    private void moveTo(OpenWatch better) {
        OpenWatch present = Objects.requireNonNull(connection);
        servers.moved(present.server(), better.server());
        if (standing == Standing.CURRENT) {
            // Both servers are up to date, so a watch with the token saves the snapshot.
            better.close();
            ended(present);
            return;
        }
        disconnect();
        connection = better;
        better.handOver(this::handle);
        live = false;
        announced = null;
        state.discard();
        handle(better, new WatchSignal.Opened());
        whenMoved.run();
    }

    private void changes(OpenWatch from, WatchSignal.Changes changes) {
        if (!state.acceptsChanges()) {
            failed(from, "the server sent changes without a snapshot", Duration.ZERO);
            return;
        }
        events.watchedChanges.increment();
        if (!state.hasPending()) {
            // Runs after all queued signals, so changes in quick succession create only one new directory.
            loop.execute(() -> {
                if (connection == from) {
                    state.applyPending(live, loop.nanos());
                }
            });
        }
        if (state.add(changes)) {
            goLive(from);
        }
    }

    private void goLive(OpenWatch from) {
        if (!live) {
            from.snapshotComplete();
            live = true;
            everLive = true;
            if (!from.server().equals(announced)) {
                announced = from.server();
                log.info("watching server {}", announced);
            }
            poller.pause();
        }
    }

    private void applyLastChanges() {
        if (state.hasPending()) {
            state.applyPending(live, loop.nanos());
        }
    }

    private void refused(OpenWatch from, WatchSignal.Refused refused) {
        int status = refused.status();
        ServerAddress server = from.server();
        if (status == 400 && state.isKnown()) {
            log.info("server {} rejected the token, restarting the watch with a snapshot", server);
            state.discard();
            disconnect();
            connect();
        } else if (status == 429 || (status >= 500 && status != 501)) {
            Duration delay = refused.retryAfter();
            failed(from, "status " + status, delay == null ? Duration.ZERO : delay);
        } else {
            log.debug("server {} does not support watches: it answered {}", server, status);
            servers.unsupported(server, loop.nanos());
            ended(from);
        }
    }

    private void failed(OpenWatch from, String why, Duration retryAfter) {
        int failures = countFailure(from, retryAfter);
        String message = "the watch on server {} ended: {}";
        if (live) {
            log.info(message, from.server(), why);
        } else {
            log.failure(failures, message, from.server(), why);
        }
        ended(from);
    }

    /** Returns the number of consecutive failures at the server. */
    private int countFailure(OpenWatch from, Duration retryAfter) {
        if (from.isStable()) {
            servers.stable(from.server());
        }
        return servers.failed(from.server(), retryAfter, loop.nanos());
    }

    private void ended(OpenWatch from) {
        announced = null;
        applyLastChanges();
        disconnect();
        if (from.isOpen()) {
            resumePollingLater();
        }
        if (live) {
            live = false;
            reconnectTimer = loop.after(
                    Duration.ofNanos(environment.random().nextLong(RECONNECT_JITTER.toNanos())), this::connect);
        } else {
            connect();
        }
    }

    private void disconnect() {
        setStanding(Standing.CURRENT);
        preferenceTimer.cancel();
        state.endStream();
        OpenWatch last = connection;
        connection = null;
        if (last != null) {
            last.close();
        }
    }

    /** Periodically returns to the preferred server once it is available again. */
    private void schedulePreferenceCheck() {
        Duration wait = PREFERENCE_CHECK.minusNanos(environment.random().nextLong(PREFERENCE_CHECK.toNanos() / 10));
        preferenceTimer = loop.after(wait, () -> {
            OpenWatch current = Objects.requireNonNull(connection);
            servers.stable(current.server());
            boolean mayMove = live && standing == Standing.CURRENT;
            if (mayMove && !current.server().equals(servers.best(loop.nanos()))) {
                log.debug("moving the watch from server {} back to a preferred one", current.server());
                ended(current);
                return;
            }
            if (mayMove && servers.isOnDetour()) {
                search.returnFrom(current.server(), interest);
            }
            schedulePreferenceCheck();
        });
    }
}
