package io.rollcall.server.maintenance.rules;

import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.cluster.Peers;
import io.rollcall.server.liveness.crashes.SignsOfLife;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.RegistryCore;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.watch.DeliveryTracker;
import java.util.List;
import java.util.function.Supplier;

/** What the rounds of maintenance get from their node. */
public record MaintenanceParts(
        RegistryCore core,
        Rulebook rules,
        ClusterRules cluster,
        Supplier<Peers> peerSource,
        DeliveryTracker deliveries,
        SignsOfLife signs,
        Config config,
        Environment environment) {

    public Registry registry() {
        return core.registry();
    }

    public RegistryReader reader() {
        return core.reader();
    }

    public Peers peers() {
        return peerSource.get();
    }

    /** The rules that cover an instance of this cluster. */
    public List<MaintenanceRule> rulesCovering(LiveInstance shown) {
        LiveInstance registered = shown.isInMaintenance() ? registry().registered(shown.key()) : null;
        return registered == null ? List.of() : rules.active().covering(registered);
    }
}
