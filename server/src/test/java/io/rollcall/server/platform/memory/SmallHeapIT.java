package io.rollcall.server.platform.memory;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.RawRequest;
import io.rollcall.testkit.TestIdentity;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Real nodes with small heaps, and the garbage collector of the start script. {@code -Dseed} varies the loads. */
@Tag("system")
@LongRun
class SmallHeapIT {
    private static final long SEED = Long.getLong("seed", 1);
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final int LOADS_AT_ONCE = 3;
    private static final int READS = 3;
    private static final int CANCELS = 100;

    private final Path folder;
    private final RollcallProcess node;
    private final String members = "raft.members=a@127.0.0.1:" + Ports.free();

    SmallHeapIT(@TempDir Path folder) {
        this.folder = folder;
        node = new RollcallProcess("name=a", "data-dir=" + folder);
    }

    private static TestProcess start(RollcallProcess node, int heapMib, String... settings) {
        node.withJavaOptions("-Xmx" + heapMib + "m", "-XX:-UseSerialGC", "-XX:+UseG1GC", "-XX:+ExitOnOutOfMemoryError")
                .with(settings)
                .start();
        return node.process();
    }

    private static TestProcess ready(TestProcess process) {
        process.awaitLine(Pattern.compile("this node is ready for clients"), PATIENCE);
        return process;
    }

    /** Waits until the node says that its heap is too small, and returns the heap that it asks for. */
    private int awaitNeededMib(TestProcess process, String what) {
        Pattern message = Pattern.compile("too small for " + what + ".*-Xmx(\\d+)m");
        int mib = Integer.parseInt(process.awaitLine(message, PATIENCE).group(1));
        try {
            Eventually.until(
                    () -> message.matcher(node.get("/health/ready").expect(503).text())
                            .find());
            node.get("/health/live").expect(200);
        } catch (UncheckedIOException failure) {
            throw new AssertionError(process.output(), failure);
        }
        return mib;
    }

