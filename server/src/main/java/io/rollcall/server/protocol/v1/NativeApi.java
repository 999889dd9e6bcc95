package io.rollcall.server.protocol.v1;

import io.rollcall.server.platform.access.AccessControl;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.NodeState;
import io.rollcall.server.protocol.ClusterReport;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.persistent.PersistentEntries;
import io.rollcall.server.registry.view.RegistryReader;
import io.rollcall.server.registry.watch.DeliveryTracker;
import io.rollcall.server.registry.watch.WatchHub;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The resources of this package. */
public final class NativeApi {
    static final String BASE = "api/v1";

    private NativeApi() {}

    /**
     * Creates the resources.
     *
     * @param access null on a node without access file
     * @param longPolls runs the next request of a connection after a long poll
     */
    public static List<Object> endpoints(
            Config config,
            Registry registry,
            PersistentEntries entries,
            RegistryReader reader,
            WatchHub watches,
            DeliveryTracker drains,
            InstantSource wall,
            NodeState state,
            Supplier<ClusterReport> cluster,
            @Nullable AccessControl access,
            Executor longPolls) {
        HistoryResource history = new HistoryResource(registry.history(), config.get(Keys.NAME));
        return List.of(
                new NativeInstanceResource(registry, reader, wall, drains),
                history,
                new ApplicationHistoryResource(history),
                new RenewalsResource(registry),
                new WatchResource(watches, longPolls),
                new OverviewResource(registry, reader),
                new ProtectionResource(registry),
                new RaftResource(entries),
                new BackupResource(registry, entries, wall),
                new ClusterResource(cluster, access, registry, config.get(Keys.LIMIT_INSTANCES)),
                new NamespacesResource(reader),
                new IdentityResource(),
                new VersionResource(config.get(Keys.NAME)),
                new OpenApiResource(),
                new HealthResource(state, access == null || access.admitsAnonymous()));
    }
}
