package io.rollcall.server.node;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.raft.PersistentStore;
import io.rollcall.raft.model.StoreStatus;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.replica.Replica;
import io.rollcall.server.cluster.Peers;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Exposure;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.registry.health.CheckScheduler;
import io.rollcall.server.registry.health.CheckSettings;
import io.rollcall.server.registry.health.HealthStore;
import io.rollcall.server.registry.health.HostLookup;
import io.rollcall.server.registry.health.NetworkDialer;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** The health checks of the persistent entries, made from the parts of a node. */
record EntryHealthChecks(CheckScheduler scheduler, NetworkDialer dialer) {
    static EntryHealthChecks create(
            Config config, Environment environment, Replica replica, PersistentStore store, Peers peers) {
        Loop loop = environment.loop("health-checks");
        int parallel = config.get(Keys.HEALTH_PARALLEL);
        ExecutorService threads = environment.threads("health-dials", parallel);
        NetworkDialer dialer = new NetworkDialer(loop, threads, () -> (SSLSocketFactory) SSLSocketFactory.getDefault());
        CheckSettings settings = new CheckSettings(
                config.get(Keys.HEALTH_ENABLED),
                config.get(Keys.HEALTH_CHECKS),
                Exposure.allowedTargets(config),
                parallel);
        HealthStore notes = new HealthStore() {
            @Override
            public @Nullable InstanceStatus get(InstanceKey key) {
                return replica.entryKeys().noted(key);
            }

            @Override
            public void put(InstanceKey key, @Nullable InstanceStatus healthStatus) {
                replica.entryKeys().note(key, healthStatus);
            }
        };
        CheckScheduler scheduler = new CheckScheduler(
                loop,
                new SplittableRandom(environment.random().nextLong()),
                dialer,
                new HostLookup(environment.dns(), environment.threads("health-lookup-io", parallel)),
                settings,
                config.get(Keys.NAME),
                () -> checkingNodes(readyNodes(peers.view()), store.status().members()),
                notes);
        return new EntryHealthChecks(scheduler, dialer);
    }

    /** Names of the ready nodes: this node if it is ready, and the peers that it can reach. */
    private static Set<String> readyNodes(ClusterView cluster) {
        Set<String> ready = new TreeSet<>();
        if (cluster.replicatorReady()) {
            ready.add(cluster.self().name());
        }
        for (ClusterView.Peer peer : cluster.peers()) {
            if (peer.link() == ClusterView.Link.UP) {
                peer.node().ifPresent(node -> ready.add(node.name()));
            }
        }
        return ready;
    }

    /** Returns the ready nodes that hold the entries, because no other can check them; all, if no member is known. */
    static Set<String> checkingNodes(Set<String> ready, List<StoreStatus.MemberAt> members) {
        Set<String> both = new TreeSet<>(ready);
        both.retainAll(members.stream().map(StoreStatus.MemberAt::id).toList());
        return both.isEmpty() ? ready : both;
    }
}
