package io.rollcall.server.cluster;

import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Sends questions to the other nodes, and passes incoming questions to their handlers. On the wire, an empty text means
 * that the node has no answer. Thread-safe.
 */
public final class PeerQuestions {
    /** Sends a question to all peers, and reports their answers by node name within a few seconds. */
    public interface Transport {
        void askAll(PeerRequest.Inquiry inquiry, Consumer<Map<String, Optional<PeerAnswer.Insight>>> whenAll);
    }

    private final Transport transport;
    private final Map<String, UnaryOperator<String>> handlers = new ConcurrentHashMap<>();

    public PeerQuestions(Transport transport) {
        this.transport = transport;
    }

    /**
     * Sets the handler of a question. It runs on the threads that serve peers, and must not wait.
     *
     * @throws IllegalStateException if a question with this name has a handler
     */
    public <Q, A> void answer(PeerQuestion<Q, A> question, Function<Q, Optional<A>> handler) {
        UnaryOperator<String> ofText = text -> question.decode(text)
                .flatMap(handler)
                .map(question.answer()::encode)
                .orElse("");
        if (handlers.putIfAbsent(question.name(), ofText) != null) {
            throw new IllegalStateException("two questions between peers have the name " + question.name());
        }
    }

    /** The names of the questions that have a handler. */
    public Set<String> names() {
        return Set.copyOf(handlers.keySet());
    }

    /** Passes a peer's question to its handler, and returns the answer; an empty text if the question is unknown. */
    public String dispatch(String text) {
        return handlers.getOrDefault(PeerQuestion.nameIn(text), unknown -> "").apply(text);
    }

    /**
     * Asks all peers. The executor decodes the answers and runs {@code whenAll}, so that a large answer does not delay
     * replication.
     */
    public <Q, A> void ask(PeerQuestion<Q, A> question, Q asked, Executor executor, Consumer<PeerAnswers<A>> whenAll) {
        transport.askAll(
                new PeerRequest.Inquiry(question.encode(asked)),
                texts -> executor.execute(() -> whenAll.accept(decode(question, texts))));
    }

    /** Returns the answers as a stage, which fails if the executor rejects the task. */
    public <Q, A> CompletionStage<PeerAnswers<A>> ask(PeerQuestion<Q, A> question, Q asked, Executor executor) {
        var texts = new CompletableFuture<Map<String, Optional<PeerAnswer.Insight>>>();
        transport.askAll(new PeerRequest.Inquiry(question.encode(asked)), texts::complete);
        return texts.thenApplyAsync(all -> decode(question, all), executor);
    }

    private static <A> PeerAnswers<A> decode(
            PeerQuestion<?, A> question, Map<String, Optional<PeerAnswer.Insight>> texts) {
        Map<String, A> byNode = new TreeMap<>();
        List<String> missing = new ArrayList<>();
        new TreeMap<>(texts)
                .forEach((node, insight) -> insight.map(PeerAnswer.Insight::answer)
                        .filter(text -> !text.isEmpty())
                        .flatMap(question.answer()::decode)
                        .ifPresentOrElse(answer -> byNode.put(node, answer), () -> missing.add(node)));
        return new PeerAnswers<>(
                byNode,
                missing,
                missing.stream()
                        .filter(node ->
                                texts.getOrDefault(node, Optional.empty()).isPresent())
                        .toList());
    }
}
