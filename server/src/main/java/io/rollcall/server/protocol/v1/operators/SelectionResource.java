package io.rollcall.server.protocol.v1.operators;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.api.Documents;
import io.rollcall.server.api.SelectionDocument;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.maintenance.hosts.HostSearch;
import io.rollcall.server.maintenance.hosts.Inventory;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.platform.network.Placement;
import io.rollcall.server.registry.selectors.InstanceSelector;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;

/** Lists the instances that match a selector, across applications and in pages. */
@Path("api/v1/instances")
public final class SelectionResource {
    /** An instance has one name and one address, and each host costs a search of all namespaces. */
    private static final int MOST_HOSTS = 2;

    private final Inventory inventory;

    public SelectionResource(NodeContext node) {
        inventory = new Inventory(node.reader());
    }

    @GET
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true)
    public Response instances(
            @Context Namespace namespace,
            @Context Request request,
            @QueryParam("where") List<String> where,
            @QueryParam("app") @Nullable String app,
            @QueryParam("after") @Nullable String after) {
        String name = app == null ? null : InstanceKey.appName(app);
        Set<String> hosts =
                InstanceSelector.hosts(where).limit(1).map(Placement::normalize).collect(Collectors.toSet());
        List<SelectionDocument.Located> found = inventory
                .instances(namespace, name, hosts)
                .filter(after == null ? any -> true : follows(after))
                .filter(InstanceSelector.parse(where))
                .limit(Inventory.MAX_LISTED + 1)
                .map(inventory::describe)
                .toList();
        Identity sender = Admission.identity(request.getRequest());
        List<String> notes = InstanceSelector.hosts(where)
                .filter(any -> after == null)
                .limit(MOST_HOSTS)
                .flatMap(host -> HostSearch.notes(inventory, host, namespace, sender).stream())
                .distinct()
                .toList();
        if (found.size() <= Inventory.MAX_LISTED) {
            return Documents.response(new SelectionDocument(found, null, notes));
        }
        SelectionDocument.Located last = found.get(Inventory.MAX_LISTED - 1);
        return Documents.response(new SelectionDocument(
                found.subList(0, Inventory.MAX_LISTED), encode(last.app()) + "." + encode(last.id()), notes));
    }

    /**
     * Selects the instances after a cursor. The cursor names an instance instead of an offset, so the client skips
     * nothing if an instance is removed between two pages.
     */
    private static Predicate<LiveInstance> follows(String after) {
        String[] names = after.split("\\.", -1);
        if (names.length != 2) {
            throw wrongPosition();
        }
        String app = decode(names[0]);
        String id = decode(names[1]);
        return instance -> {
            int order = Namespace.shown(instance.key().app()).compareTo(app);
            return order > 0 || (order == 0 && instance.key().id().compareTo(id) > 0);
        };
    }

    private static String encode(String name) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(name.getBytes(StandardCharsets.UTF_8));
    }

    private static String decode(String text) {
        try {
            return new String(Base64.getUrlDecoder().decode(text), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            throw wrongPosition();
        }
    }

    private static ProblemException wrongPosition() {
        return ProblemException.badRequest("after must be the field next of the previous response");
    }
}
