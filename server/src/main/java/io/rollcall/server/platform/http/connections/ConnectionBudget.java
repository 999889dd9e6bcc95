package io.rollcall.server.platform.http.connections;

import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.glassfish.grizzly.CloseListener;
import org.glassfish.grizzly.CloseType;
import org.glassfish.grizzly.Closeable;
import org.glassfish.grizzly.IOEvent;
import org.glassfish.grizzly.filterchain.BaseFilter;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.filterchain.NextAction;
import org.glassfish.grizzly.nio.NIOConnection;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts connections and their unread data in the {@link HeapBudget}. It accepts each new connection, because that may
 * bring a health probe or a renewal, and makes room by closing those that were quiet the longest. Their clients connect
 * again for the next request. Thread-safe.
 */
final class ConnectionBudget extends BaseFilter {
    private static final Logger log = LoggerFactory.getLogger(ConnectionBudget.class);

    /** An idle connection without TLS, as measured, with room for the head of an ordinary request. */
    static final int SOCKET_BYTES = 5_120;

    /** Part of the whole budget that anonymous connections, and those that logged in, may each use in any case. */
    private static final int RESERVE_PERCENT = 2;

    /** Maximum part of the whole budget for anonymous connections. They must not take the room of instances. */
    private static final int ANONYMOUS_PERCENT = 10;

    /** Maximum part of the connections' capacity for watchers. */
    private static final int WATCHER_PERCENT = 75;

    enum Rank {
        /** Closed first. It never causes a connection of another rank to be closed. */
        ANONYMOUS,
        LOGGED_IN,
        /** Never closed for room, because it would return at once. New watchers are refused instead. */
        WATCHER
    }

    private static final class Group {
        final Set<ConnectionMemory> members = new LinkedHashSet<>();
        long bytes;

        /** Finds a member that has been quiet for long, by the clock algorithm: reads then need no lock. */
        ConnectionMemory quietest() {
            ConnectionMemory first = members.iterator().next();
            for (int left = members.size(); left > 0 && first.isActive; left--) {
                first.isActive = false;
                members.remove(first);
                members.add(first);
                first = members.iterator().next();
            }
            return first;
        }
    }

    final UnreadData answers;
    final UnreadData frames;
    private final HeapBudget budget;

    /** Guarded by this. */
    private final Map<Rank, Group> groups = new EnumMap<>(Rank.class);

    /** The anonymous connections whose handshake has not begun, the oldest first. Guarded by this. */
    private final Set<ConnectionMemory> queued = new LinkedHashSet<>();

    ConnectionBudget(HeapBudget budget, LongSupplier nanos) {
        this.budget = budget;
        this.answers = new UnreadData(budget, Share.UNREAD_ANSWERS, nanos, ConnectionBudget::disconnect);
        this.frames = new UnreadData(budget, Share.UNREAD_FRAMES, nanos, ConnectionBudget::disconnect);
        for (Rank rank : Rank.values()) {
            groups.put(rank, new Group());
        }
    }

    /** Closes a connection on its own thread. Its close listeners must not run under the caller's locks. */
    private static void disconnect(NIOConnection connection) {
        // A graceful close would wait until the client has read everything.
        connection.executeInEventThread(IOEvent.NONE, connection::terminateSilently);
    }

    @Override
    public NextAction handleAccept(FilterChainContext context) {
        NIOConnection connection = (NIOConnection) context.getConnection();
        ConnectionMemory memory = new ConnectionMemory(connection, this);
        synchronized (this) {
            group(memory.rank).members.add(memory);
        }
        CloseListener<Closeable, CloseType> leave = (closed, type) -> {
            remove(memory);
            answers.forget(connection);
            frames.forget(connection);
        };
        connection.addCloseListener(leave);
        memory.hold(ConnectionMemory.Use.SOCKET, SOCKET_BYTES);
        return context.getInvokeAction();
    }

