package io.rollcall.server.protocol.nacos.lease;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.protocol.Peers;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.read.RegistryReader;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the instances that Nacos clients get as unhealthy: those that self-preservation holds at any node, while at least
 * half of their service renews. The rest of the service then proves that the network works, and can take the traffic.
 * Confined to its loop, except for {@link #of}.
 */
public final class UnhealthyInstances {
    /** A home that has been silent for this long says nothing about its instances. Leases last 15 s or more by default. */
    private static final Duration SILENT_AFTER = Duration.ofSeconds(8);

    private final Registry registry;
    private final RegistryReader reader;
    private final Loop loop;
    private @Nullable HeldReports reports;

    /** The ids, by the stored name of the application. */
    private volatile Map<String, Set<String>> unhealthy = Map.of();

    public UnhealthyInstances(Registry registry, RegistryReader reader, Loop loop) {
        this.registry = registry;
        this.reader = reader;
        this.loop = loop;
    }

    /** Begins to answer the peers. It must precede the first tick. */
    public void start(Peers peers) {
        reports = new HeldReports(peers, loop);
        peers.onInquiry(reports::answer);
    }

    public Set<String> of(String application) {
        return unhealthy.getOrDefault(application, Set.of());
    }

    /** Must run about once a second. It reports each application whose result has changed, once {@link #of} has it. */
    public void tick(Consumer<String> changed) {
        Map<String, Set<String>> before = unhealthy;
        Map<String, Set<String>> now = find(
                Objects.requireNonNull(reports).update(registry.protection().held()));
        unhealthy = now;
        Stream.concat(before.keySet().stream(), now.keySet().stream())
                .filter(application -> !Objects.equals(before.get(application), now.get(application)))
                .sorted()
                .forEach(changed);
    }

    private Map<String, Set<String>> find(Map<String, HeldReport> byNode) {
        Map<String, Set<String>> found = new HashMap<>();
        if (byNode.values().stream().anyMatch(HeldReport::isTooLong)) {
            return found;
        }
        Set<String> applications = byNode.values().stream()
                .flatMap(report -> report.keys().stream())
                .map(InstanceKey::app)
                .collect(Collectors.toSet());
        for (String application : applications) {
            List<LiveInstance> instances = reader.own().instances(application);
            Map<Boolean, List<LiveInstance>> byHeld =
                    instances.stream().collect(Collectors.partitioningBy(instance -> isHeld(instance, byNode)));
            List<LiveInstance> renewing = byHeld.getOrDefault(false, List.of()).stream()
                    .filter(this::renews)
                    .toList();
            if (2 * renewing.size() >= instances.size()
                    && renewing.stream().anyMatch(instance -> instance.status() == InstanceStatus.UP)) {
                found.put(
                        application,
                        byHeld.getOrDefault(true, List.of()).stream()
                                .map(instance -> instance.key().id())
                                .collect(Collectors.toSet()));
            }
        }
        return found;
    }

    /** A report counts only while its node is the home, because the instance may have moved. */
    private boolean isHeld(LiveInstance instance, Map<String, HeldReport> byNode) {
        Optional<String> home = instance.lease().isHome()
                ? Optional.of(HeldReports.HERE)
                : registry.leases().otherHome(instance.lease()).map(NodeId::name);
        return home.map(byNode::get).orElse(HeldReport.NONE).keys().contains(instance.key());
    }

    /** For an instance that is not held. One without a home is only remembered from before a restart. */
    private boolean renews(LiveInstance instance) {
        Lease lease = instance.lease();
        return lease.isHome()
                || !instance.kind().expires()
                || (registry.leases().otherHome(lease).isPresent()
                        && registry.leases().sinceRenewal(lease).compareTo(SILENT_AFTER) < 0);
    }
}
