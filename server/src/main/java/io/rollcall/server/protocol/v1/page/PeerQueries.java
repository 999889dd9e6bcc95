package io.rollcall.server.protocol.v1.page;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.protocol.v1.document.Documents;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Puts a {@link Question} to all nodes, and answers those of the others. Thread-safe. */
record PeerQueries(NodeContext node, LocalAnswers local) {
    private static final JsonFactory JSON = new JsonFactory();

    /** Completes on a worker thread, once each node has answered or its time is over. */
    CompletionStage<Answers> ask(Question question) {
        NodeAnswer own = local.answer(question);
        CompletableFuture<Map<String, Optional<PeerAnswer.Insight>>> others = new CompletableFuture<>();
        node.peers().inquire(new PeerRequest.Inquiry(text(question)), others::complete);
        return others.thenApplyAsync(
                insights -> collect(own, insights), node.http().workers().executor(WorkerPool.RESPONSES));
    }

    private static Answers collect(NodeAnswer own, Map<String, Optional<PeerAnswer.Insight>> insights) {
        List<NodeAnswer> answers = new ArrayList<>(List.of(own));
        List<String> notAsked = new ArrayList<>();
        insights.forEach((name, insight) -> insight.flatMap(given -> Documents.ofPeer(given.answer(), NodeAnswer.class))
                .ifPresentOrElse(answers::add, () -> notAsked.add(name)));
        return new Answers(answers, notAsked);
    }

    /** Returns an empty text for a question that only a later release knows. */
    String answer(String question) {
        return Documents.ofPeer(question, Question.class)
                .map(local::answer)
                .map(PeerQueries::text)
                .orElse("");
    }

    private static String text(Record document) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(text)) {
            Documents.write(json, document);
        } catch (IOException impossible) {
            throw new UncheckedIOException("writing to memory failed", impossible);
        }
        return text.toString();
    }
}
