package io.rollcall.server.protocol.nacos.lease;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.cluster.PeerAnswers;
import io.rollcall.server.cluster.PeerCensus;
import io.rollcall.server.cluster.PeerQuestion;
import io.rollcall.server.cluster.Peers;
import io.rollcall.server.cluster.TextCodec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * Passes an instance on to the other connections that have registered it, at any node. The worker processes of one
 * server have such connections. Thread-safe. Callers must not hold the lock of a connection.
 */
final class SharedInstances {
    /** Asks a node to let its connections register an instance again. It answers with their number. */
    private static final PeerQuestion<InstanceKey, Integer> QUESTION = new PeerQuestion<>(
            "nacos-hand-over", TextCodec.ofLine(SharedInstances::encode, SharedInstances::decode), TextCodec.COUNT);

    /** A silent peer delays a deregistration by this time. */
    private static final Duration ANSWER_TIME = Duration.ofSeconds(1);

    private static final int MAX_QUESTIONS = 1_000;

    /** Whether other connections have an instance. */
    enum Others {
        SOME,
        NONE,
        UNKNOWN
    }

    private final Supplier<Peers> peers;
    private final Loop loop;
    private final ToIntFunction<InstanceKey> handOverHere;
    private final Semaphore questions = new Semaphore(MAX_QUESTIONS);

    SharedInstances(Supplier<Peers> peers, Loop loop, ToIntFunction<InstanceKey> handOverHere) {
        this.peers = peers;
        this.loop = loop;
        this.handOverHere = handOverHere;
    }

    void start() {
        peers.get().questions().answer(QUESTION, key -> Optional.of(handOverHere.applyAsInt(key)));
    }

    /** The caller must already have given the instance up, so that of two that leave at once, at least one finds none. */
    void handOver(InstanceKey key, boolean asksPeers, Consumer<Others> whenKnown) {
        if (handOverHere.applyAsInt(key) > 0) {
            whenKnown.accept(Others.SOME);
        } else if (!asksPeers || peers.get().view().peers().isEmpty()) {
            whenKnown.accept(Others.NONE);
        } else if (questions.tryAcquire()) {
            // A connection of this node may register the instance while the peers answer.
            ask(key, atPeers -> whenKnown.accept(handOverHere.applyAsInt(key) > 0 ? Others.SOME : atPeers));
        } else {
            whenKnown.accept(Others.UNKNOWN);
        }
    }

    private void ask(InstanceKey key, Consumer<Others> whenKnown) {
        AtomicBoolean isDecided = new AtomicBoolean();
        Consumer<Others> once = others -> {
            if (!isDecided.getAndSet(true)) {
                whenKnown.accept(others);
            }
        };
        Loop.Timer timeout = loop.after(ANSWER_TIME, () -> once.accept(Others.UNKNOWN));
        peers.get().questions().ask(QUESTION, key, loop::execute, answers -> {
            timeout.cancel();
            questions.release();
            once.accept(judge(answers));
        });
    }

    private Others judge(PeerAnswers<Integer> answers) {
        if (answers.byNode().values().stream().anyMatch(connections -> connections > 0)) {
            return Others.SOME;
        }
        List<String> dead = PeerCensus.of(peers.get().view()).with(PeerCensus.Contact.DEAD);
        return dead.containsAll(answers.missing()) ? Others.NONE : Others.UNKNOWN;
    }

    /** The id of a Nacos instance has no space, but the name of its service may have some. */
    private static String encode(InstanceKey key) {
        return key.id() + " " + key.app();
    }

    private static Optional<InstanceKey> decode(String text) {
        String[] parts = text.strip().split(" ", 2);
        return parts.length == 2 ? Optional.of(new InstanceKey(parts[1], parts[0])) : Optional.empty();
    }
}
