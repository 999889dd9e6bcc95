package io.rollcall.replication.eureka;

import static io.rollcall.replication.InstanceFixtures.START;
import static io.rollcall.replication.InstanceFixtures.key;

import io.rollcall.client.model.Instance;
import io.rollcall.replication.InstanceFixtures;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.TestNode;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.testkit.ManualLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/** A node with Eureka servers, single-threaded and with a simulated clock. */
final class Rig {
    static final PeerAddress OLD = new PeerAddress("http://old-1:8761/eureka/");

    final TestNode node = new TestNode();
    final ManualLoop loop = node.time;
    final Replica replica = node.replica;
    final ScriptedEureka eureka = new ScriptedEureka(this);
    final EurekaPeers peers;

    Rig() {
        this(EurekaPeerSettings.DEFAULT);
    }

    Rig(EurekaPeerSettings settings) {
        peers = new EurekaPeers(replica, eureka, loop, new SplittableRandom(7), settings);
        loop.after(TestNode.TICK, this::tick);
    }

    /** Creates a rig that has completed the comparison with one empty Eureka server. */
    static Rig compared() {
        return compared(EurekaPeerSettings.DEFAULT);
    }

    static Rig compared(EurekaPeerSettings settings) {
        Rig rig = new Rig(settings);
        rig.peers.peers(Set.of(OLD));
        rig.peers.start();
        rig.pass(10);
        return rig;
    }

    private void tick() {
        replica.expiry().tick();
        loop.after(TestNode.TICK, this::tick);
    }

    long millis() {
        return loop.nanos() / 1_000_000;
    }

    /** Advances the clock and runs due tasks. */
    void pass(long millis) {
        loop.advance(Duration.ofMillis(millis));
    }

    /** Returns an instance whose lastDirtyTimestamp is {@code dirty} milliseconds after the start. */
    static Instance up(String id, long dirty) {
        return InstanceFixtures.up(id).withLastDirtyTimestamp(START + dirty);
    }

    void putMetadata(String id, String name, String value) {
        replica.putMetadata(key(id), Map.of(name, value), RequestOrigin.CLIENT);
    }

    EurekaPeerView view() {
        // Views are updated every half second.
        pass(500);
        return peers.views().get(0);
    }

    /** Registers instances and waits until the server has them. */
    void registered(String... ids) {
        for (String id : ids) {
            node.register(up(id, 0));
        }
        pass(600);
        eureka.forget();
    }

    List<String> many(int count) {
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ids.add("i" + i);
            node.register(up("i" + i, 0));
        }
        return ids;
    }
}
