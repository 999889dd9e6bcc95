package io.rollcall.server.protocol.v1.hosts;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.feature.http.HttpCallers;
import io.rollcall.server.feature.http.Parameters;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.AuditedChange;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.ContextPath;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.protocol.v1.document.Documents;
import io.rollcall.server.protocol.v1.document.drains.HostChangeDocument.Step;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.drains.LastingDrains;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;

/** Lists hosts, and drains and undrains them. A GET previews what the POST of the same path does. */
@Path("api/v1/hosts")
public final class HostsResource {
    private static final String ALL = "all-namespaces";

    private final Registry registry;
    private final Inventory inventory;
    private final HostDrains drains;

    public HostsResource(NodeContext node) {
        registry = node.registry();
        inventory = new Inventory(node.reader());
        drains = new HostDrains(node, inventory);
    }

    @GET
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true)
    public Response hosts(@Context Namespace namespace) {
        return Documents.response(inventory.hosts(namespace));
    }

    @GET
    @Path("{host}/drain")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true)
    public Response previewDrain(
            @Context Request request,
            @PathParam("host") String host,
            @QueryParam(ALL) @Nullable String all,
            @QueryParam("lasting") @Nullable String lasting,
            @QueryParam("reason") @Nullable String reason,
            @QueryParam("for") @Nullable String length) {
        var terms = HostRequest.parseTerms(lasting, reason, length);
        return Documents.response(drains.preview(parse(HostAction.DRAIN, request, host, all, terms)));
    }

    @GET
    @Path("{host}/undrain")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true)
    public Response previewUndrain(
            @Context Request request, @PathParam("host") String host, @QueryParam(ALL) @Nullable String all) {
        return Documents.response(drains.preview(parse(HostAction.UNDRAIN, request, host, all, null)));
    }

    @POST
    @Path("{host}/drain")
    @RoutePolicy(role = Role.REGISTER, pool = WorkerPool.CHANGES, needsSync = true)
    public CompletionStage<Response> drain(
            @Context Request request,
            @PathParam("host") String host,
            @QueryParam(ALL) @Nullable String all,
            @QueryParam("plan") @Nullable String previewed,
            @QueryParam("take-last") @Nullable String takeLast,
            @QueryParam("wait") @Nullable String wait,
            @QueryParam("lasting") @Nullable String lasting,
            @QueryParam("reason") @Nullable String reason,
            @QueryParam("for") @Nullable String length) {
        var terms = HostRequest.parseTerms(lasting, reason, length);
        boolean takesLast = Parameters.flag("take-last", takeLast).orElse(false);
        return perform(
                request,
                parse(HostAction.DRAIN, request, host, all, terms),
                previewed,
                takesLast,
                Parameters.drainWait(wait));
    }

    @POST
    @Path("{host}/undrain")
    @RoutePolicy(role = Role.REGISTER, pool = WorkerPool.CHANGES, needsSync = true)
    public CompletionStage<Response> undrain(
            @Context Request request,
            @PathParam("host") String host,
            @QueryParam(ALL) @Nullable String all,
            @QueryParam("plan") @Nullable String previewed) {
        return perform(request, parse(HostAction.UNDRAIN, request, host, all, null), previewed, false, Duration.ZERO);
    }

    private static HostRequest parse(
            HostAction action,
            Request request,
            String host,
            @Nullable String all,
            LastingDrains.@Nullable Terms terms) {
        return new HostRequest(
                action,
                host,
                ContextPath.namespace(request.getRequest()),
                Parameters.flag(ALL, all).orElse(false),
                HttpCallers.client(request.getRequest()),
                HttpCallers.operates(request.getRequest(), ContextPath.namespace(request.getRequest())),
                terms);
    }

    private CompletionStage<Response> perform(
            Request request, HostRequest asked, @Nullable String previewed, boolean takesLast, Duration wait) {
        AuditedChange audit = Admission.audited(request.getRequest());
        Consumer<HostPlan> approval = plan -> {
            requireInstances(plan);
            requireConfirmed(plan, previewed, takesLast);
            if (audit != null) {
                plan.keys(Step.CHANGE)
                        .forEach(key -> audit.concerns(key.id() + " of " + asked.name(StoredName.of(key))));
            }
        };
        return drains.perform(asked, approval, wait).thenApply(Documents::response);
    }

    /** Throws if the request can change no instance. Writes the forbidden instances to the audit log. */
    private void requireInstances(HostPlan plan) {
        HostRequest asked = plan.request();
        Set<InstanceKey> forbidden = registry.permissions().refused(asked.caller(), plan.keys(Step.FORBIDDEN));
        if (plan.lasting().isEmpty() && plan.items().stream().noneMatch(HostPlan.Item::isHandled)) {
            String host = Excerpt.of(asked.host());
            throw forbidden.isEmpty()
                    ? new ProblemException(
                            ProblemCode.NO_SUCH_INSTANCE,
                            "the instances on " + host + " belong to other namespaces or registries")
                    : new ProblemException(ProblemCode.NOT_ALLOWED, "this login may change no instance on " + host);
        }
    }

    private static void requireConfirmed(HostPlan plan, @Nullable String previewed, boolean takesLast) {
        if (previewed != null && !previewed.equals(plan.id())) {
            throw new ProblemException(
                    ProblemCode.PRECONDITION_FAILED,
                    "the instances differ from the preview, so nothing was changed; get a new preview");
        }
        if (!takesLast && !plan.lastOf().isEmpty()) {
            throw new ProblemException(
                    ProblemCode.LAST_INSTANCE,
                    "the drain would take the last living instance of "
                            + Excerpt.of(String.join(", ", plan.lastNames()), Inventory.MAX_TEXT)
                            + ", so nothing was changed; confirm it with take-last=true");
        }
    }
}
