package io.rollcall.server.remotes;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.internal.InstanceUpdate;
import io.rollcall.server.cluster.RemoteReport;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.compose.PodTrust;
import io.rollcall.server.registry.compose.RemoteNamespace;
import io.rollcall.server.registry.restart.CopyKeeper;
import io.rollcall.server.remotes.kubernetes.KilledPods;
import io.rollcall.server.remotes.kubernetes.UnreadPods;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One remote at this node. Its copy comes from the remote, else from a peer, else from the file of the last run. This class
 * decides the rank and the end of the copy, and how long a starting node waits for it. Any thread may call; the state belongs
 * to the remote's loop.
 */
final class Mirror {
    private static final Logger log = LoggerFactory.getLogger(Mirror.class);

    /** The longest time for which a starting node answers no read because of a fallback. */
    static final Duration START_WAIT = Duration.ofSeconds(5);

    /** Once a poll is this late, the pods overrule no registration, because their addresses may be reused. */
    private static final Duration SLOW_READING = Duration.ofSeconds(30);

    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration START_TICK = Duration.ofMillis(100);

    private final NodeContext node;
    private final Remote remote;
    private final RemoteNamespace namespace;
    private final Loop loop;
    private final Copy copy;
    private final UnreadPods unread;
    private final RemoteLink link;
    private final PeerCopies peers;
    private final Duration poll;
    private final Duration keep;
    private final Duration grace;
    private final boolean isFallback;

    /** Null if the remote is no fallback, or the node keeps no last list. */
    private volatile @Nullable CopyKeeper file;

    private volatile boolean isAwaited;

    /** Whether the first request is still open, and no other source has given a copy. */
    private volatile boolean isUnknown;

    private volatile boolean isClosed;
    private long startNanos;

    Mirror(NodeContext node, RemoteAccess access, RemoteLink.Limits limits) {
        this.node = node;
        remote = access.remote();
        namespace = remote.kubernetes()
                .map(source -> node.core().views().kubernetes(remote.name(), source.isShared()))
                .orElseGet(() -> node.core().views().remote(remote.name()));
        loop = node.environment().loop("remote-" + remote.name());
        copy = new Copy(
                loop,
                limits.heapBytes(),
                () -> node.core()
                        .views()
                        .needs(remote.name(), node.outages().verdicts().absent()),
                updates -> updates.forEach(this::show),
                this::drop);
        unread = new UnreadPods(namespace, node.environment().wall(), limits.keep(), copy::age);
        link = new RemoteLink(access, limits, node.environment(), loop, copy, namespace, unread);
        peers = new PeerCopies(node, namespace, link, copy, loop, limits.keep());
        poll = limits.poll();
        keep = limits.keep();
        grace = node.config().get(Keys.RESTART_GRACE);
        isFallback = node.config().get(Keys.FALLBACK).lends(remote.name());
        isAwaited = isFallback && !grace.isZero();
        isUnknown = isAwaited;
        node.budget().report(Share.COPIES, copy::bytes);
        node.grace().doubtWhile(() -> isUnknown);
    }

    private void show(InstanceUpdate update) {
        try {
            if (update instanceof InstanceUpdate.Shown shown) {
                namespace.put(namespace.hasPods() ? withTimes(shown.instance()) : shown.instance());
            } else if (unread.hasExpired(update.key())) {
                namespace.drop(update.key());
            } else {
                namespace.remove(update.key());
            }
            unread.track(update);
        } catch (InvalidInstanceException unusable) {
            log.warn("instance {} of a remote is left out: {}", update.key(), unusable.getMessage());
        }
    }

    private void drop(InstanceKey key) {
        namespace.drop(key);
        unread.track(new InstanceUpdate.Gone(key));
    }

    private RegisteredInstance withTimes(RegisteredInstance pod) {
        return PodTimes.added(
                pod,
                namespace.find(pod.key()),
                copy.age().isPresent(),
                node.environment().wall().millis());
    }

    /** Returns at once. */
    void start() {
        if (isFallback && node.config().get(Keys.REMEMBER)) {
            file = new CopyKeeper(
                    node.config(),
                    node.environment(),
                    node.unsavedFiles(),
                    namespace,
                    remote.sourceHash(),
                    keep,
                    copy::age);
        }
        loop.execute(() -> {
            startNanos = loop.nanos();
            Optional.ofNullable(file).ifPresent(this::restore);
            link.start(new KilledPods(
                    unread, pod -> node.core().pods().isRegistered(remote.name(), pod), node.environment()::nanos));
            tick();
        });
    }

    private void restore(CopyKeeper kept) {
        namespace.setStale(true);
        updatePodTrust();
        AtomicReference<Duration> restoredAge = new AtomicReference<>();
        kept.restore((instance, age) -> {
            copy.apply(List.of(instance), List.of());
            restoredAge.set(age);
        });
        // Only now, because a pod that is added to a confirmed copy counts as new.
        Optional.ofNullable(restoredAge.get()).ifPresent(age -> copy.confirm(startNanos - age.toNanos()));
        kept.start(node.reader().changes());
    }

    private void tick() {
        if (isClosed) {
            return;
        }
        loop.after(isAwaited ? START_TICK : TICK, this::tick);
        link.tick();
        peers.tick();
        Duration running = Duration.ofNanos(loop.nanos() - startNanos);
        // The first pages of a peer that has then failed have no age.
        Duration age = copy.age().orElse(copy.shown() > 0 && !peers.isCurrent() ? running : Duration.ZERO);
        if (!link.isReading() && age.compareTo(keep) > 0) {
            log.warn(
                    "remote {} has not been read for remotes-keep, so its {} instances are no longer listed",
                    remote.name(),
                    copy.shown());
            link.forget();
        }
        namespace.setStale(copy.shown() > 0 && !link.isCurrent() && !peers.isCurrent());
        updatePodTrust();
        isUnknown = isFallback && link.isNew() && copy.age().isEmpty() && running.compareTo(grace) < 0;
        boolean hasTriedRemote = !link.isNew() || running.compareTo(START_WAIT) >= 0;
        if (link.isReading() || peers.hasTaken() || (peers.hasAsked() && hasTriedRemote)) {
            isAwaited = false;
        }
    }

    /** A copy can be current without being fresh: it may be restored and not yet replaced, or wait for a slow reading. */
    private void updatePodTrust() {
        if (remote.kind() == Remote.Kind.KUBERNETES) {
            boolean isFresh = (link.readNanos() != null || peers.hasTaken())
                    && copy.age()
                            .filter(age -> age.compareTo(poll.plus(SLOW_READING)) <= 0)
                            .isPresent();
            namespace.setPodTrust(new PodTrust(isFresh, unread.applicationsOlderThan(poll.plus(RemoteLink.PATIENCE))));
        }
    }

    /** Whether this starting node would still deny applications that it is about to borrow. */
    boolean isAwaited() {
        return isAwaited;
    }

    Optional<CopyAnswer> answer(CopyQuestion asked) {
        return peers.answer(asked);
    }

    RemoteReport report() {
        return link.report();
    }

    void close() {
        isClosed = true;
        link.close();
        Optional.ofNullable(file).ifPresent(CopyKeeper::close);
    }
}
