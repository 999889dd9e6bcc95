package io.rollcall.server.protocol.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpTarget;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** More client requests than the workers of a node can process. */
class BusyNodeTest {
    private static final int WORKERS = 1;
    private static final int QUEUE = 2;
    private static final int ASKED = 10;

    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private final Receiver receiver = new Receiver(
            ClusterSecret.of(Sender.SECRET),
            Map.of("workers", Integer.toString(WORKERS), "limits.queue", Integer.toString(QUEUE)),
            (kind, message) -> message);
    private final Sender sender = new Sender();
    private final ExecutorService clients = Executors.newCachedThreadPool();

    @AfterEach
    void close() {
        done.complete(null);
        clients.shutdownNow();
        sender.close();
        receiver.close();
    }

    private CompletableFuture<HttpAnswer> ask(String method, String path, String body) {
        return CompletableFuture.supplyAsync(
                () -> HttpTarget.at(receiver.port())
                        .send(method, path, body, "Content-Type", "application/json", "X-Replication", "true"),
                clients);
    }

    private static long answered(List<CompletableFuture<HttpAnswer>> asked) {
        return asked.stream().filter(CompletableFuture::isDone).count();
    }

    /** Occupies all workers of one kind and fills their queue. */
    private List<CompletableFuture<HttpAnswer>> occupy(String method, String path, String body) {
        List<CompletableFuture<HttpAnswer>> asked =
                Stream.generate(() -> ask(method, path, body)).limit(ASKED).toList();
        Eventually.until(() -> answered(asked) == ASKED - WORKERS - QUEUE);
        return asked;
    }

    private static void assertEnded(List<CompletableFuture<HttpAnswer>> asked, int status) {
        List<HttpAnswer> answers = asked.stream().map(CompletableFuture::join).toList();
        assertThat(answers).filteredOn(answer -> answer.status() == status).hasSize(WORKERS + QUEUE);
        assertThat(answers)
                .filteredOn(answer -> answer.status() == 503)
                .hasSize(ASKED - WORKERS - QUEUE)
                .allMatch(answer -> answer.header("Retry-After").equals("1"));
    }

    @Test
    void peers_are_answered_while_clients_find_all_queues_full() {
        receiver.whenAsked = done::join;
        var reads = occupy("GET", "/eureka/status", "");
        var changes = occupy("POST", "/eureka/apps/A", "{}");

        for (PeerRequest.Kind kind : PeerRequest.Kind.values()) {
            assertThat(sender.send(Sender.at(receiver.port()), kind, "hi")).isInstanceOf(PeerReply.Answered.class);
        }

        assertThat(answered(reads) + answered(changes)).isEqualTo(2L * (ASKED - WORKERS - QUEUE));
        done.complete(null);
        assertEnded(reads, 200);
        // These requests were accepted, and then refused because the body is not an instance.
        assertEnded(changes, 400);
    }
}
