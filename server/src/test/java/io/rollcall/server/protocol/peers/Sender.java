package io.rollcall.server.protocol.peers;

import static io.rollcall.testkit.RawRequest.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.loop.Loop;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.peer.PeerTransport;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.server.node.PatientEnvironment;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.http.outgoing.PeerHttpClient;
import io.rollcall.testkit.Eventually;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The sending side of a node: a transport with its dependencies. */
public final class Sender implements AutoCloseable {
    public static final String SECRET = "0123456789abcdef0123456789abcdef";
    static final NodeId SELF = new NodeId("a", 1_763_800_000_000L);
    static final int MOST_ANSWER_BYTES = 1 << 20;

    /** A request times out only when the test moves this clock. */
    final VirtualTime time = new VirtualTime();

    private final VirtualTime.VirtualLoop loop = time.loop("sender");

    private final Environment environment = new PatientEnvironment(Environment.HttpTuning.DEFAULT);
    private final HttpPeerTransport transport;

    /** Number of callbacks so far. */
    final AtomicInteger told = new AtomicInteger();

    Sender() {
        this(ClusterSecret.of(SECRET));
    }

    Sender(ClusterSecret secret) {
        transport = new HttpPeerTransport(
                client(environment, loop), secret, () -> SELF, new SecureRandom(), MOST_ANSWER_BYTES);
    }

    static PeerHttpClient client(Environment environment, Loop loop) {
        return new PeerHttpClient(environment, loop, Optional.empty());
    }

    public static PeerAddress at(int port) {
        return new PeerAddress("http://127.0.0.1:" + port);
    }

    CompletableFuture<PeerReply> begin(PeerAddress to, PeerRequest.Kind kind, byte[] message) {
        return begin(to, kind, release -> message);
    }

    CompletableFuture<PeerReply> begin(PeerAddress to, PeerRequest.Kind kind, PeerTransport.Request message) {
        CompletableFuture<PeerReply> reply = new CompletableFuture<>();
        transport.send(to, kind, message, came -> {
            told.incrementAndGet();
            reply.complete(came);
        });
        return reply;
    }

    static void assertFailed(PeerReply reply, String... words) {
        assertThat(reply)
                .isInstanceOfSatisfying(
                        PeerReply.Failed.class,
                        failed -> assertThat(failed.why()).contains(words));
    }

    PeerReply send(PeerAddress to, PeerRequest.Kind kind, String message) {
        return await(begin(to, kind, utf8(message)));
    }

    PeerReply send(int port, String message) {
        return send(at(port), PeerRequest.Kind.BATCH, message);
    }

    static PeerReply await(CompletableFuture<PeerReply> reply) {
        return reply.orTimeout(Eventually.PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    @Override
    public void close() {
        environment.close();
        loop.close();
    }
}
