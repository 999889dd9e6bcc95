package io.rollcall.server.protocol.v1;

import static io.rollcall.server.api.Documents.textOrNull;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.api.AddressesDocument;
import io.rollcall.server.api.Documents;
import io.rollcall.server.api.HistoryDocument;
import io.rollcall.server.api.http.HttpCallers;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.route.ContextPath;
import io.rollcall.server.platform.http.route.InstanceRequest;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.history.EventDetail;
import io.rollcall.server.registry.history.InstanceAddress;
import io.rollcall.server.registry.history.InstanceEvent;
import io.rollcall.server.registry.history.InstanceHistory.EventOf;
import io.rollcall.server.registry.history.RegistrationSource;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;
import org.glassfish.grizzly.http.server.Request;

/**
 * The events that this node remembers of one instance, which may be gone.
 *
 * <p>Readers see the events. Only {@link Role#OPERATE} and {@link Role#ADMIN} see who caused them: each service has the
 * secret of a reader, and the names and addresses of operators would help to guess theirs.
 */
@Path(NativeApiFeature.BASE + "/instances/{app}/{id}/history")
public record HistoryResource(Registry registry, String node) {
    @GET
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
    public Response events(@Context InstanceRequest asked) {
        return Documents.response(document(asked.key(), showsAuthors(asked.request())));
    }

    Response response(List<EventOf> events, Request request) {
        return Documents.response(document(events, showsAuthors(request)));
    }

    /** Whether the sender of a request may see who caused an event in the namespace of its path. */
    public static boolean showsAuthors(Request request) {
        return HttpCallers.operates(request.getRequest(), ContextPath.namespace(request.getRequest()));
    }

    /** The events and the sources of one instance. */
    public HistoryDocument document(InstanceKey key, boolean showsAuthors) {
        List<RegistrationSource> sources =
                showsAuthors ? registry.addresses().sources().of(key) : List.of();
        return document(
                registry.history().withOverride(key).stream()
                        .map(event -> new EventOf(key, event))
                        .toList(),
                sources.stream().map(AddressesDocument.Source::of).toList(),
                showsAuthors);
    }

    public HistoryDocument document(List<EventOf> events, boolean showsAuthors) {
        return document(events, List.of(), showsAuthors);
    }

    private HistoryDocument document(
            List<EventOf> events, List<AddressesDocument.Source> sources, boolean showsAuthors) {
        return new HistoryDocument(
                node,
                Instant.ofEpochMilli(registry.history().startedAt()).toString(),
                showsAuthors,
                events.stream()
                        .map(each -> event(each.key(), each.event(), showsAuthors))
                        .toList(),
                sources);
    }

    private HistoryDocument.Event event(InstanceKey key, InstanceEvent event, boolean showsAuthor) {
        InstanceAddress address = event.address();
        return new HistoryDocument.Event(
                key.id(),
                Instant.ofEpochMilli(event.atMillis()).toString(),
                event.type().name(),
                event.says(),
                showsAuthor ? textOrNull(event.by()) : null,
                event.node(node),
                event.write() == null ? null : event.write().toString(),
                event.times(),
                event.detail() instanceof EventDetail.Refusal refusal
                        ? refusal.limit().name()
                        : null,
                address == null ? null : address.ipAndPort(),
                address == null ? null : address.placement().host());
    }
}
