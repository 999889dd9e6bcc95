package io.rollcall.server.protocol.v1.callers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.protocol.NodeContext;
import io.rollcall.server.protocol.v1.document.CallersDocument;
import io.rollcall.server.protocol.v1.document.CallersDocument.Client;
import io.rollcall.server.protocol.v1.document.Documents;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;

/** Asks all nodes for the callers of an application, and answers that question of the others. */
@Path("api/v1/applications")
public record CallersResource(NodeContext node) {
    /** The stored name of the application follows. */
    private static final String QUESTION = "callers-of ";

    private static final Comparator<Client> ORDER = Comparator.comparing(Client::namespace)
            .thenComparing(client -> Objects.requireNonNullElse(client.identity(), ""))
            .thenComparing(Client::address)
            .thenComparing(Client::protocol);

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
                answers -> Documents.response(document(application, answers, asker)),
                node.http().workers().executor(WorkerPool.RESPONSES));
    }

    /** Returns the empty text for any other question. */
    public String answer(String question) {
        return question.startsWith(QUESTION)
                ? Documents.tree(here(question.substring(QUESTION.length()))).toString()
                : "";
    }

    private NodeCallers here(String application) {
        return NodeCallers.find(
                node.config().get(Keys.NAME), application, node.core().watches().callers(), node.reader(), node);
    }

    private CallersDocument document(
            String application, Map<String, Optional<PeerAnswer.Insight>> others, @Nullable Identity asker) {
        Map<String, NodeCallers> answers = new TreeMap<>(Map.of(node.config().get(Keys.NAME), here(application)));
        List<String> gaps = new ArrayList<>();
        new TreeMap<>(others).forEach((name, insight) -> {
            if (insight.isEmpty()) {
                gaps.add("Node " + name + " did not answer, so its clients are missing.");
                return;
            }
            try {
                answers.put(
                        name,
                        Documents.read(Documents.parse(insight.get().answer().getBytes(UTF_8)), NodeCallers.class));
            } catch (IOException unknownQuestion) {
                gaps.add("Node " + name + " runs a release that does not list callers, so its clients are missing.");
            }
        });
        Map<List<@Nullable String>, Client> callers = new HashMap<>();
        Map<String, Set<String>> readers = new HashMap<>();
        answers.forEach((name, answer) -> {
            answer.callers().forEach(client -> callers.merge(NodeCallers.key(client), client, NodeCallers::merged));
            answer.wholeList().forEach((protocol, some) -> readers.computeIfAbsent(protocol, unused -> new HashSet<>())
                    .addAll(some));
            if (answer.started()) {
                gaps.add("Node " + name + " has started recently, so clients that have not asked since are missing.");
            }
            if (answer.forgets()) {
                gaps.add("Node " + name + " had no room to remember all reads; a larger heap gives it more.");
            }
            if (answer.cut()) {
                gaps.add("Node " + name + " lists only " + NodeCallers.MOST + " of its callers.");
            }
        });
        List<Client> shown = callers.values().stream()
                .filter(client -> asker == null || asker.mayRead(new Namespace(client.namespace())))
                .sorted(ORDER)
                .toList();
        if (shown.size() < callers.size()) {
            gaps.add("Callers in namespaces that you may not read: " + (callers.size() - shown.size()) + ".");
        }
        Map<String, Integer> wholeList = new TreeMap<>();
        readers.forEach((protocol, all) -> wholeList.put(protocol, all.size()));
        return new CallersDocument(Namespace.shown(application), shown, wholeList, gaps);
    }
}
