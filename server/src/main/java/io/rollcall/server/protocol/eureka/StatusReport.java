package io.rollcall.server.protocol.eureka;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.replication.record.NodeId;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.discovery.PeerSource;
import io.rollcall.server.protocol.peers.Membership;
import io.rollcall.server.registry.format.NodeStatus;
import java.time.Duration;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/** Describes this node as a Eureka server describes itself on its status page. */
public record StatusReport(
        Config config, NodeId self, Membership membership, IntSupplier port, LongSupplier nanos, long startedNanos) {
    public NodeStatus status() {
        Runtime runtime = Runtime.getRuntime();
        return new NodeStatus(
                new NodeStatus.Machine(
                        runtime.availableProcessors(),
                        runtime.totalMemory(),
                        runtime.totalMemory() - runtime.freeMemory(),
                        Duration.ofNanos(nanos.getAsLong() - startedNanos)),
                new NodeStatus.Peers(
                        config.get(Keys.PEERS).stream().map(PeerSource::entry).toList(),
                        membership.peers(true),
                        membership.peers(false)),
                selfAsInstance());
    }

    /** This node as an instance. It is not in the registry. */
    private RegisteredInstance selfAsInstance() {
        String host = config.get(Keys.BIND);
        int number = port.getAsInt();
        Instance instance = Instance.of(
                        "ROLLCALL", config.get(Keys.NAME) + ":" + number, host, host, new Port(number, true))
                .withLastDirtyTimestamp(self.incarnation());
        Registration registration =
                new Registration(InstanceStatus.UNKNOWN, 0, 0, 0, 0, self.incarnation(), ActionType.ADDED, true);
        return new RegisteredInstance(instance, registration);
    }
}
