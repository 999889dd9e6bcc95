package io.rollcall.server.registry;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.internal.Standing;
import io.rollcall.client.settings.Settings;
import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.ReplicaSettings;
import io.rollcall.replication.replica.status.RuleCoverage;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.EurekaPeerRequests.Sender;
import io.rollcall.server.registry.compose.ComposedViews;
import io.rollcall.server.registry.history.InstanceHistory;
import io.rollcall.server.registry.history.LossLog;
import io.rollcall.server.registry.history.PodHistory;
import io.rollcall.server.registry.history.RegistrationSources;
import io.rollcall.server.registry.history.ReplicaHistory;
import io.rollcall.server.registry.history.StateHistory;
import io.rollcall.server.registry.persistent.PersistentEntries;
import io.rollcall.server.registry.pods.JoinedPods;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.selectors.RuleTarget;
import io.rollcall.server.registry.view.ViewPublisher;
import io.rollcall.server.registry.watch.CallerTable;
import io.rollcall.server.registry.watch.WatchHub;
import io.rollcall.server.registry.watch.WatchSource;
import io.rollcall.server.registry.watch.receipts.Receipts;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The registry of one node, without HTTP and other nodes: both kinds of entries, their common view, the operations on
 * them, and the watches. Everything that runs a registry creates it here: nodes, tests and benchmarks.
 */
public record RegistryCore(
        Registry registry,
        Replica replica,
        PersistentEntries entries,
        ViewPublisher publisher,
        ComposedViews views,
        RegistryReader reader,
        WatchSource source,
        WatchHub watches,
        JoinedPods pods,
        StateHistory states,
        HeapBudget budget) {

    /**
     * Clocks, random numbers, threads and memory.
     *
     * @param random must not be predictable
     * @param watchInterval the shortest time between two rounds of changes for watchers
     * @param heapBytes the size to which the heap may grow
     */
    public record Inputs(
            InstantSource wall,
            LongSupplier nanos,
            RandomGenerator random,
            Loop entryLoop,
            Loop watchLoop,
            Duration watchInterval,
            long heapBytes) {}

    /**
     * Creates an empty registry.
     *
     * @param trust decides which callers may replicate as Eureka servers
     * @param mayBeRead whether this node is synchronized with its peers; watchers get no instances before
     */
    public static RegistryCore create(
            Config config, NodeId self, Inputs env, Predicate<Sender> trust, BooleanSupplier mayBeRead) {
        HeapBudget budget = new HeapBudget(env.heapBytes);
        ViewPublisher publisher = new ViewPublisher(env.nanos, config.get(Keys.DELTA_RETENTION), budget);
        ComposedViews views = ComposedViews.attach(publisher, config.fallbacks());
        long sourceBytes = budget.capacity(Share.HISTORY) / 3;
        InstanceHistory history = new InstanceHistory(env.wall, budget.capacity(Share.HISTORY) - sourceBytes);
        RegistrationSources sources = new RegistrationSources(env.wall, sourceBytes);
        budget.report(Share.HISTORY, () -> history.bytes() + sources.bytes());
        PersistentEntries entries = new PersistentEntries(publisher, env.entryLoop, history);
        publisher.prefer(entries);
        Replica replica = new Replica(
                self,
                replicaSettings(config),
                env.wall,
                env.nanos,
                DigestKey.drawn(self.incarnation(), env.random),
                publisher,
                entries);
        JoinedPods pods = new JoinedPods(publisher, views, config.fallbacks(), env.wall);
        LossLog losses = new LossLog(env.entryLoop);
        pods.follow(new PodHistory(history, losses));
        ReplicaHistory recorder = new ReplicaHistory(history, sources, losses, replica, entries::entry);
        history.readOverridesFrom(recorder::overrideEvent);
        replica.onInstanceEvent(recorder);
        RegistryReader reader =
                new RegistryReader(publisher, views, replica.leases()::renewedAtMillis, cacheBytes(config, budget));
        // Not the loop of the watches, which many watchers can keep busy.
        publisher.changes().subscribe(key -> reader.pins().all().changed(env.entryLoop));
        budget.report(Share.REGISTRY, () -> replica.bytes() + entries.bytes());
        var max = new RegistryLimits.Configured(config);
        replica.limitBy(new RegistryLimits(
                max, budget, replica, entries, reader, (key, limit) -> history.refused(key, limit, replica.author())));
        // The proposals record their own refusals, because they know the author.
        entries.proposals().limitBy(new RegistryLimits(max, budget, replica, entries, reader, (key, limit) -> {}));
        Registry registry = new Registry(
                replica,
                entries,
                new ConsistencyRules(config.get(Keys.PERSISTENT_APPLICATIONS)),
                trust,
                history,
                new AddressGuard(config.get(Keys.ADDRESSES_ALLOW), replica, history, sources),
                budget);
        boolean hasEurekaPeers = !config.get(Keys.EUREKA_PEERS).isEmpty();
        boolean skipsHeld = config.get(Keys.SKIP_HELD);
        registry.replicatesToEureka(hasEurekaPeers);
        views.replicatesToEureka(hasEurekaPeers);
        replica.expiry().holdRememberedIn(namespace -> skipsHeld && !(hasEurekaPeers && namespace.isPublic()));
        registry.permissions()
                .protectCopies(
                        views::isInRemote, namespace -> views.podsIn(namespace).isPresent());
        WatchSource source = new WatchSource(publisher, reader, replica, entries, mayBeRead);
        CallerTable callers = new CallerTable(env.nanos, budget);
        WatchHub watches = new WatchHub(
                source,
                reader.eureka()::shownEntity,
                env.watchLoop,
                env.watchInterval,
                env.wall,
                config,
                callers,
                new Receipts(env.random));
        StateHistory states = new StateHistory(history, replica, registry::registered, mayBeRead);
        return new RegistryCore(
                registry, replica, entries, publisher, views, reader, source, watches, pods, states, budget);
    }

    /** Applies maintenance rules to all lists of the node before it returns. */
    public void applyRules(RuleCoverage covered, Set<RuleTarget> targets) {
        Set<InstanceKey> changed = new LinkedHashSet<>(entries.applyRules(covered));
        changed.addAll(replica.applyRules(covered));
        views.applyToFallbacks(targets);
        states.maintenanceChanged(changed);
    }

    /** Sends a new standing to the watchers. Java clients leave a cut-off node, which must not evict them for that. */
    public void announce(Standing standing) {
        if (standing == Standing.CUT_OFF) {
            replica.expiry().askedClientsToMove();
        }
        watches.announce(standing);
    }

    /** Without self-preservation, the instances of a silent node do not stay listed either. */
    private static ReplicaSettings replicaSettings(Config config) {
        ReplicaSettings settings = config.get(ReplicaSettings.class);
        return settings.selfPreservation() ? settings : Settings.with(settings, "silentHome", Duration.ZERO);
    }

    private static long cacheBytes(Config config, HeapBudget budget) {
        long configured = config.get(Keys.CACHE) * 1_048_576L;
        return configured > 0 ? configured : budget.heapBytes() / 4;
    }
}
