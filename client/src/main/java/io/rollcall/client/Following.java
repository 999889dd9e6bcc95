package io.rollcall.client;

import io.rollcall.client.internal.Alarm;
import io.rollcall.client.internal.Callbacks;
import io.rollcall.client.internal.EventCounter;
import io.rollcall.client.internal.Supervisor;
import io.rollcall.client.internal.directory.Extent;
import io.rollcall.client.internal.servers.NameLoader;
import io.rollcall.client.internal.servers.OpenWatch;
import io.rollcall.client.internal.servers.ServerList;
import io.rollcall.client.internal.servers.ServerSearch;
import io.rollcall.client.internal.servers.WatchServers;
import io.rollcall.client.internal.transport.ClientEnvironment;
import io.rollcall.client.internal.transport.WatchSignal;
import io.rollcall.client.log.SafeLog;
import io.rollcall.client.model.internal.Standing;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides what the client follows, and at which server. Its state is two watches, each of which may be absent: the <i>live</i> one,
 * and the one that is <i>opening</i>. After each event, {@link #decide} applies three rules:
 *
 * <ol>
 *   <li>A new watch opens unless the live watch covers all wanted names. It replaces the live watch only after its
 *       snapshot has arrived.
 *   <li>The {@link Poller} takes over if that watch does not open.
 *   <li>The {@link NameLoader} asks other servers while look-ups wait.
 * </ol>
 *
 * <p>Confined to the loop.
 */
final class Following implements RegistryWatch.Owner, Demand.Supply {
    private static final SafeLog log = SafeLog.of(Following.class);

    /** The longest time for which the client delays polling while it has no live watch. */
    private static final Duration POLLING_DELAY = Duration.ofSeconds(3);

    /** How often the client checks whether it can return to a preferred server. */
    private static final Duration PREFERENCE_CHECK = Duration.ofMinutes(5);

    /** Limit of a random delay, so that the clients of a stopped server do not reach the next one at once. */
    private static final Duration RECONNECT_JITTER = Duration.ofMillis(200);

    /** The same for the renewal after a lost watch. Until then, no running node would notice a crash of this process. */
    private static final Duration RENEWAL_JITTER = Duration.ofSeconds(2);

    private final RegistryCache cache;
    private final Demand demand;
    private final WatchServers servers;
    private final ServerSearch search;
    private final NameLoader loader;
    private final Poller poller;
    private final Supervisor loop;
    private final ClientSettings settings;
    private final ClientEnvironment environment;
    private final EventCounter events;
    private final Runnable whenMoved;
    private final Callbacks callbacks;

    /** The backoff timer. The client opens no watch while it is set. */
    private final Alarm pause;

    private final Alarm polling;
    private final Alarm preferenceCheck;

    private volatile @Nullable RegistryWatch live;
    private @Nullable RegistryWatch opening;

    /** The state of the newest watch. If the next watch follows the same names, it resumes from this state's token. */
    private WatchedState state;

    /** The server whose live watch has failed, until the next watch is live. */
    private @Nullable ServerAddress lost;

    private boolean everLive;
    private boolean running;

    /** @param whenMoved runs when the client has moved to a better server, or has replaced a failed watch */
    Following(
            RegistryCache cache,
            Demand demand,
            ServerList servers,
            Poller poller,
            Supervisor loop,
            ClientSettings settings,
            ClientEnvironment environment,
            EventCounter events,
            Runnable whenMoved,
            Callbacks callbacks) {
        Duration snapshotLimit = settings.calls().fetchTimeout();
        this.cache = cache;
        this.demand = demand;
        this.servers = new WatchServers(servers, settings.calls().retry(), environment.random());
        this.search = new ServerSearch(servers, environment, loop, snapshotLimit, this::moveTo);
        MissingNames missing = new MissingNames(demand, cache, poller);
        this.loader = new NameLoader(servers, environment.transport(), loop, demand.loadTime(), snapshotLimit, missing);
        this.poller = poller;
        this.loop = loop;
        this.settings = settings;
        this.environment = environment;
        this.events = events;
        this.whenMoved = whenMoved;
        this.callbacks = callbacks;
        this.pause = new Alarm(loop, this::decide);
        this.polling = new Alarm(loop, this::startPolling);
        this.preferenceCheck = new Alarm(loop, this::returnToPreferred);
        this.state = new WatchedState(Extent.NOTHING, cache);
    }

    void start() {
        running = true;
        decide();
    }

    void stop() {
        running = false;
        closeAll();
        loader.stop();
    }

    /** Thread-safe. */
    boolean isLive() {
        return live != null;
    }

    /** Whether a server pushes the changes of all wanted names. */
    boolean isComplete() {
        return live != null && live.state.extent.covers(demand.wanted());
    }

    private void decide() {
        if (!running) {
            return;
        }
        if (!settings.lookUp().watch()) {
            poller.resume();
        } else if (!isComplete() && opening == null) {
            // While a watch is live, delay the first poll by a whole interval. The poll is needed only for new names,
            // and the NameLoader has just read those.
            polling.setUnlessSet(
                    live == null ? POLLING_DELAY : settings.lookUp().interval());
            if (!pause.isSet()) {
                open();
            }
        }
        if (isComplete()) {
            loader.stop();
        } else if (demand.isUrgent()) {
            loader.start(opening == null ? null : opening.server());
        }
    }

    private void open() {
        long now = loop.nanos();
        ServerAddress server = servers.next(live == null ? null : live.server(), now);
        if (server == null) {
            Duration wait = servers.untilNext(now);
            pause.set(wait);
            if (!everLive || wait.compareTo(POLLING_DELAY) > 0) {
                poller.resume();
            }
            return;
        }
        Extent wanted = demand.wanted();
        if (!wanted.equals(state.extent)) {
            state = new WatchedState(wanted, cache);
        }
        OpenWatch stream = new OpenWatch(server, loop, settings.calls().fetchTimeout(), (from, signal) -> {});
        opening = new RegistryWatch(stream, state, loop, events, callbacks, this);
        loader.asked(server);
        stream.connect(environment.transport(), wanted.interest(), state.beginStream(now));
    }

    private void startPolling() {
        if (opening != null && opening.stream.age().compareTo(POLLING_DELAY.dividedBy(2)) > 0) {
            // Otherwise the poller would wait for the same unresponsive server.
            servers.silent(opening.server(), loop.nanos());
        }
        poller.resume();
    }

    // Events of the client

    @Override
    public void demandChanged() {
        decide();
    }

    @Override
    public void waitExpired(String subject, Duration wait) {
        log.warn(
                "no server sent {} within {} ms, so look-ups may be empty until one does: {}",
                subject,
                wait.toMillis(),
                loader.causes());
        loop.execute(poller::hurry);
    }

    /** Tries a watch again at a server that responds again: its replacement may support watches. */
    void serverAnswers(ServerAddress server) {
        if (servers.mayHaveChanged(server, loop.nanos())) {
            pause.cancel();
            decide();
        }
    }

    /** Makes the next watch begin with a snapshot, because the new servers may belong to another cluster. */
    void serversChanged() {
        if (live != null) {
            live.applyLastChanges();
        }
        servers.clear();
        startWithSnapshot();
    }

    /** Recovers after a task has thrown. The task may have lost a change, so the watch restarts with a snapshot. */
    void restart() {
        RegistryWatch newest = opening != null ? opening : live;
        if (newest != null) {
            servers.failed(newest.stream, Duration.ZERO, loop.nanos());
        }
        startWithSnapshot();
    }

    private void startWithSnapshot() {
        closeAll();
        loader.stop();
        state.discard();
        decide();
    }

    // Events of a watch

    @Override
    public void opened() {
        polling.cancel();
    }

    @Override
    public void becameLive(RegistryWatch watch) {
        RegistryWatch before = live;
        if (before != null) {
            before.close();
        }
        live = watch;
        opening = null;
        everLive = true;
        if (before == null || !before.server().equals(watch.server())) {
            log.info("watching server {}", watch.server());
        }
        if (lost != null) {
            servers.replaced(lost, watch.server(), loop.nanos());
            loop.after(jitter(RENEWAL_JITTER), whenMoved);
            lost = null;
        }
        servers.found(watch.server());
        loader.watched(watch.server(), watch.stream.age());
        polling.cancel();
        poller.pause();
        schedulePreferenceCheck();
        leaveIfBehind(watch);
        demand.loaded(cache.extent());
        decide();
    }

    @Override
    public void refused(RegistryWatch watch, WatchSignal.Refused refusal) {
        int status = refusal.status();
        // A 401 or 403 is temporary if the login token or certificate expired before its renewal. Retry only at a
        // server that has served a watch before, because a secured Eureka server refuses every watch with these codes.
        boolean loginEnded = (status == 401 || status == 403) && servers.hasServed(watch.server());
        if (status == 400 && watch.state.isKnown()) {
            log.info("server {} rejected the token, restarting the watch with a snapshot", watch.server());
            watch.state.discard();
        } else if (loginEnded || status == 429 || (status >= 500 && status != 501)) {
            noteFailure(watch, "status " + status, Objects.requireNonNullElse(refusal.retryAfter(), Duration.ZERO));
        } else {
            log.debug("server {} does not support watches: it responded with {}", watch.server(), status);
            servers.unsupported(watch.server(), loop.nanos());
        }
        loader.refusedWatch(watch.server());
        end(watch);
    }

    @Override
    public void failed(RegistryWatch watch, String why) {
        lost = watch == live ? watch.server() : lost;
        noteFailure(watch, why, Duration.ZERO);
        end(watch);
    }

    private void noteFailure(RegistryWatch watch, String why, Duration retryAfter) {
        int failures = servers.failed(watch.stream, retryAfter, loop.nanos());
        String message = "the watch on server {} ended: {}";
        if (watch == live) {
            log.info(message, watch.server(), why);
        } else {
            log.failure(failures, message, watch.server(), why);
        }
    }

    private void end(RegistryWatch watch) {
        watch.applyLastChanges();
        if (watch == live) {
            closeLive();
            polling.set(POLLING_DELAY);
            pause.set(jitter(RECONNECT_JITTER));
        } else {
            closeOpening();
        }
        decide();
    }

    private void closeLive() {
        search.stop();
        preferenceCheck.cancel();
        cache.unwatched();
        if (live != null) {
            live.close();
            live = null;
        }
    }

    private void closeOpening() {
        if (opening != null) {
            opening.close();
            opening = null;
        }
    }

    private void closeAll() {
        closeLive();
        closeOpening();
        pause.cancel();
        polling.cancel();
    }

    // Moving to a better server

    @Override
    public void standingChanged(RegistryWatch watch) {
        if (watch.state.standing() == Standing.CURRENT) {
            log.info("server {} is up to date again", watch.server());
        }
        leaveIfBehind(watch);
    }

    private void leaveIfBehind(RegistryWatch watch) {
        search.stop();
        Standing standing = watch.state.standing();
        if (standing != Standing.CURRENT) {
            log.info("server {} is stale ({}), so the client looks for a better one", watch.server(), standing);
            search.leave(watch.server(), standing, watch.state.extent.interest());
        }
    }

    /** Switches to a better server. The given stream follows the same names as the live watch. */
    private void moveTo(OpenWatch better) {
        RegistryWatch present = Objects.requireNonNull(live);
        servers.moved(present.server(), better.server());
        if (present.state.standing() == Standing.CURRENT) {
            // Both servers are up to date, so the client resumes with its token and avoids downloading a snapshot.
            better.close();
            end(present);
            return;
        }
        closeAll();
        state = new WatchedState(present.state.extent, cache);
        opening = new RegistryWatch(better, state, loop, events, callbacks, this);
        opening.handle(new WatchSignal.Opened());
        whenMoved.run();
    }

    private void schedulePreferenceCheck() {
        preferenceCheck.set(PREFERENCE_CHECK.minus(jitter(PREFERENCE_CHECK.dividedBy(10))));
    }

    private Duration jitter(Duration limit) {
        return Duration.ofNanos(environment.random().nextLong(limit.toNanos()));
    }

    private void returnToPreferred() {
        RegistryWatch watch = Objects.requireNonNull(live);
        schedulePreferenceCheck();
        servers.stable(watch.server());
        if (!isComplete() || watch.state.standing() != Standing.CURRENT) {
            return;
        }
        if (!watch.server().equals(servers.best(loop.nanos()))) {
            log.debug("moving the watch from server {} back to a preferred one", watch.server());
            end(watch);
        } else if (servers.isOnDetour()) {
            search.returnFrom(watch.server(), watch.state.extent.interest());
        }
    }
}
