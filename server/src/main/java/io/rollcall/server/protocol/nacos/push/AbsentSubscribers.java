package io.rollcall.server.protocol.nacos.push;

import io.rollcall.server.cluster.PeerAnswers;
import io.rollcall.server.cluster.PeerQuestion;
import io.rollcall.server.cluster.PeerQuestions;
import io.rollcall.server.cluster.TextCodec;
import io.rollcall.server.protocol.nacos.naming.ClientKind;
import io.rollcall.server.protocol.nacos.naming.ClientMemory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Tracks the Python subscribers that are between two connections, because a drain must wait for them. Thread-safe. Times
 * are counted in ticks of one second.
 *
 * <p>The old node knows the services of such a client, but not whether it still runs. The new node sees a connection
 * without requests, but not its services. No id links the two, so any such connection may belong to any client that has left.
 */
public final class AbsentSubscribers {
    private static final PeerQuestion<PeerQuestion.None, State> QUESTION =
            PeerQuestion.withoutParameters("nacos-reconnecting", TextCodec.ofNames(State.class));

    private static final long RETURN_TICKS = ClientKind.PYTHON.reconnectTime().toSeconds();

    /**
     * The time for a running client to connect again. Before 3.2, it waits for its next health check, usually up to 5 s.
     * The route of a drain waits 10 s by default, and must not fail because a client has exited.
     */
    private static final int CONNECT_TICKS = 9;

    /** A client repeats all its requests within this time after the first. */
    private static final int REPEAT_TICKS = 2;

    /** The period of the timer on which a reconnected client repeats its requests. */
    private static final int TIMER_TICKS = 30;

    /** What a node tells its peers. */
    private enum State {
        SETTLED,
        /** It has a connection whose client may still repeat its subscriptions. */
        RECONNECTING,
        /** It has just begun to serve lists, or serves none. It cannot report the subscribers that have left it. */
        STARTING
    }

    /**
     * When an application last lost a subscriber, and when it last lost one that lacks a change. Only the second delays a
     * drain. Otherwise short-lived callers would delay it without end.
     */
    private record Departures(long lastAt, long behindAt) {
        Departures with(Departures later) {
            return new Departures(later.lastAt, Math.max(behindAt, later.behindAt));
        }
    }

    /** A new connection, which may lack its subscriptions until the tick {@code until}. */
    private record Arrival(long at, long until) {
        /**
         * A new client sends its first request at once. A later request may be for a further service of a reconnected
         * client, so only the end of the timer's period proves that the client has repeated the others.
         */
        Arrival afterRequest(long now) {
            long repeatedAt = now - at <= REPEAT_TICKS ? now : Math.max(now, at + TIMER_TICKS);
            return new Arrival(at, Math.min(until, repeatedAt + REPEAT_TICKS));
        }
    }

    private final ClientMemory memory;
    private final BooleanSupplier mayBeRead;

    /** By the stored name of the application. Only {@link #concerns} reads it without the lock. */
    private final Map<String, Departures> departures = new ConcurrentHashMap<>();

    private final Map<Subscriber, Arrival> reconnecting = new HashMap<>();

    /** When a subscriber last left whose applications did not fit into the heap budget. */
    private long unrecordedAt = -RETURN_TICKS;

    private long ticks;
    private long unreadableAt;
    private boolean isAsking;

    // Both are true until the peers have answered.
    private boolean mayReconnectAtPeer = true;
    private boolean mayPeerHaveForgotten = true;

    AbsentSubscribers(ClientMemory memory, BooleanSupplier mayBeRead) {
        this.memory = memory;
        this.mayBeRead = mayBeRead;
    }

    /** Begins to answer the peers. Returns a task that must run once a second. */
    public Runnable start(PeerQuestions questions) {
        questions.answer(QUESTION, none -> Optional.of(state()));
        return () -> {
            if (tick(mayBeRead.getAsBoolean())) {
                questions.ask(QUESTION, PeerQuestion.None.NONE, Runnable::run, this::answered);
            }
        };
    }

    /** Returns whether to ask the peers. */
    private synchronized boolean tick(boolean isReadable) {
        ticks++;
        if (!isReadable) {
            unreadableAt = ticks;
        }
        reconnecting.values().removeIf(arrival -> arrival.until <= ticks);
        departures.forEach((application, left) -> {
            if (ticks - left.lastAt >= RETURN_TICKS) {
                departures.remove(application);
                memory.giveBack(bytes(application));
            }
        });
        if (isEmpty()) {
            mayReconnectAtPeer = true;
            mayPeerHaveForgotten = true;
            return false;
        }
        boolean asks = !isAsking;
        isAsking = true;
        return asks;
    }

    private synchronized void answered(PeerAnswers<State> answers) {
        isAsking = false;
        // A starting peer makes each drain wait for its own new connections.
        mayReconnectAtPeer = answers.byNode().containsValue(State.RECONNECTING);
        mayPeerHaveForgotten = answers.byNode().containsValue(State.STARTING)
                || !answers.missing().isEmpty();
    }

    private synchronized State state() {
        if (ticks - unreadableAt < RETURN_TICKS) {
            return State.STARTING;
        }
        return reconnecting.isEmpty() ? State.SETTLED : State.RECONNECTING;
    }

    synchronized void connected(Subscriber subscriber) {
        reconnecting.put(subscriber, new Arrival(ticks, ticks + RETURN_TICKS));
    }

    synchronized void requested(Subscriber subscriber) {
        reconnecting.computeIfPresent(subscriber, (same, arrival) -> arrival.afterRequest(ticks));
    }

    /**
     * @param applications the stored names whose changes the subscriber has followed
     * @param isCurrent whether it has acknowledged all pushes
     */
    synchronized void left(Subscriber subscriber, List<String> applications, boolean isCurrent) {
        reconnecting.remove(subscriber);
        for (String application : applications) {
            if (concerns(application) || memory.tryTake(bytes(application))) {
                departures.merge(
                        application, new Departures(ticks, isCurrent ? Long.MIN_VALUE : ticks), Departures::with);
            } else {
                unrecordedAt = ticks;
            }
        }
    }

    boolean concerns(String application) {
        return departures.containsKey(application);
    }

    /** Call it after the present subscribers are due, because one of them may leave meanwhile. */
    synchronized void changed(String application) {
        departures.computeIfPresent(application, (same, left) -> new Departures(left.lastAt, left.lastAt));
    }

    synchronized boolean isEmpty() {
        return departures.isEmpty() && reconnecting.isEmpty() && ticks - unrecordedAt >= RETURN_TICKS;
    }

    /** Whether a running client may lack a change of one of these applications, and have no subscription now. */
    synchronized boolean mayBeBehind(Predicate<String> applications) {
        if (!reconnecting.isEmpty() && (mayPeerHaveForgotten || state() == State.STARTING)) {
            return true;
        }
        long since = ticks - (mayReconnectAtPeer || !reconnecting.isEmpty() ? RETURN_TICKS : CONNECT_TICKS);
        return unrecordedAt > since
                || departures.entrySet().stream()
                        .anyMatch(left -> left.getValue().behindAt > since && applications.test(left.getKey()));
    }

    private static long bytes(String application) {
        return 120 + 2L * application.length();
    }
}
