package io.rollcall.server.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.internal.http.HttpTransport;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.Pauses;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.platform.http.workers.Workers;
import io.rollcall.server.protocol.nacos.NacosPart;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.RawRequest;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Most callers close only their sending side. The node cannot tell that from a hang-up, and the test gets the answer. */
@Tag("system")
class AbandonedWritesTest {
    private static final String EUREKA = "/eureka/apps/SHOP/shop-1";
    private static final String NATIVE = "/api/v1/instances/SHOP/shop-1";
    private static final String NACOS = "?serviceName=mail&ip=10.0.0.1&port=80";
    private static final RawRequest CANCEL = RawRequest.of("DELETE", EUREKA);
    private static final RawRequest DRAIN = RawRequest.of("POST", NATIVE + "/drain");

    @AutoClose
    private LocalNode node = new LocalNode("workers=1", "nacos.port=0").trustingEurekaServers();

    private final InstanceKey key = node.register("SHOP", "shop-1");

    /** The node's clock stays asleep, as when the threads of the port wake first. */
    private void pause() {
        // A task of the start must not wait for a paused loop.
        node.pass(Duration.ZERO);
        node.pause();
        node.pass(Pauses.LONG_WAIT);
    }

    /** Lets a request wait for the only worker of a pool, until the result is completed. */
    private CompletableFuture<Void> queue(WorkerPool pool, HttpConnection connection, byte[] request)
            throws IOException {
        Workers workers = node.node.http().workers();
        CompletableFuture<Void> release = new CompletableFuture<>();
        workers.executor(pool).execute(release::join);
        Eventually.until(() -> !workers.isWaiting(pool));
        connection.send(request);
        Eventually.until(() -> workers.isWaiting(pool));
        return release;
    }

    /** A read in front keeps the request and the end of the input in the socket, as a pause would. */
    private HttpAnswer abandon(HttpConnection connection, String read, RawRequest request) throws IOException {
        try (connection) {
            CompletableFuture<Void> release = queue(WorkerPool.READS, connection, HttpConnection.get(read));
            connection.send(request.bytes());
            connection.socket().shutdownOutput();
            release.complete(null);
            connection.read().expect(200);
            return connection.read();
        }
    }

    private HttpAnswer abandon(RawRequest request) throws IOException {
        return abandon(new HttpConnection(node.port()), NATIVE, request);
    }

    private HttpAnswer abandonAtNacos(String method, String path) throws IOException {
        return abandon(
                new HttpConnection(node.node.part(NacosPart.class).port()),
                "/nacos/v1/ns/service/list?pageNo=1&pageSize=1",
                RawRequest.of(method, "/nacos" + path));
    }

    @Test
    void a_woken_node_drops_and_counts_each_kind_of_write() throws IOException {
        InstanceKey entry = node.persist(LocalNode.instance("DB", "db-1"));
        InstanceBody other = InstanceBody.up("SHOP", "shop-2");
        var before = List.copyOf(node.replica.records());
        pause();
        node.resume();
        node.pass(Pauses.RECOVERY.minusSeconds(1));

        abandon(CANCEL).expect(503);
        abandon(DRAIN).expect(503);
        abandon(RawRequest.of("PUT", EUREKA + "/status?value=DOWN")).expect(503);
        abandon(RawRequest.json("POST", "/eureka/apps/SHOP", other)).expect(503);
        abandon(RawRequest.json("POST", "/eureka/apps/SHOP", other + " ".repeat(40_000)))
                .expect(503);
        abandon(RawRequest.of("DELETE", "/api/v1/instances/DB/db-1")).expect(503);
        abandonAtNacos("POST", "/v1/ns/instance" + NACOS).expect(503);
        abandonAtNacos("POST", "/v3/client/ns/instance" + NACOS).expect(503);

        assertThat(node.replica.records()).containsExactlyElementsOf(before);
        assertThat(node.registry.entry(entry)).isNotNull();
        assertThat(node.get("/metrics").text()).contains("registry_late_writes_total{reason=\"abandoned\"} 8");
    }

    @Test
    void a_write_is_dropped_before_the_clock_has_noticed_the_pause() throws IOException {
        pause();
        assertThat(abandon(CANCEL).expect(503).header("Connection")).isEqualTo("close");
    }

