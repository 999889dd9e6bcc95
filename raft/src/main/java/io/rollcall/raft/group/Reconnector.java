package io.rollcall.raft.group;

import io.rollcall.client.loop.ThreadLoop;
import io.rollcall.raft.engine.Engine;
import io.rollcall.raft.engine.EngineClient;
import io.rollcall.raft.engine.GroupState;
import io.rollcall.raft.entry.BatchCodec;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Renews connections to members that do not answer. The engine retries a broken connection after a pause that grows to
 * two minutes, and takes a dead connection for a slow one. Closing a connection takes seconds if the other side is
 * silent, so each member has a thread for it. Guarded by itself.
 */
public final class Reconnector implements AutoCloseable {
    /** Minimum time between two new connections to the same member. */
    private static final Duration PAUSE = Duration.ofMillis(300);

    /** Longer than the engine's own request timeout. */
    private static final Duration SILENCE = Duration.ofSeconds(4);

    /** After this number of checks in a row without a leader, the vote requests may be stuck in dead connections. */
    private static final int CHECKS_WITHOUT_LEADER = 2;

    private final Map<String, Connection> connections = new LinkedHashMap<>();
    /** Members of an older release that lack a part of this leader's log. Used only by the thread that calls {@link #check}. */
    private final Map<RaftPeerId, Progress> progress = new HashMap<>();

    private int checksWithoutLeader;
    private boolean closed;

    /** Index of a member's last log entry, and when it was first seen with that entry as its last. */
    private record Progress(long index, long atNanos) {}

    /** One kind of connection to one member, with the thread that renews it. */
    private static final class Connection {
        private final ThreadLoop loop;
        private long renewedAt;
        private boolean busy;

        Connection(String name) {
            loop = new ThreadLoop(name);
            renewedAt = loop.nanos() - SILENCE.toNanos();
        }
    }

    /** Renews the connection for writes after an error or a missing answer. Any thread may call. */
    public void renewForWrites(Engine running, RaftPeerId to) {
        renew("raft-writes-" + to, PAUSE, () -> running.rpc().reconnect(to));
    }

    /** Checks the connections for votes and log entries. Called once a second by one thread; never blocks. */
    void check(Engine running, long nowNanos) {
        GroupState group = running.group();
        checksWithoutLeader = group.isOpen() && group.leaderId().isEmpty() ? checksWithoutLeader + 1 : 0;
        var silent = group.silentFor(SILENCE);
        if (group.leaderId().isPresent()) {
            silent.forEach(one -> renewForLog(running, one));
        } else if (checksWithoutLeader >= CHECKS_WITHOUT_LEADER) {
            // Closing a connection that works would lose the votes and questions that are on their way.
            silent.stream()
                    .filter(one ->
                            running.members().isLate(one) || running.rpc().isOlder(one))
                    .forEach(one -> renewForLog(running, one));
        }
        Map<RaftPeerId, Long> lagging = group.lagging();
        lagging.keySet().removeIf(one -> silent.contains(one) || !running.rpc().isOlder(one));
        for (RaftPeerId stuck : stuck(lagging, nowNanos)) {
            renewForLog(running, stuck);
            // The member may have all entries while its answer was lost. Heartbeats do not ask for it, but the next
            // entry does.
            EngineClient client = running.client();
            CompletableFuture<?> unused = client.write(client.self(), client.nextCall(), BatchCodec.barrier());
        }
    }

    private void renewForLog(Engine running, RaftPeerId to) {
        renew("raft-log-" + to, SILENCE.dividedBy(2), () -> running.rpc().reconnect(to));
    }

    /**
     * Members that answer but receive none of their missing entries. With gRPC, heartbeats use separate connections, and
     * a firewall may drop only the connection for entries.
     */
    private List<RaftPeerId> stuck(Map<RaftPeerId, Long> lagging, long nowNanos) {
        progress.keySet().retainAll(lagging.keySet());
        lagging.forEach((id, index) ->
                progress.merge(id, new Progress(index, nowNanos), (seen, now) -> seen.index == now.index ? seen : now));
        List<RaftPeerId> still = progress.entrySet().stream()
                .filter(one -> nowNanos - one.getValue().atNanos >= SILENCE.toNanos())
                .map(Map.Entry::getKey)
                .toList();
        // Restarts the time, so that the new connection can catch up.
        progress.keySet().removeAll(still);
        return still;
    }

    private synchronized void renew(String name, Duration pause, Runnable task) {
        if (closed) {
            return;
        }
        Connection connection = connections.computeIfAbsent(name, Connection::new);
        long now = connection.loop.nanos();
        if (connection.busy || now - connection.renewedAt < pause.toNanos()) {
            return;
        }
        connection.busy = true;
        connection.renewedAt = now;
        connection.loop.execute(() -> {
            try {
                task.run();
            } finally {
                synchronized (this) {
                    connection.busy = false;
                }
            }
        });
    }

    @Override
    public synchronized void close() {
        closed = true;
        connections.values().forEach(connection -> connection.loop.close());
    }
}
