package io.rollcall.server.protocol.v1.operators;

import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.Documents;
import io.rollcall.server.api.http.HttpCallers;
import io.rollcall.server.api.http.Refusals;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.maintenance.documents.MaintenanceDocument;
import io.rollcall.server.maintenance.documents.MaintenanceDocument.State;
import io.rollcall.server.maintenance.hosts.RulePolicy;
import io.rollcall.server.maintenance.rounds.Coordinator;
import io.rollcall.server.maintenance.rounds.MaintenanceRequest;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.AuditedChange;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.connections.HangUps;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.ContextPath;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.route.Scope;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Permissions;
import io.rollcall.server.registry.selectors.RuleTarget;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.server.Request;
import org.glassfish.grizzly.nio.NIOConnection;
import org.jspecify.annotations.Nullable;

/** Begins, ends and lists maintenance rules. An unfinished wait gets 429, which {@code curl --retry} repeats. */
@Path("api/v1/maintenance")
public record MaintenanceResource(NodeContext node) {
    @GET
    @RoutePolicy(role = Role.READ, scope = Scope.ANY, pool = WorkerPool.READS, needsSync = true)
    public Response list(@Context Request http, @Context Namespace namespace) {
        HttpRequestPacket request = http.getRequest();
        return Documents.response(node.maintenance()
                .list(namespace, Admission.identity(request), target -> showsAuthor(request, target)));
    }

    private static boolean showsAuthor(HttpRequestPacket request, RuleTarget target) {
        return HttpCallers.operates(
                request, target.isEverywhere() ? ContextPath.namespace(request) : new Namespace(target.namespace()));
    }

    /** Answers what a repeated POST would, but writes nothing, and waits only on request. */
    @GET
    @Path("on")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true)
    public CompletionStage<Response> progress(@Context Request http, @Context UriInfo uri) {
        MaintenanceRequest request = parse(http, uri, "delay", "take-last");
        Duration timeout = uri.getQueryParameters().containsKey("wait") ? request.timeout() : Duration.ZERO;
        return run(http, hasHungUp -> coordinator().progress(request, timeout, hasHungUp));
    }

    @POST
    @Path("on")
    @RoutePolicy(role = Role.REGISTER, pool = WorkerPool.CHANGES, needsSync = true)
    public CompletionStage<Response> on(@Context Request http, @Context UriInfo uri, byte[] body) {
        MaintenanceRequest request =
                parse(http, uri, "dry-run", "delay", "take-last", "take-over", "reason", "for", "expect", "resume");
        admit(request, body);
        return run(http, hasHungUp -> coordinator().on(request, hasHungUp));
    }

    @POST
    @Path("off")
    @RoutePolicy(role = Role.REGISTER, pool = WorkerPool.CHANGES, needsSync = true)
    public CompletionStage<Response> off(@Context Request http, @Context UriInfo uri, byte[] body) {
        MaintenanceRequest request =
                parse(http, uri, "dry-run", "no-restart", "stable", "force", "weight", "reason", "take-over");
        admit(request, body);
        return run(http, hasHungUp -> coordinator().off(request, hasHungUp));
    }

    private Coordinator coordinator() {
        return node.maintenance().coordinator();
    }

    private MaintenanceRequest parse(Request http, UriInfo uri, String... options) {
        Caller client = HttpCallers.client(http.getRequest());
        // Grizzly may reuse the request while a round still runs.
        String line = client.request().get();
        MaintenanceRequest request = MaintenanceQuery.parse(
                uri.getQueryParameters(),
                List.of(options),
                ContextPath.namespace(http.getRequest()),
                new Caller(client.origin(), client.identity(), client.address(), client.protocol(), () -> line));
        Set<String> names = new TreeSet<>(Set.of(node.config().get(Keys.NAME)));
        node.peers().view().peers().forEach(peer -> names.add(peer.name()));
        request.ignoredNodes()
                .forEach(name -> MaintenanceRequest.require(
                        names.contains(name),
                        "no node has the name '" + Excerpt.of(name) + "'; this node knows "
                                + String.join(", ", names)));
        return request;
    }

    private void admit(MaintenanceRequest request, byte[] body) {
        MaintenanceRequest.require(body.length == 0, "send all parameters in the query of the URL, as curl -G does");
        Identity sender = request.caller().identity();
        if (sender != null && !RulePolicy.permits(request.caller(), request.selector())) {
            String why = request.selector()
                    .application()
                    .map(sender::refusalToChange)
                    .orElse("a rule without an application needs the role operate, because it covers all applications");
            throw new ProblemException(Refusals.problem(
                    node.registry().permissions().refuse(request.caller(), "a maintenance rule", why)));
        }
        request.selector().application().ifPresent(application -> requireNotReserved(request, application));
    }

    /** A rule would take an operator's entry out, in each namespace to which the request extends. */
    private void requireNotReserved(MaintenanceRequest request, StoredName application) {
        Permissions permissions = node.registry().permissions();
        node.core().entries().applicationsOfOperators().stream()
                .map(StoredName::new)
                .filter(each -> each.shown().equals(application.shown())
                        && request.controls(
                                request.selector().in(each.namespace().name())))
                .flatMap(each -> permissions.whyReserved(request.caller(), each).stream())
                .findFirst()
                .ifPresent(why -> {
                    throw new ProblemException(
                            Refusals.problem(permissions.refuse(request.caller(), "a maintenance rule", why)));
                });
    }

    /** An interrupted command must not end or change its rule later, so the rounds stop when the client hangs up. */
    private CompletionStage<Response> run(
            Request http, Function<BooleanSupplier, CompletionStage<MaintenanceDocument>> operation) {
        NIOConnection connection = (NIOConnection) http.getRequest().getConnection();
        AtomicBoolean hasHungUp = new AtomicBoolean();
        AuditedChange audit = Admission.audited(http.getRequest());
        BooleanSupplier probe = () -> {
            hasHungUp.set(HangUps.hasHungUp(connection));
            return hasHungUp.get();
        };
        return operation
                .apply(probe)
                .thenApplyAsync(
                        document -> respond(document, audit, hasHungUp.get()),
                        node.http().workers().executor(WorkerPool.RESPONSES));
    }

    private static Response respond(MaintenanceDocument document, @Nullable AuditedChange audit, boolean closes) {
        Response.ResponseBuilder response = Response.fromResponse(Documents.response(document));
        if (document.has(State.WAITING)) {
            response.status(Response.Status.TOO_MANY_REQUESTS).header("Retry-After", 1);
        } else if (document.has(State.INCOMPLETE)) {
            response.status(Response.Status.CONFLICT);
        }
        if (audit != null && (document.has(State.WAITING) || document.has(State.PREVIEW))) {
            audit.omit();
        }
        return (closes ? response.header("Connection", "close") : response).build();
    }
}
