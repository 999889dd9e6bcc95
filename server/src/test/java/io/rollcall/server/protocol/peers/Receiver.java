package io.rollcall.server.protocol.peers;

import io.rollcall.client.loop.ThreadLoop;
import io.rollcall.replication.record.NodeId;
import io.rollcall.server.node.ApiServer;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.http.HttpServer;
import io.rollcall.server.platform.http.SteeredState;
import io.rollcall.server.platform.http.connections.Connections;
import io.rollcall.server.platform.measurement.TimeHistogram;
import io.rollcall.server.platform.tls.TlsFiles;
import io.rollcall.server.protocol.ClusterReport;
import io.rollcall.server.registry.RegistryCore;
import io.rollcall.server.registry.format.NodeStatus;
import io.rollcall.server.registry.watch.DeliveryTracker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The receiving side of a node: its HTTP front with a {@link PeerGate}, and answers defined by the test. */
final class Receiver implements AutoCloseable {
    private final ThreadLoop loop = new ThreadLoop("receiver");
    private final HttpServer door;

    /** Null if the node belongs to no cluster. */
    final @Nullable PeerGate gate;

    /** Runs when a client requests something that needs a worker: the status page, or authentication as a peer. */
    volatile Runnable whenAsked = () -> {};

    Receiver(@Nullable ClusterSecret secret, Map<String, String> values, PeerMessageHandler answers) {
        Map<String, String> all = new TreeMap<>(Map.of("port", "0", "shutdown.grace", "0ms"));
        all.putAll(values);
        Config config = Config.of(all);
        InstantSource wall = InstantSource.system();
        RegistryCore core = RegistryCore.create(
                config,
                new NodeId("b", 1),
                new RegistryCore.Environment(wall, System::nanoTime, new SecureRandom(), loop, loop),
                caller -> {
                    whenAsked.run();
                    return true;
                },
                () -> false);
        NodeStatus status = new NodeStatus(
                new NodeStatus.Machine(1, 1, 1, Duration.ZERO),
                new NodeStatus.Peers(List.of(), List.of(), List.of()),
                null);
        gate = secret == null ? null : new PeerGate(secret, new SecureRandom(), System::nanoTime);
        door = ApiServer.create(
                config,
                new Connections(config, TlsFiles.open(config)),
                core,
                new DeliveryTracker(
                        core.watches(), core.source(), (told, whenAll) -> whenAll.accept(Map.of()), loop, 1),
                wall,
                () -> {
                    whenAsked.run();
                    return status;
                },
                new SteeredState(),
                () -> ClusterReport.alone(core.replica().self()),
                new TimeHistogram(),
                gate,
                answers,
                true,
                responses -> List.of());
        try {
            door.start();
        } catch (IOException taken) {
            throw new UncheckedIOException(taken);
        }
    }

    Receiver(PeerMessageHandler answers) {
        this(ClusterSecret.of(Sender.SECRET), Map.of(), answers);
    }

    int port() {
        return door.port();
    }

    long refused(PeerRefusal why) {
        return gate == null ? 0 : gate.refused(why);
    }

    @Override
    public void close() {
        door.close();
        loop.close();
    }
}
