package io.rollcall.server.liveness.crashes;

import io.rollcall.client.loop.Loop;
import io.rollcall.server.platform.network.AllowList;
import io.rollcall.server.platform.network.PortConnector;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Starts connects by their priority, within {@code health.allow} and the limits. Confined to the detector's loop. */
final class ConnectQueue {
    /** The urgent connects come first, and the others leave sockets free for them. */
    enum Priority {
        DOUBT(400, 512),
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

    private final Loop loop;
    private final PortConnector connector;
    private final AllowList allowed;
    private final Map<Priority, Map<Object, Runnable>> waiting = new EnumMap<>(Priority.class);
    private final Map<PortConnector.Result, Long> results = new ConcurrentHashMap<>();
    private int open;

    ConnectQueue(Loop loop, PortConnector connector, AllowList allowed) {
        this.loop = loop;
        this.connector = connector;
        this.allowed = allowed;
    }

    /** Runs {@code turn} when it may call {@link #connect} once. An owner that already waits keeps its place. */
    void add(Object owner, Priority priority, Runnable turn) {
        Map<Object, Runnable> queue = waiting.computeIfAbsent(priority, first -> new LinkedHashMap<>());
        if (!queue.containsKey(owner)) {
            remove(owner);
            queue.put(owner, turn);
        }
    }

    void remove(Object owner) {
        for (Map<Object, Runnable> queue : waiting.values()) {
            queue.remove(owner);
        }
    }

    /** Gives out the turns of one round, and returns whether some still wait. */
    boolean runRound() {
        int turns = 0;
        for (var each : waiting.entrySet()) {
            Priority priority = each.getKey();
            Iterator<Runnable> queue = each.getValue().values().iterator();
            for (; queue.hasNext() && turns < priority.mostPerRound && open < priority.mostOpen; turns++) {
                Runnable turn = queue.next();
                queue.remove();
                turn.run();
            }
        }
        waiting.values().removeIf(Map::isEmpty);
        return !waiting.isEmpty();
    }

    /** Starts a connect, or returns false if {@code health.allow} forbids it. */
    boolean connect(InstancePort target, InetAddress registrar, Consumer<PortConnector.Result> whenDone) {
        if (allowed.refusal(target.address(), target.port(), registrar).isPresent()) {
            return false;
        }
        long startedAt = loop.nanos();
        open++;
        connector.connect(new InetSocketAddress(target.address(), target.port()), seen -> {
            open--;
            boolean counts = seen == PortConnector.Result.ACCEPTED || loop.nanos() - startedAt <= LATEST_FAILURE_NANOS;
            PortConnector.Result result = counts ? seen : PortConnector.Result.LOCAL_FAILURE;
            results.merge(result, 1L, Long::sum);
            whenDone.accept(result);
        });
        return true;
    }

    /** Any thread may call this. */
    long count(PortConnector.Result result) {
        return results.getOrDefault(result, 0L);
    }
}
