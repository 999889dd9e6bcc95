package io.rollcall.server.registry;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.internal.HostAndPort;
import io.rollcall.client.wire.Namespace;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.replication.lease.ImportMark;
import io.rollcall.replication.lease.Protection;
import io.rollcall.replication.replica.LeaseReport;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.values.OperatorValue;
import io.rollcall.replication.replica.values.Overlay;
import io.rollcall.replication.replica.values.ValueEdit;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.registry.health.CheckState;
import io.rollcall.server.registry.history.EventType;
import io.rollcall.server.registry.history.InstanceHistory;
import io.rollcall.server.registry.persistent.EntryValues;
import io.rollcall.server.registry.persistent.PersistentEntries;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The only way to write, for every protocol. It checks the caller's rights, and passes a change to the replica of
 * ephemeral instances or to the log of persistent entries. All keys have their stored form. Thread-safe.
 */
public final class Registry {

    private static final String IS_PERSISTENT =
            "this id is persistent: an ephemeral registration of it is rejected; register it with ephemeral=false, or"
                    + " change its mode with POST /api/v1/instances/{app}/{id}/mode?ephemeral=true";

    private final Replica replica;
    private final PersistentEntries entries;
    private final ConsistencyRules rules;
    private final EphemeralOperations ephemeral;
    private final PersistentOperations persistent;
    private final Permissions permissions;
    private final LateWriteGuard lateWrites = new LateWriteGuard();
    private final EurekaPeerRequests eurekaPeers;
    private final InstanceHistory history;
    private final AddressGuard addresses;
    private final HeapBudget budget;

    private volatile boolean hasEurekaPeers;
    private volatile RequestListener requests = RequestListener.NONE;

    public Registry(
            Replica replica,
            PersistentEntries entries,
            ConsistencyRules rules,
            Predicate<EurekaPeerRequests.Sender> trust,
            InstanceHistory history,
            AddressGuard addresses,
            HeapBudget budget) {
        this.addresses = addresses;
        this.budget = budget;
        this.replica = replica;
        this.entries = entries;
        this.rules = rules;
        this.permissions = new Permissions(new KeepAliveRule(replica, rules), entries.applicationsOfOperators());
        this.ephemeral = new EphemeralOperations(replica, lateWrites, this::requests);
        this.persistent = new PersistentOperations(
                replica, entries, new EntryChanges(replica, entries.proposals(), history), lateWrites, permissions);
        this.eurekaPeers = new EurekaPeerRequests(trust);
        this.history = history;
    }

    /**
     * Applies a change if the caller may make it. Never waits for the log or the network.
     *
     * @throws InvalidInstanceException if the change is malformed; the message is for the caller
     */
    public Outcome apply(Change requested, Caller caller) {
        Change change = permissions.limit(caller, requested);
        Outcome refusal = permissions.refusal(caller, change, this::registered);
        if (refusal != null) {
            return refusal;
        }
        Change admitted = ReservedMetadata.admit(change, caller);
        requireFitForEurekaPeers(admitted, caller);
        Outcome unverified = lateWrites.refusalIfBehind(caller);
        return unverified != null ? unverified : route(admitted, caller);
    }

    /** Checks only the caller's rights, for a change that a protocol applies after it has answered. */
    public Optional<Outcome> refusal(Change change, Caller caller) {
        return Optional.ofNullable(permissions.refusal(caller, permissions.limit(caller, change), this::registered));
    }

    private Outcome route(Change change, Caller caller) {
        return switch (change) {
            case Change.Register register -> register(register, caller);
            case Change.SetMode move ->
                persistent.afterCatchUp(move.key(), () -> persistent.setMode(move.key(), move.mode(), caller));
            case Change.Restore _ -> persistent.apply(change, caller);
            default -> change(change, caller);
        };
    }

    /** Refuses to give an ephemeral instance values that the callers of another server would miss. */
    private void requireFitForEurekaPeers(Change change, Caller caller) {
        InstanceKey key = change.key();
        Map<String, String> added = Map.of();
        if (change instanceof Change.SetValues set && !entries.isPersistent(key)) {
            added = set.edit().set();
        } else if (change instanceof Change.PutMetadata put && !entries.isPersistent(key)) {
            added = put.weight().set();
        } else if (hasEurekaPeers
                && change instanceof Change.Register register
                && !caller.isEurekaServer()
                && mode(register) != Mode.PERSISTENT) {
            added = ValueRules.importedWeight(register.incoming())
                    .map(ValueEdit::set)
                    .orElse(added);
        } else if (change instanceof Change.SetMode && change.mode() == Mode.EPHEMERAL && entries.isPersistent(key)) {
            added = values(key).stream().collect(Collectors.toMap(OperatorValue::name, OperatorValue::text));
        }
        if (hasEurekaPeers && Namespace.PUBLIC.contains(key) && Overlay.hasWeightZero(added)) {
            throw new InvalidInstanceException(
                    "the servers of eureka-peers know no weights, so their clients would still call " + key
                            + " with the weight 0; drain it instead");
        }
    }

