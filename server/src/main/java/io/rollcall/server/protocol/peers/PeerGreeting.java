package io.rollcall.server.protocol.peers;

import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.record.NodeId;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.SystemEnvironment;
import io.rollcall.server.platform.http.outgoing.PeerHttpClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import javax.net.ssl.SSLContext;

/**
 * Says hello to nodes as a peer does, to find out whether they could work together. The nodes learn nothing about this
 * one but its name.
 */
public final class PeerGreeting implements AutoCloseable {
    private final Environment environment = new SystemEnvironment();
    private final PeerHttpClient http;
    private final ClusterSecret secret;
    private final NodeId self;
    private final RandomGenerator random;

    /** @param random cryptographically secure */
    public PeerGreeting(Optional<SSLContext> tls, ClusterSecret secret, String name, RandomGenerator random) {
        Executor io = environment.threads("greetings-io", 1);
        HttpClient.Builder settings = PeerHttpClient.settings(io);
        tls.ifPresent(settings::sslContext);
        this.http = new PeerHttpClient(settings.build(), io, environment.loop("greetings"));
        this.secret = secret;
        this.self = new NodeId(name, 1);
        this.random = random;
    }

    /**
     * Returns why a node does not accept this one; empty if it does. Blocks for a few seconds at most.
     *
     * @param address such as {@code http://registry-b:8761}
     */
    public Optional<String> refusal(String address) {
        CompletableFuture<Optional<String>> answer = new CompletableFuture<>();
        new OutgoingSession(URI.create(address + PeerHeaders.HELLO), http, secret, () -> self, random)
                .use(state -> answer.complete(
                        state instanceof OutgoingSession.Closed closed
                                ? Optional.of(why(closed.why()))
                                : Optional.empty()));
        return answer.join();
    }

    private static String why(PeerReply reply) {
        return reply instanceof PeerReply.Failed failed ? failed.why() : ((PeerReply.Busy) reply).why();
    }

    @Override
    public void close() {
        environment.close();
    }
}
