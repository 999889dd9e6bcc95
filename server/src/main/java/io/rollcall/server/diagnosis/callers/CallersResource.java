package io.rollcall.server.diagnosis.callers;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.DocumentCodec;
import io.rollcall.server.api.Documents;
import io.rollcall.server.cluster.PeerQuestion;
import io.rollcall.server.cluster.TextCodec;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.glassfish.grizzly.http.server.Request;

/** Asks all nodes for the callers of an application, and answers that question of the others. */
@Path("api/v1/applications")
public record CallersResource(NodeContext node) {
    private static final PeerQuestion<StoredName, NodeCallers> QUESTION = new PeerQuestion<>(
            "callers-of",
            TextCodec.ofLine(
                    StoredName::text, text -> text.isBlank() ? Optional.empty() : Optional.of(new StoredName(text))),
            new DocumentCodec<>(NodeCallers.class));

    /** An application without instances is no error, because clients may still ask for it. */
    @GET
    @Path("{app}/callers")
    @RoutePolicy(role = Role.OPERATE, pool = WorkerPool.READS)
    public CompletionStage<Response> callers(
            @Context Namespace namespace, @PathParam("app") String app, @Context Request request) {
        if (app.length() > InstanceKey.MAX_LENGTH || app.contains("/")) {
            throw ProblemException.badRequest(
                    "the name of an application has at most " + InstanceKey.MAX_LENGTH + " characters, and no slash");
        }
        StoredName application = StoredName.of(namespace, app);
        Identity asker = Admission.identity(request.getRequest());
        return node.peers()
                .questions()
                .ask(QUESTION, application, node.http().workers().executor(WorkerPool.RESPONSES))
                .thenApply(answers ->
                        Documents.response(new ClusterCallers(node.config().get(Keys.NAME), here(application), answers)
                                .document(application, asker)));
    }

    public void answerPeers() {
        node.peers().questions().answer(QUESTION, application -> Optional.of(here(application)));
    }

    private NodeCallers here(StoredName application) {
        return new CallerSearch(node.config().get(Keys.NAME), application, node.reader())
                .run(node.core().watches().callers(), node);
    }
}
