package io.rollcall.server.diagnosis.callers;

import io.rollcall.server.api.CallersDocument;
import io.rollcall.server.api.DocumentCodec;
import io.rollcall.server.cluster.PeerQuestion;
import io.rollcall.server.cluster.TextCodec;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.workers.WorkerPool;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Asks all nodes for the callers of an application, and answers that question of the others. */
public record CallerSurvey(NodeContext node) {
    private static final PeerQuestion<StoredName, NodeCallers> QUESTION = new PeerQuestion<>(
            "callers-of",
            TextCodec.ofLine(
                    StoredName::text, text -> text.isBlank() ? Optional.empty() : Optional.of(new StoredName(text))),
            new DocumentCodec<>(NodeCallers.class));

    /** Lists the callers that {@code asker} may see. It is null on a node without logins. */
    public CompletionStage<CallersDocument> of(StoredName application, @Nullable Identity asker) {
        return node.peers()
                .questions()
                .ask(QUESTION, application, node.http().workers().executor(WorkerPool.RESPONSES))
                .thenApply(answers -> new ClusterCallers(node.config().get(Keys.NAME), here(application), answers)
                        .document(application, asker));
    }

    public void answerPeers() {
        node.peers().questions().answer(QUESTION, application -> Optional.of(here(application)));
    }

    private NodeCallers here(StoredName application) {
        return new CallerSearch(node.config().get(Keys.NAME), application, node.reader())
                .run(node.core().watches().callers(), node);
    }
}
