package io.rollcall.server.registry.watch;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.internal.Standing;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Key;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.measurement.LimitHits;
import io.rollcall.server.platform.measurement.TimeHistogram;
import io.rollcall.server.registry.watch.receipts.Confirmation;
import io.rollcall.server.registry.watch.receipts.Receipts;
import java.net.InetAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * Sends changes of the visible instances to all watchers, in {@link Round}s. It renders each change once for all
 * watchers with the same filter and format.
 *
 * <p>A watcher that cannot accept data stays at its last position. Once it is writable again, it receives what it
 * missed, as if it had reconnected with its token. This is the only way to catch up: after a burst, after a lost
 * connection, and on another node.
 *
 * <p>Any thread may call the public methods. Everything else runs on the loop.
 */
public final class WatchHub implements Audience {
    /** Usual shortest time between two rounds. Changes that arrive in between are sent together. */
    public static final Duration ROUND_INTERVAL = Duration.ofMillis(2);

    private static final Duration NOT_READY_RETRY = Duration.ofMillis(200);
    /** How long a watcher waits for writes that only another node has. After that, it gets a full snapshot. */
    private static final Duration REPLICATION_WAIT = Duration.ofSeconds(1);

    private static final Duration REPLICATION_RETRY = Duration.ofMillis(40);
    private static final int MAX_JOINING = 100;

    private final WatchSource source;
    private final Function<LiveInstance, byte[]> json;
    private final Loop loop;
    private final Duration roundInterval;
    private final InstantSource wall;
    private final Duration longestLag;
    private final LimitHits limitHits = new LimitHits();
    private final WatcherAdmission admission;
    private final Pollers pollers;
    private final CallerTable callers;
    private final Receipts receipts;
    private final Watchers watchers;
    private final WatcherWriter writer;
    private final KeepAlive keepAlive;
    private final ArrayDeque<Watcher> joinQueue = new ArrayDeque<>();
    private final AtomicBoolean roundRequested = new AtomicBoolean();
    private final LastRound lastRound = new LastRound();

    private Standing standing = Standing.CURRENT;
    private long lastRoundAt;
    private boolean ticking;

    public WatchHub(
            WatchSource source,
            Function<LiveInstance, byte[]> json,
            Loop loop,
            Duration roundInterval,
            InstantSource wall,
            Config config,
            CallerTable callers,
            Receipts receipts) {
        this.source = source;
        this.json = json;
        this.loop = loop;
        this.roundInterval = roundInterval;
        this.wall = wall;
        this.longestLag = config.get(Keys.LIMIT_WATCHER_LAG);
        this.admission = new WatcherAdmission(config, limitHits);
        this.pollers = new Pollers(loop::nanos, config.get(Keys.MAINTENANCE_DELAY));
        this.watchers = new Watchers(admission);
        this.callers = callers;
        this.receipts = receipts;
        callers.include((application, each) -> watchers.streams()
                .forEach(stream -> stream.interests().forEach(interest -> each.accept(interest, stream))));
        this.writer = new WatcherWriter(watchers, loop, limitHits, this::join);
        this.keepAlive = new KeepAlive(watchers, writer, this::end);
        source.follow(() -> admission.count() > 0, loop::nanos, this::requestRound);
    }

    /** Returns why a watcher is refused. If it is admitted, the caller must call {@link #watch}. */
    public Optional<String> admit(InetAddress address) {
        return admission.admit(address);
    }

    /**
     * Counts a waiting client of another protocol against the limits of watchers. Returns why it is refused; otherwise the
     * caller must call {@link #release}.
     */
    public Optional<String> reserve(InetAddress address) {
        return admission.reserve(address);
    }

    public void release(InetAddress address) {
        admission.free(address);
    }

    public Pollers pollers() {
        return pollers;
    }

    public Receipts receipts() {
        return receipts;
    }

    /** Reports to all current and future watchers how up to date this node's list is. */
    public void announce(Standing next) {
        loop.execute(() -> {
            standing = next;
            watchers.all().forEach(watcher -> writer.announce(watcher, next));
        });
    }

    public CallerTable callers() {
        return callers;
    }

    @Override
    public int watchers() {
        return admission.count();
    }

    /** The number of watchers that are long polls. */
    public int polls() {
        return watchers.polls();
    }

