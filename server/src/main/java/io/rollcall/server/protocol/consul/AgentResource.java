package io.rollcall.server.protocol.consul;

import static io.rollcall.server.protocol.consul.CatalogResource.TOKEN;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.route.DirectResource;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.route.Scope;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.registry.read.RegistryReader;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.glassfish.grizzly.http.server.Request;
import org.glassfish.grizzly.http.util.Header;

/** The routes by which clients check their Consul agent. Each node appears as the only server of one data center. */
@Path("/v1")
public record AgentResource(String nodeName, RegistryReader reader) implements DirectResource {

    @GET
    @Path("agent/self")
    @RoutePolicy(role = Role.READ, scope = Scope.ANY, pool = WorkerPool.READS, immediate = true, tokenHeader = TOKEN)
    public Reply agent(Request request, byte[] body) {
        return json("{\"Config\":{\"Datacenter\":" + quoted(CatalogJson.DATACENTER) + ",\"NodeName\":"
                + quoted(nodeName) + "}}");
    }

    @GET
    @Path("catalog/datacenters")
    @RoutePolicy(role = Role.READ, scope = Scope.ANY, pool = WorkerPool.READS, immediate = true, tokenHeader = TOKEN)
    public Reply datacenters(Request request, byte[] body) {
        Identity sender = Admission.identity(request.getRequest());
        Stream<String> remotes = reader.remotes().stream()
                .filter(remote -> sender == null || sender.mayRead(remote))
                .map(Namespace::name);
        return json(Stream.concat(Stream.of(CatalogJson.DATACENTER), remotes)
                .distinct()
                .map(AgentResource::quoted)
                .collect(Collectors.joining(",", "[", "]")));
    }

    /** Spring's health check sends no token. The answer reveals only whether the node is ready, as its probe does. */
    @GET
    @Path("status/leader")
    @RoutePolicy(role = Role.ANYONE, scope = Scope.ANY, pool = WorkerPool.READS, immediate = true, needsSync = true)
    public Reply leader(Request request, byte[] body) {
        return json(server(request));
    }

    @GET
    @Path("status/peers")
    @RoutePolicy(role = Role.READ, scope = Scope.ANY, pool = WorkerPool.READS, immediate = true, tokenHeader = TOKEN)
    public Reply peers(Request request, byte[] body) {
        return json("[" + server(request) + "]");
    }

    /** The address that the client has called, because the node's own may be private. */
    private static String server(Request request) {
        CatalogRequest _ = CatalogRequest.of(request.getRequest(), remote -> false); // It refuses another data center.
        String host = request.getHeader(Header.Host);
        return quoted(host == null || host.isEmpty() ? "localhost" : host);
    }

    private static String quoted(String text) {
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
    }

    private static Reply json(String document) {
        return Reply.of(
                200,
                Map.of("Content-Type", "application/json", "X-Content-Type-Options", "nosniff"),
                document.getBytes(StandardCharsets.UTF_8));
    }
}
