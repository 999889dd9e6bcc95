package io.rollcall.replication.replica;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.replica.cluster.KnownNode;
import io.rollcall.replication.replica.cluster.PeerStreams;
import io.rollcall.replication.replica.request.EurekaReconciliation;
import io.rollcall.replication.replica.state.LinkedNodes;
import io.rollcall.replication.replica.state.RecordWriter;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.wire.Cursor;
import io.rollcall.replication.wire.FromPeer;
import io.rollcall.replication.wire.OutboxItem;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The steps by which other nodes and Eureka servers reach a {@link Replica}. Each takes its lock, on any thread. */
public final class Peering {
    private final Replica replica;
    private final ReplicaParts parts;

    Peering(Replica replica, ReplicaParts parts) {
        this.replica = replica;
        this.parts = parts;
    }

    /** Runs a step of the replication under the lock. Only for this module. */
    public <T> T callLocked(Function<ReplicaParts, T> step) {
        synchronized (replica) {
            return step.apply(parts);
        }
    }

    /** Lets a test take a step that no operation of this class offers. */
    public void runLocked(Consumer<ReplicaParts> step) {
        synchronized (replica) {
            step.accept(parts);
        }
    }

    /** Sets the receivers of the messages for peers. The replica calls them under its lock. */
    public void onOutgoing(
            Consumer<RecordWriter.OwnWrite> writes,
            Consumer<InstanceRecord> renewals,
            BiConsumer<NodeId, PeerRequest.Claims> claims) {
        synchronized (replica) {
            parts.writer.onWrite(writes);
            parts.takeovers.onForward(renewals);
            parts.claims.onClaims(claims);
        }
    }

    /** Makes this node the home of an instance whose forwarded renewal failed. */
    public void takeOver(InstanceKey key, ReplicationCounter why) {
        synchronized (replica) {
            parts.takeovers.takeOver(key, why);
        }
    }

    /** Same as {@link #takeOver}, with the newer copy that the former home has sent. */
    public void takeOverNewer(InstanceKey key, RegistryRecord newer) {
        synchronized (replica) {
            RegistryRecord before = parts.state.table().live(key);
            parts.merger.merge(newer);
            if (before != null && !before.equals(parts.state.table().live(key))) {
                parts.state.events().counted(ReplicationCounter.FORWARD_NEWER, key);
            }
            parts.takeovers.noteRouteThroughHome(key);
            parts.takeovers.takeOver(key, ReplicationCounter.TAKEOVER_NEWER);
        }
    }

    /** Applies the answer of a home to claims; null if it gave none. */
    public void claimsAnswered(NodeId home, PeerRequest.Claims claims, @Nullable FromPeer<PeerAnswer> answer) {
        synchronized (replica) {
            parts.claims.ended(home, claims, answer);
        }
    }

    public void mergePulled(PeerAnswer.Part part, Cursor from, Vector start, boolean last) {
        synchronized (replica) {
            parts.streams.merge(part, from, start, last);
        }
    }

    public PeerStreams.Received receive(NodeId sender, PeerRequest.Batch batch) {
        synchronized (replica) {
            return parts.streams.receive(sender, batch);
        }
    }

    public PeerAnswer.Forwarded renewForwarded(NodeId sender, PeerRequest.Forward forward) {
        synchronized (replica) {
            return parts.takeovers.renew(sender, forward);
        }
    }

    public PeerAnswer judgeClaims(NodeId claimant, PeerRequest.Claims claims) {
        synchronized (replica) {
            return parts.claims.judge(claimant, claims);
        }
    }

    public long newestIncarnation(String node) {
        synchronized (replica) {
            return parts.cluster.newestIncarnation(node);
        }
    }

    public void abandonPull() {
        synchronized (replica) {
            parts.streams.abandonPull();
        }
    }

    /** Returns the names of the other nodes whose beats arrive, directly or through a relay. */
    public List<String> livingPeers() {
        synchronized (replica) {
            return parts.cluster.livingPeers();
        }
    }

    /** Whether something shows that this node may lack writes of its peers. */
    public boolean seemsBehind() {
        synchronized (replica) {
            return parts.cluster.seemsBehind();
        }
    }

    public void linked(LinkedNodes nodes) {
        synchronized (replica) {
            parts.cluster.linked(nodes);
        }
    }

    /**
     * Records that a peer has refused a connection for the first time since its last answer, and so has probably
     * stopped.
     */
    public void peerRefusedConnection(NodeId peer) {
        synchronized (replica) {
            parts.silentHomes.seemsStopped(peer);
        }
    }

    /** Records that a peer knows a later process with the name of this node. */
    public void namesakeReported(NodeId namesake) {
        synchronized (replica) {
            parts.identity.namesakeReported(namesake, 0);
        }
    }

    public void countBeat() {
        synchronized (replica) {
            parts.identity.countBeat();
        }
    }

    /** The sequence number of this node's last write, 0 if there is none yet. */
    public long lastSeq() {
        synchronized (replica) {
            return parts.state.table().lastSeq();
        }
    }

    public Vector vector() {
        synchronized (replica) {
            return parts.state.table().vector();
        }
    }

    /** Returns the writes of {@code progress} that this node has not merged. */
    public Vector lacking(Vector progress) {
        synchronized (replica) {
            return parts.streams.lacking(progress);
        }
    }

    /** Returns this node's progress with every writer. */
    public OutboxItem.Summary summary() {
        synchronized (replica) {
            return parts.cluster.summary(parts.preservation.homes());
        }
    }

    public void refuseWritesUntilSynced(String why) {
        parts.identity.refuseUntilSynced(why);
    }

    /** Records that the first sync begins, or that it has ended. */
    public void synced(boolean ended) {
        synchronized (replica) {
            parts.identity.setSynced(ended);
        }
    }

    /** Returns every known node as this one sees it, without former incarnations. */
    public List<KnownNode> nodes() {
        synchronized (replica) {
            return parts.cluster.nodes(parts.preservation.homes());
        }
    }

    // Instances of Eureka servers

    /** Adopts a Eureka server's copy of an instance that is live here, if it is newer, and returns whether it was. */
    public boolean adoptNewer(RegisteredInstance theirs) {
        return replica.onBehalfOf(
                Replica.author(RequestOrigin.EUREKA_PEER), () -> parts.eureka.adoptNewer(theirs, parts.admission));
    }

    /** Whether a Eureka server's list shows a recent renewal. In self-preservation, it also lists dead instances. */
    public boolean renewsThere(RegisteredInstance theirs) {
        return parts.eureka.renewsThere(theirs);
    }

    /**
     * Compares an instance from a Eureka server's answer with this replica. Such an answer may be half a minute old:
     * only newer content counts. Persistent keys are ignored.
     */
    public EurekaReconciliation.Result compare(RegisteredInstance theirs) {
        synchronized (replica) {
            return parts.eureka.compare(theirs);
        }
    }
}
