package io.rollcall.server.platform.memory;

import static io.rollcall.server.node.LocalNode.instance;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.registry.routing.Backends;
import io.rollcall.server.registry.view.Endpoint;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpConnection;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The share of reads, through the routes of a node. */
class ReadLimitsTest {
    private static final int LARGE_INSTANCES = 60;
    private static final int LARGE_BYTES = 200_000;

    @AutoClose
    private final LocalNode node =
            LocalNode.withHeap(64 << 20, "limits.instances=5000", "consul.enabled=true", "proxies.restart-grace=0s");

    private final Random random = new Random(1);

    private void persistLarge(int number) {
        byte[] noise = new byte[LARGE_BYTES / 4 * 3];
        random.nextBytes(noise);
        node.persist(instance("BIG", "i" + number)
                .withMetadata(Map.of("a", Base64.getEncoder().encodeToString(noise))));
    }

    /** Watchers are served by a loop, which runs only while the time passes. */
    private <T> T whileTimePasses(Callable<T> reading) throws Exception {
        FutureTask<T> task = new FutureTask<>(reading);
        new Thread(task).start();
        Eventually.until(() -> {
            node.pass(Duration.ofMillis(1));
            return task.isDone();
        });
        return task.get();
    }

    @Tag("system")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "/eureka/apps",
                "/eureka/vips/BIG",
                "/api/v1/applications/BIG",
                "/api/v1/watch",
                "/api/v1/raft/entries",
                "/v1/health/service/big"
            })
    void a_slow_reader_is_disconnected_once_it_keeps_too_many_replaced_instances(String path) throws Exception {
        IntStream.range(0, LARGE_INSTANCES).forEach(this::persistLarge);
        try (HttpConnection slow = new HttpConnection(node.port(), 4_096)) {
            slow.send(HttpConnection.get(path));
            whileTimePasses(() -> slow.socket().getInputStream().readNBytes(1_000));

            IntStream.range(0, LARGE_INSTANCES / 2).forEach(this::persistLarge);
            node.pass(Duration.ofMillis(100));

            assertThat(node.budget.refusals(Share.READS)).isEqualTo(1);
            assertThat(whileTimePasses(slow::rest).endsWith("\r\n0\r\n\r\n"))
                    .as("has the last chunk")
                    .isFalse();
        }
        Eventually.until(() -> node.budget.used(Share.READS) == 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/v1/applications", "/v1/catalog/services", "/v1/catalog/nodes"})
    void a_read_that_builds_a_large_answer_gets_503_until_there_is_room(String path) {
        for (int i = 0; i < 1_500; i++) {
            node.register(Backends.at("A".repeat(200) + i, "i", "h".repeat(60) + i, 80));
        }
        long others = node.budget.room(Share.READS);
        node.budget.take(Share.READS, others);

        node.get(path).expectProblem(503, "this read needs", "reads in progress", "-Xmx");
        node.get(path).expectProblem(503, "this read needs");
        node.get("/eureka/apps", "Accept-Encoding", "gzip").expect(200);

        node.budget.giveBack(Share.READS, others);
        node.get(path).expect(200);
        assertThat(node.budget.used(Share.READS)).isZero();
    }

    @Test
    void the_catalog_shows_large_metadata_although_only_its_routing_entries_stay_parsed() {
        Map<String, String> metadata = new LinkedHashMap<>(Map.of("zone", "east", "traefik.enable", "true"));
        IntStream.range(0, 900).forEach(i -> metadata.put("k" + i, "v"));
        node.register(instance("BIG", "i").withMetadata(metadata));

        assertThat(node.get("/v1/catalog/services").text())
                .isEqualTo("{\"big\":[\"traefik.enable=true\",\"zone-east\"]}");
        assertThat(node.json("/v1/health/service/big").at("/0/Service/Meta")).hasSize(902);
        Endpoint endpoint =
                node.node.reader().list(Namespace.PUBLIC).endpoints("big").get(0);
        assertThat(endpoint.routingMetadata()).containsOnlyKeys("zone", "traefik.enable");
    }
}
