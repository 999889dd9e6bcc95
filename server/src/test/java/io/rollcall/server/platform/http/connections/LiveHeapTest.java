package io.rollcall.server.platform.http.connections;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.Environment.HttpTuning;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestIdentity;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the live heap with the heap budget's own count. */
@Tag("system")
class LiveHeapTest {

    /** An answer of 6 MB exceeds the buffers of the kernel. */
    private static final int INSTANCES = 200;

    private static final int INSTANCE_BYTES = 30_000;
    private static final int CLIENTS = 4;

    /** Less than one answer. */
    private static final long TOLERANCE_BYTES = 5 << 20;

    private static final String STREAMED = "/v1/health/service/large";

    private int version;

    private record Read(int port, String path, @Nullable SSLContext tls) {

        /** The budget counts more than this once each client has stalled. A streamed answer is never whole in the heap. */
        long stalledBytes() {
            return path.equals(STREAMED) ? 0 : (long) CLIENTS * INSTANCES * INSTANCE_BYTES;
        }

        HttpConnection connect() throws IOException {
            return tls == null ? new HttpConnection(port) : new HttpConnection(port, tls);
        }
    }

    @Test
    void the_live_heap_agrees_with_the_budget_during_and_after_a_storm_of_large_reads(@TempDir Path folder)
            throws Exception {
        TestIdentity identity = TestIdentity.create(folder, "node");
        SSLContext trusted = TestIdentity.trusting("TLS", identity);
        int nacosPort = Ports.freePair(1_000);
        Duration patient = Duration.ofMinutes(5);
        try (LocalNode node = LocalNode.with(
                        "tls.key-file=" + identity.key(),
                        "tls.certificates-file=" + identity.certificate(),
                        "tls.required=false",
                        "consul.enabled=true",
                        "nacos.port=" + nacosPort,
                        "proxies.restart-grace=0s",
                        "cache-mib=256")
                .heap(1L << 30)
                .tuning(new HttpTuning(patient, patient, patient, patient, true, true))
                .start()) {
            String nacos = "/nacos/v1/ns/instance/list?serviceName=large";
            // Eureka's answer is in pieces, that of Nacos is one array, and that of the catalog is streamed.
            List<Read> reads = List.of(
                    new Read(node.port(), "/eureka/apps/LARGE", null),
                    new Read(node.port(), "/eureka/apps/LARGE", trusted),
                    new Read(nacosPort, nacos, null),
                    new Read(nacosPort, nacos, trusted),
                    new Read(node.port(), STREAMED, null));
            replaceAll(node);
            for (Read read : reads) {
                // The first read loads classes and starts threads.
                try (HttpConnection client = read.connect()) {
                    assertThat(client.ask(HttpConnection.get(read.path))
                                    .expect(200)
                                    .text()
                                    .length())
                            .isGreaterThan(INSTANCES * INSTANCE_BYTES);
                }
            }
            long limit = uncountedBytes(node) + TOLERANCE_BYTES;
            // Grizzly sweeps its time-out queues once a second, so one storm can miss what they keep.
            for (int round = 0; round < 2; round++) {
                for (Read read : reads) {
                    storm(node, read, limit);
                }
            }
        }
    }

    /** Grizzly's objects for one request take about 8 KB. */
    @Test
    void an_idle_connection_keeps_nothing_of_its_last_request() throws Exception {
        int connections = 400;
        byte[] renewal = HttpConnection.put("/eureka/apps/SHOP/shop-1");
        byte[] request = HttpConnection.get("/api/v1/namespaces");
        List<HttpConnection> clients = new ArrayList<>();
        try (LocalNode node = LocalNode.with().start()) {
            node.register(Instance.of("SHOP", "shop-1", "host", "10.0.0.1", new Port(8_000, true)));
            for (int i = 0; i < connections; i++) {
                clients.add(new HttpConnection(node.port()));
                // The client allocates its buffer now. The fast lane handles this request, but not the other one.
                clients.getLast().ask(renewal).expect(200);
                // These requests load classes, start threads and fill Grizzly's pools.
                clients.getFirst().ask(request).expect(200);
            }
            long before = uncountedBytes(node);

            for (HttpConnection client : clients) {
                client.ask(request).expect(200);
            }

            assertThat((uncountedBytes(node) - before) / connections).isLessThan(2_000);
            abort(clients);
        }
    }

    private void storm(LocalNode node, Read read, long limit) throws IOException {
        List<HttpConnection> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            replaceAll(node);
            HttpConnection client = read.connect();
            clients.add(client);
            client.socket().setReceiveBufferSize(65_536);
            client.send(HttpConnection.get(read.path));
            client.read(true).expect(200);
        }
        // The node counts an answer only when the kernel takes no more of it, which is after the client has got the
        // head.
        Eventually.until(() -> node.budget.used(Share.UNREAD_ANSWERS) > read.stalledBytes());
        assertThat(uncountedBytes(node)).as("while clients wait: %s", read).isLessThan(limit);
        abort(clients);
        Eventually.until(() -> node.budget.used(Share.UNREAD_ANSWERS) == 0);
        assertThat(uncountedBytes(node)).as("after they have left: %s", read).isLessThan(limit);
    }

    /** No answer shares memory with an earlier one afterwards. */
    private void replaceAll(LocalNode node) {
        String text = version++ + "x".repeat(INSTANCE_BYTES);
        for (int i = 0; i < INSTANCES; i++) {
            node.register(Instance.of("LARGE", "large-" + i, "host", "10.0.0.1", new Port(8_000 + i, true))
                    .withMoreMetadata(Map.of("text", text)));
        }
    }

    private static void abort(List<HttpConnection> clients) throws IOException {
        for (HttpConnection client : clients) {
            client.socket().setSoLinger(true, 0);
            client.close();
        }
    }

    private static long uncountedBytes(LocalNode node) {
        node.node.reader().trim();
        long live = Long.MAX_VALUE;
        // Only every fourth collection of the serial collector frees all dead objects.
        for (int i = 0; i < 4; i++) {
            System.gc();
            live = Math.min(live, bytesAfterCollection());
        }
        return live - Stream.of(Share.values()).mapToLong(node.budget::used).sum();
    }

    /** The heap's current use would include the allocation buffers that other threads have taken since the collection. */
    private static long bytesAfterCollection() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                .sum();
    }
}
