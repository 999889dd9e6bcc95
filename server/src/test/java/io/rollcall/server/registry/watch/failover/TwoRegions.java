package io.rollcall.server.registry.watch.failover;

import io.rollcall.client.internal.transport.Interest;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.registry.RegistryCore;
import io.rollcall.server.registry.compose.RemoteNamespace;
import io.rollcall.server.registry.holds.Skipping;
import io.rollcall.server.registry.read.CallerList;
import io.rollcall.server.registry.view.ViewFixtures;
import io.rollcall.server.registry.watch.WatchFilter;
import io.rollcall.testkit.Instances;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A registry in which each application has one local instance and one in the remote {@code west}. All instances have a
 * virtual address.
 */
final class TwoRegions {
    static final WatchFilter ONE_APPLICATION =
            new WatchFilter(Namespace.PUBLIC, new TreeSet<>(Set.of("APP0")), new TreeSet<>(), new TreeSet<>());
    static final WatchFilter FOLLOWER =
            WatchFilter.following(Namespace.PUBLIC, new Interest(new TreeSet<>(Set.of("vip0")), false));

    final RegistryCore core;
    final RemoteNamespace west;

    TwoRegions(Loop loop, InstantSource wall, String fallback, int applications) {
        core = RegistryCore.create(
                Config.of(Map.of("fallback", fallback, "limits.watchers-per-address", "10000")),
                new NodeId("east", 1),
                new RegistryCore.Inputs(
                        wall, loop::nanos, new SplittableRandom(1), loop, loop, Duration.ZERO, 1L << 30),
                caller -> true,
                () -> true);
        west = core.views().remote(new Namespace("west"));
        for (int application = 0; application < applications; application++) {
            register(application, InstanceStatus.UP);
            copy(application, InstanceStatus.UP);
        }
    }

    private static RegisteredInstance instance(String region, int application, InstanceStatus status) {
        return Instances.registered(Instances.up("APP" + application, region + application)
                .withVips(new Vips("vip" + application, null))
                .withStatus(status));
    }

    void register(int application, InstanceStatus status) {
        core.replica().register(instance("east", application, status), RequestOrigin.CLIENT);
    }

    void copy(int application, InstanceStatus status) {
        west.put(instance("west", application, status));
    }

    /** Marks the local instances of the first applications as held, and all other instances as not held. */
    void hold(int applications) {
        ViewFixtures.hold(
                core.views(),
                IntStream.range(0, applications)
                        .boxed()
                        .collect(Collectors.toMap(each -> new StoredName("APP" + each), each -> Set.of("east" + each))),
                Skipping.NEVER);
    }

    ListCopy watch(WatchFilter filter, boolean polls) {
        ListCopy copy = new ListCopy(core.watches(), filter, polls);
        copy.connect();
        return copy;
    }

    /** Returns the statuses that a watcher with this filter is expected to have, by instance id. */
    Map<String, String> statusById(WatchFilter filter) {
        CallerList list = core.reader().list(filter.namespace());
        return (filter.names().isEmpty() ? list.applications() : List.of("APP0"))
                .stream()
                        .flatMap(application -> list.instances(application).stream())
                        .collect(Collectors.toMap(
                                shown -> shown.key().id(),
                                shown -> shown.status().name()));
    }
}
