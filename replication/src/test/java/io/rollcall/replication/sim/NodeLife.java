package io.rollcall.replication.sim;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.PeerReplicator;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.PersistentKeys;
import io.rollcall.replication.wire.MalformedMessageException;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One run of a node, with the production code in it. */
public final class NodeLife {
    private static final Duration SUPERSEDED_AFTER = Duration.ofMillis(20);

    private final Cluster cluster;
    private final Kernel kernel;
    private final Machine machine;
    private final Duration tickInterval;
    private final Replica replica;
    private final PeerReplicator replicator;
    private final SimLoop loop;
    /** The instances as a listener for this node's changes knows them. */
    private final Map<InstanceKey, LiveInstance> told = new HashMap<>();

    private final Map<InstanceKey, InstanceStatus> notes = new HashMap<>();

    private final long startedAt;
    private boolean over;
    private boolean isSettled;

    NodeLife(Cluster cluster, Machine machine, long incarnation, Chance chance) {
        this.cluster = cluster;
        this.kernel = cluster.kernel();
        this.machine = machine;
        this.startedAt = kernel.now();
        this.tickInterval = Duration.ofMillis(200 + chance.below(9) * 100);
        this.loop = new SimLoop(kernel, machine, this);
        this.replica = new Replica(
                new NodeId(machine.name(), incarnation),
                cluster.settings().replica(),
                machine,
                machine::nanos,
                new DigestKey(chance.bits(), chance.bits()),
                this::changed,
                new PersistentKeys() {
                    @Override
                    public boolean isPersistent(InstanceKey key) {
                        return machine.keeps(key);
                    }

                    @Override
                    public void noteChanged(InstanceKey key) {
                        readNote(key);
                    }

                    @Override
                    public void duplicateHidden(InstanceKey key) {
                        supersedeSoon(key);
                    }
                });
        this.replicator = new PeerReplicator(
                replica,
                cluster.transport(this),
                loop,
                chance.forkSource(),
                cluster.settings().replicator(),
                query -> new PeerAnswer.Watching(PeerAnswer.Watching.State.NOT_READY, 0, 0, 0, Duration.ZERO),
                nanos -> {});
        replicator.peers(cluster.peersOf(machine));
    }

    void start() {
        isSettled = machine.disk().isEmpty();
        // As in the server, a list lasts twice as long as an orphan.
        machine.disk()
                .ifPresent(disk ->
                        disk.load(this, cluster.settings().replica().orphanTtl().multipliedBy(2)));
        replicator.start();
        tick();
    }

    void settled() {
        isSettled = true;
        cluster.settled();
    }

    /** Whether the server would answer reads. */
    public boolean answersReads() {
        return isSettled && replica.isSynced();
    }

    private void tick() {
        replica.expiry().tick();
        long sleep =
                Math.max(tickInterval.toNanos(), replica.expiry().untilDue().toNanos());
        kernel.after(sleep + machine.lateness(), machine, () -> run(this::tick));
    }

    private void changed(LiveInstance instance) {
        if (instance.action() == ActionType.DELETED) {
            told.remove(instance.key());
        } else {
            told.put(instance.key(), instance);
            if (machine.keeps(instance.key())) {
                supersedeSoon(instance.key());
            }
        }
    }

    private void supersedeSoon(InstanceKey key) {
        kernel.after(
                SUPERSEDED_AFTER, machine, () -> run(() -> replica.entryKeys().supersede(key)));
    }

    /** Records that the entry of a key is kept elsewhere. The owner of the other store calls this when it learns so. */
    void keeps(InstanceKey key) {
        replica.entryKeys().supersede(key);
        readNote(key);
    }

    private void readNote(InstanceKey key) {
        InstanceStatus noted = replica.entryKeys().noted(key);
        if (noted == null) {
            notes.remove(key);
        } else {
            notes.put(key, noted);
        }
    }

    /** The notes as a listener for their changes knows them. */
    public Map<InstanceKey, InstanceStatus> notes() {
        return notes;
    }

    public Map<InstanceKey, LiveInstance> told() {
        return told;
    }

    void run(Runnable task) {
        if (!over) {
            task.run();
        }
    }

    /** Blocks the replicator's thread for ever. The node still answers clients and peers. */
    public void blockLoop() {
        loop.getStuck();
    }

    void end() {
        over = true;
        cluster.ended(this);
    }

    /** Time since its start. */
    public Duration age() {
        return Duration.ofNanos(kernel.now() - startedAt);
    }

    public boolean isOver() {
        return over;
    }

    public Machine machine() {
        return machine;
    }

    public Replica replica() {
        return replica;
    }

    /** Returns the record of an instance, live or a tombstone; null if there is none. */
    public @Nullable InstanceRecord record(InstanceKey key) {
        return replica.peering().callLocked(parts -> parts.state.table().instance(key));
    }

    public PeerReplicator replicator() {
        return replicator;
    }

    public SimLoop loop() {
        return loop;
    }

    public void peers(Set<PeerAddress> addresses) {
        replicator.peers(addresses);
    }

    public byte[] answer(PeerRequest.Kind kind, byte[] request) throws MalformedMessageException {
        return replicator.answer(kind, request);
    }

    @Override
    public String toString() {
        return replica.self().toString();
    }
}
