package io.rollcall.server.protocol.nacos.lease;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.cluster.ClusterHolds;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.read.RegistryReader;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Finds the instances that Nacos clients get as unhealthy: those that self-preservation holds at any node, while at least
 * half of their service renews. The rest of the service then proves that the network works, and can take the traffic.
 * Confined to the loop of {@link ClusterHolds}, except for {@link #of} and {@link #in}.
 */
public final class UnhealthyInstances {
    /** A home that has been silent for this long says nothing about its instances. Leases last 15 s or more by default. */
    private static final Duration SILENT_AFTER = Duration.ofSeconds(8);

    private final Registry registry;
    private final RegistryReader reader;

    /** The ids of the unhealthy instances, by application. */
    private final Map<StoredName, Set<String>> unhealthy = new ConcurrentHashMap<>();

    /** The other nodes that must keep confirming their instances for the results to stay valid. */
    private final Set<NodeId> homes = new HashSet<>();

    /** Whether the last results stay valid until an application changes or a home falls silent. */
    private boolean isSettled;

    public UnhealthyInstances(Registry registry, RegistryReader reader) {
        this.registry = registry;
        this.reader = reader;
    }

    public Set<String> of(StoredName application) {
        return unhealthy.getOrDefault(application, Set.of());
    }

    /** Returns the ids of the unhealthy instances in a namespace, by application name. */
    public Map<String, Set<String>> in(Namespace namespace) {
        return unhealthy.entrySet().stream()
                .filter(each -> each.getKey().namespace().equals(namespace))
                .collect(Collectors.toMap(each -> each.getKey().shown(), Map.Entry::getValue));
    }

    /** Reports each application whose result has changed, once {@link #of} has it. */
    public void update(ClusterHolds.Held held, Consumer<String> changed) {
        Map<StoredName, Set<String>> byHomes = held.isComplete() ? held.byHomes() : Map.of();
        Set<StoredName> due = new HashSet<>(held.changed());
        if (!isSettled || !held.isComplete() || homes.stream().anyMatch(this::isSilent)) {
            due.addAll(unhealthy.keySet());
            due.addAll(byHomes.keySet());
            homes.clear();
        }
        isSettled = held.isComplete();
        Set<String> differing = new TreeSet<>();
        for (StoredName application : due) {
            Set<String> ids = byHomes.get(application);
            boolean differs = (ids != null && isHalfRenewing(application, ids))
                    ? !ids.equals(unhealthy.put(application, ids))
                    : unhealthy.remove(application) != null;
            if (differs) {
                differing.add(application.text());
            }
        }
        differing.forEach(changed);
    }

    private boolean isHalfRenewing(StoredName application, Set<String> held) {
        List<LiveInstance> instances = reader.own().instances(application);
        List<LiveInstance> renewing = instances.stream()
                .filter(instance -> !held.contains(instance.key().id()) && renews(instance))
                .toList();
        return 2 * renewing.size() >= instances.size()
                && renewing.stream().anyMatch(instance -> instance.status() == InstanceStatus.UP);
    }

    private boolean isSilent(NodeId home) {
        return registry.leases().sinceVouch(home).compareTo(SILENT_AFTER) >= 0;
    }

    /** For an instance that is not held. One without a home is only remembered from before a restart. */
    private boolean renews(LiveInstance instance) {
        Lease lease = instance.lease();
        if (lease.isHome() || !instance.kind().expires()) {
            return true;
        }
        Optional<NodeId> home = registry.leases().otherHome(lease);
        if (home.isEmpty()) {
            return false;
        }
        homes.add(home.get());
        if (!isSilent(home.get())) {
            return true;
        }
        isSettled = false;
        return registry.leases().sinceRenewal(lease).compareTo(SILENT_AFTER) < 0;
    }
}