    @Override
    public NextAction handleRead(FilterChainContext context) {
        ConnectionMemory memory = ConnectionMemory.of(context.getConnection());
        if (memory == null) {
            // A limit has refused the connection.
            return context.getStopAction();
        }
        memory.isActive = true;
        return context.getInvokeAction();
    }

    @Override
    public NextAction handleWrite(FilterChainContext context) {
        QueuedWrite.observe(ConnectionMemory.of(context.getConnection()), context);
        return context.getInvokeAction();
    }

    synchronized void grow(ConnectionMemory memory, int more) {
        Group group = group(memory.rank);
        if (group.members.contains(memory)) {
            memory.bytes += more;
            group.bytes += more;
            budget.take(Share.CONNECTIONS, more);
            if (more > 0) {
                makeRoom();
            }
        }
    }

    synchronized void move(ConnectionMemory memory, Rank rank) {
        Group from = group(memory.rank);
        if (from.members.remove(memory)) {
            from.bytes -= memory.bytes;
            memory.rank = rank;
            group(rank).members.add(memory);
            group(rank).bytes += memory.bytes;
        }
    }

    synchronized Optional<String> admitWatcher(ConnectionMemory memory) {
        if (group(Rank.WATCHER).bytes + memory.bytes > budget.capacity(Share.CONNECTIONS) / 100 * WATCHER_PERCENT) {
            return Optional.of(budget.refuse(Share.CONNECTIONS));
        }
        move(memory, Rank.WATCHER);
        return Optional.empty();
    }

    synchronized void setQueued(ConnectionMemory memory, boolean isQueued) {
        if (isQueued && group(Rank.ANONYMOUS).members.contains(memory)) {
            queued.add(memory);
        } else {
            queued.remove(memory);
        }
    }

    /** A long handshake queue gives way first. A short one must not, or idle connections would keep all new ones out. */
    private ConnectionMemory nextToClose(Rank rank) {
        boolean isQueueLong = rank == Rank.ANONYMOUS
                && queued.size() > 1 + group(rank).members.size() / 4;
        return isQueueLong ? queued.iterator().next() : group(rank).quietest();
    }

    private synchronized void remove(ConnectionMemory memory) {
        queued.remove(memory);
        Group group = group(memory.rank);
        if (group.members.remove(memory)) {
            group.bytes -= memory.bytes;
            budget.giveBack(Share.CONNECTIONS, memory.bytes);
        }
    }

    private void makeRoom() {
        for (Rank rank = rankToClose(); rank != null; rank = rankToClose()) {
            ConnectionMemory closed = nextToClose(rank);
            String full = budget.refuse(Share.CONNECTIONS);
            if (rank == Rank.ANONYMOUS && budget.room(Share.CONNECTIONS) >= 0) {
                log.warn(
                        "closed a quiet connection that never logged in: such connections may use {} % of the heap"
                                + " budget, which follows from -Xmx",
                        ANONYMOUS_PERCENT);
            } else {
                log.warn("closed a quiet connection: {}", full);
            }
            remove(closed);
            disconnect(closed.connection);
        }
    }

    private @Nullable Rank rankToClose() {
        long percent = budget.limitBytes() / 100;
        long anonymous = group(Rank.ANONYMOUS).bytes;
        long loggedIn = group(Rank.LOGGED_IN).bytes;
        if (Math.max(anonymous, loggedIn) <= RESERVE_PERCENT * percent) {
            return null;
        }
        long room = budget.room(Share.CONNECTIONS);
        if (anonymous > (room < 0 ? RESERVE_PERCENT : ANONYMOUS_PERCENT) * percent) {
            return Rank.ANONYMOUS;
        }
        return room + anonymous < 0 && loggedIn > RESERVE_PERCENT * percent ? Rank.LOGGED_IN : null;
    }

    private Group group(Rank rank) {
        return Objects.requireNonNull(groups.get(rank));
    }
}
