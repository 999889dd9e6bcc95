package io.rollcall.server.protocol.eureka;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlainRenewalsTest extends FastPathContract {
    private static final String DIRTY = "lastDirtyTimestamp=" + LocalNode.START.toEpochMilli();
    private static final String NEWER = "lastDirtyTimestamp=" + (LocalNode.START.toEpochMilli() + 1);
    private static final String OLDER = "lastDirtyTimestamp=" + (LocalNode.START.toEpochMilli() - 1);
    private static final String ONE = "/eureka/apps/ORDERS/o-1";
    private static final String PLAIN = request("PUT", ONE + "?status=UP&" + DIRTY);

    PlainRenewalsTest() {
        super(
                PLAIN,
                "HTTP/1.1 200 OK\r\nDate: then\r\n(Connection: .*\r\n)?Content-Length: 0\r\n",
                request("GET", ONE, "Connection: close"));
    }

    @Override
    long fastAnswers(LocalNode node) {
        return node.plainRenewals();
    }

    @BeforeEach
    @Override
    void fill() {
        for (LocalNode node : nodes) {
            node.register("ORDERS", "o-1");
            node.register("ORDERS", "host.example:orders:8080");
            node.register("STATUS", "delta");
            node.cancel(node.register("ORDERS", "cancelled"));
            InstanceKey cleared = node.register("ORDERS", "cleared");
            node.override(cleared, InstanceStatus.OUT_OF_SERVICE);
            node.clearOverride(cleared, InstanceStatus.UNKNOWN);
            node.persist(LocalNode.instance("DB", "db-1"));
            node.pass(Duration.ofSeconds(20));
        }
    }

    /** Checks that the fast lane also renews. */
    @Override
    String bothWays(int fast, int answers, String... pieces) throws IOException {
        long renewals = lane.renewals();
        String answer = super.bothWays(fast, answers, pieces);
        assertThat(lane.renewals() - renewals).isGreaterThanOrEqualTo(fast);
        return answer;
    }

    @Test
    void a_persistent_entry_has_no_lease_but_its_renewals_succeed() throws IOException {
        for (String target : List.of("/eureka/apps/DB/db-1", "/eureka/apps/DB/db-1?" + NEWER)) {
            assertThat(super.bothWays(1, 1, request("PUT", target))).startsWith("HTTP/1.1 200 OK");
        }
    }

    @Override
    String refusedBothWays(String request) throws IOException {
        return super.bothWays(1, 1, request);
    }

    @Test
    void the_fast_lane_answers_404_like_the_resource() throws IOException {
        for (String target : List.of(
                "/eureka/apps/ORDERS/unknown?status=UP&" + DIRTY,
                "/eureka/apps/ORDERS/cancelled?status=UP&" + DIRTY,
                "/eureka/apps/ORDERS/cleared?status=UP&" + DIRTY,
                "/eureka/apps/ORDERS/O-1",
                "/ns/dev" + ONE,
                ONE + "?status=UP&" + NEWER)) {
            assertThat(refusedBothWays(request("PUT", target))).startsWith("HTTP/1.1 404 ");
        }
    }

    @Override
    List<String> plainRequests() {
        return List.of(
                PLAIN,
                request("PUT", ONE),
                request("PUT", ONE + "?status=UP"),
                request("PUT", ONE + "?status=nonsense&" + DIRTY),
                request("PUT", ONE + "?" + DIRTY),
                request("PUT", ONE + "?" + DIRTY + "&status=DOWN&overriddenstatus=OUT_OF_SERVICE"),
                request("PUT", ONE + "?overriddenstatus=&" + DIRTY),
                request("PUT", ONE + "?overriddenstatus=nonsense&" + DIRTY),
                request("PUT", ONE + "?" + OLDER),
                request("PUT", ONE + "?lastDirtyTimestamp=0"),
                request("PUT", "/eureka/v2/apps/ORDERS/o-1?status=UP&" + DIRTY),
                request("PUT", "/v2/apps/ORDERS/o-1?status=UP&" + DIRTY),
                request("PUT", "//eureka//apps/ORDERS/o-1?status=UP&" + DIRTY),
                request("PUT", "/eureka/apps/orders/o-1?status=UP&" + DIRTY),
                request("PUT", "/eureka/apps/ORDERS/host.example:orders:8080?status=UP&" + DIRTY),
                request("PUT", "/eureka/apps/status/delta"),
                request("PUT", ONE + "?" + DIRTY, "Content-Length: 0"),
                request("PUT", ONE + "?" + DIRTY, "Content-Length: 0", "Content-Type: application/json"),
                request("PUT", ONE + "?" + DIRTY, "Accept: application/json", "Accept-Encoding: gzip"),
                request("PUT", ONE + "?" + DIRTY, "accept: application/json, application/*+json"),
                request("PUT", ONE + "?" + DIRTY, "Accept: application/xml"),
                request("PUT", ONE + "?" + DIRTY, "Accept: text/plain"),
                request("PUT", ONE + "?" + DIRTY, "Accept: */*"),
                request("PUT", ONE + "?" + DIRTY, "Accept: */json"),
                request("PUT", ONE + "?" + DIRTY, "Accept-Language: ;;;", "Accept-Charset: ,", "Accept-Encoding: ;q=x"),
                request("PUT", ONE + "?" + DIRTY, "Cookie: ;=,", "If-Match: x", "If-Modified-Since: y", "Range: z"),
                request("PUT", ONE + "?" + DIRTY, "Content-Language: ;", "Date: then", "If-None-Match: *"),
                request("PUT", ONE + "?" + DIRTY, "Authorization: Basic =", "DiscoveryIdentity-Name: DefaultClient"),
                request("PUT", ONE + "?" + DIRTY, "Connection: close"),
                request("PUT", ONE + "?" + DIRTY, "Connection: keep-alive"),
                request("PUT", ONE + "?" + DIRTY, "Upgrade: h2c", "Connection: Upgrade, HTTP2-Settings"),
                request("PUT", "http://elsewhere" + ONE + "?" + DIRTY),
                head("PUT " + ONE + " HTTP/1.0"),
                head("PUT " + ONE + " HTTP/1.0", "Connection: keep-alive"));
    }

    @Override
    List<String> otherRequests() {
        List<String> requests = new ArrayList<>();
        for (String method : List.of("GET", "HEAD", "POST", "OPTIONS", "PATCH", "DELETE", "put", "PUTS", "TRACE")) {
            requests.add(request(method, ONE));
        }
        for (String target : List.of(
                ONE + "?lastDirtyTimestamp=9223372036854775807",
                // parameters that need the resource
                ONE + "?lastDirtyTimestamp=abc",
                ONE + "?lastDirtyTimestamp=-1",
                ONE + "?lastDirtyTimestamp=-0",
                ONE + "?lastDirtyTimestamp=+5",
                ONE + "?lastDirtyTimestamp=5.0",
                ONE + "?lastDirtyTimestamp=",
                ONE + "?lastDirtyTimestamp",
                ONE + "?lastDirtyTimestamp=9223372036854775808",
                ONE + "?lastDirtyTimestamp=%31",
                ONE + "?lastdirtytimestamp=abc",
                ONE + "?" + DIRTY + "&" + NEWER,
                ONE + "?" + NEWER + "&" + DIRTY,
                ONE + "?" + DIRTY + "&lastDirtyTimestamp=abc",
                ONE + "?status=UP&status=DOWN",
                ONE + "?overriddenstatus=UP&overriddenstatus=x",
                ONE + "?overriddenStatus=x",
                ONE + "?",
                ONE + "?&" + DIRTY,
                ONE + "?" + DIRTY + "&",
                ONE + "?" + DIRTY + "&&status=UP",
                ONE + "?" + DIRTY + ";status=UP",
                ONE + "?" + DIRTY + "&other=1",
                ONE + "?" + DIRTY + "&status=%55P",
                ONE + "?" + DIRTY + "&status=%zz",
                ONE + "?" + DIRTY + "&status={}",
                ONE + "?" + DIRTY + "&status=\"",
                ONE + "?" + DIRTY + "#fragment",
                // other paths
                ONE + "/",
                ONE + "/status?value=DOWN",
                ONE + "/metadata?a=b",
                "/eureka/apps/ORDERS/o%2D1",
                "/eureka/apps/ORDERS/o\\1",
                "/eureka/apps/ORDERS/o%5C1",
                "/eureka/apps/ORDERS/host.example%3Aorders%3A8080?status=UP&" + DIRTY,
                "/eureka/apps/ORDERS/o-1%20",
                "/eureka/apps/ORDERS/o-1%2F",
                "/eureka/apps/ORDERS/o-1;x=y",
                // Grizzly removes the session ID.
                ONE + ";jsessionid=1?" + DIRTY,
                "/eureka/apps/ORDERS/.o-1",
                "/eureka/apps/ORDERS/..",
                "/eureka/apps/ORDERS/../ORDERS/o-1",
                "/eureka/apps/./o-1",
                "/eureka/apps//o-1",
                "/eureka/apps/ORDERS//o-1",
                "/eureka/apps/ORDERS/",
                "/eureka/apps/ORDERS",
                "/eureka/v1/apps/ORDERS/o-1",
                "/Eureka/apps/ORDERS/o-1",
                "/apps/ORDERS/o-1",
                "/eureka/v2/instances/o-1",
                "/eureka/apps/\u00e4/o-1",
                "eureka/apps/ORDERS/o-1",
                "*")) {
            requests.add(request("PUT", target));
        }
        for (String header : List.of(
                "Accept: nonsense",
                "Accept: application/json;q=0.5",
                "Accept: a/b/c",
                "Accept: ,",
                "Accept:",
                "Accept: application/json,",
                "Accept: application/json,,text/plain",
                "Accept: application/json\r\nAccept: nonsense",
                "Content-Type: nonsense",
                "Content-Type: application/json, text/plain",
                "Content-Type: application/json;charset=utf-8",
                "Content-Type:",
                "Expect: 100-continue",
                "Expect: the unexpected",
                "X-Replication: true",
                "X-Replication: false",
                "x-netflix-discovery-replication: true",
                "x-netflix-discovery-replication: TRUE",
                "X-Netflix-Discovery-Replication: true\r\nAccept: application/json",
                "Content-Length: x",
                "Content-Length: -1",
                "Host: i",
                "Bad Name: x")) {
            requests.add(request("PUT", ONE + "?" + OLDER, header));
        }
        requests.add(request("PUT", ONE, "Content-Length: 2") + "{}");
        requests.add(request("PUT", ONE, "Content-Length: 2", "Content-Type: application/json") + "{}");
        requests.add(request("PUT", ONE, "Transfer-Encoding: chunked") + "0\r\n\r\n");
        requests.add(request("PUT", ONE, "Transfer-Encoding: chunked") + "2\r\n{}\r\n0\r\n\r\n");
        requests.add(head("PUT " + ONE + " HTTP/1.1"));
        requests.add(head("PUT " + ONE + " HTTP/2.0", "Host: h"));
        requests.add(head("PUT " + ONE, "Host: h"));
        return requests;
    }

    @Test
    void only_a_peer_gets_a_conflict() throws IOException {
        String asked = request("PUT", ONE + "?" + OLDER, "X-Replication: true");
        assertThat(bothWays(0, 1, asked)).startsWith("HTTP/1.1 409 ").contains("<instanceId>o-1<");
    }

    @Test
    void pipelined_requests_are_answered_in_order_with_and_without_the_fast_lane() throws IOException {
        String many = PLAIN + request("PUT", "/eureka/apps/ORDERS/unknown") + PLAIN + request("GET", ONE) + PLAIN
                + request("PUT", ONE, "Content-Length: 2") + "{}" + PLAIN + PLAIN;
        assertThat(bothWays(6, 8, many)).contains("HTTP/1.1 404 ", "<instanceId>o-1<");
    }

    @Test
    void a_head_that_arrives_in_parts_is_read_completely() throws IOException {
        for (int cut : new int[] {1, 3, 20, 60, PLAIN.length() - 1}) {
            long before = lane.renewals();
            String answer = exchange(lane, 1, PLAIN.substring(0, cut), PLAIN.substring(cut));
            assertThat(answer).startsWith("HTTP/1.1 200 OK\r\n");
            assertThat(answer).isEqualTo(exchange(resource, 1, PLAIN));
            assertThat(lane.renewals()).isEqualTo(before + 1);
        }
    }

    /** Otherwise the node would keep an unlimited number of answers in memory. */
    @Test
    @Tag("system")
    void the_node_stops_reading_from_a_client_that_reads_no_answers() throws IOException {
        ByteBuffer many = ByteBuffer.wrap(PLAIN.repeat(1_000).getBytes(StandardCharsets.US_ASCII));
        try (SocketChannel client = SocketChannel.open()) {
            client.setOption(StandardSocketOptions.SO_RCVBUF, 4_096);
            client.connect(Ports.loopback(lane.port()));
            client.configureBlocking(false);
            long stuckSince = System.nanoTime();
            // The kernel buffers some megabytes in each direction, in addition to the node's own queue.
            for (int sent = 0; sent < 64 << 20 && System.nanoTime() - stuckSince < 2_000_000_000L; ) {
                if (!many.hasRemaining()) {
                    many.rewind();
                }
                int written = client.write(many);
                sent += written;
                assertThat(sent).isLessThan(64 << 20);
                if (written > 0) {
                    stuckSince = System.nanoTime();
                } else {
                    LockSupport.parkNanos(1_000_000);
                }
            }
            assertThat(exchange(lane, 1, PLAIN)).startsWith("HTTP/1.1 200 ");
        }
    }

    /** Checks that the fast lane renews leases. */
    @ParameterizedTest
    @ValueSource(strings = {"", "?lastDirtyTimestamp=0"})
    void an_instance_without_renewals_is_evicted_and_others_stay(String query) throws IOException {
        for (int i = 0; i < 4; i++) {
            lane.pass(Duration.ofSeconds(40));
            resource.pass(Duration.ofSeconds(40));
            bothWays(1, 1, request("PUT", ONE + query));
        }
        assertThat(refusedBothWays(request("PUT", "/eureka/apps/STATUS/delta"))).startsWith("HTTP/1.1 404 ");
        assertThat(bothWays(0, 1, request("GET", "/eureka/apps", "Accept: application/json")))
                .contains("\"instanceId\":\"o-1\"")
                .doesNotContain("\"instanceId\":\"delta\"");
    }

    private static String madeUp(SplittableRandom random) {
        StringBuilder target = new StringBuilder(mostly(random, "/eureka", "/eureka/v2", "/v2", "/eureka/", "/V2", ""));
        target.append(mostly(random, "/apps/", "/apps", "/instances/", "/vips/"));
        target.append(mostly(random, "ORDERS", "orders", "STATUS", "DB", "%4FRDERS", ".", ""));
        target.append(mostly(random, "/", "", "//"));
        target.append(mostly(random, "o-1", "host.example:orders:8080", "delta", "db-1", "cleared", "x", "..", ""));
        for (int i = random.nextInt(4); i > 0; i--) {
            target.append(target.indexOf("?") < 0 ? "?" : "&");
            target.append(mostly(
                    random,
                    i == 1 ? "status=UP" : DIRTY,
                    OLDER,
                    NEWER,
                    "overriddenstatus=DOWN",
                    "status",
                    "a=b",
                    "status=%"));
        }
        List<String> headers = new ArrayList<>(List.of("Host: h"));
        for (int i = random.nextInt(3); i > 0; i--) {
            headers.add(mostly(
                    random,
                    "Accept: application/json",
                    "Accept: text/html, */*",
                    "Accept: *",
                    "Content-Type: a/b",
                    "Content-Length: 0",
                    "X-Replication: true",
                    "Connection: close"));
        }
        String line = mostly(random, "PUT", "HEAD", "POST") + " " + target;
        return head(line + mostly(random, " HTTP/1.1", " HTTP/1.0", " HTTP/1.2"), headers.toArray(String[]::new));
    }

    @Tag("system")
    @Test
    void random_requests_get_the_same_answers_with_and_without_the_fast_lane() throws IOException {
        compareRandomRequests(1_000, PlainRenewalsTest::madeUp);
    }
}