    /** The number of long polls, or of streams, whose connection accepts no data. */
    public int lagging(boolean isPoll) {
        return writer.lagging(isPoll);
    }

    /** The time from a change until it was written to a watcher. */
    public TimeHistogram deliveries() {
        return writer.deliveries();
    }

    /** The number of watchers that were refused or disconnected because of a limit. */
    public long limitHits(Key<?> limit) {
        return limitHits.of(limit);
    }

    public Watcher watch(WatchRequest request, WatcherConnection connection) {
        Watcher watcher = new Watcher(
                request, connection, new Confirmation(receipts), loop.nanos() + replicationWaitNanos(request));
        loop.execute(() -> start(watcher));
        return watcher;
    }

    /** Ends before a poll does. The writes may be lost, and each poll would then return the same token without news. */
    private static long replicationWaitNanos(WatchRequest request) {
        Duration patience = request.patience();
        return Math.min(REPLICATION_WAIT.toNanos(), patience == null ? Long.MAX_VALUE : patience.toNanos() / 2);
    }

    private void start(Watcher watcher) {
        if (watcher.isGone()) {
            return;
        }
        if (admission.isClosed()) {
            end(watcher);
            return;
        }
        // This precedes the first beat, so that a relay that reconnects never takes held instances for living ones.
        serveRelay(watcher);
        Duration patience = watcher.request.patience();
        if (patience != null) {
            watcher.timer = loop.after(patience, () -> timeOut(watcher));
            // A poll without a token gets its answer at once.
            pollers.polled(watcher.request.address(), watcher.position() == null ? Duration.ZERO : patience);
            watcher.request.interests().forEach(interest -> callers.read(interest, patience));
        } else if (watcher.connection.canWrite()) {
            watcher.connection.write(WatchFormat.BEAT);
            writer.announce(watcher, standing);
        }
        watchers.add(watcher);
        join(watcher);
        if (!ticking) {
            ticking = true;
            loop.after(KeepAlive.TICK, this::tick);
        }
    }

    /**
     * Counts the callers of a relay as one poller, also for some minutes after its connection has ended. Tells the relay
     * which applications it must not count as living.
     */
    private void serveRelay(Watcher watcher) {
        Duration delay = watcher.request.relayDelay();
        if (!delay.isZero()) {
            pollers.polledAndCaches(watcher.request.address(), delay.plus(KeepAlive.TICK));
            writer.announce(
                    watcher,
                    source.reader().unconfirmed(watcher.request.filter().namespace()));
        }
    }

    /** Removes a watcher whose connection has ended. Idempotent. */
    public void gone(Watcher watcher) {
        loop.execute(() -> watchers.remove(watcher));
    }

    /** Schedules a round. Any thread may call this. */
    private void requestRound() {
        if (roundRequested.compareAndSet(false, true)) {
            loop.execute(this::round);
        }
    }

    private void round() {
        long early = lastRoundAt + roundInterval.toNanos() - loop.nanos();
        boolean isEarly = early > 0 && lastRound.get() != null;
        if (isEarly || !source.mayBeRead()) {
            if (!isEarly && !lastRound.keep()) {
                dropLastRound();
            }
            loop.after(isEarly ? Duration.ofNanos(early) : NOT_READY_RETRY, this::round);
            return;
        }
        roundRequested.set(false);
        lastRoundAt = loop.nanos();
        sendRound();
        if (!joinQueue.isEmpty()) {
            requestRound();
        }
    }

    /** Frees the views of the last round. The watchers later catch up from their positions. */
    private void dropLastRound() {
        Round last = Objects.requireNonNull(lastRound.get());
        for (Watcher watcher : watchers.all()) {
            if (watcher.isCurrent()) {
                watcher.moveTo(watcher.group.token(last));
                join(watcher);
            } else {
                watcher.missRound();
            }
        }
        lastRound.set(null);
    }

    private void sendRound() {
        long minute = wall.millis() / 60_000;
        CatchUp catchUp = new CatchUp(source, new WatchJson(json), minute);
        List<Watcher> joining = new ArrayList<>();
        while (joining.size() < MAX_JOINING && !catchUp.isFull() && !joinQueue.isEmpty()) {
            Watcher next = joinQueue.remove();
            if (!next.isGone()) {
                catchUp.join(next);
                joining.add(next);
            }
        }
        watchers.runOrDisconnect(joining, () -> {
            Round before = lastRound.get();
            Round now = source.capture(before, watchers.byNamespace(), catchUp, minute, loop.nanos());
            lastRound.set(now);
            if (before != null) {
                new RoundSender(before, now, watchers, writer, json).send();
            }
            for (Watcher watcher : joining) {
                if (!watcher.isGone()) {
                    watchers.runOrDisconnect(List.of(watcher), () -> resume(watcher, catchUp, now));
                }
            }
        });
        joining.forEach(watcher -> watcher.group.endRound());
    }

