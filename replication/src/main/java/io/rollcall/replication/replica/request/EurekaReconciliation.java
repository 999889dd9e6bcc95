package io.rollcall.replication.replica.request;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.record.DirtyCheck;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.replica.cluster.NodeIdentity;
import io.rollcall.replication.replica.state.GrowthLimits;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.RecordWriter;
import io.rollcall.replication.replica.state.RegistryFullException;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.state.RequestOrigin;
import java.time.Duration;

/** Compares the replica with the instances of Eureka servers. */
public record EurekaReconciliation(
        ReplicaState state, RecordWriter writer, NodeIdentity identity, ClientOperations clients) {
    /** A Eureka server shows a renewal up to 210 s late, because of its two caches. The rest allows for clock skew. */
    private static final Duration OLDEST_LIST = Duration.ofMinutes(5);

    public boolean adoptNewer(RegisteredInstance theirs, GrowthLimits admission) {
        InstanceKey key = theirs.key();
        LiveInstance stored = state.live().get(key);
        if (stored == null
                || identity.fenced() != null
                || DirtyCheck.of(
                                theirs.instance().lastDirtyTimestamp(),
                                stored.encoded().lastDirtyTimestamp())
                        != DirtyCheck.NEWER_404) {
            return false;
        }
        EncodedInstance encoded = EncodedInstance.of(theirs.instance());
        try {
            clients.admit(key, encoded, state.table().instance(key), RequestOrigin.EUREKA_PEER, admission);
        } catch (RegistryFullException | InvalidInstanceException refused) {
            return false;
        }
        state.events().counted(ReplicationCounter.FORWARD_NEWER, key);
        InstanceStatus claimed = theirs.registration().overriddenStatus();
        if (claimed != InstanceStatus.UNKNOWN && claimed != state.table().overrideStatus(key)) {
            writer.writeOverride(key, claimed);
        }
        clients.register(encoded, theirs, RequestOrigin.EUREKA_PEER, GrowthLimits.UNLIMITED, RegistrationKind.EUREKA);
        return true;
    }

    public Result compare(RegisteredInstance theirs) {
        InstanceKey key = theirs.key();
        if (state.persistent().isPersistent(key)) {
            return Result.AGREED;
        }
        LiveInstance stored = state.live().get(key);
        if (stored != null && stored.isRemembered()) {
            InstanceStatus claimed = theirs.registration().overriddenStatus();
            clients.lifetimes().postpone(key, () -> replaceOverride(key, claimed));
            return Result.LACKED_HERE;
        }
        InstanceRecord record = state.table().instance(key);
        long dirty = theirs.instance().lastDirtyTimestamp();
        if (record == null || DirtyCheck.of(dirty, record.version().dirty()) == DirtyCheck.NEWER_404) {
            return Result.LACKED_HERE;
        }
        if (!record.isLive()) {
            return record.version().cancelled() ? Result.CANCELLED_HERE : Result.AGREED;
        }
        if (stored != null
                && stored.lease().isHome()
                && stored.lease().isCopied()
                && dirty == stored.encoded().lastDirtyTimestamp()
                && renewsThere(theirs)) {
            replaceOverride(key, theirs.registration().overriddenStatus());
            return Result.COPIED;
        }
        boolean same = stored != null
                && DirtyCheck.of(dirty, stored.encoded().lastDirtyTimestamp()) == DirtyCheck.SAME
                && stored.status() == theirs.instance().status()
                && stored.overriddenStatus() == theirs.registration().overriddenStatus();
        if (same
                && stored != null
                && stored.lease().isHome()
                && stored.lease().isUnconfirmed()
                && renewsThere(theirs)) {
            // An imported instance whose client renews at the server.
            return Result.COPIED;
        }
        return same ? Result.AGREED : Result.OTHER_HERE;
    }

    public boolean renewsThere(RegisteredInstance theirs) {
        Duration longest = OLDEST_LIST.plusSeconds(theirs.instance().lease().renewalSeconds());
        return theirs.registration().renewedAt() > state.wallMillis() - longest.toMillis();
    }

    /** A running Eureka server knows the override better than a last list, or an earlier copy of its own list. */
    private void replaceOverride(InstanceKey key, InstanceStatus claimed) {
        if (claimed == InstanceStatus.UNKNOWN) {
            writer.withdrawOverride(key);
        } else if (claimed != state.table().overrideStatus(key)) {
            writer.writeOverride(key, claimed);
        }
    }

    /** The result of comparing an instance of a Eureka server with the replica. */
    public enum Result {
        /** The replica has no record of it, an older one, or only a remembered one. */
        LACKED_HERE,
        /** It renews at the server, but the replica knows that only from the server's list. */
        COPIED,
        /** Its client cancelled it here. */
        CANCELLED_HERE,
        /** It is live here with another status or a later timestamp. */
        OTHER_HERE,
        /** No action is needed. */
        AGREED
    }
}
