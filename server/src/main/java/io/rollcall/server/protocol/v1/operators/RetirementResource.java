package io.rollcall.server.protocol.v1.operators;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.Documents;
import io.rollcall.server.cluster.PeerAnswers;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.outages.ClusterVerdicts;
import io.rollcall.server.outages.Retirement;
import io.rollcall.server.outages.VerdictDocument;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;

/** Ends the outage of an application at this node and its peers. */
@Path("api/v1/applications")
public record RetirementResource(NodeContext node) {
    public void answerPeers() {
        node.peers()
                .questions()
                .answer(
                        ClusterVerdicts.RETIRE,
                        asked -> Optional.of(node.verdicts().retire(asked)));
    }

    @POST
    @Path("{app}/retire")
    @RoutePolicy(role = Role.OPERATE, pool = WorkerPool.CHANGES, needsSync = true)
    public CompletionStage<Response> retire(@Context Namespace namespace, @PathParam("app") String app) {
        var retirement = new Retirement(
                StoredName.of(namespace, app), node.environment().wall().millis());
        String name = Excerpt.of(InstanceKey.appName(app));
        Retirement.Result own = node.verdicts().retire(retirement);
        if (own == Retirement.Result.RUNNING) {
            throw new ProblemException(
                    ProblemCode.NOT_RETIRED,
                    name + " has a living instance; stop it first, or cancel it if its process has ended");
        }
        if (own == Retirement.Result.REQUIRED) {
            throw new ProblemException(
                    ProblemCode.NOT_RETIRED,
                    "the setting outages.required names " + name + "; remove it there first, at every node");
        }
        return node.peers()
                .questions()
                .ask(ClusterVerdicts.RETIRE, retirement, node.http().workers().executor(WorkerPool.RESPONSES))
                .thenApply(answers -> response(name, own, answers));
    }

    private static Response response(String name, Retirement.Result own, PeerAnswers<Retirement.Result> peers) {
        if (own == Retirement.Result.UNKNOWN && !peers.byNode().containsValue(Retirement.Result.RETIRED)) {
            return new Problem(
                            ProblemCode.NO_SUCH_APPLICATION,
                            "no node that answers knows of an outage of '" + name
                                    + "'; check the name and the namespace")
                    .response();
        }
        Set<String> unconfirmed = new TreeSet<>(peers.missing());
        peers.byNode().forEach((peer, result) -> {
            if (result == Retirement.Result.RUNNING || result == Retirement.Result.REQUIRED) {
                unconfirmed.add(peer);
            }
        });
        return Documents.response(new VerdictDocument.Retired(List.copyOf(unconfirmed)));
    }
}