    private void join(Watcher watcher) {
        watcher.join();
        joinQueue.add(watcher);
        requestRound();
    }

    private void resume(Watcher watcher, CatchUp catchUp, Round now) {
        WatchToken since = watcher.position();
        if (since != null && catchUp.isAhead(since, watcher.group, now) && loop.nanos() < watcher.replicationDeadline) {
            loop.after(REPLICATION_RETRY, () -> join(watcher));
            return;
        }
        watcher.joined();
        WatcherGroup group = watcher.group;
        Optional<Frames<WatchFilter.Change>> missed =
                since == null ? Optional.empty() : catchUp.since(since, watcher, now);
        if (missed.isEmpty()) {
            group.dropSnapshotAt(since);
            WatcherGroup.Snapshot snapshot = group.snapshot(now, loop.nanos(), new WatchJson(json));
            watcher.moveTo(null);
            if (snapshot.round() != now.number()) {
                watcher.missRound();
            }
            writer.send(watcher, snapshot.frames(), snapshot.token());
        } else if (missed.get().areEmpty() && watcher.request.isPoll()) {
            // The poll waits for the next change.
            watcher.moveTo(group.token(now));
        } else {
            writer.send(watcher, missed.get(), group.token(now));
        }
    }

    private void tick() {
        if (admission.isClosed()) {
            return;
        }
        loop.after(KeepAlive.TICK, this::tick);
        if (admission.count() == 0 && !source.isLogging()) {
            lastRound.set(null);
            return;
        }
        watchers.groups().forEach(group -> group.dropOldSnapshot(loop.nanos()));
        watchers.relays().forEach(this::serveRelay);
        // Positions advance without visible changes, too. A round puts them into the tokens.
        requestRound();
        writer.disconnectLagging(longestLag);
        keepAlive.tick(lastRound.get(), standing, loop.nanos());
    }

    private void timeOut(Watcher watcher) {
        if (watcher.isGone() || watcher.isWriting()) {
            return;
        }
        Round current = watcher.isCurrent() ? lastRound.get() : null;
        WatchToken token = current == null ? watcher.position() : watcher.group.token(current);
        if (token == null) {
            watchers.disconnect(watcher);
            return;
        }
        watcher.joined();
        writer.send(watcher, Frames.of(watcher.group.noChanges(token, current)), token);
    }

    @Override
    public Progress deliver(Namespace namespace, Set<String> applications, Duration within) {
        Progress result = new Progress(watchers());
        long until = loop.nanos() + within.toNanos();
        loop.execute(() -> {
            if (source.mayBeRead()) {
                sendRound();
            }
            Set<Watcher> open = watchers.all();
            open.removeIf(watcher -> !source.reader()
                    .origins(watcher.request.filter().namespace())
                    .contains(namespace));
            new DeliveryCheck(open, writer, loop, until, result).start();
        });
        return result;
    }

    private void end(Watcher watcher) {
        if (watcher.request.isPoll()) {
            timeOut(watcher);
        } else if (watcher.isWithinFrame()) {
            watcher.connection.abort();
        } else {
            if (!watcher.isWriting() && writer.canWrite(watcher)) {
                watcher.connection.write(
                        watcher.request.isAllowed().getAsBoolean() ? WatchFormat.BYE : WatchFormat.NO_ACCESS);
            }
            watcher.connection.finish();
        }
        watchers.remove(watcher);
    }

    /** Ends the responses of the present watchers with a notice, so that they move to another node. */
    public void dismiss() {
        loop.execute(() -> watchers.all().forEach(this::end));
    }

    /** Ends the responses of all watchers with a notice, and admits no more. */
    public CompletableFuture<Void> end() {
        admission.close();
        CompletableFuture<Void> ended = new CompletableFuture<>();
        loop.execute(() -> {
            watchers.all().forEach(this::end);
            ended.complete(null);
        });
        return ended;
    }
}
