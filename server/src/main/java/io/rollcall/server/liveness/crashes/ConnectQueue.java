package io.rollcall.server.liveness.crashes;

import io.rollcall.replication.replica.Replica;
import io.rollcall.server.platform.network.AllowList;
import io.rollcall.server.platform.network.PortConnector;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Starts connects by their priority, within {@code health.allow} and the limits. Confined to the detector's loop. */
final class ConnectQueue {
    /** The urgent connects come first, and the others leave sockets free for them. */
    enum Priority {
        DOUBT(400, 1_024),

        /** The probes of instances that seem well. Beyond 200 a second, their interval grows. */
        REGULAR(40, 256),
        FIRST(100, 192),
        RETRY(20, 64);

        /** Both limits count the connects of all priorities. */
        private final int mostPerRound;

        private final int mostOpen;

        Priority(int mostPerRound, int mostOpen) {
            this.mostPerRound = mostPerRound;
            this.mostOpen = mostOpen;
        }
    }

    /** If a failure arrives later than this, the node was paused or overloaded. */
    private static final long LATEST_FAILURE_NANOS =
            PortConnector.TIMEOUT.plusSeconds(1).toNanos();

    final Witnesses witnesses;

    private final LongSupplier clock;
    private final PortConnector connector;
    private final AllowList allowed;
    private final Map<Priority, Map<Object, Turn>> waiting = new EnumMap<>(Priority.class);
    private final Map<PortConnector.Result, Long> results = new ConcurrentHashMap<>();
    private boolean needsWitness;
    private int open;
    private volatile long delaySeconds;

    private record Turn(Runnable action, long queuedAt) {}

    ConnectQueue(PortConnector connector, AllowList allowed, ClientRequests requests, Replica replica) {
        this.witnesses = new Witnesses(requests, replica);
        this.clock = requests::now;
        this.connector = connector;
        this.allowed = allowed;
    }

    /** Runs {@code turn} when it may call {@link #connect} once. An owner that already waits keeps its place. */
    void add(Object owner, Priority priority, Runnable turn) {
        Map<Object, Turn> queue = waiting.computeIfAbsent(priority, first -> new LinkedHashMap<>());
        if (!queue.containsKey(owner)) {
            remove(owner);
            queue.put(owner, new Turn(turn, clock.getAsLong()));
        }
    }

    void remove(Object owner) {
        for (Map<Object, Turn> queue : waiting.values()) {
            queue.remove(owner);
        }
    }

    /** Gives out the turns of one round, and returns whether some still wait. */
    boolean runRound() {
        int turns = 0;
        for (var each : waiting.entrySet()) {
            Priority priority = each.getKey();
            Iterator<Turn> queue = each.getValue().values().iterator();
            for (; queue.hasNext() && turns < priority.mostPerRound && open < priority.mostOpen; turns++) {
                Turn turn = queue.next();
                queue.remove();
                turn.action.run();
            }
        }
        if (needsWitness) {
            needsWitness = false;
            witnesses.ask(this);
        }
        waiting.values().removeIf(Map::isEmpty);
        delaySeconds = Math.max(waitedNanos(Priority.DOUBT), waitedNanos(Priority.REGULAR)) / Evidence.SECOND;
        return !waiting.isEmpty();
    }

    private long waitedNanos(Priority priority) {
        Map<Object, Turn> queue = waiting.get(priority);
        return queue == null ? 0 : clock.getAsLong() - queue.values().iterator().next().queuedAt;
    }

    /** For how long the oldest probe has waited for the budget. Any thread may call this. */
    long delaySeconds() {
        return delaySeconds;
    }

    /** Whether a request from {@code source} came from the host of a port, and not through a proxy or NAT. */
    boolean isDirect(InstancePort port, @Nullable InetAddress source) {
        return port.isAt(source) || (source != null && isOwn(port, source));
    }

    /** A client on this machine calls localhost, but Spring registers the address of an interface. */
    private boolean isOwn(InstancePort port, InetAddress source) {
        return source.isLoopbackAddress() && connector.isOwn(port.address());
    }

    /** Like the other method, but doubles the connect and asks witnesses as the attempt says. */
    boolean connect(
            InstancePort target,
            InetAddress registrar,
            Evidence.Attempt attempt,
            Consumer<PortConnector.Result> whenDone) {
        needsWitness |= attempt.needsWitness();
        if (!attempt.isDoubled()) {
            return connect(target, registrar, whenDone);
        }
        AtomicInteger left = new AtomicInteger(2);
        Consumer<PortConnector.Result> better = result -> {
            if (result == PortConnector.Result.ACCEPTED ? left.getAndSet(0) > 0 : left.decrementAndGet() == 0) {
                whenDone.accept(result);
            }
        };
        connect(target, registrar, better);
        return connect(target, registrar, better);
    }

    /** Starts a connect, or returns false if {@code health.allow} forbids it. */
    boolean connect(InstancePort target, InetAddress registrar, Consumer<PortConnector.Result> whenDone) {
        // The second check is that of the same port on loopback.
        if (allowed.refusal(target.address(), target.port(), registrar).isPresent()
                && !(isOwn(target, registrar)
                        && allowed.refusal(registrar, target.port(), registrar).isEmpty())) {
            return false;
        }
        long startedAt = clock.getAsLong();
        open++;
        connector.connect(new InetSocketAddress(target.address(), target.port()), seen -> {
            open--;
            boolean counts =
                    seen == PortConnector.Result.ACCEPTED || clock.getAsLong() - startedAt <= LATEST_FAILURE_NANOS;
            PortConnector.Result result = counts ? seen : PortConnector.Result.LOCAL_FAILURE;
            results.merge(result, 1L, Long::sum);
            if (result == PortConnector.Result.ACCEPTED) {
                witnesses.accepted(startedAt);
            }
            whenDone.accept(result);
        });
        return true;
    }

    /** Any thread may call this. */
    long count(PortConnector.Result result) {
        return results.getOrDefault(result, 0L);
    }
}
