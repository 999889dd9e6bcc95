package io.rollcall.server.protocol.v1;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.DocumentCodec;
import io.rollcall.server.api.Documents;
import io.rollcall.server.api.HistoryDocument;
import io.rollcall.server.cluster.PeerQuestion;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.glassfish.grizzly.http.server.Request;

/**
 * Asks the other nodes for their history, and answers that question of theirs. Only the node that got a registration knows
 * its source, or that it was refused.
 */
@Path(NativeApiFeature.BASE + "/applications")
public record PeerHistoryResource(NodeContext node, HistoryResource history) {
    static final PeerQuestion<Asked, HistoryDocument> QUESTION = new PeerQuestion<>(
            "history-of", new DocumentCodec<>(Asked.class), new DocumentCodec<>(HistoryDocument.class));

    /**
     * The parameters of a peer's question about the history.
     *
     * @param app the stored name
     * @param id empty to ask for the recent changes of the whole application
     */
    record Asked(String app, String id, boolean showsAuthors) {}

    @GET
    @Path("{app}/peer-history")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
    public CompletionStage<Response> histories(
            @Context Namespace namespace,
            @PathParam("app") String app,
            @QueryParam("id") @DefaultValue("") String id,
            @Context Request request) {
        new InstanceKey(app, id.isEmpty() ? "any" : id).requireAddressable();
        Asked asked = new Asked(namespace.stored(app), id, HistoryResource.showsAuthors(request));
        return node.peers()
                .questions()
                .ask(QUESTION, asked, node.http().workers().executor(WorkerPool.RESPONSES))
                .thenApply(answers -> Documents.response(
                        new HistoryDocument.OfPeers(List.copyOf(answers.byNode().values()), answers.missing())));
    }

    Optional<HistoryDocument> answer(Asked asked) {
        return Optional.of(
                asked.id.isEmpty()
                        ? history.document(node.registry().history().recentChanges(asked.app), asked.showsAuthors)
                        : history.document(new InstanceKey(asked.app, asked.id), asked.showsAuthors));
    }
}
