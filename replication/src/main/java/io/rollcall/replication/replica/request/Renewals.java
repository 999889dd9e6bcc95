package io.rollcall.replication.replica.request;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.lease.LeaseBook;
import io.rollcall.replication.record.DirtyCheck;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.cluster.NodeIdentity;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.RecordWriter;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.state.RequestOrigin;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Renews the leases of instances whose renewals arrive at this node, from clients or through Eureka servers. */
public record Renewals(
        ReplicaState state,
        RecordWriter writer,
        NodeIdentity identity,
        TakeoverRules takeovers,
        ClientChange.Notifier notifier) {
    private static final RequestOutcome.NotReady SYNCING =
            new RequestOutcome.NotReady("this node is still learning what the others know; ask again, or ask another");

    /** Renews a lease without the lock. Returns null if that is not possible. */
    public @Nullable RequestOutcome tryRenewAtHome(InstanceKey key, OptionalLong dirty, RequestOrigin origin) {
        LiveInstance stored = state.live().listed(key);
        if (stored == null
                || !stored.lease().isHome()
                || stored.lease().needsRegistration()
                || stored.status() == InstanceStatus.UNKNOWN
                || check(dirty, stored) == DirtyCheck.NEWER_404
                || identity.refusal() != null
                || !renewLease(stored.lease(), origin)
                // The home may have changed since the first check. The new one must then receive this renewal.
                || !stored.lease().isHome()) {
            return null;
        }
        state.count(ReplicationCounter.RENEWED_HOME);
        return renewed(stored, dirty, origin);
    }

    public RequestOutcome renew(
            InstanceKey key, OptionalLong dirty, @Nullable InstanceStatus claimed, RequestOrigin origin) {
        LiveInstance before = state.live().get(key);
        if (before == null) {
            return identity.isSynced() ? RequestOutcome.NOT_FOUND : SYNCING;
        }
        if (before.isRemembered()) {
            return renewRemembered(before, dirty, origin);
        }
        boolean isHome = before.lease().isHome();
        if (before.status() == InstanceStatus.UNKNOWN || !renew(before, origin)) {
            return RequestOutcome.NOT_FOUND;
        }
        state.count(isHome ? ReplicationCounter.RENEWED_HOME : ReplicationCounter.RENEWED_FORWARDED);
        if (before.lease().needsRegistration()) {
            before.lease().setNeedsRegistration(false);
            return RequestOutcome.NOT_FOUND;
        }
        // The renewal may have made this node the home.
        LiveInstance stored = state.live().require(key);
        if (origin == RequestOrigin.EUREKA_PEER
                && check(dirty, stored) == DirtyCheck.NEWER_404
                && claimed != null
                && claimed != InstanceStatus.UNKNOWN) {
            adoptOverride(stored, claimed);
        }
        return renewed(stored, dirty, origin);
    }

    /**
     * Takes a remembered instance over. The last list may be outdated, and only a timestamp can show that it is not. So a
     * client without one must register again.
     */
    private RequestOutcome renewRemembered(LiveInstance before, OptionalLong dirty, RequestOrigin origin) {
        InstanceKey key = before.key();
        NodeId home = state.table().requireInstance(key).version().home();
        // After a 404, the client could register at a node that lacks this takeover, and count as a new process.
        // So only its next renewal may fail.
        boolean mustSucceed = state.hasOverrideOrValues(key)
                && state.stays().leaseEndWithDowntime(home, before.lease()) <= state.now();
        if (!renew(before, origin) || before.status() == InstanceStatus.UNKNOWN) {
            return RequestOutcome.NOT_FOUND;
        }
        state.count(ReplicationCounter.RENEWED_FORWARDED);
        before.lease().setNeedsRegistration(mustSucceed && dirty.isEmpty());
        RequestOutcome outcome = renewed(state.live().require(key), mustSucceed ? OptionalLong.empty() : dirty, origin);
        return mustSucceed || dirty.isPresent() ? outcome : RequestOutcome.NOT_FOUND;
    }

    private static DirtyCheck check(OptionalLong dirty, LiveInstance stored) {
        return DirtyCheck.of(dirty, stored.encoded().lastDirtyTimestamp());
    }

    /** The lease is renewed whatever the timestamps are, because any renewal proves that the instance is alive. */
    private RequestOutcome renewed(LiveInstance stored, OptionalLong dirty, RequestOrigin origin) {
        notifier.changed(ClientChange.Kind.RENEWED, stored, origin);
        return switch (check(dirty, stored)) {
            case SAME -> RequestOutcome.DONE;
            case NEWER_404 -> RequestOutcome.NOT_FOUND;
            // A client never receives a conflict, because it could only switch to another server.
            case OLDER_409 ->
                origin == RequestOrigin.EUREKA_PEER ? new RequestOutcome.Conflict(stored) : RequestOutcome.OUTDATED;
        };
    }

    private void adoptOverride(LiveInstance stored, InstanceStatus claimed) {
        if (state.table().overrideStatus(stored.key()) != claimed) {
            writer.writeOverride(stored.key(), claimed);
            InstanceStatus now = stored.status();
            writer.changeStatus(
                    stored,
                    now.yieldsToOverride() ? stored.encoded() : stored.encoded().withStatus(now),
                    OptionalLong.empty());
        }
    }

    /** Renews a live instance here and at its home, or takes it over. Returns false if the lease has ended. */
    boolean renew(LiveInstance stored, RequestOrigin origin) {
        if (!renewLease(stored.lease(), origin)) {
            return false;
        }
        InstanceRecord record = state.table().requireInstance(stored.key());
        if (!state.table().isHome(record)) {
            takeovers.renewed(record, stored.lease(), origin);
        }
        return true;
    }

    private boolean renewLease(Lease lease, RequestOrigin origin) {
        long before = lease.renewedAt();
        long now = state.now();
        if (!state.leases().renew(lease, now)) {
            return false;
        }
        recordSender(state.leases(), lease, before, now, origin);
        return true;
    }

    /** Records whether a request came directly or through a Eureka server. */
    static void recordSender(LeaseBook book, Lease lease, long before, long now, RequestOrigin origin) {
        if (origin == RequestOrigin.EUREKA_PEER) {
            book.forwardedByEurekaPeer(lease, before);
        } else {
            lease.receivedDirectly(now);
        }
    }
}
