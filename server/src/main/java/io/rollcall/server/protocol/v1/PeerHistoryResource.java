package io.rollcall.server.protocol.v1;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.protocol.v1.document.Documents;
import io.rollcall.server.protocol.v1.document.HistoryDocument;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.glassfish.grizzly.http.server.Request;

/**
 * Asks the other nodes for their history, and answers that question of theirs. Only the node that got a registration knows
 * its source, or that it was refused.
 */
@Path(NativeApiFeature.BASE + "/applications")
public record PeerHistoryResource(NodeContext node, HistoryResource history) {
    /** An {@link Asked} follows as JSON. */
    private static final String QUESTION = "history-of ";

    /**
     * @param app the stored name
     * @param id empty for the instances that came and went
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
        CompletableFuture<Map<String, Optional<PeerAnswer.Insight>>> answers = new CompletableFuture<>();
        node.peers().inquire(new PeerRequest.Inquiry(QUESTION + Documents.tree(asked)), answers::complete);
        return answers.thenApplyAsync(
                all -> Documents.response(collect(all)), node.http().workers().executor(WorkerPool.RESPONSES));
    }

    private static HistoryDocument.OfPeers collect(Map<String, Optional<PeerAnswer.Insight>> answers) {
        List<HistoryDocument> histories = new ArrayList<>();
        List<String> notAsked = new ArrayList<>();
        new TreeMap<>(answers).forEach((name, insight) -> insight.flatMap(
                        given -> Documents.ofPeer(given.answer(), HistoryDocument.class))
                .ifPresentOrElse(histories::add, () -> notAsked.add(name)));
        return new HistoryDocument.OfPeers(histories, notAsked);
    }

    /** Returns the empty text for any other question. */
    String answer(String question) {
        if (!question.startsWith(QUESTION)) {
            return "";
        }
        return Documents.ofPeer(question.substring(QUESTION.length()), Asked.class)
                .map(asked -> asked.id.isEmpty()
                        ? history.document(node.registry().history().comingsAndGoings(asked.app), asked.showsAuthors)
                        : history.document(new InstanceKey(asked.app, asked.id), asked.showsAuthors))
                .map(document -> Documents.tree(document).toString())
                .orElse("");
    }
}
