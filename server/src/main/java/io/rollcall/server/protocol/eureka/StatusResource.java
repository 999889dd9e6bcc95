package io.rollcall.server.protocol.eureka;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.record.NodeId;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.discovery.PeerSource;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.registry.format.NodeStatus;
import io.rollcall.server.registry.format.Rendering;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Eureka's routes about the server itself instead of instances. */
@Path(EurekaFeature.BASE)
public record StatusResource(NodeContext node, long startedNanos) {
    private static final Pattern PORT_AND_BRACKETS = Pattern.compile(":\\d*$|[\\[\\]]");

    @GET
    @Path("status")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
    public Response status(@HeaderParam("Accept") @Nullable String accept, @HeaderParam("Host") String calledAddress) {
        Rendering.Format format = Negotiation.instanceFormat(accept);
        NodeStatus now = report(host(calledAddress));
        byte[] body = format == Rendering.Format.XML ? now.xml() : now.json();
        return Negotiation.response(200, body, format);
    }

    /** Auto-scaling groups exist only on AWS. Netflix Eureka also refuses this request elsewhere. */
    @PUT
    @Path("asg/{name}/status")
    @RoutePolicy(role = Role.OPERATE, pool = WorkerPool.CHANGES, immediate = true)
    public Response scalingGroup() {
        return Problem.badRequest("this registry runs outside Amazon and knows no auto-scaling groups")
                .response();
    }

    /** A node that listens on all interfaces names the host by which the client has reached it. */
    private String host(String calledAddress) {
        return node.config().bindAddress().isAnyLocalAddress()
                ? PORT_AND_BRACKETS.matcher(calledAddress).replaceAll("")
                : node.config().get(Keys.BIND);
    }

    /** Describes this node as a Eureka server describes itself on its status page. */
    private NodeStatus report(String host) {
        Runtime runtime = Runtime.getRuntime();
        return new NodeStatus(
                new NodeStatus.Machine(
                        runtime.availableProcessors(),
                        runtime.totalMemory(),
                        runtime.totalMemory() - runtime.freeMemory(),
                        Duration.ofNanos(node.environment().nanos() - startedNanos)),
                new NodeStatus.Peers(
                        node.config().get(Keys.PEERS).stream()
                                .map(PeerSource::entry)
                                .toList(),
                        peers(true),
                        peers(false)),
                selfAsInstance(host));
    }

    /** Addresses of the peers that can be reached, or of those that cannot. */
    private List<String> peers(boolean reached) {
        return node.peers().view().peers().stream()
                .filter(peer -> (peer.link() == ClusterView.Link.UP) == reached)
                .filter(peer -> peer.link() != ClusterView.Link.SELF)
                .map(peer -> peer.address().address())
                .toList();
    }

    /** This node as an instance. It is not in the registry. */
    private RegisteredInstance selfAsInstance(String host) {
        int number = node.port();
        NodeId self = node.core().replica().self();
        Instance instance = Instance.of(
                        "ROLLCALL", node.config().get(Keys.NAME) + ":" + number, host, host, new Port(number, true))
                .withLastDirtyTimestamp(self.incarnation());
        Registration registration =
                new Registration(InstanceStatus.UNKNOWN, 0, 0, 0, 0, self.incarnation(), ActionType.ADDED, true);
        return new RegisteredInstance(instance, registration);
    }
}
