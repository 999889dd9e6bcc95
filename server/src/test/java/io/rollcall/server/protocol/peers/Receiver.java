package io.rollcall.server.protocol.peers;

import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.node.Node;
import io.rollcall.server.platform.SystemEnvironment;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.protocol.ClusterReport;
import io.rollcall.server.protocol.Feature;
import io.rollcall.server.protocol.NodeContext;
import io.rollcall.server.protocol.Peers;
import io.rollcall.server.protocol.eureka.EurekaFeature;
import io.rollcall.server.protocol.v1.NativeApiFeature;
import io.rollcall.server.registry.EurekaPeerRequests;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The receiving side of a node: its HTTP front with a {@link PeerGate}, and answers defined by the test. */
final class Receiver implements AutoCloseable {
    private final Node node;

    /** Null if the node belongs to no cluster. */
    final @Nullable PeerGate gate;

    /** Runs when a client requests something that needs a worker: the status page, or authentication as a peer. */
    volatile Runnable whenAsked = () -> {};

    Receiver(@Nullable ClusterSecret secret, Map<String, String> values, PeerMessageHandler answers) {
        Map<String, String> all = new TreeMap<>(Map.of("port", "0", "shutdown.grace", "0ms"));
        all.putAll(values);
        gate = secret == null ? null : new PeerGate(secret, new SecureRandom(), System::nanoTime);
        node = new Node(
                Config.of(all),
                new SystemEnvironment(),
                List.of(context -> new Answers(context, answers), new NativeApiFeature()));
        try {
            node.start();
        } catch (IOException taken) {
            throw new UncheckedIOException(taken);
        }
    }

    Receiver(PeerMessageHandler answers) {
        this(ClusterSecret.of(Sender.SECRET), Map.of(), answers);
    }

    /** Takes the place of the replication, and has the Eureka API. */
    private final class Answers implements Feature.Part, Peers {
        private final NodeContext context;
        private final PeerMessageHandler answers;

        Answers(NodeContext context, PeerMessageHandler answers) {
            this.context = context;
            this.answers = answers;
        }

        @Override
        public List<?> routes() {
            List<Object> routes =
                    new ArrayList<>(new EurekaFeature().open(context).routes());
            routes.add(new PeerResource(gate, answers));
            return routes;
        }

        @Override
        public boolean trusts(EurekaPeerRequests.Sender sender) {
            whenAsked.run();
            return true;
        }

        @Override
        public Optional<Peers> peers() {
            return Optional.of(this);
        }

        @Override
        public ClusterView view() {
            whenAsked.run();
            return ClusterReport.alone(context.core().replica().self()).view();
        }

        @Override
        public void ask(PeerRequest.DeliveryQuery query, Consumer<Map<String, Optional<PeerAnswer.Watching>>> whenAll) {
            whenAll.accept(Map.of());
        }
    }

    int port() {
        return node.port();
    }

    long refused(PeerRefusal why) {
        return gate == null ? 0 : gate.refused(why);
    }

    @Override
    public void close() {
        node.close();
    }
}
