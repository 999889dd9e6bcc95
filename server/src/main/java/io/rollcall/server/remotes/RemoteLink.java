package io.rollcall.server.remotes;

import io.rollcall.client.ClientSettings;
import io.rollcall.client.Directory;
import io.rollcall.client.Freshness;
import io.rollcall.client.RegistryChange;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.ServerAddress;
import io.rollcall.client.internal.settings.Distrust;
import io.rollcall.client.internal.settings.LoginFiles;
import io.rollcall.client.internal.settings.LookUpScope;
import io.rollcall.client.internal.settings.LookUpSettings;
import io.rollcall.client.internal.transport.ClientEnvironment;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryTransport;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.server.cluster.RemoteReport;
import io.rollcall.server.cluster.RemoteReport.State;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.registry.compose.RemoteNamespace;
import io.rollcall.server.remotes.kubernetes.KubernetesPolls;
import io.rollcall.server.remotes.kubernetes.UnreadPods;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Flow;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the copy of one remote current with a Java client, which watches or polls, and chooses among the servers. To free
 * the heap of that client, the link replaces it. Confined to a loop of its own, except for {@link #report} and {@link #close}.
 */
final class RemoteLink implements ObservedTransport.Observer {
    private static final Logger log = LoggerFactory.getLogger(RemoteLink.class);

    private static final Duration TICK = Duration.ofSeconds(1);

    /** A copy keeps its rank for this long after a failure, so that one failed poll causes no switch. */
    static final Duration PATIENCE = Duration.ofSeconds(10);

    /** Pause after a copy did not fit, because each try reads the whole remote. */
    static final Duration ROOM_RETRY = Duration.ofSeconds(30);

    /** A list takes several times its bytes once it is parsed, so a longer one could not be kept anyway. */
    private static final int HEAP_PER_LIST_BYTE = 3;

    /** {@link Copy} has its own rule, which leaves out what the remote has borrowed. */
    private static final Distrust NO_DISTRUST = new Distrust(Duration.ZERO, TICK, 0);

    private final RemoteAccess access;
    private final Limits limits;
    private final Environment environment;
    private final Loop loop;
    private final Copy copy;

    private final RemoteNamespace namespace;
    private final UnreadPods unread;
    private final RemoteFailures failures;

    private volatile @Nullable ObservedTransport transport;

    /** Null before the start, and while the heap has no room. */
    private volatile @Nullable RegistryClient client;

    /** When an earlier client last read the remote. */
    private volatile @Nullable Long readBeforeNanos;

    private volatile @Nullable String noRoom;
    private volatile String note = "";
    private volatile boolean closed;

    private @Nullable Follower follower;
    private boolean isFailureLogged;

    /**
     * @param keep how long the copy of an unreadable remote stays
     * @param heapBytes what the copy may take now
     */
    record Limits(Duration poll, Duration keep, LongSupplier heapBytes) {}

    RemoteLink(
            RemoteAccess access,
            Limits limits,
            Environment environment,
            Loop loop,
            Copy copy,
            RemoteNamespace namespace,
            UnreadPods unread) {
        this.unread = unread;
        this.namespace = namespace;
        this.access = access;
        this.limits = limits;
        this.environment = environment;
        this.loop = loop;
        this.copy = copy;
        this.failures = new RemoteFailures(loop, this::readNanos);
    }

    void start(KubernetesPolls.Receiver pods) {
        RegistryTransport http =
                access.transport(environment, loop, maxListBytes(), text -> note = text, pods, failures::noteCause);
        transport = new ObservedTransport(environment.remoteTransport(http), loop, this);
        connect();
    }

    private long maxListBytes() {
        return Math.max(1_024, limits.heapBytes.getAsLong() / HEAP_PER_LIST_BYTE);
    }

    private void connect() {
        ObservedTransport way = transport;
        if (closed || way == null) {
            return;
        }
        var lookUp = new LookUpSettings(
                true, limits.poll, false, true, NO_DISTRUST, null, maxListBytes(), LookUpScope.EVERYTHING);
        RegistryClient started = RegistryClient.start(
                new ClientSettings(access.servers(), "", null, lookUp, RemoteAccess.CALLS, "", LoginFiles.NONE, null),
                new ClientEnvironment(
                        loop,
                        environment.wall(),
                        environment.random(),
                        environment::random,
                        way,
                        loop::execute,
                        loop::execute,
                        () -> {}));
        client = started;
        follower = new Follower(started);
        started.changes().subscribe(follower);
    }

    /** Passes on all changes between two directories at once, so that readers see no state that the remote never had. */
    private final class Follower implements Flow.Subscriber<RegistryChange> {
        private final RegistryClient source;
        private final Directory empty;
        private Directory applied;

        /** Whether the copy has other content than {@link #applied}. */
        private boolean differs = true;

        Follower(RegistryClient source) {
            this.source = source;
            this.empty = source.directory();
            this.applied = empty;
        }

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(RegistryChange any) {
            if (source == client && source.directory() != applied) {
                apply();
            }
        }

        void apply() {
            Directory now = source.directory();
            Map<Boolean, List<RegisteredInstance>> byRemoval = now.changesSince(differs ? empty : applied).stream()
                    .collect(Collectors.partitioningBy(
                            change -> change.action() == ActionType.DELETED,
                            Collectors.mapping(RegistryChange::instance, Collectors.toList())));
            // UP comes first, so that an instance that takes over from another leaves no gap.
            List<RegisteredInstance> listed = byRemoval.getOrDefault(false, List.of()).stream()
                    .sorted(Comparator.comparing(each -> each.instance().status() != InstanceStatus.UP))
                    .toList();
            boolean fits = differs
                    ? copy.replaceAll(listed)
                    : copy.apply(
                            listed,
                            byRemoval.getOrDefault(true, List.of()).stream()
                                    .map(RegisteredInstance::key)
                                    .toList());
            applied = now;
            differs = false;
            Optional.ofNullable(readNanos()).ifPresent(copy::confirm);
            if (fits) {
                noRoom = null;
            } else {
                giveWay();
            }
        }

        /** The client reports no reading that has changed nothing. */
        void confirm() {
            if (differs || source.directory() != applied) {
                apply();
            } else {
                Optional.ofNullable(readNanos()).ifPresent(copy::confirm);
            }
        }

        @Override
        public void onError(Throwable failure) {
            log.error("remote {} is no longer followed", access.remote().name(), failure);
        }

        @Override
        public void onComplete() {}
    }

    @Override
    public void failed(ServerAddress server, RegistryReply reply) {
        failures.add(server, access.explain(server, reply));
    }

    @Override
    public void listed(List<RegisteredInstance> all) {
        // Kubernetes forgets nothing in a restart, and gives the addresses of removed pods to other pods.
        if (failures.hasFailedSinceRead() && access.remote().kind() != Remote.Kind.KUBERNETES) {
            copy.retainIfRestarted(all);
        }
    }

    @Override
    public void unconfirmed(Set<String> applications) {
        namespace.setUnconfirmed(applications);
    }

    /** Must run at least once a second. */
    void tick() {
        if (follower != null && isReading() && !isUnreadable(follower.source)) {
            follower.confirm();
        }
        if (!copy.apply(List.of(), List.of()) && client != null) {
            giveWay();
        }
        failures.clearIfRead();
        logChange(report());
    }

    /** Lets the next reading replace the whole copy, which has got instances from elsewhere. */
    void copyChanged() {
        if (follower != null) {
            follower.differs = true;
        }
    }

    /** Drops the copy, and all that the client has of it. */
    void forget() {
        copy.clear();
        if (client != null) {
            disconnect();
            connect();
        }
    }

    /** Whether the last request has succeeded. */
    boolean isReading() {
        return readNanos() != null && !failures.hasFailedSinceRead();
    }

    /** Whether the first request has neither succeeded nor failed yet. */
    boolean isNew() {
        return readNanos() == null && !failures.hasFailedSinceRead();
    }

    /**
     * Whether the remote answers this node. One that has only outgrown the heap does, so its failovers go on.
     * Kubernetes is an exception, because pod addresses are soon outdated.
     */
    boolean isCurrent() {
        return failures.isTooLong()
                ? access.remote().kind() != Remote.Kind.KUBERNETES
                : readNanos() != null && !failures.isLost(access.servers().size());
    }

    private static boolean isUnreadable(RegistryClient current) {
        return current.freshness().stale() && !current.isWatching();
    }

    private void giveWay() {
        noRoom = "its instances need more than the " + (limits.heapBytes.getAsLong() >> 20)
                + " MiB that the heap budget has left for them" + RemoteAccess.MORE_HEAP;
        disconnect();
        loop.after(ROOM_RETRY, this::connect);
    }

    private void disconnect() {
        follower = null;
        readBeforeNanos = readNanos();
        RegistryClient old = client;
        client = null;
        if (old != null) {
            var _ = old.closeAsync();
        }
    }

    private void logChange(RemoteReport report) {
        if (report.failure() != null && !isFailureLogged) {
            log.warn("remote {} cannot be read: {}", report.name(), report.failure());
        } else if (report.failure() == null && isFailureLogged) {
            log.info("remote {} can be read again", report.name());
        }
        isFailureLogged = report.failure() != null;
    }

    /** When a server last answered this node with its list; null if none ever has. */
    @Nullable
    Long readNanos() {
        RegistryClient current = client;
        Freshness freshness = current == null ? null : current.freshness();
        if (freshness == null || freshness.source() == Freshness.Source.NONE) {
            return readBeforeNanos;
        }
        return loop.nanos() - freshness.age().toNanos();
    }

    RemoteReport report() {
        RegistryClient current = client;
        boolean isHidden = namespace.isOccupied();
        String failure = isHidden ? "a namespace with instances has its name; give the remote another one" : noRoom;
        String causes = failures.causes();
        State state;
        if (failure != null) {
            state = isHidden || copy.shown() == 0 ? State.MISSING : State.STALE;
        } else if (current != null && !isUnreadable(current)) {
            state = current.isWatching() ? State.WATCHED : State.POLLED;
            failure = unread.failure();
        } else if (current == null || causes.isEmpty()) {
            state = State.NEW;
        } else {
            failure = causes;
            state = copy.age().isEmpty() ? State.MISSING : State.STALE;
        }
        Long read = Stream.of(readNanos(), copy.confirmedNanos())
                .filter(Objects::nonNull)
                .max(Long::compare)
                .orElse(null);
        return new RemoteReport(
                access.remote().name().name(),
                access.remote().urls(),
                state.name(),
                isHidden ? 0 : copy.shown(),
                copy.retained(),
                read == null
                        ? null
                        : Math.max(
                                unread.ageMillis(),
                                Duration.ofNanos(loop.nanos() - read).toMillis()),
                failure,
                note.isEmpty() ? null : note,
                copy.bytes(),
                limits.heapBytes.getAsLong(),
                namespace.notes().stream()
                        .limit(RemoteReport.MOST_SERVICE_NOTES)
                        .map(each -> each.sentence(namespace.name()))
                        .toList());
    }

    void close() {
        closed = true;
        RegistryClient current = client;
        if (current != null) {
            var _ = current.closeAsync();
        }
        ObservedTransport way = transport;
        if (way != null) {
            way.close();
        }
    }
}
