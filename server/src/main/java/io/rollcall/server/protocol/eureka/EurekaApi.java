package io.rollcall.server.protocol.eureka;

import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.format.NodeStatus;
import io.rollcall.server.registry.view.RegistryReader;
import io.rollcall.server.registry.watch.Pollers;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;

/** The resources of this package. */
public final class EurekaApi {
    /** Path template for the prefixes of Spring Cloud, with and without the version, and of the Netflix server. */
    static final String BASE = "{base:eureka/v2|eureka|v2}";

    private EurekaApi() {}

    /** Creates the resources. The clock is for instances without a lastDirtyTimestamp. */
    public static List<Object> endpoints(
            Config config,
            Registry registry,
            RegistryReader reader,
            Pollers pollers,
            InstantSource wall,
            Supplier<NodeStatus> status) {
        ApplicationListResource lists = new ApplicationListResource(reader, pollers, config.get(Keys.DELTA_ENABLED));
        return List.of(
                lists,
                new ApplicationListResource.CachedList(lists),
                new ApplicationListResource.CachedDelta(lists),
                new ApplicationResource(registry, reader, wall),
                new FastRegistrations(registry, wall),
                new EurekaInstanceResource(registry, reader),
                new FastRenewals(registry),
                new FastCancels(registry),
                new LookupResource(reader),
                new StatusResource(status),
                new ServerInfoResource(reader),
                new PeerReplicationResource(registry, reader, wall));
    }
}
