package io.rollcall.replication.replica.request;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.client.wire.WritableText;
import io.rollcall.replication.lease.ImportMark;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.record.DirtyCheck;
import io.rollcall.replication.record.Footprint;
import io.rollcall.replication.record.HoldState;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.ProcessMatch;
import io.rollcall.replication.record.TombstoneReason;
import io.rollcall.replication.record.Version;
import io.rollcall.replication.replica.cluster.ClusterStatus;
import io.rollcall.replication.replica.cluster.NodeIdentity;
import io.rollcall.replication.replica.state.GrowthLimits;
import io.rollcall.replication.replica.state.InstanceEventListener.Cause;
import io.rollcall.replication.replica.state.InstancePublisher;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.RecordWriter;
import io.rollcall.replication.replica.state.RegistryFullException;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.replica.status.StatusState;
import io.rollcall.replication.replica.values.Piece;
import io.rollcall.replication.wire.WireLimits;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The changes that clients make to their statements. {@link Renewals} processes renewals. */
public record ClientOperations(
        ReplicaState state,
        InstancePublisher publisher,
        RecordWriter writer,
        NodeIdentity identity,
        ClusterStatus cluster,
        Renewals renewals,
        ClientChange.Notifier notifier,
        IgnoredAddresses ignoredAddresses,
        Lifetimes lifetimes) {
    /** The heap of a tombstone with the longest key, rounded up. */
    private static final long TOMBSTONE_BYTES = 2_048;

    public RequestOutcome register(
            EncodedInstance arriving,
            RegisteredInstance incoming,
            RequestOrigin origin,
            GrowthLimits admission,
            RegistrationKind kind) {
        InstanceKey key = incoming.key();
        if (kind == RegistrationKind.AMENDMENT) {
            return change(
                    ClientChange.Kind.REGISTERED,
                    key,
                    origin,
                    present -> restate(
                            present,
                            statement(arriving, incoming, status(incoming, present, true), origin),
                            origin,
                            admission));
        }
        LiveInstance before = state.live().get(key);
        InstanceRecord stored = state.table().instance(key);
        long dirty = writer.limitTimestamp(
                arriving.lastDirtyTimestamp(), stored, before == null || !arriving.equals(before.encoded()));
        // Any registration replaces a remembered one, because the last list may be outdated.
        if (before != null
                && !before.isRemembered()
                && stored != null
                && DirtyCheck.of(dirty, timestamp(before, stored)) == DirtyCheck.OLDER_409) {
            state.count(ReplicationCounter.OLDER_REGISTRATION, key);
            if (origin == RequestOrigin.CLIENT) {
                ignoredAddresses.ignored(
                        key, incoming.instance(), before.encoded().instance());
            }
            renewals.renew(before, origin);
        } else {
            admit(key, arriving, stored, origin, admission);
            boolean isRemembered = before != null && before.isRemembered();
            long process = process(incoming, origin, stored);
            ProcessMatch match = ProcessMatch.of(process, state.table().process(key));
            boolean isJudged =
                    !(isRemembered && lifetimes.postponesJudging(key, arriving, match, kind)) && identity.isSynced();
            boolean hadGone = (isJudged && lifetimes.registers(key, arriving, match, kind)) || isRemembered;
            boolean replacesStatus = kind.setsStatus() || hadGone || origin == RequestOrigin.EUREKA_PEER;
            StatusState status = status(incoming, before, replacesStatus);
            EncodedInstance encoded = statement(arriving, incoming, status, origin);
            if (status.override() != state.table().overrideStatus(key)) {
                writer.writeOverride(key, status.override());
                write(key, encoded, dirty, process, origin);
            } else if (hadGone || !renewsUnchanged(before, encoded, origin)) {
                write(key, encoded, dirty, process, origin);
            }
            if (ImportMark.isOn(incoming)) {
                state.live().require(key).lease().markUnconfirmed();
            }
            if (status.stated() != arriving.status()) {
                state.count(ReplicationCounter.STATUS_IGNORED, key);
            }
        }
        notifier.changed(ClientChange.Kind.REGISTERED, state.live().require(key), origin);
        return RequestOutcome.DONE;
    }

    /**
     * Netflix's client, and so Spring's, sends the start of its process as lastUpdatedTimestamp in each registration. A
     * server overwrites that field with its own time, so it means nothing in a registration that was read from a server.
     */
    private static long process(RegisteredInstance incoming, RequestOrigin origin, @Nullable InstanceRecord stored) {
        long start = incoming.registration().lastUpdatedAt();
        long dirty = incoming.instance().lastDirtyTimestamp();
        if (origin == RequestOrigin.CLIENT && !ImportMark.isOn(incoming) && start > 0 && start <= dirty) {
            return start;
        }
        boolean isRepeated =
                stored != null && stored.isLive() && stored.requireEncoded().lastDirtyTimestamp() == dirty;
        return stored != null && isRepeated ? stored.process() : ProcessMatch.NO_PROCESS;
    }

    /** Throws if peers could not read the statement, or if the registry has no room for it. */
    void admit(
            InstanceKey key,
            EncodedInstance encoded,
            @Nullable InstanceRecord stored,
            RequestOrigin origin,
            GrowthLimits admission) {
        if (Piece.isPiece(key)) {
            throw new InvalidInstanceException("ids that begin with " + Piece.PREFIX + " belong to the registry");
        }
        int length = encoded.members().length;
        if (length > WireLimits.ACCEPTED_STATEMENT_BYTES) {
            throw new InvalidInstanceException(
                    "the instance has " + length + " bytes as JSON, and nodes replicate at most "
                            + WireLimits.ACCEPTED_STATEMENT_BYTES + "; send less metadata");
        }
        long added = Footprint.of(key, encoded) - Footprint.of(stored);
        if (added > 0) {
            admission.admit(key, added, stored == null || !stored.isLive(), origin);
        }
    }

    /** Returns the client's own timestamp, if it was not too far ahead. After a tombstone, the version's is later. */
    private static long timestamp(LiveInstance before, InstanceRecord stored) {
        return Math.min(before.encoded().lastDirtyTimestamp(), stored.version().dirty());
    }

    private StatusState status(RegisteredInstance incoming, @Nullable LiveInstance before, boolean setsStatus) {
        InstanceStatus reported = incoming.instance().status();
        InstanceStatus stated = before == null ? reported : before.encoded().status();
        if (before != null
                && stated != reported
                && StatusState.markOf(before.encoded()).isPresent()) {
            // An override wrote that status, and may since have lost against a concurrent removal.
            stated = reported;
        }
        return new StatusState(stated, stated, state.table().overrideStatus(incoming.key()))
                .registered(reported, incoming.registration().overriddenStatus(), setsStatus);
    }

    /** Marks a client's own report that equals the override, because {@link Reports} could not trust it otherwise. */
    private static EncodedInstance statement(
            EncodedInstance arriving, RegisteredInstance incoming, StatusState status, RequestOrigin origin) {
        boolean isOwnReport =
                origin == RequestOrigin.CLIENT && incoming.registration().overriddenStatus() == InstanceStatus.UNKNOWN;
        return isOwnReport && status.stated() == status.override()
                ? Reports.statement(incoming.instance(), status)
                : arriving.withStatus(status.stated());
    }

    /**
     * Renews the lease if a registration changes nothing, and returns whether it did. At a node that is behind, a client's
     * registration needs a record, so that it wins against a missed cancel.
     */
    private boolean renewsUnchanged(@Nullable LiveInstance before, EncodedInstance encoded, RequestOrigin origin) {
        if (before == null
                || !encoded.equals(before.encoded())
                || (origin == RequestOrigin.CLIENT && cluster.seemsBehind())) {
            return false;
        }
        InstanceRecord stored = state.table().requireInstance(before.key());
        return (state.table().isHome(stored) || isSentToHome(stored, origin)) && renewals.renew(before, origin);
    }

    /** Writes a statement with this node as the home. */
    void write(InstanceKey key, EncodedInstance encoded, long dirty, long process, RequestOrigin origin) {
        LiveInstance before = state.live().get(key);
        InstanceRecord stored = state.table().instance(key);
        if (stored != null && stored.isLive() && !state.table().isHome(stored)) {
            state.count(ReplicationCounter.TAKEOVER_REGISTERED, key);
        }
        Lease lease = publisher.startLease(key, encoded, before);
        long lastRenewal = before == null ? 0 : before.lease().renewedAt();
        writer.writeEncoded(
                key, encoded, dirty, process, stored, state.table().self(), HoldState.NONE, lease, ActionType.ADDED);
        Renewals.recordSender(state.leases(), lease, lastRenewal, state.now(), origin);
    }

    /** Whether the home receives this request as well: a Eureka server sends it to every node. */
    private boolean isSentToHome(InstanceRecord stored, RequestOrigin origin) {
        NodeId home = stored.version().home();
        return origin == RequestOrigin.EUREKA_PEER && !cluster.isFormerIncarnation(home) && cluster.isAlive(home);
    }

    public RequestOutcome cancel(InstanceKey key, RequestOrigin origin, GrowthLimits admission) {
        LiveInstance before = state.live().get(key);
        InstanceRecord stored = state.table().live(key);
        if (stored != null) {
            // A node could refute the eviction of a long lease by a request that it received hours ago.
            boolean refutable =
                    origin == RequestOrigin.EUREKA_PEER && state.longLease(key).isZero();
            Cause cause = refutable ? Cause.CANCELLED_BY_EUREKA : Cause.CANCELLED;
            writer.remove(stored, refutable ? TombstoneReason.EVICT : TombstoneReason.CANCEL, cause);
        } else if (origin == RequestOrigin.CLIENT
                && (state.hasOverrideOrValues(key) || (cluster.seemsBehind() && couldRegister(key, admission)))) {
            writer.cancelAbsent(key);
        }
        // The instance is removed first. Other nodes may receive the second write much later. In the other order, they
        // would meanwhile show an instance as UP that an operator has taken out of service.
        if (stored != null && origin == RequestOrigin.CLIENT) {
            lifetimes.endUnseen(key);
        }
        lifetimes.cancelled(key);
        if (before == null) {
            return RequestOutcome.NOT_FOUND;
        }
        notifier.changed(ClientChange.Kind.CANCELLED, before, origin);
        return RequestOutcome.DONE;
    }

    /** A caller must not store more by cancelling unknown keys than by registering them, nor a key that peers refuse. */
    private static boolean couldRegister(InstanceKey key, GrowthLimits admission) {
        try {
            Namespace.requireStorable(key);
            admission.admit(key, TOMBSTONE_BYTES, true, RequestOrigin.CLIENT);
            return !Piece.isPiece(key);
        } catch (InvalidInstanceException | RegistryFullException refused) {
            return false;
        }
    }

    public RequestOutcome disconnect(InstanceKey key, long dirty) {
        LiveInstance before = state.live().get(key);
        if (before == null) {
            return RequestOutcome.NOT_FOUND;
        }
        if (before.encoded().lastDirtyTimestamp() != dirty) {
            // The client has moved on. The renewals of its old connection must not refute the end of the new one.
            before.lease().forgetRenewals();
            return RequestOutcome.NOT_FOUND;
        }
        state.count(ReplicationCounter.DISCONNECTED);
        writer.remove(state.table().requireInstance(key), TombstoneReason.EVICT, Cause.DISCONNECTED);
        notifier.changed(ClientChange.Kind.CANCELLED, before, RequestOrigin.CLIENT);
        return RequestOutcome.DONE;
    }

    public RequestOutcome putMetadata(
            InstanceKey key, Map<String, String> pairs, RequestOrigin origin, GrowthLimits admission) {
        return change(ClientChange.Kind.METADATA_SET, key, origin, stored -> {
            Instance merged = stored.encoded().instance().withMoreMetadata(pairs);
            WritableText.requirePairs("metadata", merged.metadata());
            if (EncodedInstance.of(merged).equals(stored.encoded())) {
                return;
            }
            EncodedInstance encoded = Reports.statement(merged, Reports.of(stored, state.table()));
            if (encoded.members().length > stored.encoded().members().length) {
                admission.admitGrown(encoded.members().length);
            }
            restate(stored, encoded, origin, admission);
        });
    }

    /** Replaces the registered data of an instance, but keeps its timestamp and its home. */
    private void restate(LiveInstance stored, EncodedInstance encoded, RequestOrigin origin, GrowthLimits admission) {
        if (encoded.equals(stored.encoded())) {
            return;
        }
        InstanceKey key = stored.key();
        InstanceRecord record = state.table().requireInstance(key);
        admit(key, encoded, record, origin, admission);
        Lease lease = isRenewedByChange(stored.lease())
                ? publisher.startLease(key, encoded, stored)
                : publisher.continueLease(record, encoded, stored);
        Version version = record.version();
        writer.writeEncoded(
                key,
                encoded,
                version.dirty(),
                record.process(),
                record,
                version.home(),
                record.hold(),
                lease,
                ActionType.ADDED);
    }

    /**
     * Whether a change of an instance also renews its lease, as in a Eureka server. The change may come from an
     * operator, so it does not prove that the instance is alive. It therefore renews only a confirmed, unexpired lease
     * whose home is this node.
     */
    private boolean isRenewedByChange(Lease lease) {
        return lease.isHome() && !lease.isUnconfirmed() && lease.dueAt() > state.now();
    }

    /** Changes a listed or hidden instance. */
    RequestOutcome change(
            ClientChange.Kind kind, InstanceKey key, RequestOrigin origin, Consumer<LiveInstance> change) {
        LiveInstance stored = state.live().get(key);
        if (stored == null || (isRenewedByChange(stored.lease()) && !renewals.renew(stored, origin))) {
            return RequestOutcome.NOT_FOUND;
        }
        change.accept(stored);
        notifier.changed(kind, state.live().require(key), origin);
        return RequestOutcome.DONE;
    }
}
