package io.rollcall.server.protocol.nacos.lease;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.cluster.ClusterHolds;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.read.RegistryReader;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds the instances that Nacos clients get as unhealthy: those that self-preservation holds at any node, while at least
 * half of their service renews. The rest of the service then proves that the network works, and can take the traffic.
 * Confined to the loop of {@link ClusterHolds}, except for {@link #of}.
 */
public final class UnhealthyInstances {
    /** A home that has been silent for this long says nothing about its instances. Leases last 15 s or more by default. */
    private static final Duration SILENT_AFTER = Duration.ofSeconds(8);

    private final Registry registry;
    private final RegistryReader reader;

    /** The ids, by application. */
    private volatile Map<StoredName, Set<String>> unhealthy = Map.of();

    public UnhealthyInstances(Registry registry, RegistryReader reader) {
        this.registry = registry;
        this.reader = reader;
    }

    public Set<String> of(StoredName application) {
        return unhealthy.getOrDefault(application, Set.of());
    }

    /** Reports each application whose result has changed, once {@link #of} has it. */
    public void update(ClusterHolds.Held held, Consumer<String> changed) {
        Map<StoredName, Set<String>> before = unhealthy;
        Map<StoredName, Set<String>> now = held.isComplete() ? find(held.byHomes()) : Map.of();
        unhealthy = now;
        Stream.concat(before.keySet().stream(), now.keySet().stream())
                .filter(application -> !Objects.equals(before.get(application), now.get(application)))
                .map(StoredName::text)
                .sorted()
                .forEach(changed);
    }

    private Map<StoredName, Set<String>> find(Map<StoredName, Set<String>> held) {
        Map<StoredName, Set<String>> found = new HashMap<>();
        held.forEach((application, ids) -> {
            List<LiveInstance> instances = reader.own().instances(application);
            List<LiveInstance> renewing = instances.stream()
                    .filter(instance -> !ids.contains(instance.key().id()) && renews(instance))
                    .toList();
            if (2 * renewing.size() >= instances.size()
                    && renewing.stream().anyMatch(instance -> instance.status() == InstanceStatus.UP)) {
                found.put(application, ids);
            }
        });
        return found;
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
