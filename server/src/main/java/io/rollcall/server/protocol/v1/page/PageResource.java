package io.rollcall.server.protocol.v1.page;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.raft.PersistentStore;
import io.rollcall.server.api.ClusterDocument;
import io.rollcall.server.api.Documents;
import io.rollcall.server.api.http.JsonResponse;
import io.rollcall.server.diagnosis.findings.AddressFindings;
import io.rollcall.server.diagnosis.findings.NodeRules;
import io.rollcall.server.diagnosis.findings.RaftRules;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.ContextPath;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.route.Scope;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.platform.memory.GrantedBytes;
import io.rollcall.server.protocol.v1.AddressesResource;
import io.rollcall.server.protocol.v1.ClusterResource;
import io.rollcall.server.protocol.v1.HistoryResource;
import io.rollcall.server.protocol.v1.RaftResource;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.glassfish.grizzly.http.server.Request;

/** The routes of the {@link PageDocuments}. The instances themselves reach the page through a watch. */
@Path("/")
public final class PageResource {
    private static final int LONGEST_FILTER = 200;
    private static final int MOST_IDS = 100;

    private final NodeContext node;
    private final LocalAnswers local;
    private final PeerQueries queries;
    private final LastHour lastHour;
    private final Optional<LogoutExchange> logouts;

    PageResource(
            NodeContext node,
            LocalAnswers local,
            PeerQueries queries,
            LastHour lastHour,
            Optional<LogoutExchange> logouts) {
        this.logouts = logouts;
        this.node = node;
        this.local = local;
        this.queries = queries;
        this.lastHour = lastHour;
    }

    @GET
    @Path("page.json")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
    public Response state(@Context Request request) {
        return Documents.response(local.state(namespace(request)));
    }

    /** Exchanges a name and a password for a token. It changes nothing in the node, so it needs no trusted origin. */
    @GET
    @Path("page/token")
    @RoutePolicy(role = Role.READ, scope = Scope.ANY, pool = WorkerPool.READS)
    public Response token(@Context Request request) {
        return Documents.response(new PageDocuments.Token(Admission.loginToken(request.getRequest())
                .orElseThrow(() -> ProblemException.badRequest(
                        "a token needs a name and a password from the access file of this node"))));
    }

    @DELETE
    @Path("page/token")
    @RoutePolicy(role = Role.READ, scope = Scope.ANY, pool = WorkerPool.READS)
    public CompletionStage<Response> logOut(@Context Request request) {
        Admission.logOut(request.getRequest()).ifPresent(why -> {
            throw ProblemException.badRequest(why);
        });
        return logouts.orElseThrow()
                .exchange()
                .thenApply(PageDocuments.LoggedOut::new)
                .thenApply(Documents::response);
    }

    @GET
    @Path("page/series")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
    public Response series(@Context Request request) {
        return Documents.response(lastHour.series(Admission.identity(request.getRequest())));
    }

    @GET
    @Path("page/nodes")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
    public CompletionStage<Response> nodes(@Context Request request) {
        return ask(question(Question.Topic.SUMMARY, "", List.of(), "", request), Answers::summaries);
    }

    /** Needs no other node, so a cut link does not delay its own finding. */
    @GET
    @Path("page/findings")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
    public Response findings(@Context Request request) {
        Identity sender = Admission.identity(request.getRequest());
        ClusterDocument cluster = new ClusterResource(node).document(sender);
        List<Finding> addresses = AddressFindings.ofSources(
                new AddressesResource(node).notable(sender),
                node.environment().wall().instant());
        PersistentStore store = node.core().entries().store();
        return Documents.response(new PageDocuments.Findings(
                Stream.concat(NodeRules.of(cluster).stream(), addresses.stream())
                        .filter(finding -> finding.result() != Finding.Result.OK)
                        .toList(),
                store == null ? List.of() : RaftRules.of(RaftResource.document(store.status()))));
    }

    @GET
    @Path("page/namespaces")
    @RoutePolicy(
            role = Role.READ,
            scope = Scope.ANY,
            pool = WorkerPool.READS,
            needsSync = true,
            worksWithoutEntries = true)
    public Response namespaces(@Context Request request) {
        return Documents.response(new PageDocuments.Namespaces(new AllNamespaces(node).troubled(mayRead(request))));
    }

