package io.rollcall.replication.replica;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NamespaceBytes;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.replica.cluster.Shortfall;
import io.rollcall.replication.replica.request.ClientChange;
import io.rollcall.replication.replica.request.RegistrationKind;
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
import io.rollcall.replication.replica.status.RuleCoverage;
import io.rollcall.replication.replica.values.OperatorValue;
import io.rollcall.replication.replica.values.ValueEdit;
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
 * One node's copy of the ephemeral entries. It processes the requests of clients. Other nodes change it through
 * {@link #peering}, time through {@link #expiry}, and the persistent store through {@link #entryKeys}.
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
    private final HoldRecords holds;
    private final Expiry expiry;
    private final EntryKeys entryKeys;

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
        leaseReport = new LeaseReport(state, parts.holds);
        snapshot = new LockedReplica(state, parts.coverage);
        peering = new Peering(this, parts);
        holds = new HoldRecords(this, parts);
        expiry = new Expiry(this, parts);
        entryKeys = new EntryKeys(this, parts);
        lastList = new LastList(this, parts);
    }

    /** Sets the limits for all later changes. */
    public void limitBy(GrowthLimits limits) {
        parts.admission = limits;
    }

    /** Replaces the drained hosts, for the present instances and all later ones. Returns the changed instances. */
    public synchronized List<InstanceKey> applyRules(RuleCoverage hosts) {
        List<InstanceKey> changed = state.live().applyRules(hosts);
        changed.forEach(parts.publisher::republish);
        return changed;
    }

    public Peering peering() {
        return peering;
    }

    public Expiry expiry() {
        return expiry;
    }

    public HoldRecords holds() {
        return holds;
    }

    public EntryKeys entryKeys() {
        return entryKeys;
    }

    public LastList lastList() {
        return lastList;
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
        return onBehalfOf(author(origin), prepareRegistration(incoming, origin, RegistrationKind.EUREKA));
    }

    static Supplier<String> author(RequestOrigin origin) {
        return origin == RequestOrigin.EUREKA_PEER ? () -> "a Eureka server" : () -> "";
    }

    /** Encodes an instance without the lock, and returns the rest of {@link #register} for {@link #onBehalfOf}. */
    public Supplier<RequestOutcome> prepareRegistration(
            RegisteredInstance incoming, RequestOrigin origin, RegistrationKind kind) {
        // Encoded and hashed before the lock is taken, so that other threads wait less.
        EncodedInstance arriving = EncodedInstance.of(incoming.instance()).hashed();
        return () -> process(() -> parts.clients.register(arriving, incoming, origin, parts.admission, kind));
    }

    /**
     * Renews the lease of an instance. At its home, this changes a single number. Any other node forwards the renewal
     * to the home, or becomes the home itself.
     *
     * @param dirty the lastDirtyTimestamp that the sender knows, if it sent one
     * @param claimed the override that a Eureka peer has, null if none
     * @return not found if there is no such instance, if the sender's registration is newer than the stored one (it
     *     must register again), or if the status is UNKNOWN (its override was removed, and only the instance knows its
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
        return process(() -> parts.clients.cancel(key, origin, parts.admission));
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

    /** Processes a request unless this node refuses writes. */
    synchronized RequestOutcome process(Supplier<RequestOutcome> request) {
        String reason = parts.identity.refusal();
        return reason == null ? request.get() : new RequestOutcome.NotReady(reason);
    }

    /**
     * Sets the listener for the requests of this node's own clients. It is called for writes in their order, before the
     * operation returns, and for renewals on any thread. It must return quickly.
     */
    public void onClientChange(@Nullable Consumer<ClientChange> listener) {
        parts.notifier.setListener(listener);
    }

    /** Adds a listener for what happens to single instances, whoever causes it. Listeners run in that order. */
    public synchronized void onInstanceEvent(InstanceEventListener listener) {
        state.events().addListener(listener);
    }

    // Reads

    /** Returns the instance as this node lists it, or null. Takes no lock. */
    public @Nullable LiveInstance get(InstanceKey key) {
        return state.live().listed(key);
    }

    /** The same with the operator's values. Takes no lock. */
    public @Nullable LiveInstance own(InstanceKey key) {
        LiveInstance stated = get(key);
        return stated == null ? null : parts.shown.of(stated);
    }

    /** Returns the values that operators have set for an instance, sorted by name. Takes no lock. */
    public List<OperatorValue> values(InstanceKey key) {
        return state.values().inForce(key).stream()
                .filter(OperatorValue::isShown)
                .toList();
    }

    /** The instance if it is listed or hidden. */
    public synchronized @Nullable LiveInstance present(InstanceKey key) {
        return state.live().get(key);
    }

    /** The timestamp by which the registrations of an instance are ordered; empty if there is no record. */
    public synchronized OptionalLong versionDirty(InstanceKey key) {
        InstanceRecord record = state.table().instance(key);
        return record == null
                ? OptionalLong.empty()
                : OptionalLong.of(record.version().dirty());
    }

    public synchronized @Nullable OverrideRecord override(InstanceKey key) {
        return state.table().override(key);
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
                + state.values().bytes();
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
