package io.rollcall.replication.sim.mixed;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.replication.eureka.EurekaPeerSettings;
import io.rollcall.replication.eureka.EurekaPeers;
import io.rollcall.replication.eureka.EurekaReply.Result;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.sim.Chance;
import io.rollcall.replication.sim.Cluster;
import io.rollcall.replication.sim.Kernel;
import io.rollcall.replication.sim.Machine;
import io.rollcall.replication.sim.NodeLife;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A Rollcall node with senders to old Eureka servers, as its Eureka API shows it. */
final class RollcallSite implements Site {
    private final Machine machine;
    private final Cluster cluster;
    private final MixedNetwork network;
    private final PeerAddress address;
    private final Set<PeerAddress> old;
    private final Chance chance;
    private int starts;

    RollcallSite(Machine machine, Cluster cluster, MixedNetwork network, Set<PeerAddress> old, Chance chance) {
        this.machine = machine;
        this.cluster = cluster;
        this.network = network;
        this.address = machine.address();
        this.old = old;
        this.chance = chance;
    }

    void start() {
        starts++;
        NodeLife life = machine.start(cluster);
        EurekaPeers peers = new EurekaPeers(
                life.replica(), network.transport(this), life.loop(), chance.forkSource(), EurekaPeerSettings.DEFAULT);
        peers.peers(old);
        peers.start();
    }

    void crash() {
        machine.crash();
    }

    Machine machine() {
        return machine;
    }

    @Override
    public boolean isUp() {
        return machine.life() != null;
    }

    @Override
    public int starts() {
        return starts;
    }

    @Override
    public PeerAddress address() {
        return address;
    }

    @Override
    public Kernel.Host host() {
        return machine;
    }

    private static int status(RequestOutcome outcome) {
        if (outcome instanceof RequestOutcome.Done) {
            return 200;
        }
        return outcome instanceof RequestOutcome.NotReady ? 503 : 404;
    }

    // Requests of clients

    @Override
    public int register(RegisteredInstance incoming) {
        return status(machine.replica().register(incoming, RequestOrigin.CLIENT));
    }

    @Override
    public int renew(InstanceKey key, OptionalLong dirty) {
        return status(machine.replica().renew(key, dirty, null, RequestOrigin.CLIENT));
    }

    @Override
    public int cancel(InstanceKey key) {
        return status(machine.replica().cancel(key, RequestOrigin.CLIENT));
    }

    @Override
    public int setStatus(InstanceKey key, InstanceStatus value) {
        return status(machine.replica().setStatus(key, value, OptionalLong.empty(), RequestOrigin.CLIENT));
    }

    @Override
    public int clearStatus(InstanceKey key, InstanceStatus fallback) {
        return status(machine.replica().clearStatus(key, fallback, OptionalLong.empty(), RequestOrigin.CLIENT));
    }

    // Requests of old peers

    @Override
    public List<Result> take(List<Told> batch) {
        Set<InstanceKey> registeredLast = new HashSet<>();
        return batch.stream().map(item -> result(take(item, registeredLast))).toList();
    }

    private RequestOutcome take(Told item, Set<InstanceKey> registeredLast) {
        Replica replica = machine.replica();
        return switch (item.action()) {
            case REGISTER -> {
                // As in the HTTP layer of the server: a registration that is not marked as deleted is later than any
                // cancel.
                if (item.content().registration().action() != ActionType.DELETED) {
                    registeredLast.add(item.key());
                }
                yield replica.register(item.content(), RequestOrigin.EUREKA_PEER);
            }
            case HEARTBEAT ->
                replica.renew(
                        item.key(),
                        OptionalLong.of(item.dirty()),
                        item.overridden() == InstanceStatus.UNKNOWN ? null : item.overridden(),
                        RequestOrigin.EUREKA_PEER);
            case CANCEL ->
                registeredLast.contains(item.key())
                        ? RequestOutcome.DONE
                        : replica.cancel(item.key(), RequestOrigin.EUREKA_PEER);
            case STATUS_UPDATE ->
                replica.setStatus(item.key(), item.status(), OptionalLong.of(item.dirty()), RequestOrigin.EUREKA_PEER);
            case DELETE_STATUS_OVERRIDE ->
                replica.clearStatus(
                        item.key(), item.status(), OptionalLong.of(item.dirty()), RequestOrigin.EUREKA_PEER);
        };
    }

    private static Result result(RequestOutcome outcome) {
        return outcome instanceof RequestOutcome.Conflict newer
                ? new Result(409, Optional.of(Told.shown(newer.stored())))
                : new Result(status(outcome), Optional.empty());
    }

    // Reads

    @Override
    public @Nullable Instance shows(InstanceKey key) {
        LiveInstance live = machine.replica().get(key);
        return live == null ? null : live.encoded().instance().withStatus(live.status());
    }

    @Override
    public List<RegisteredInstance> all() {
        return machine.replica().records().stream()
                .filter(InstanceRecord.class::isInstance)
                .map(record -> machine.replica().get(record.key()))
                .filter(Objects::nonNull)
                .map(Told::shown)
                .toList();
    }

    @Override
    public String toString() {
        return machine.name();
    }
}
