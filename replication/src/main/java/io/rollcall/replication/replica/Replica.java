package io.rollcall.replication.replica;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.lease.Protection;
import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.NamespaceBytes;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.replica.request.ClientChange;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.state.ChangeListener;
import io.rollcall.replication.replica.state.GrowthLimits;
import io.rollcall.replication.replica.state.InstanceEventListener;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.PersistentKeys;
import io.rollcall.replication.replica.state.ReplicaSettings;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.ReplicationCounters;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.replica.state.Shortfall;
import io.rollcall.replication.replica.status.InstanceState;
import io.rollcall.replication.replica.values.OperatorValue;
import io.rollcall.replication.replica.values.ValueEdit;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One node's copy of the ephemeral entries. It processes the requests of clients and the passing of time. The
 * {@code PeerReplicator} exchanges the messages with other nodes, and applies them through {@link #peering}.
 *
 * <p>This class is the facade of the {@link ReplicaParts}, and guards them by one lock. The lock determines the order of
 * this node's writes, of the changes to its records, and of the calls to its listeners. Renewals at the instance's home,
 * and reads of listed instances, take no lock. Any thread may call any method. Most operations take some microseconds,
 * so the lock is this object's monitor: a thread that finds it taken spins for a moment before it sleeps.
 */
public final class Replica {
    private final ReplicaParts parts;
    private final ReplicaState state;
    private final LeaseReport leaseReport;
    private final LockedReplica snapshot;
    private final LastList lastList;
    private final Peering peering;

    /** Who causes the present changes. Guarded by the lock. */
    private Supplier<String> author = author(RequestOrigin.CLIENT);

    /** Creates a replica for a node that has no persistent entries. */
    public Replica(
            NodeId self,
            ReplicaSettings settings,
            InstantSource wall,
            LongSupplier nanos,
            DigestKey digestKey,
            ChangeListener listener) {
        this(self, settings, wall, nanos, digestKey, listener, PersistentKeys.NONE);
    }

    /**
     * @param wall for timestamps that people and other nodes read; never for measuring durations
     * @param nanos a monotonic clock
     * @param digestKey a random key; the nodes of a cluster agree on one of their keys
     */
    public Replica(
            NodeId self,
            ReplicaSettings settings,
            InstantSource wall,
            LongSupplier nanos,
            DigestKey digestKey,
            ChangeListener listener,
            PersistentKeys persistent) {
        parts = new ReplicaParts(self, settings, wall, nanos, digestKey, listener, persistent);
        state = parts.state;
        leaseReport = new LeaseReport(state);
        snapshot = new LockedReplica(state, parts.coverage);
        peering = new Peering(this, parts);
        lastList = new LastList(this, state, parts.remembered);
    }

    /** Sets the limits for all later changes. */
    public void limitBy(GrowthLimits limits) {
        parts.admission = limits;
    }

    // Requests of clients

    /** Runs requests under the lock, as one step. The name of their author is computed only if an event needs it. */
    public synchronized <T> T onBehalfOf(Supplier<String> name, Supplier<T> requests) {
        Supplier<String> before = author;
        author = name;
        try {
            return requests.get();
        } finally {
            author = before;
        }
    }

    /** Names who causes the event that a listener receives; empty if the registry itself does. */
    public synchronized String author() {
        return author.get();
    }

    /**
     * Registers an instance, or updates its statement. A registration with an older lastDirtyTimestamp only renews the
     * lease: the client's clock was set back, or the request was late.
     *
     * @throws RegistryFullException if the {@link GrowthLimits} refuse it
     * @throws io.rollcall.client.model.InvalidInstanceException if the statement is too large for peers
     */
    public RequestOutcome register(RegisteredInstance incoming, RequestOrigin origin) {
        return onBehalfOf(author(origin), prepareRegistration(incoming, origin));
    }

    static Supplier<String> author(RequestOrigin origin) {
        return origin == RequestOrigin.EUREKA_PEER ? () -> "a Eureka server" : () -> "";
    }

    /** Encodes an instance without the lock, and returns the rest of {@link #register} for {@link #onBehalfOf}. */
    public Supplier<RequestOutcome> prepareRegistration(RegisteredInstance incoming, RequestOrigin origin) {
        return prepare(incoming, origin, false);
    }

    /** The same for a registration that may move its instance between UP and OUT_OF_SERVICE. */
    public Supplier<RequestOutcome> prepareRegistrationWithStatus(RegisteredInstance incoming, RequestOrigin origin) {
        return prepare(incoming, origin, true);
    }

    private Supplier<RequestOutcome> prepare(RegisteredInstance incoming, RequestOrigin origin, boolean setsStatus) {
        // Encoded and hashed before the lock is taken, so that other threads wait less.
        EncodedInstance arriving = EncodedInstance.of(incoming.instance()).hashed();
        return () -> process(() -> parts.clients.register(arriving, incoming, origin, parts.admission, setsStatus));
    }

    /**
     * Renews the lease of an instance. At its home, this changes a single number. Any other node forwards the renewal
     * to the home, or becomes the home itself.
     *
     * @param dirty the lastDirtyTimestamp that the sender knows, if it sent one
     * @param claimed the override that a Eureka peer has, null if none
     * @return not found if there is no such instance, if the sender's statement is newer than the held one (it must
     *     register again), or if the status is UNKNOWN (its override was removed, and only the instance knows its
     *     present status); not ready if this node cannot know yet
     */
    public RequestOutcome renew(
            InstanceKey key, OptionalLong dirty, @Nullable InstanceStatus claimed, RequestOrigin origin) {
        return renew(key, dirty, claimed, origin, author(origin));
    }

    /** Renews on behalf of an author. */
    public RequestOutcome renew(
            InstanceKey key,
            OptionalLong dirty,
            @Nullable InstanceStatus claimed,
            RequestOrigin origin,
            Supplier<String> name) {
        RequestOutcome atHome = parts.renewals.tryRenewAtHome(key, dirty, origin);
        return atHome != null
                ? atHome
                : onBehalfOf(name, () -> process(() -> parts.renewals.renew(key, dirty, claimed, origin)));
    }

    /**
     * Removes an instance and its override. A Eureka server's cancel has no timestamp and may arrive late, so it only
     * ends the lease, as an eviction does: a node that heard the instance refutes it until the cancel arrives there as
     * well.
     */
    public RequestOutcome cancel(InstanceKey key, RequestOrigin origin) {
        return process(() -> parts.clients.cancel(key, origin));
    }

    /**
     * Removes an instance whose connection has closed, if it still has that connection's lastDirtyTimestamp. The client may
     * be alive at another node, so that node can refute the removal, and an override stays.
     */
    public RequestOutcome disconnect(InstanceKey key, long dirty) {
        return process(() -> parts.clients.disconnect(key, dirty));
    }

    /**
     * Sets an operator's override, unless the instance already has that status. {@code dirty} raises the statement's
     * lastDirtyTimestamp. If a Eureka peer sends an older one, a DOWN that the instance has reported since stays.
     */
    public RequestOutcome setStatus(InstanceKey key, InstanceStatus value, OptionalLong dirty, RequestOrigin origin) {
        return process(() -> parts.overrides.setAsAtEureka(key, value, dirty, origin));
    }

    /** Removes an operator's override. After UNKNOWN as new status, the instance must register again. */
    public RequestOutcome clearStatus(InstanceKey key, InstanceStatus value, OptionalLong dirty, RequestOrigin origin) {
        return process(() -> parts.overrides.clearAsAtEureka(key, value, dirty, origin));
    }

    /** Sets an operator's override, whatever the instance reports. */
    public RequestOutcome setOverride(InstanceKey key, InstanceStatus value, RequestOrigin origin) {
        return process(() -> parts.overrides.set(key, value, origin));
    }

    /** Removes an operator's override, so that the status that the instance stated is in force. */
    public RequestOutcome clearOverride(InstanceKey key, RequestOrigin origin) {
        return process(() -> parts.overrides.clear(key, origin));
    }

    /** Sets and removes an operator's weight and metadata. Throws as {@link #register} does. */
    public RequestOutcome editValues(InstanceKey key, ValueEdit edit) {
        return process(() -> parts.values.edit(key, edit, author(), parts.admission)
                ? RequestOutcome.DONE
                : RequestOutcome.NOT_FOUND);
    }

    /** Adds metadata to an instance. It stays until the instance registers with other metadata. Throws as {@link #register} does. */
    public RequestOutcome putMetadata(InstanceKey key, Map<String, String> pairs, RequestOrigin origin) {
        return process(() -> parts.clients.putMetadata(key, pairs, origin, parts.admission));
    }

    /** Processes a request unless this node is fenced. */
    private synchronized RequestOutcome process(Supplier<RequestOutcome> request) {
        String reason = parts.identity.fenced();
        return reason == null ? request.get() : new RequestOutcome.NotReady(reason);
    }

    /**
     * Sets the listener for the requests of this node's own clients. It is called for writes in their order, before the
     * operation returns, and for renewals on any thread. It must return quickly.
     */
    public void onClientChange(@Nullable Consumer<ClientChange> listener) {
        parts.notifier.setListener(listener);
    }

    /** Sets the listener for what happens to single instances, whoever causes it. */
    public synchronized void onInstanceEvent(InstanceEventListener listener) {
        state.events().setListener(listener);
    }

    // Keys with a persistent entry

    /** Returns all that a change of mode carries to the persistent store; null if the instance is not listed. */
    public synchronized @Nullable InstanceState stateOf(InstanceKey key) {
        LiveInstance instance = registered(key);
        return instance == null ? null : parts.modes.stateOf(instance);
    }

    /** Registers an instance that was a persistent entry until now. No limit applies, because it would be lost. */
    public RequestOutcome registerReleased(InstanceState released) {
        return process(() -> parts.modes.registerReleased(released));
    }

    /**
     * Removes an instance and its override because a persistent entry has taken its key, wherever its home is. No node
     * refutes this, but a later registration is newer. Several nodes may do it at once. Eureka servers are not
     * notified. Returns whether there was an instance and this node takes writes.
     */
    public synchronized boolean supersede(InstanceKey key) {
        return parts.modes.supersede(key);
    }

    /** Whether a key has values or a drain, which no health check writes. Takes no lock. */
    public boolean hasLeftovers(InstanceKey key) {
        return parts.modes.hasLeftovers(key);
    }

    /**
     * Sets the status that a health check found for a persistent key, or removes it if null. A note is replicated like
     * an override. Nothing is written if the key is not persistent; an operator's override stays.
     */
    public synchronized void note(InstanceKey key, @Nullable InstanceStatus status) {
        parts.notes.note(key, status);
    }

    /** Returns the note of a persistent key, or the override of any other key; null if there is none. Takes no lock. */
    public @Nullable InstanceStatus noted(InstanceKey key) {
        return state.table().overrideStatus(key);
    }

    // Time

    /** Does what is due; call it several times a second. Returns how long the process was paused since, or zero. */
    public synchronized Duration tick() {
        Duration paused = state.clock().tick();
        // After a pause, the renewals that have been waiting are processed first.
        if (paused.isZero() && parts.identity.fenced() == null) {
            removeExpired();
        }
        return paused;
    }

    private void removeExpired() {
        parts.preservation.evict();
        parts.visibility.tick();
        parts.remembered.expire();
        parts.preservation.removeOrphans();
        parts.expiry.takeLeftOverrides().forEach(parts.writer::withdrawOverride);
        parts.lifetimes.tick();
        parts.expiry.collectTombstones(parts.admission);
        parts.coverage.tick();
        parts.takeovers.tick();
        parts.cluster.tick();
        parts.identity.tick();
    }

    /** Releases the expired leases that self-preservation holds in one namespace; the next tick evicts them. */
    public synchronized void releaseProtection(Namespace namespace) {
        parts.preservation.release(namespace);
    }

    /** Releases the instances of all silent nodes, in every namespace. */
    public synchronized void releaseSilentHomes() {
        parts.preservation.releaseSilentHomes();
    }

    /** The part of {@link #protection()} that concerns one namespace. Takes no lock. */
    public Protection protection(Namespace namespace) {
        return parts.preservation.report(namespace);
    }

    /** The instances that stay listed although their leases have expired. Takes no lock. */
    public Protection protection() {
        return parts.preservation.report();
    }

    // Reads

    /** Returns the instance as this node lists it, or null. Takes no lock. */
    public @Nullable LiveInstance get(InstanceKey key) {
        return state.live().listed(key);
    }

    /** The same, or the instance that this node remembers from before its restart. Takes no lock. */
    public @Nullable LiveInstance registered(InstanceKey key) {
        // A registration lists its instance before it removes the remembered one.
        LiveInstance remembered = state.live().remembered(key);
        return remembered != null ? remembered : get(key);
    }

    /** The same with the operator's values. Takes no lock. */
    public @Nullable LiveInstance own(InstanceKey key) {
        LiveInstance stated = registered(key);
        return stated == null ? null : parts.shown.of(stated);
    }

    /** Returns the values that operators have set for an instance, sorted by name. Takes no lock. */
    public List<OperatorValue> values(InstanceKey key) {
        return state.values().inForce(key).stream()
                .filter(OperatorValue::isShown)
                .toList();
    }

    public LastList lastList() {
        return lastList;
    }

    /** Whether there is a live instance of this key, listed or hidden. Takes no lock. */
    public boolean has(InstanceKey key) {
        return state.table().live(key) != null;
    }

    public int size() {
        return state.live().allListed().size();
    }

    /** The estimated heap of all instances, overrides and tombstones. Takes no lock. */
    public long bytes() {
        return state.table().bytes().total()
                + parts.expiry.bytes()
                + parts.shown.bytes()
                + state.values().bytes()
                + state.live().rememberedBytes();
    }

    /** The estimated heap of the records of each namespace. Takes no lock. */
    public NamespaceBytes recordBytes() {
        return state.table().bytes();
    }

    /** All records, live ones and tombstones, in no particular order. */
    public synchronized Collection<RegistryRecord> records() {
        return state.table().all();
    }

    public LeaseReport leases() {
        return leaseReport;
    }

    public NodeId self() {
        return state.table().self();
    }

    /** Runs {@code reader} under the lock, so that nothing changes meanwhile. It must return quickly. */
    public synchronized void readLocked(Consumer<LockedReplica> reader) {
        reader.accept(snapshot);
    }

    public ReplicationCounters counters() {
        return state.counters();
    }

    // State of this node in the cluster

    public Peering peering() {
        return peering;
    }

    /** The records of peers that this node lacks because its heap is too small. */
    public Shortfall shortfall() {
        return parts.shortfall;
    }

    /** Whether this node has completed its first sync, or needs none. */
    public boolean isSynced() {
        return parts.identity.isSynced();
    }

    /** Returns why this node takes no writes: another process has its name. Empty if it does. */
    public Optional<String> fenced() {
        return Optional.ofNullable(parts.identity.fenced());
    }
}
