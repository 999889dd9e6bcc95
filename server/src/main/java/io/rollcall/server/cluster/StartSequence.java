package io.rollcall.server.cluster;

import io.rollcall.client.loop.Loop;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.peer.PeerReply;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs the start of a node, in this order:
 *
 * <ol>
 *   <li>It waits for the records, which the first sync normally copies.
 *   <li>It asks the peers for the facts that are no records, all questions at once.
 *   <li>It waits for the other sources, such as the Raft log, and lets the node answer reads.
 *   <li>It asks the questions whose answers need the complete registry.
 * </ol>
 *
 * <p>Nodes that start together often answer late. So it repeats a question until the peer that supplied the records has
 * replied, or else each peer that this node has reached. An empty reply counts. Thread-safe.
 */
public final class StartSequence {
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration RETRY = Duration.ofMillis(500);

    /** After this time, the node goes on with the answers that it has. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Peers peers;
    private final boolean hasPeers;
    private final Loop loop;

    /** A step leaves this list when it has merged its answers. */
    private final List<Step<?, ?>> beforeReads = new CopyOnWriteArrayList<>();

    private final List<Step<?, ?>> afterReads = new CopyOnWriteArrayList<>();
    private volatile boolean hasAnswers;

    /**
     * One question of a starting node. A node without peers skips all steps.
     *
     * @param subject completes the sentence "this node asks its peers", for operators
     * @param loop decodes the answers, and runs {@code merge}
     * @param merge runs once, with the latest answer of each peer by name, even if there is none
     */
    public record Step<Q, A>(
            String subject, PeerQuestion<Q, A> question, Supplier<Q> asked, Loop loop, Consumer<Map<String, A>> merge) {

        public static <A> Step<PeerQuestion.None, A> of(
                String subject,
                PeerQuestion<PeerQuestion.None, A> question,
                Loop loop,
                Consumer<Map<String, A>> merge) {
            return new Step<>(subject, question, () -> PeerQuestion.None.NONE, loop, merge);
        }
    }

    public StartSequence(Peers peers, boolean hasPeers, Loop loop) {
        this.peers = peers;
        this.hasPeers = hasPeers;
        this.loop = loop;
        hasAnswers = !hasPeers;
    }

    /** Adds a step without which the node's lists would be wrong. Call it before {@link #run}. */
    public void beforeReads(Step<?, ?> step) {
        if (hasPeers) {
            beforeReads.add(step);
        }
    }

    /** Adds a step that delays no read. Call it before {@link #run}. */
    public void afterReads(Step<?, ?> step) {
        if (hasPeers) {
            afterReads.add(step);
        }
    }

    /**
     * Starts the sequence.
     *
     * @param hasAllSources whether the node has what other servers and its Raft log can give it
     * @param beginReads runs on the loop, or before this method returns if the node waits for nothing
     */
    public void run(BooleanSupplier hasRecords, BooleanSupplier hasAllSources, Runnable beginReads) {
        Runnable rest = () -> {
            hasAnswers = true;
            when(hasAllSources, () -> {
                beginReads.run();
                askAll(afterReads, () -> {});
            });
        };
        when(hasRecords, () -> askAll(beforeReads, rest));
    }

    private void when(BooleanSupplier condition, Runnable task) {
        if (condition.getAsBoolean()) {
            task.run();
        } else {
            loop.after(POLL, () -> when(condition, task));
        }
    }

    private void askAll(List<Step<?, ?>> open, Runnable then) {
        if (open.isEmpty()) {
            then.run();
        }
        for (Step<?, ?> step : open) {
            Runnable merged = () -> {
                open.remove(step);
                if (open.isEmpty()) {
                    then.run();
                }
            };
            new Attempts<>(step, merged).ask();
        }
    }

    /** Whether the steps before the reads have ended. Each read calls this method. */
    public boolean hasAnswers() {
        return hasAnswers;
    }

    /** Describes the first step that still delays the reads. */
    public Optional<String> openStep() {
        return beforeReads.stream().findFirst().map(step -> "this node asks its peers " + step.subject);
    }

    /** Repeats the question of one step. Confined to that step's loop. */
    private final class Attempts<Q, A> {
        private final Step<Q, A> step;
        private final Runnable whenMerged;
        private final long deadline = loop.nanos() + PATIENCE.toNanos();
        private final Map<String, A> answers = new TreeMap<>();
        private final Set<String> replied = new HashSet<>();

        Attempts(Step<Q, A> step, Runnable whenMerged) {
            this.step = step;
            this.whenMerged = whenMerged;
        }

        void ask() {
            peers.questions().ask(step.question, step.asked.get(), step.loop::execute, this::received);
        }

        private void received(PeerAnswers<A> round) {
            answers.putAll(round.byNode());
            round.withoutAnswer().forEach(answers::remove);
            replied.addAll(round.byNode().keySet());
            replied.addAll(round.withoutAnswer());
            if (expectsMore() && loop.nanos() - deadline < 0) {
                step.loop.after(RETRY, this::ask);
            } else {
                step.merge.accept(answers);
                loop.execute(whenMerged);
            }
        }

        private boolean expectsMore() {
            List<ClusterView.Peer> links = peers.view().peers();
            Optional<String> source = peers.copiedFrom();
            Set<String> awaited = new HashSet<>(source.stream().toList());
            links.forEach(link -> link.node().ifPresent(node -> awaited.add(node.name())));
            // A peer that refuses connections has stopped.
            links.stream()
                    .filter(link -> link.cause() == PeerReply.Cause.REFUSED)
                    .forEach(link -> awaited.remove(link.name()));
            awaited.remove(peers.view().self().name());
            return source.filter(replied::contains).isEmpty() && !replied.containsAll(awaited);
        }
    }
}