    @GET
    @Path("page/unlisted")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true, worksWithoutEntries = true)
    public Response unlisted(@QueryParam("host") @DefaultValue("") String host, @Context Request request)
            throws IOException {
        try (Grant grant = node.reader().grant()) {
            GrantedBytes bytes = new GrantedBytes(grant);
            Documents.write(bytes, new UnlistedSearch(node, namespace(request), host).run());
            return JsonResponse.of(bytes.toArray());
        }
    }

    /** Searches the other namespaces, or with {@code app} the other places of that application. */
    @GET
    @Path("page/elsewhere")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true, worksWithoutEntries = true)
    public Response elsewhere(
            @QueryParam("app") @DefaultValue("") String app,
            @QueryParam("filter") @DefaultValue("") String filter,
            @Context Request request) {
        requireShort(filter);
        Namespace chosen = namespace(request);
        AllNamespaces all = new AllNamespaces(node);
        Stream<StoredName> applications = app.isBlank()
                ? all.applications(mayRead(request).and(other -> !other.equals(chosen)))
                : all.otherPlaces(StoredName.of(chosen, app), mayRead(request));
        return Documents.response(all.search(applications, filter));
    }

    @GET
    @Path("page/leases")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true, worksWithoutEntries = true)
    public CompletionStage<Response> leases(
            @QueryParam("app") @DefaultValue("") String app,
            @QueryParam("id") List<String> ids,
            @Context Request request) {
        requireFew(app, ids);
        return ask(question(Question.Topic.LEASES, app, ids, "", request), Answers::leases);
    }

    @GET
    @Path("page/traffic")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true, worksWithoutEntries = true)
    public Response traffic(
            @QueryParam("app") @DefaultValue("") String app,
            @QueryParam("id") List<String> ids,
            @Context Request request) {
        requireFew(app, ids);
        return Documents.response(local.traffic(namespace(request), app, Set.copyOf(ids)));
    }

    private static void requireFew(String app, List<String> ids) {
        if (app.isBlank() || ids.size() > MOST_IDS) {
            throw ProblemException.badRequest("name an application and at most " + MOST_IDS + " ids: app=...&id=...");
        }
    }

    @GET
    @Path("page/story")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true, worksWithoutEntries = true)
    public CompletionStage<Response> story(
            @QueryParam("app") @DefaultValue("") String app,
            @QueryParam("id") @DefaultValue("") String id,
            @Context Request request) {
        if (app.isBlank() || id.isBlank()) {
            throw ProblemException.badRequest("name an application and an id: app=...&id=...");
        }
        Question question = question(Question.Topic.STORY, app, List.of(id), "", request);
        InstanceKey key = question.keys().get(0);
        List<StoredName> elsewhere = node.registry().registered(key) != null
                ? List.of()
                : new AllNamespaces(node)
                        .otherPlaces(StoredName.of(key), mayRead(request))
                        .filter(other -> node.registry().registered(new InstanceKey(other.text(), id)) != null)
                        .toList();
        return ask(
                question,
                answers ->
                        answers.story(key, elsewhere, node.environment().wall().instant()));
    }

    @GET
    @Path("page/changes")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
    public CompletionStage<Response> changes(
            @QueryParam("app") @DefaultValue("") String app,
            @QueryParam("filter") @DefaultValue("") String filter,
            @QueryParam("kind") @DefaultValue("") String kind,
            @Context Request request) {
        if (!Set.of("", "came", "went", "changed").contains(kind)) {
            throw ProblemException.badRequest("kind must be came, went or changed");
        }
        Question question = question(Question.Topic.CHANGES, app, List.of(), filter, request)
                .only(Documents.textOrNull(kind));
        return ask(question, answers -> new PageDocuments.Happenings(answers.events(question.kind())));
    }

    @GET
    @Path("page/gone")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true, worksWithoutEntries = true)
    public CompletionStage<Response> gone(
            @QueryParam("app") @DefaultValue("") String app,
            @QueryParam("filter") @DefaultValue("") String filter,
            @Context Request request) {
        Question question = question(Question.Topic.GONE, app, List.of(), filter, request);
        Namespace namespace = question.scope();
        return ask(
                question,
                answers -> answers.gone(
                        event -> node.registry().registered(namespace.key(event.app(), event.id())) != null));
    }

    private CompletionStage<Response> ask(Question question, Function<Answers, Record> document) {
        return queries.ask(question).thenApply(document).thenApply(Documents::response);
    }

    private static Question question(
            Question.Topic topic, String app, List<String> ids, String filter, Request request) {
        requireShort(filter);
        return new Question(
                topic, namespace(request).name(), app, ids, filter, null, HistoryResource.showsAuthors(request));
    }

    private static void requireShort(String filter) {
        if (filter.length() > LONGEST_FILTER) {
            throw ProblemException.badRequest(
                    "filter has more than " + LONGEST_FILTER + " characters; use a shorter one");
        }
    }

    private static Predicate<Namespace> mayRead(Request request) {
        Identity sender = Admission.identity(request.getRequest());
        return namespace -> sender == null || sender.mayRead(namespace);
    }

    private static Namespace namespace(Request request) {
        return ContextPath.namespace(request.getRequest());
    }
}