    private Outcome register(Change.Register register, Caller caller) {
        InstanceKey key = register.key();
        Namespace.requireStorable(key);
        if (caller.isEurekaServer()) {
            return fromEurekaServer(register, caller);
        }
        if (!ImportMark.isOn(register.incoming())) {
            requireUsableHost(register.incoming().instance());
        }
        if (mode(register) == Mode.PERSISTENT) {
            return persistent.apply(register, caller);
        }
        if (entries.isPersistent(key) && !(register.precondition() instanceof Precondition.Entry)) {
            history.add(
                    key,
                    EventType.CONFLICT,
                    "is persistent, so an ephemeral registration was rejected",
                    caller.author());
            return new Outcome.Refused(Outcome.Reason.WRONG_MODE, IS_PERSISTENT);
        }
        Instance instance = register.incoming().instance();
        boolean takesNames = Permissions.isBoundByEntries(caller, Namespace.of(key))
                && !Permissions.hasSameAddresses(replica.get(key), instance);
        Outcome outcome = addresses.register(register, caller, () -> ephemeral.apply(register, caller));
        if (takesNames && outcome.isSuccess()) {
            entries.admitted(instance, history.now(), replica);
        }
        return outcome;
    }

    /**
     * Throws if both the host name and the IP address include a port. One usable field is enough, because callers that read
     * it reach the instance. A listed instance may keep its address, so that an upgrade removes none.
     */
    public void requireUsableHost(Instance instance) {
        if (HostAndPort.hasPort(instance.ipAddr())
                && !AddressGuard.hasAddressOf(registered(instance.key()), instance)) {
            HostAndPort.requireNoPort("the host", instance.hostName());
        }
    }

    /** A Eureka server holds leases, so its instances are ephemeral. Its change of a persistent id has no effect. */
    private Outcome fromEurekaServer(Change change, Caller caller) {
        return entries.isPersistent(change.key()) ? new Outcome.Done() : ephemeral.apply(change, caller);
    }

    /** Changes an existing instance. */
    private Outcome change(Change change, Caller caller) {
        InstanceKey key = change.key();
        Mode asked = change.mode();
        if (caller.isEurekaServer()) {
            return fromEurekaServer(change, caller);
        }
        if (asked == null && change.precondition() instanceof Precondition.None) {
            return persistent.inPresentMode(
                    key,
                    () -> entries.isPersistent(key)
                            ? persistent.apply(change, caller)
                            : ephemeral.apply(change, caller));
        }
        // Only entries have versions, so such a request can concern an entry that this node has not received yet.
        boolean wantsEntry = change.precondition() instanceof Precondition.Entry;
        if (asked == Mode.PERSISTENT
                || (asked == null && wantsEntry && (entries.isPersistent(key) || registered(key) == null))) {
            return persistent.apply(change, caller);
        }
        return entries.isPersistent(key) && !wantsEntry
                ? new Outcome.Refused(
                        Outcome.Reason.WRONG_MODE,
                        Namespace.shown(key) + " is persistent; say ephemeral=false, or nothing")
                : ephemeral.apply(change, caller);
    }

    /**
     * Renews a lease; at the instance's home without a lock. The outcome is never pending. A persistent entry has no
     * lease, and its renewal succeeds without effect.
     *
     * @param dirty the lastDirtyTimestamp that the caller knows
     * @param claimed the override that a Eureka server has; null if none
     */
    public Outcome renew(InstanceKey key, OptionalLong dirty, @Nullable InstanceStatus claimed, Caller caller) {
        Outcome refusal = permissions.refusal(caller, key);
        if (refusal != null) {
            return refusal;
        }
        boolean isPersistent = entries.isPersistent(key);
        // The group may have released a persistent id without this node knowing yet. The home of the ephemeral instance
        // then needs the renewal.
        if (isPersistent && !replica.has(key)) {
            return new Outcome.Done();
        }
        RequestOutcome renewed = replica.renew(key, dirty, claimed, caller.origin(), caller::author);
        requests.renewed(key, caller.address(), caller.connection());
        if (renewed instanceof RequestOutcome.Done done && done.isOutdated()) {
            addresses.sources().renewedOutdated(key, dirty.orElseThrow());
        }
        Outcome outcome = Outcome.of(renewed);
        if (outcome instanceof Outcome.Conflict && !isPersistent) {
            history.add(
                    key,
                    EventType.CONFLICT,
                    "has an older lastDirtyTimestamp at a Eureka server, whose heartbeat got the response 409",
                    caller.author());
        }
        return isPersistent ? new Outcome.Done() : outcome;
    }