    @ParameterizedTest
    @EnumSource
    void a_node_survives_the_reads_of_all_protocols_and_slow_readers(HeapReads.Shape shape) throws IOException {
        try (HeapReads reads = new HeapReads(node.port());
                TestProcess process = ready(start(node, HeapReads.HEAP_MIB, reads.settings()))) {
            try {
                reads.register(shape);
                // The query comes first, because the Nacos subscriber competes for the same share of the heap.
                assertThat(reads.resolve()).isEqualTo("NOERROR");
                reads.readAll();

                for (String path : List.of(
                        "/eureka/apps", "/api/v1/watch", "/api/v1/applications/BIG", "/v1/health/service/big")) {
                    reads.startSlowReader(path);
                    reads.register(shape);
                }

                assertListed(shape.count);
                node.get("/health/ready").expect(200);
                assertThat(process.output()).doesNotContain("ERROR");
            } catch (IOException | AssertionError failure) {
                throw new AssertionError(process.output(), failure);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {128, 256})
    void a_node_survives_mixed_loads_and_keeps_the_acknowledged_entries(int heapMib) throws Exception {
        Random random = new Random(SEED * 1_000 + heapMib);
        List<HeapLoads.Kind> kinds = new ArrayList<>(List.of(HeapLoads.Kind.values()));
        Collections.shuffle(kinds, random);
        TestIdentity identity = TestIdentity.create(folder, "node");
        String[] settings = {
            members,
            "tls.key-file=" + identity.key(),
            "tls.certificates-file=" + identity.certificate(),
            "tls.required=false"
        };
        Set<String> acknowledged = new ConcurrentSkipListSet<>();
        for (int from = 0; from <= kinds.size(); from += LOADS_AT_ONCE) {
            List<HeapLoads.Kind> now = kinds.subList(from, Math.min(from + LOADS_AT_ONCE, kinds.size()));
            try (TestProcess process = ready(start(node, heapMib, settings));
                    HeapLoads loads = new HeapLoads(
                            node.port(), TestIdentity.trusting("TLS", identity), (long) heapMib << 20, acknowledged)) {
                try {
                    checkAndCancelSome(acknowledged, random);
                    node.post("/eureka/apps/KEPT", HeapLoads.instance("KEPT", "kept", 10, new Random(0)))
                            .expect(204);
                    run(loads, now, random);
                    loads.readAll(now.isEmpty() ? 0 : READS, random);
                    checkThatTheNodeServes();
                } catch (Exception | AssertionError failure) {
                    throw new AssertionError("seed " + SEED + ", " + now + ":\n" + process.output(), failure);
                } finally {
                    process.kill();
                }
            }
        }
    }

    private void checkAndCancelSome(Set<String> acknowledged, Random random) {
        Set<String> listed = new HashSet<>();
        JsonNode all = node.get("/eureka/apps", "Accept", "application/json", "X-Eureka-Accept", "compact")
                .json();
        for (JsonNode application : all.at("/applications/application")) {
            for (JsonNode instance : application.path("instance")) {
                listed.add("/eureka/apps/" + instance.path("app").asText() + "/"
                        + instance.path("instanceId").asText());
            }
        }
        assertThat(acknowledged).allMatch(listed::contains);

        // The large entries come first, and make room for the next loads.
        for (String path : acknowledged.stream()
                .filter(any -> random.nextBoolean())
                .limit(CANCELS)
                .toList()) {
            node.delete(path).expect(200);
            acknowledged.remove(path);
        }
    }

    private static void run(HeapLoads loads, List<HeapLoads.Kind> kinds, Random random) throws Exception {
        List<Callable<Boolean>> tasks = new ArrayList<>();
        for (HeapLoads.Kind kind : kinds) {
            Random own = new Random(random.nextLong());
            tasks.add(() -> {
                loads.run(kind, own);
                return true;
            });
        }
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<Boolean> result : threads.invokeAll(tasks)) {
                result.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** Uses new connections, because the node may have closed idle ones. */
    private void checkThatTheNodeServes() throws IOException {
        int port = node.port();
        String kept = "/eureka/apps/KEPT/kept";
        String again = HeapLoads.instance("KEPT", "kept", 10, new Random(0)).json();
        HttpConnection.exchange(port, HttpConnection.post("/eureka/apps/KEPT", "", again))
                .expect(204);
        HttpConnection.exchange(port, HttpConnection.put(kept)).expect(200);
        for (String path : List.of(kept, "/health/ready", "/metrics")) {
            HttpConnection.exchange(port, HttpConnection.get(path)).expect(200);
        }
        HttpConnection.exchange(port, RawRequest.of("DELETE", kept).bytes()).expect(200);
    }

    private static void register(HttpTarget at, int count, String query) {
        Random random = new Random(SEED);
        for (int i = 0; i < count; i++) {
            at.post("/eureka/apps/BIG" + query, HeapLoads.instance("BIG", "i" + i, 200_000, random))
                    .expect(204);
        }
    }

    private void assertListed(int count) {
        assertThat(node.json("/api/v1/applications").path("instances").asInt()).isEqualTo(count);
    }

    @Test
    void a_node_that_is_too_small_for_its_data_names_a_heap_that_opens_them() {
        try (TestProcess large = ready(start(node, 384, members))) {
            register(node, 400, "?ephemeral=false");
            large.kill();
        }
        int needed;
        try (TestProcess small = start(node, 96, members)) {
            needed = awaitNeededMib(small, "its persistent entries");
        }
        try (TestProcess enough = ready(start(node, needed, members))) {
            assertListed(400);
            assertThat(enough.output()).doesNotContain("too small for its");
        }
    }

    @Test
    void a_node_that_is_too_small_for_its_cluster_names_a_heap_and_recovers_when_instances_leave() {
        RollcallProcess other = new RollcallProcess("name=b", "data-dir=" + folder);
        String[] cluster = {
            "peers=" + node.url() + "," + other.url(),
            "cluster-secret-file=" + RollcallProcess.secretFile(folder),
            // The first node starts alone, and must answer reads.
            "proxies.restart-grace=0s"
        };
        try (TestProcess large = start(other, 256, cluster)) {
            ready(large);
            register(other, 450, "");
            try (TestProcess small = start(node, 96, cluster)) {
                assertThat(awaitNeededMib(small, "the instances of its cluster"))
                        .isEqualTo(256);
                node.get("/eureka/apps").expect(503);

                for (int i = 50; i < 450; i++) {
                    other.delete("/eureka/apps/BIG/i" + i).expect(200);
                }

                ready(small);
                assertListed(50);
            }
        }
    }
}
