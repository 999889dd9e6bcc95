package io.rollcall.replication.replica;

import io.rollcall.replication.lease.ActiveClock;
import io.rollcall.replication.lease.CutLeases;
import io.rollcall.replication.lease.Evictor;
import io.rollcall.replication.lease.LeaseBook;
import io.rollcall.replication.lease.Vouches;
import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.DigestTable;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.RecordTable;
import io.rollcall.replication.replica.cluster.ClusterStatus;
import io.rollcall.replication.replica.cluster.Coverage;
import io.rollcall.replication.replica.cluster.NodeIdentity;
import io.rollcall.replication.replica.cluster.PeerStreams;
import io.rollcall.replication.replica.cluster.RecordMerger;
import io.rollcall.replication.replica.cluster.Shortfall;
import io.rollcall.replication.replica.preservation.HeldInstances;
import io.rollcall.replication.replica.preservation.ReplacementClaims;
import io.rollcall.replication.replica.preservation.SelfPreservation;
import io.rollcall.replication.replica.request.ClientChange;
import io.rollcall.replication.replica.request.ClientOperations;
import io.rollcall.replication.replica.request.EurekaReconciliation;
import io.rollcall.replication.replica.request.IgnoredAddresses;
import io.rollcall.replication.replica.request.Lifetimes;
import io.rollcall.replication.replica.request.ModeChanges;
import io.rollcall.replication.replica.request.Notes;
import io.rollcall.replication.replica.request.Overrides;
import io.rollcall.replication.replica.request.Renewals;
import io.rollcall.replication.replica.request.SilentRoutes;
import io.rollcall.replication.replica.request.TakeoverRules;
import io.rollcall.replication.replica.request.ValueOperations;
import io.rollcall.replication.replica.restart.ListLoader;
import io.rollcall.replication.replica.restart.StayEnds;
import io.rollcall.replication.replica.restart.UnsavedChanges;
import io.rollcall.replication.replica.state.ChangeListener;
import io.rollcall.replication.replica.state.GrowthLimits;
import io.rollcall.replication.replica.state.HomeCounts;
import io.rollcall.replication.replica.state.HomeHolds;
import io.rollcall.replication.replica.state.InstanceEvents;
import io.rollcall.replication.replica.state.InstancePublisher;
import io.rollcall.replication.replica.state.LiveInstances;
import io.rollcall.replication.replica.state.PersistentKeys;
import io.rollcall.replication.replica.state.RecordExpiry;
import io.rollcall.replication.replica.state.RecordWriter;
import io.rollcall.replication.replica.state.ReplicaSettings;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.ReplicationCounters;
import io.rollcall.replication.replica.state.ShownInstances;
import io.rollcall.replication.replica.state.SilentHomes;
import io.rollcall.replication.replica.state.Stays;
import io.rollcall.replication.replica.state.VisibilityScan;
import io.rollcall.replication.replica.values.ValueTable;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/** Wires the parts of a {@link Replica}. Only for this module, which uses them in {@link Peering#callLocked}. */
public final class ReplicaParts {
    /** A longer time between two ticks means that the process was paused. */
    private static final Duration LONGEST_TICK = Duration.ofMillis(1_500);

    public final ReplicaState state;
    public final SilentHomes silentHomes;
    public final RecordWriter writer;
    final InstancePublisher publisher;
    final HomeHolds holds;
    final VisibilityScan visibility;
    final RecordExpiry expiry;

    // Other nodes
    public final Coverage coverage;
    public final NodeIdentity identity;
    public final RecordMerger merger;
    public final PeerStreams streams;
    public final TakeoverRules takeovers;
    public final ReplacementClaims claims;
    public final Shortfall shortfall;
    public final ClusterStatus cluster;
    final SelfPreservation preservation;

