package io.rollcall.server.protocol.v1.page;

import io.rollcall.server.api.DocumentCodec;
import io.rollcall.server.cluster.PeerQuestion;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.http.workers.WorkerPool;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Sends a {@link Question} to all nodes. Thread-safe. */
record PeerQueries(NodeContext node, LocalAnswers local) {
    static final PeerQuestion<Question, NodeAnswer> QUESTION = new PeerQuestion<>(
            PeerQuestion.JSON_OBJECT, new DocumentCodec<>(Question.class), new DocumentCodec<>(NodeAnswer.class));

    /** Completes on a worker thread, once each node has answered or its time is over. */
    CompletionStage<Answers> ask(Question question) {
        NodeAnswer own = local.answer(question);
        return node.peers()
                .questions()
                .ask(QUESTION, question, node.http().workers().executor(WorkerPool.RESPONSES))
                .thenApply(others -> new Answers(
                        Stream.concat(Stream.of(own), others.byNode().values().stream())
                                .toList(),
                        others.missing()));
    }
}