    @Test
    void a_caller_that_waits_gets_its_write() {
        pause();
        node.delete(EUREKA).expect(200);
    }

    @Test
    void renewals_and_replicated_writes_are_never_dropped() throws IOException {
        pause();
        abandon(RawRequest.of("PUT", EUREKA)).expect(200);
        abandonAtNacos("PUT", "/v1/ns/instance/beat" + NACOS).expect(200);
        abandonAtNacos("POST", "/v3/client/ns/instance" + NACOS + "&heartBeat=true")
                .expect(200);
        abandon(CANCEL.header("x-netflix-discovery-replication", "true")).expect(200);
    }

    @Test
    void without_a_recent_pause_a_caller_need_not_wait() throws IOException {
        abandon(RawRequest.of("PUT", EUREKA + "/status?value=DOWN")).expect(200);
        pause();
        node.resume();
        node.pass(Pauses.RECOVERY);
        abandon(CANCEL).expect(200);
    }

    @ParameterizedTest
    @CsvSource({"1999, 204", "2000, 503"})
    void a_write_is_dropped_after_two_seconds_in_a_queue(int millis, int status) throws IOException {
        try (HttpConnection connection = new HttpConnection(node.port())) {
            byte[] write = RawRequest.json("PUT", NATIVE, InstanceBody.up("SHOP", "shop-1"))
                    .bytes();
            CompletableFuture<Void> release = queue(WorkerPool.CHANGES, connection, write);
            connection.socket().shutdownOutput();
            node.pass(Duration.ofMillis(millis));
            release.complete(null);
            connection.read().expect(status);
        }
    }

    private HttpAnswer abandonDuringLogin(RawRequest write, Duration check, Path folder) throws IOException {
        node.close();
        node = new AccessList(folder).addShop("operate").node();
        node.register(LocalNode.instance("SHOP", "shop-1").withLastDirtyTimestamp(1_000));
        VirtualTime.VirtualLoop checks = node.time.find("passwords");
        checks.pause();
        try (HttpConnection connection = new HttpConnection(node.port())) {
            connection.send(
                    write.header("Authorization", AccessList.basic("shop")).bytes());
            connection.socket().shutdownOutput();
            Eventually.until(checks::hasPostponedTasks);
            node.pass(check);
            checks.resume();
            return connection.read();
        }
    }

    @ParameterizedTest
    @CsvSource({"1999, 200", "2000, 503"})
    void the_check_of_a_password_counts_as_a_wait(int millis, int status, @TempDir Path folder) throws IOException {
        abandonDuringLogin(CANCEL, Duration.ofMillis(millis), folder).expect(status);
    }

    @ParameterizedTest
    @CsvSource({"1000, 200", "999, 412"})
    void a_late_cancel_that_names_its_registration_runs_unless_a_later_one_exists(
            String registration, int status, @TempDir Path folder) throws IOException {
        RawRequest cancel = CANCEL.header(HttpTransport.REGISTRATION_HEADER, registration);

        abandonDuringLogin(cancel, Pauses.LONG_WAIT, folder).expect(status);
    }

    @ParameterizedTest
    @CsvSource({"TLSv1.2, false", "TLSv1.3, false", "TLSv1.3, true"})
    void a_hang_up_is_noticed_through_tls(String protocol, boolean resets, @TempDir Path folder) throws Exception {
        TestIdentity identity = TestIdentity.create(folder, "node");
        node.close();
        node = new LocalNode(
                "workers=1", "tls.key-file=" + identity.key(), "tls.certificates-file=" + identity.certificate());
        node.register("SHOP", "shop-1");
        pause();

        CompletableFuture<Void> release;
        try (HttpConnection connection = new HttpConnection(node.port(), TestIdentity.trusting(protocol, identity))) {
            connection
                    .ask(HttpConnection.put(EUREKA + "/metadata?caller=waits"))
                    .expect(200);
            release = queue(WorkerPool.CHANGES, connection, DRAIN.bytes());
            connection.socket().setSoLinger(resets, 0);
        }
        release.complete(null);

        Eventually.until(() -> node.node.http().abandoned().dropped() == 1);
        assertThat(node.stored(key).status()).isEqualTo(InstanceStatus.UP);
    }
}