    // Requests of clients
    final ClientChange.Notifier notifier = new ClientChange.Notifier();
    final Renewals renewals;
    final ClientOperations clients;
    final Overrides overrides;
    final ValueOperations values;
    final ShownInstances shown;
    final Lifetimes lifetimes;
    final ModeChanges modes;
    final Notes notes;
    final EurekaReconciliation eureka;

    // Restarts
    final UnsavedChanges unsaved;
    final ListLoader loader;
    final StayEnds stayEnds;
    volatile GrowthLimits admission = GrowthLimits.UNLIMITED;

    ReplicaParts(
            NodeId self,
            ReplicaSettings settings,
            InstantSource wall,
            LongSupplier nanos,
            DigestKey digestKey,
            ChangeListener listener,
            PersistentKeys persistent) {
        ActiveClock clock = new ActiveClock(nanos, LONGEST_TICK);
        ReplicationCounters counters = new ReplicationCounters();
        InstanceEvents events = new InstanceEvents();
        ValueTable valueTable = new ValueTable(events);
        shown = new ShownInstances(valueTable, listener);
        LiveInstances live = new LiveInstances(shown);
        HomeCounts homes = new HomeCounts();
        DigestTable digest = new DigestTable(digestKey);
        RecordTable table = new RecordTable(self, digest, homes, Notes.observer(live, persistent), valueTable, events);
        unsaved = new UnsavedChanges(table);
        table.observe(unsaved);
        live.onChange(unsaved::note);
        Vouches vouches = new Vouches();
        LeaseBook leases = new LeaseBook(settings.longestLease(), settings.eurekaDoubleLease());
        state = new ReplicaState(
                settings,
                clock,
                wall,
                counters,
                persistent,
                table,
                digest,
                homes,
                live,
                leases,
                vouches,
                new Stays(settings, clock, leases, vouches),
                valueTable,
                events);

        silentHomes = new SilentHomes(state);
        holds = new HomeHolds(state, silentHomes);
        visibility = new VisibilityScan(state, silentHomes, holds);
        expiry = new RecordExpiry(state);
        publisher = new InstancePublisher(state, visibility, expiry, new CutLeases(settings.longestLease()));
        writer = new RecordWriter(state, publisher);

        shortfall = new Shortfall(table, () -> admission);
        coverage = new Coverage(state, writer);
        identity = new NodeIdentity(state, publisher, writer, coverage);
        cluster = new ClusterStatus(state, silentHomes, coverage, identity);
        values = new ValueOperations(state, writer, publisher);
        loader = new ListLoader(state, publisher, writer, coverage, shortfall, holds);
        stayEnds = new StayEnds(state, writer, cluster);
        SilentRoutes routes = new SilentRoutes(state, silentHomes, holds);
        lifetimes = new Lifetimes(state, writer, values, publisher, cluster, routes, holds);
        merger = new RecordMerger(state, publisher, writer, coverage, identity, lifetimes::takenOver);
        streams = new PeerStreams(state, publisher, coverage, cluster, identity, merger, shortfall);
        takeovers = new TakeoverRules(state, publisher, writer, cluster, identity);
        claims = new ReplacementClaims(state, cluster);
        Evictor evictor = new Evictor(leases, settings.selfPreservation(), routes);
        HeldInstances held = new HeldInstances(state, writer, evictor, claims);
        live.onChange(held::changed);
        preservation = new SelfPreservation(state, writer, silentHomes, holds, cluster, evictor, held);

        renewals = new Renewals(state, writer, identity, takeovers, notifier);
        clients = new ClientOperations(
                state,
                publisher,
                writer,
                identity,
                cluster,
                renewals,
                notifier,
                new IgnoredAddresses(state),
                lifetimes);
        overrides = new Overrides(state, writer, publisher, clients);
        modes = new ModeChanges(state, writer, values, lifetimes, clients);
        notes = new Notes(state, publisher, writer, identity);
        eureka = new EurekaReconciliation(state, writer, identity, clients);
    }
}
