package io.rollcall.server.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each kind of request has one worker and a queue for two requests, and ten requests arrive. */
class OverloadOrderTest {
    private static final int ASKED = 10;
    private static final int REFUSED = 7;
    private static final String RENEWALS = "{\"renewals\":[{\"app\":\"ORDERS\",\"id\":\"o-1\"}]}";
    private static final String BATCH =
            "{\"replicationList\":[{\"appName\":\"ORDERS\",\"id\":\"o-1\",\"action\":\"Heartbeat\"}]}";

    private final LongResource slow = new LongResource();
    private final LocalNode node =
            new LocalNode(later -> List.of(slow), "workers=1", "limits.queue=2").trustingEurekaServers();

    /** Blocks until the test releases it. */
    @Path("long")
    public static final class LongResource {
        private final CountDownLatch begun = new CountDownLatch(1);
        private final CountDownLatch done = new CountDownLatch(1);

        @GET
        @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS)
        public Response read() throws InterruptedException {
            begun.countDown();
            done.await();
            return Response.ok().build();
        }

        @POST
        @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES)
        public Response change(byte[] body) throws InterruptedException {
            return read();
        }
    }

    @BeforeEach
    void fill() {
        node.register("ORDERS", "o-1");
        node.register("ORDERS", "o-2");
        list().expect(200);
    }

    @AfterEach
    void close() {
        slow.done.countDown();
        node.close();
    }

    private HttpAnswer list() {
        return node.getJson("/eureka/apps");
    }

    private HttpAnswer register() {
        return node.post("/eureka/apps/ORDERS", InstanceBody.up("ORDERS", "o-3"));
    }

    private List<CompletableFuture<HttpAnswer>> occupy(String method) {
        List<CompletableFuture<HttpAnswer>> asked = new ArrayList<>();
        for (int i = 0; i < ASKED; i++) {
            asked.add(node.sendInBackground(method, "/long", method.equals("POST") ? "body" : ""));
            // The first request must have left the queue, or the queue would refuse one more.
            Eventually.until(() -> slow.begun.getCount() == 0);
        }
        Eventually.until(() -> asked.stream().filter(CompletableFuture::isDone).count() == REFUSED);
        return asked;
    }

    private void assertDone(List<CompletableFuture<HttpAnswer>> asked) {
        assertThat(asked.stream().filter(CompletableFuture::isDone)).hasSize(REFUSED);
        slow.done.countDown();
        for (CompletableFuture<HttpAnswer> each : asked) {
            HttpAnswer answer = each.join();
            if (answer.status() != 200) {
                assertRefused(answer);
            }
        }
        assertThat(asked.stream().filter(each -> each.join().status() == 200)).hasSize(ASKED - REFUSED);
    }

    private static void assertRefused(HttpAnswer answer) {
        answer.expectProblem(503, "too many requests are waiting");
        assertThat(answer.header("Retry-After")).isEqualTo("1");
    }

    private void assertRenewalsGoOn() {
        String instance = "/eureka/apps/ORDERS/o-1";
        long plain = node.plainRenewals();
        node.send("PUT", instance + "?status=UP", "").expect(200);
        assertThat(node.plainRenewals()).isEqualTo(plain + 1);
        node.send("PUT", "/eureka/apps/ORDERS/o%2D1", "").expect(200);
        node.send("PUT", instance, "{}").expect(200);
        node.send("PUT", instance + "/status?value=UP", "{}").expect(200);
        assertThat(node.post("/api/v1/renewals", RENEWALS).expect(200).text()).contains("200");
        assertThat(node.send("DELETE", "/eureka/apps/ORDERS/o-2", "").status()).isIn(200, 404);
        assertThat(node.post("/eureka/peerreplication/batch/", BATCH)
                        .expect(200)
                        .text())
                .contains("200");
    }

    @Test
    void a_full_queue_of_registrations_delays_no_renewal_no_peer_and_no_read() {
        var asked = occupy("POST");

        assertRefused(register());
        assertRenewalsGoOn();
        list().expect(200);
        node.get("/eureka/apps/ORDERS").expect(200);

        assertDone(asked);
        register().expect(204);
    }

    @Test
    void a_full_queue_of_reads_delays_no_renewal_no_peer_and_no_registration() {
        var asked = occupy("GET");

        // Cached answers need no worker.
        list().expect(200);
        assertRefused(node.get("/eureka/apps/ORDERS"));
        assertRenewalsGoOn();
        register().expect(204);
        assertRefused(list());
        node.get("/health/live").expect(200);
        node.get("/health/ready").expect(200);

        assertDone(asked);
        assertThat(list().text()).contains("o-3");
    }
}
