package io.rollcall.server.protocol.eureka;

import io.rollcall.server.api.http.HttpCallers;
import io.rollcall.server.feature.Feature;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.access.AccessControl;
import io.rollcall.server.platform.access.AuditLog;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.route.ContextPath;
import io.rollcall.server.protocol.eureka.servers.EurekaReplication;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.watch.CallerTable;
import java.time.InstantSource;
import java.util.List;
import org.glassfish.grizzly.http.HttpRequestPacket;

/** The REST API of Eureka, and replication with Eureka servers. */
public final class EurekaFeature implements Feature {

    /** Path template for the prefixes of Spring Cloud, with and without the version, and of the Netflix server. */
    static final String BASE = "{base:eureka/v2|eureka|v2}";

    @Override
    public Part open(NodeContext node) {
        AccessControl access = node.access();
        AuditLog audit = access == null ? new AuditLog(node.environment()::nanos) : access.audit();
        return new EurekaReplication(node, routes(node, audit), audit);
    }

    static CallerTable.Interest interest(HttpRequestPacket request, String name) {
        return HttpCallers.interest(request, ContextPath.namespace(request), name, "Eureka");
    }

    private static List<Object> routes(NodeContext node, AuditLog audit) {
        Registry registry = node.registry();
        RegistryReader reader = node.reader();
        InstantSource wall = node.environment().wall();
        CallerTable callers = node.core().watches().callers();
        ApplicationListResource lists = new ApplicationListResource(
                reader, node.core().watches().pollers(), callers, node.config().get(Keys.DELTA_ENABLED));
        return List.of(
                lists,
                new ApplicationListResource.CachedList(lists),
                new ApplicationListResource.CachedDelta(lists),
                new ApplicationResource(registry, reader, callers, wall),
                new CachedApplication(reader, callers),
                new FastRegistrations(registry, wall),
                new EurekaInstanceResource(registry, reader),
                new FastRenewals(registry),
                new FastCancels(registry),
                new LookupResource(reader, callers),
                new StatusResource(node, node.environment().nanos()),
                new ServerInfoResource(reader),
                new PeerReplicationResource(registry, reader, wall, audit));
    }
}
