package io.rollcall.server.protocol.eureka;

import io.rollcall.client.internal.http.HttpTransport;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.http.RelayHeader;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.route.ContextPath;
import io.rollcall.server.platform.http.route.DirectResource;
import io.rollcall.server.platform.http.route.FastPath;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.registry.read.Query;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.watch.CallerTable;
import io.rollcall.server.registry.watch.Pollers;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HEAD;
import jakarta.ws.rs.Path;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.server.Request;
import org.glassfish.jersey.uri.UriComponent;
import org.jspecify.annotations.Nullable;

/** Eureka's routes for the full list and the delta, in every format. Most clients poll them. */
@Path(EurekaFeature.BASE + "/apps")
public record ApplicationListResource(RegistryReader reader, Pollers pollers, CallerTable callers, boolean deltaEnabled)
        implements DirectResource {
    /** The application name of {@code doctor}. It calls no instance, so a drain must not wait for its next poll. */
    public static final String INSPECTOR = "rollcall-doctor";

    @GET
    @HEAD
    @RoutePolicy(
            role = Role.READ,
            pool = WorkerPool.READS,
            needsSync = true,
            eurekaList = true,
            fastPath = CachedList.class)
    public Reply all(Request request, byte[] body) {
        Namespace namespace = ContextPath.namespace(request.getRequest());
        boolean onlyOwn = parameter(request, "own").contains("true");
        return render(
                onlyOwn ? new Query.Own(namespace) : withRegions(new Query.All(namespace), request),
                request.getRequest());
    }

    @GET
    @HEAD
    @Path("delta")
    @RoutePolicy(
            role = Role.READ,
            pool = WorkerPool.READS,
            needsSync = true,
            eurekaList = true,
            fastPath = CachedDelta.class)
    public Reply delta(Request request, byte[] body) {
        // After a 403, clients read the full list. Spring clients would try to decode a body, and stop refreshing.
        return deltaEnabled
                ? render(
                        withRegions(new Query.Delta(ContextPath.namespace(request.getRequest())), request),
                        request.getRequest())
                : Reply.empty(403);
    }

    /** Adds the named remotes that the client may read or borrow from. Like Eureka, it ignores other names. */
    private Query withRegions(Query list, Request request) {
        List<String> names = parameter(request, "regions");
        Namespace read = list.namespace();
        Identity sender = Admission.identity(request.getRequest());
        List<Namespace> regions = reader.remotes().stream()
                .filter(remote -> names.contains(remote.name()) && !remote.equals(read))
                .filter(remote -> sender == null
                        || sender.mayRead(remote)
                        || reader.origins(read).contains(remote))
                .toList();
        return regions.isEmpty() ? list : new Query.WithRegions(list, regions);
    }

    /** The comma-separated values of a query parameter, in lower case. */
    private static List<String> parameter(Request request, String name) {
        // Only this value is decoded, so that a broken escape in another parameter fails no request.
        return UriComponent.decodeQuery(request.getQueryString(), false, false).getOrDefault(name, List.of()).stream()
                .map(value -> URLDecoder.decode(value, StandardCharsets.UTF_8))
                .flatMap(values -> Stream.of(values.split(",", -1)))
                .map(value -> value.strip().toLowerCase(Locale.ROOT))
                .toList();
    }

    private Reply render(Query query, HttpRequestPacket request) {
        if (!(query instanceof Query.Own && INSPECTOR.equals(request.getHeader(HttpTransport.APPLICATION_HEADER)))) {
            countPoll(request, RelayHeader.parse(request.getHeader(RelayHeader.NAME)));
        }
        return Objects.requireNonNull(Negotiation.reply(reader, query, request));
    }

    private @Nullable Reply cached(Query query, HttpRequestPacket request, int mostBytes) {
        Reply reply = Negotiation.cached(reader, query, request, mostBytes);
        if (reply != null) {
            // A node of another region sends a query, so it never takes this path.
            countPoll(request, Duration.ZERO);
        }
        return reply;
    }

    private void countPoll(HttpRequestPacket request, Duration relayDelay) {
        if (request.getConnection().getPeerAddress() instanceof InetSocketAddress peer) {
            pollers.polledAndCaches(peer.getAddress(), relayDelay);
            callers.read(EurekaFeature.interest(request, CallerTable.ALL));
        }
    }

    record CachedList(ApplicationListResource lists) implements FastPath {
        @Override
        public @Nullable Reply answer(HttpRequestPacket request, byte[] body, int mostBytes) {
            return lists.cached(new Query.All(ContextPath.namespace(request)), request, mostBytes);
        }
    }

    record CachedDelta(ApplicationListResource lists) implements FastPath {
        @Override
        public @Nullable Reply answer(HttpRequestPacket request, byte[] body, int mostBytes) {
            return lists.deltaEnabled
                    ? lists.cached(new Query.Delta(ContextPath.namespace(request)), request, mostBytes)
                    : null;
        }
    }
}
