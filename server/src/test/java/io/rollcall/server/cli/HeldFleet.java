package io.rollcall.server.cli;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.server.node.VirtualCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Three nodes in virtual time, with instances that renew and instances that have died. Leases last 20 s. */
public final class HeldFleet implements AutoCloseable {
    public final VirtualCluster cluster;
    private final List<Runnable> renewals = new ArrayList<>();

    public HeldFleet(Path folder) {
        cluster = new VirtualCluster(folder, 3);
    }

    /** Registers instances on the host {@code dead}, with ids such as {@code dead-a0}. */
    public List<InstanceKey> addDead(String node, String app, int count) {
        return register(node, app, "dead", count);
    }

    public void addLiving(String node, String app, int count) {
        register(node, app, "live", count)
                .forEach(key -> renewals.add(() -> cluster.node(node).renew(key)));
    }

    private List<InstanceKey> register(String node, String app, String host, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> Instance.of(app, host + "-" + node + i, host, host, new Port(80 + i, true)))
                .map(instance -> cluster.node(node).register(instance.withLease(new LeaseTerms(5, 20))))
                .toList();
    }

    public void pass(long seconds) {
        for (long i = 0; i < seconds; i++) {
            renewals.forEach(Runnable::run);
            cluster.passSecond();
        }
    }

    @Override
    public void close() {
        cluster.close();
    }
}
