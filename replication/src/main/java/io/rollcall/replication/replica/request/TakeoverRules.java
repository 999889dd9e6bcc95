package io.rollcall.replication.replica.request;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.record.DirtyCheck;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.cluster.ClusterStatus;
import io.rollcall.replication.replica.cluster.NodeIdentity;
import io.rollcall.replication.replica.state.InstancePublisher;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.RecordWriter;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import java.util.function.Consumer;

/**
 * Decides about renewals that do not arrive at the home of their instance. The node that receives one forwards it to the
 * home, or becomes the home itself; the home renews the lease.
 */
public final class TakeoverRules {
    private final ReplicaState state;
    private final InstancePublisher publisher;
    private final RecordWriter writer;
    private final ClusterStatus cluster;
    private final NodeIdentity identity;
    private final HomeMigration migration = new HomeMigration();
    private Consumer<InstanceRecord> forwarder =
            record -> takeOver(record.key(), ReplicationCounter.TAKEOVER_UNANSWERED);

    public TakeoverRules(
            ReplicaState state,
            InstancePublisher publisher,
            RecordWriter writer,
            ClusterStatus cluster,
            NodeIdentity identity) {
        this.state = state;
        this.publisher = publisher;
        this.writer = writer;
        this.cluster = cluster;
        this.identity = identity;
    }

    // At the node that receives a renewal

    /** Sets the receiver of renewals for other homes, the {@code RenewalForwarder}. It must return quickly. */
    public void onForward(Consumer<InstanceRecord> newForwarder) {
        forwarder = newForwarder;
    }

    /** Processes a renewal that this node has just recorded in {@code lease}. */
    void renewed(InstanceRecord record, Lease lease, RequestOrigin origin) {
        NodeId home = record.version().home();
        boolean fromClient = origin == RequestOrigin.CLIENT;
        if (fromClient) {
            lease.renewsThrough(home, state.now());
        }
        if (cluster.isFormerIncarnation(home)) {
            replaceHome(record, lease, ReplicationCounter.TAKEOVER_FORMER_LIFE);
        } else if (!cluster.isAlive(home) || state.stays().has(home)) {
            replaceHome(record, lease, ReplicationCounter.TAKEOVER_DEAD);
        } else if (fromClient && migration.renewed(lease, state.now())) {
            writer.takeOver(record, lease, ReplicationCounter.TAKEOVER_SETTLED);
        } else {
            if (state.live().listed(record.key()) == null) {
                // The renewal here is enough to list the instance, even without a vouch of its home.
                publisher.publish(record.key(), lease, ActionType.ADDED);
            }
            // Renewals from a Eureka peer are forwarded only twice per lease. The peer sends them to every node, so the
            // home receives them as well, unless the two have lost contact.
            if (fromClient || lease.isForwardDue(state.now())) {
                state.count(ReplicationCounter.FORWARDED);
                forwarder.accept(record);
            } else {
                state.count(ReplicationCounter.HEARD_BESIDE_HOME);
            }
        }
    }

    /** Records a home of which this node has just learned from a conflict, because the client may renew there too. */
    public void noteRouteThroughHome(InstanceKey key) {
        InstanceRecord record = state.table().live(key);
        LiveInstance instance = state.live().get(key);
        // A lease without routes gets its renewals from Eureka servers, which send each to every node.
        if (record != null
                && instance != null
                && !state.table().isHome(record)
                && !instance.lease().routes().isEmpty()) {
            instance.lease().renewsThrough(record.version().home(), state.now());
        }
    }

    /** Takes an instance over if it still has another home, and has renewed here within its lease. */
    public void takeOver(InstanceKey key, ReplicationCounter why) {
        InstanceRecord record = state.table().live(key);
        LiveInstance instance = state.live().get(key);
        if (record != null
                && instance != null
                && !state.table().isHome(record)
                && instance.lease().isHeard(state.now())
                && identity.fenced() == null) {
            replaceHome(record, instance.lease(), why);
        }
    }

    /** Takes an instance over whose client may not have settled here. */
    private void replaceHome(InstanceRecord record, Lease lease, ReplicationCounter why) {
        lease.inheritRoutes(record.version().home(), state.leases().lastRenewal(lease));
        writer.takeOver(record, lease, why);
    }

    // At the home

    public PeerAnswer.Forwarded renew(NodeId sender, PeerRequest.Forward forward) {
        return new PeerAnswer.Forwarded(forward.renewals().stream()
                .map(renewal -> renew(sender, forward.home(), renewal))
                .toList());
    }

    private PeerAnswer.Forwarded.Result renew(NodeId sender, NodeId home, PeerRequest.Forward.Renewal renewal) {
        InstanceRecord stored = state.table().instance(renewal.key());
        LiveInstance instance = state.live().get(renewal.key());
        boolean ours = stored != null
                && home.equals(state.table().self())
                && state.table().isHome(stored)
                && DirtyCheck.of(renewal.version().dirty(), stored.version().dirty()) != DirtyCheck.NEWER_404;
        if (ours
                && instance != null
                && identity.fenced() == null
                && state.leases().renew(instance.lease(), state.now())) {
            instance.lease().renewsThrough(sender, state.now());
            state.count(ReplicationCounter.RENEWED_BATCH);
            state.events().renewedThroughPeer(renewal.key());
            return new PeerAnswer.Forwarded.Result.Renewed();
        }
        return stored != null && stored.version().compareTo(renewal.version()) > 0
                ? new PeerAnswer.Forwarded.Result.Conflict(stored)
                : new PeerAnswer.Forwarded.Result.NotFound();
    }

    public void tick() {
        migration.tick(state.now());
    }
}
