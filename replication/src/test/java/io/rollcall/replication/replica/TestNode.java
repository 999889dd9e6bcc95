package io.rollcall.replication.replica;

import static io.rollcall.replication.InstanceFixtures.START;
import static io.rollcall.testkit.Instances.registered;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.settings.Settings;
import io.rollcall.replication.InstanceFixtures;
import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.replica.cluster.PeerStreams;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.state.ChangeListener;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.ReplicaSettings;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.sim.ListCopy;
import io.rollcall.replication.wire.OutboxItem;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.testkit.ManualLoop;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;

/** A replica whose time is moved by hand, ticked as a node ticks it. */
public final class TestNode {
    public static final Duration TICK = Duration.ofMillis(200);
    private static final Duration RARE_TICK = Duration.ofSeconds(1);

    /** Its time of day can be set apart from the monotonic time. */
    public final ManualLoop time = new ManualLoop();

    public final List<LiveInstance> changes = Collections.synchronizedList(new ArrayList<>());
    public final PersistentKeysFake persistentKeys = new PersistentKeysFake();
    public final Replica replica;

    public TestNode() {
        this(ReplicaSettings.DEFAULT);
    }

    public TestNode(ReplicaSettings settings) {
        this("a", settings, change -> {});
    }

    /** One of several. */
    public TestNode(String name) {
        this(name, change -> {});
    }

    public TestNode(String name, ChangeListener listener) {
        this(name, ReplicaSettings.DEFAULT, listener);
    }

    private TestNode(String name, ReplicaSettings settings, ChangeListener listener) {
        time.timeOfDay(Instant.ofEpochMilli(START));
        replica = new Replica(
                new NodeId(name, START),
                settings,
                time,
                // The origin of a monotonic clock means nothing, and may make its values negative.
                () -> time.nanos() - 10_000_000_000L,
                new DigestKey(1, 2),
                change -> {
                    changes.add(change);
                    listener.changed(change);
                },
                persistentKeys);
    }

    public static TestNode withoutSelfPreservation() {
        return new TestNode(Settings.with(ReplicaSettings.DEFAULT, "selfPreservation", false));
    }

    public static TestNode withEurekaDouble() {
        return new TestNode(Settings.with(ReplicaSettings.DEFAULT, "eurekaDoubleLease", true));
    }

    /** Starts this new node from the last list of another one. */
    public void startFrom(TestNode other) {
        LastList list = replica.lastList();
        list.expect();
        ListCopy.of(other.replica, other.time.millis()).loadInto(list, time.millis(), Duration.ZERO);
        list.settle(Set.of());
    }

    /** Merges records as if they came from a peer. */
    public void merge(RegistryRecord... records) {
        merge(List.of(records));
    }

    public void merge(Collection<RegistryRecord> records) {
        replica.peering().runLocked(parts -> parts.streams.merge(records));
    }

    public PeerStreams.Received hear(NodeId peer, OutboxItem item) {
        return replica.peering().callLocked(parts -> parts.streams.receive(peer, new PeerRequest.Batch(List.of(item))));
    }

    /** Sets the wall clock of the machine to another time. */
    public void jumpWall(Duration by) {
        time.timeOfDay(time.instant().plus(by));
    }

    public RequestOutcome register(Instance instance) {
        return replica.register(registered(instance), RequestOrigin.CLIENT);
    }

    /** A renewal as the clients without stamps send it. */
    public RequestOutcome renew(String id) {
        return replica.renew(InstanceFixtures.key(id), OptionalLong.empty(), null, RequestOrigin.CLIENT);
    }

    public RequestOutcome renew(String id, long dirty, RequestOrigin origin) {
        return replica.renew(InstanceFixtures.key(id), OptionalLong.of(dirty), null, origin);
    }

    public RequestOutcome setStatus(String id, InstanceStatus status) {
        return replica.setStatus(InstanceFixtures.key(id), status, OptionalLong.empty(), RequestOrigin.CLIENT);
    }

    public RequestOutcome clearStatus(String id, InstanceStatus status) {
        return replica.clearStatus(InstanceFixtures.key(id), status, OptionalLong.empty(), RequestOrigin.CLIENT);
    }

    public RequestOutcome cancel(String id) {
        return replica.cancel(InstanceFixtures.key(id), RequestOrigin.CLIENT);
    }

    public boolean has(String id) {
        return replica.get(InstanceFixtures.key(id)) != null;
    }

    public LiveInstance shown(String id) {
        return Objects.requireNonNull(replica.get(InstanceFixtures.key(id)), () -> id + " is not shown");
    }

    /** What the instance says of itself, as shown. */
    public Instance said(String id) {
        return shown(id).encoded().instance();
    }

    public InstanceStatus status(String id) {
        return shown(id).status();
    }

    public LiveInstance lastChange() {
        return changes.get(changes.size() - 1);
    }

    /** Lets time pass, with ticks. Before the last second they are rare, as on a busy node, because that is faster. */
    public void pass(Duration time) {
        Duration left = time;
        while (left.compareTo(TICK) > 0) {
            Duration step = left.toSeconds() > 1 ? RARE_TICK : TICK;
            step(step);
            left = left.minus(step);
        }
        step(left);
    }

    private void step(Duration by) {
        time.advance(by);
        replica.expiry().tick();
    }

    public void passSeconds(long seconds) {
        pass(Duration.ofSeconds(seconds));
    }
}
