package io.rollcall.server.protocol.peers;

import io.rollcall.replication.peer.ClusterView;
import io.rollcall.server.node.HandMadePeers;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.registry.EurekaPeerRequests;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The receiving side of a node: its HTTP front with a {@link PeerGate}, and answers defined by the test. */
final class Receiver implements AutoCloseable {
    private final LocalNode node;

    /** Null if the node belongs to no cluster. */
    final @Nullable PeerGate gate;

    /** Runs when a client requests something that needs a worker: the status page, or authentication as a peer. */
    volatile Runnable whenAsked = () -> {};

    Receiver(@Nullable ClusterSecret secret, Map<String, String> values, PeerResource.Handler answers) {
        gate = secret == null ? null : new PeerGate(secret, new SecureRandom(), System::nanoTime);
        node = LocalNode.with(values).peers(new Answers(answers)).start();
    }

    Receiver(PeerResource.Handler answers) {
        this(ClusterSecret.of(Sender.SECRET), Map.of(), answers);
    }

    private final class Answers extends HandMadePeers {
        private final PeerResource.Handler answers;

        Answers(PeerResource.Handler answers) {
            super((query, whenAll) -> whenAll.accept(Map.of()));
            this.answers = answers;
        }

        @Override
        public List<?> routes() {
            return List.of(new PeerResource(gate, answers));
        }

        @Override
        public boolean trusts(EurekaPeerRequests.Sender sender) {
            whenAsked.run();
            return true;
        }

        @Override
        public ClusterView view() {
            whenAsked.run();
            return super.view();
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