    /** The mode that a client's registration gets. */
    public Mode mode(Change.Register register) {
        return rules.mode(register.mode(), register.incoming().instance());
    }

    /** The {@link #registered} instance with the operator's values, also if a fallback hides it. For operators. */
    public @Nullable LiveInstance own(InstanceKey key) {
        LiveInstance entry = entries.get(key);
        return entry != null ? entry : replica.own(key);
    }

    /**
     * The operator's values of an instance, sorted by name. The values of a persistent entry do not record which login
     * set them.
     */
    public List<OperatorValue> values(InstanceKey key) {
        PersistentEntry entry = entries.entry(key);
        return entry == null ? replica.values(key) : EntryValues.of(entry);
    }

    /** An instance of this cluster without the operator's values, also a remembered one. For writes and Eureka peers. */
    public @Nullable LiveInstance registered(InstanceKey key) {
        LiveInstance entry = entries.registered(key);
        return entry != null ? entry : replica.get(key);
    }

    /** The persistent entry of a key, as this node has applied it. */
    public @Nullable PersistentEntry entry(InstanceKey key) {
        return entries.entry(key);
    }

    /** Succeeds once this node has applied every change that the log had committed before the call. */
    public CompletableFuture<Outcome> catchUp() {
        return entries.proposals().barrier().thenApply(Outcome::of);
    }

    /** The status that the health check of a persistent entry has found. */
    public @Nullable InstanceStatus health(InstanceKey key) {
        return entries.isPersistent(key) ? replica.entryKeys().noted(key) : null;
    }

    public Optional<CheckState> check(InstanceKey key) {
        return entries.check(key);
    }

    /** The number of instances in all namespaces. */
    public int size() {
        return replica.size() + entries.size();
    }

    /** Whether something shows that this node may lack ephemeral writes of its peers. */
    public boolean seemsBehind() {
        return replica.peering().seemsBehind();
    }

    public LeaseReport leases() {
        return replica.leases();
    }

    /** Tells the registry that this node has sent the client of an instance to another node. */
    public void clientMoved(InstanceKey key) {
        replica.expiry().clientMoved(key);
    }

    /** The instances that stay listed although their leases have expired. */
    public Protection protection() {
        return replica.expiry().protection();
    }

    public Protection protection(Namespace namespace) {
        return replica.expiry().protection(namespace);
    }

    /** Evicts at the next tick the instances of a namespace that this node's self-preservation holds. */
    public void releaseHeld(Namespace namespace) {
        replica.expiry().releaseProtection(namespace);
    }

    /** Whether this node holds an instance because another node is silent or has stopped. */
    public boolean holdsForSilence() {
        Protection now = protection();
        return !now.silentHomes().isEmpty() || (!now.active() && !now.held().isEmpty());
    }

    /**
     * Releases the silent nodes in all namespaces, but only if this node holds an instance because of them. A node that has
     * just fallen silent thus keeps its protection.
     */
    public void releaseHeldForSilence() {
        if (holdsForSilence()) {
            replica.expiry().releaseSilentHomes();
        }
    }

    /** Declares that Eureka servers get the ephemeral instances of {@code public}, without an operator's values. */
    void replicatesToEureka(boolean hasPeers) {
        hasEurekaPeers = hasPeers;
    }

    public LateWriteGuard lateWrites() {
        return lateWrites;
    }

    public Permissions permissions() {
        return permissions;
    }

    public EurekaPeerRequests eurekaPeers() {
        return eurekaPeers;
    }

    public InstanceHistory history() {
        return history;
    }

    public AddressGuard addresses() {
        return addresses;
    }

    public RequestListener requests() {
        return requests;
    }

    /** Sets the only listener. */
    public void onRequest(RequestListener listener) {
        requests = listener;
    }

    public HeapBudget budget() {
        return budget;
    }
}
