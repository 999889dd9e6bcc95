package io.rollcall.server.protocol.v1.callers;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.protocol.v1.document.Documents;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.glassfish.grizzly.http.server.Request;

/** Asks all nodes for the callers of an application, and answers that question of the others. */
@Path("api/v1/applications")
public record CallersResource(NodeContext node) {
    /** The stored name of the application follows. */
    private static final String QUESTION = "callers-of ";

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
        String application = namespace.stored(app);
        Identity asker = Admission.identity(request.getRequest());
        CompletableFuture<Map<String, Optional<PeerAnswer.Insight>>> others = new CompletableFuture<>();
        node.peers().inquire(new PeerRequest.Inquiry(QUESTION + application), others::complete);
        return others.thenApplyAsync(
                answers ->
                        Documents.response(new ClusterCallers(node.config().get(Keys.NAME), here(application), answers)
                                .document(application, asker)),
                node.http().workers().executor(WorkerPool.RESPONSES));
    }

    /** Returns the empty text for any other question. */
    public String answer(String question) {
        return question.startsWith(QUESTION)
                ? Documents.tree(here(question.substring(QUESTION.length()))).toString()
                : "";
    }

    private NodeCallers here(String application) {
        return new CallerSearch(node.config().get(Keys.NAME), application, node.reader())
                .run(node.core().watches().callers(), node);
    }
}
