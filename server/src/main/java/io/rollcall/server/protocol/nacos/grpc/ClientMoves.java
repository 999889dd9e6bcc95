package io.rollcall.server.protocol.nacos.grpc;

import io.rollcall.client.model.internal.Standing;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.record.NodeId;
import io.rollcall.server.cluster.PeerAnswers;
import io.rollcall.server.cluster.PeerQuestion;
import io.rollcall.server.cluster.TextCodec;
import io.rollcall.server.feature.NodeContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks clients of a running node to move: all of them while the node refuses lists, all of them once when it falls
 * behind, and some if it has more connections than its peers. A client then connects to the next address of its list.
 * The Go and Python clients ignore the request, so this class closes their connections, but never for balance.
 * A Java client stays only if it cannot connect anywhere, as without DNS, so closing its connection would lose its
 * instances. Thread-safe.
 */
public final class ClientMoves {
    private static final Logger log = LoggerFactory.getLogger(ClientMoves.class);

    /** The interval at which {@link #tick} must be called. */
    public static final Duration TICK = Duration.ofSeconds(1);

    /**
     * Asks a node for its number of Nacos connections. It gives no answer if it has no Nacos port, refuses lists, or is
     * behind.
     */
    private static final PeerQuestion<PeerQuestion.None, Integer> QUESTION =
            PeerQuestion.withoutParameters("nacos-connections", TextCodec.COUNT);

    /** How long a client has to leave by itself. */
    private static final int LEAVE_TICKS = 8;

    private record Asked(GrpcSession session, long tick) {}

    private final Queue<Asked> asked = new ConcurrentLinkedQueue<>();
    private final GrpcSessions sessions;
    private final NodeContext node;
    private final ConnectionBalance balance = new ConnectionBalance();

    /** Counts the calls of {@link #tick}. */
    private final AtomicLong ticks = new AtomicLong();

    /**
     * Whether the clients were asked to move since the node fell behind. They are asked only once, because a client
     * that returns has found no better node.
     */
    private final AtomicBoolean hasAsked = new AtomicBoolean();

    public ClientMoves(NodeContext node, GrpcSessions sessions) {
        this.node = node;
        this.sessions = sessions;
    }

    /** Begins to tell the peers the number of connections. */
    public void start() {
        node.peers()
                .questions()
                .answer(
                        QUESTION,
                        none -> node.mayBeRead() && node.standing().offered() == Standing.CURRENT
                                ? Optional.of(sessions.count())
                                : Optional.empty());
    }

    public void tick() {
        long now = ticks.incrementAndGet();
        closeOverdue(now);
        if (node.standing().offered() == Standing.CURRENT) {
            hasAsked.set(false);
        }
        if (!node.mayBeRead()) {
            List<GrpcSession> staying = sessions.staying();
            if (!staying.isEmpty()) {
                log.warn("this node rejects lists, and asks its Nacos clients to move; /health/ready says why");
            }
            staying.forEach(this::ask);
        } else if (node.standing().announced() != Standing.CURRENT) {
            leaveForBetterNode();
        } else if (now % ConnectionBalance.ROUND.toSeconds() == 0
                && balance.beginRound(newestStart(), sessions.count())) {
            node.peers().questions().ask(QUESTION, PeerQuestion.None.NONE, Runnable::run, this::shed);
        }
    }

    private void ask(GrpcSession session) {
        session.askToMove();
        if (!session.obeysMoves()) {
            asked.add(new Asked(session, ticks.get()));
        }
    }

    private void closeOverdue(long now) {
        while (!asked.isEmpty() && now - asked.element().tick >= LEAVE_TICKS) {
            GrpcSession session = asked.remove().session;
            // A node that refuses lists also refuses new connections.
            // A client that knows only this node could then not register its instances again.
            if (!session.isClosed() && (node.mayBeRead() || session.instances.isEmpty())) {
                session.forceMove();
            }
        }
    }

    private void leaveForBetterNode() {
        if (node.standing().announced() == Standing.CUT_OFF) {
            askAllOnce();
        } else if (!hasAsked.get() && sessions.count() > 0) {
            // Move the clients only if a peer is up to date, because all nodes may be behind at once.
            node.peers().questions().ask(QUESTION, PeerQuestion.None.NONE, Runnable::run, current -> {
                if (!current.byNode().isEmpty()) {
                    askAllOnce();
                }
            });
        }
    }

    private void askAllOnce() {
        if (!hasAsked.getAndSet(true)) {
            List<GrpcSession> staying = sessions.staying();
            log.info("asking {} Nacos clients to move, because this node is stale", staying.size());
            staying.forEach(this::ask);
        }
    }

    private long newestStart() {
        ClusterView view = node.peers().view();
        Stream<NodeId> others = view.peers().stream().flatMap(peer -> peer.node().stream());
        return others.mapToLong(NodeId::incarnation).reduce(view.self().incarnation(), Math::max);
    }

    private void shed(PeerAnswers<Integer> connections) {
        List<Integer> others = List.copyOf(connections.byNode().values());
        List<GrpcSession> staying = sessions.staying();
        List<GrpcSession> movable =
                staying.stream().filter(GrpcSession::obeysMoves).toList();
        int moves = Math.min(movable.size(), balance.moves(staying.size(), others));
        if (moves > 0) {
            log.info("asking {} of {} Nacos clients to move, because the peers have {}", moves, staying.size(), others);
        }
        // A client that returns has the newest connection, so all others are asked before it is asked again.
        movable.subList(0, moves).forEach(this::ask);
    }
}
