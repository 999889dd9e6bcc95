package io.rollcall.server.node;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.raft.PersistentStore;
import io.rollcall.raft.RaftStore;
import io.rollcall.raft.entry.HeapLimit;
import io.rollcall.raft.model.MemberCertificates;
import io.rollcall.raft.model.RaftEnvironment;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.model.StoreStatus;
import io.rollcall.raft.model.StoreStatus.State;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.replica.Replica;
import io.rollcall.server.cluster.Peers;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.registry.RegistryCore;
import io.rollcall.server.registry.persistent.EntryFootprint;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the Raft store of the persistent entries and their health checks, if the configuration has them. The Raft engine
 * starts after the HTTP server and in the background, so requests for ephemeral instances do not wait for it.
 */
final class Persistence implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Persistence.class);

    private final Config config;
    private final Environment environment;
    private final RegistryCore core;
    private final Loop loop;
    private final Optional<RaftSettings> settings;
    private volatile @Nullable Started started;

    private record Started(PersistentStore store, StoreCatchUp catchUp, EntryHealthChecks checks) {}

    Persistence(Config config, Environment environment, RegistryCore core, Loop loop) {
        this.environment = environment;
        this.config = config;
        this.core = core;
        this.loop = loop;
        this.settings = RaftConfig.settings(config);
    }

    /** Opens the store. The port is the node's main port, for the commands that messages recommend. */
    void start(Peers peers, int port) {
        if (settings.isEmpty()) {
            core.entries()
                    .missing(
                            "this node has peers and no raft.members: give every node of the cluster the same list, and"
                                    + " they keep persistent entries together");
            return;
        }
        PersistentStore store = environment.store(() -> RaftStore.open(
                settings.get(),
                RaftEnvironment.of(environment.wall(), environment.random(), environment.hosts())
                        .withNodes(node -> urlOf(node, peers.view(), port))
                        .withHeap(new EntryHeap(core.budget(), core.replica()))));
        EntryHealthChecks checks = EntryHealthChecks.create(config, environment, core.replica(), store, peers);
        StoreCatchUp catchUp = new StoreCatchUp(config, store, loop);
        started = new Started(store, catchUp, checks);
        core.entries().join(core.replica(), store, checks.scheduler());
        catchUp.start();
    }

    /** The URL of a node; empty if no peer has answered under its name. The peers may not name this node. */
    private Optional<String> urlOf(String node, ClusterView cluster, int port) {
        boolean isSelf = node.equals(config.get(Keys.NAME));
        return cluster.peers().stream()
                .filter(peer -> peer.node().filter(id -> id.name().equals(node)).isPresent())
                .map(peer -> peer.address().address())
                .findFirst()
                .or(() -> isSelf ? Optional.of(HttpAddress.url(config, port)) : Optional.empty());
    }

    MemberCertificates certificates() {
        Started parts = started;
        return parts == null ? MemberCertificates.NONE : parts.store.certificates();
    }

    /** Logs the obstacle that the first persistent write will meet, which may come weeks after the start. */
    void warnOfFirstWrite() {
        Started parts = started;
        StoreStatus status = parts == null ? null : parts.store.status();
        if (status != null && status.state() == State.ASLEEP && !status.why().isEmpty()) {
            log.warn("persistent entries cannot be stored: {}", status.why());
        }
    }

    /** Whether the node may answer reads: it has the persistent entries, or has waited for them long enough. */
    boolean mayBeRead() {
        Started parts = started;
        return parts == null ? settings.isEmpty() : parts.catchUp.isOver();
    }

    boolean hasStore() {
        return started != null;
    }

    /**
     * The state of the persistent entries at one moment.
     *
     * @param notReadyBecause why clients should use another node; empty if there is no reason
     * @param staleBecause why the entries may be old; empty if they are up to date
     * @param hasNoLog whether this member has no log and reaches no leader. It cannot tell by itself whether its group
     *     has entries
     */
    record Condition(String notReadyBecause, String staleBecause, boolean hasNoLog) {
        /** Whether the list of this node may lack persistent entries, or have wrong ones. */
        boolean lacksEntries() {
            return !notReadyBecause.isEmpty();
        }

        boolean mayLackEntries() {
            return lacksEntries() || hasNoLog;
        }
    }

    Condition condition() {
        Started parts = started;
        if (parts == null) {
            return new Condition("", "", false);
        }

        StoreStatus status = parts.store.status();
        return new Condition(
                notReadyBecause(parts, status),
                status.group().staleBecause(),
                !parts.catchUp.isComplete() && status.appliedIndex() < 0);
    }

    private static String notReadyBecause(Started parts, StoreStatus status) {
        if (status.group().diverged()) {
            // The reason in the status names paths and addresses.
            return "persistent entries: those of this member are not those of its group";
        }
        if (!parts.catchUp.isOver()) {
            String why = status.why().isEmpty() && status.leader() == null ? "no leader is known" : status.why();
            return "this node is still learning the persistent entries" + (why.isEmpty() ? "" : ": " + why);
        }
        boolean lacksThem = switch (status.state()) {
            case FAILED, JOINING -> true;
            // A node that was up to date since its start still shows those entries, and most are current.
            case STALLED -> !parts.catchUp.isComplete();
            case ASLEEP, STARTING, RUNNING, CLOSED -> false;
        };
        return lacksThem ? "persistent entries: " + status.why() : "";
    }

    @Override
    public void close() {
        Started parts = started;
        if (parts != null) {
            parts.checks.dialer().close();
            parts.store.close();
        }
    }

    /**
     * The heap for committed entries. They may exceed the budget, as data of an earlier release or of a node with a larger
     * heap can, up to all the heap that the ephemeral instances and the log leave.
     */
    private record EntryHeap(HeapBudget budget, Replica replica) implements HeapLimit {
        @Override
        public long bytes(InstanceKey key, EncodedInstance statement) {
            return EntryFootprint.of(key, statement);
        }

        @Override
        public Optional<String> whyTooSmall(long bytes, long logBytes) {
            long registry = bytes + replica.bytes();
            return budget.canHold(registry, logBytes)
                    ? Optional.empty()
                    : Optional.of(budget.tooSmallFor("its persistent entries", registry));
        }
    }
}
