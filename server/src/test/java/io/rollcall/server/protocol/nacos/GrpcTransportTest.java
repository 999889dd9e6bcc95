package io.rollcall.server.protocol.nacos;

import static io.rollcall.server.protocol.nacos.GrpcClient.assertRefused;
import static io.rollcall.server.protocol.nacos.GrpcClient.succeeded;
import static io.rollcall.server.protocol.nacos.RawCalls.DATA;
import static io.rollcall.server.protocol.nacos.RawCalls.END;
import static io.rollcall.server.protocol.nacos.RawCalls.message;
import static io.rollcall.server.protocol.nacos.RawCalls.prefixed;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.Environment.HttpTuning;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.protocol.nacos.grpc.Payload;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Gzip;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients that use HTTP/2 and gRPC in unusual ways. The tests share a node. */
class GrpcTransportTest {
    private static final int WIDE = 1 << 30;
    private static final byte[] CHECK = message("ServerCheckRequest", "{}");

    @AutoClose
    private static final NacosNode NODE = new NacosNode("limits.body-time=10s");

    private final HeapBudget budget = NODE.local.budget;

    @AfterEach
    void connections_leave_nothing_in_the_budget() {
        NODE.awaitConnections(0);
        Eventually.until(() -> budget.used(Share.REQUEST_BODIES) == 0);
    }

    @Test
    void a_request_may_arrive_in_frames_of_one_byte_and_each_frame_byte_by_byte() throws IOException {
        try (RawCalls client = new RawCalls(NODE.port(), WIDE)) {
            int stream = client.open();
            for (int i = 0; i < CHECK.length; i++) {
                for (byte one : RawCalls.frame(DATA, i == CHECK.length - 1 ? END : 0, stream, new byte[] {CHECK[i]})) {
                    client.write(new byte[] {one});
                }
            }

            succeeded(client.answer(stream));
            Eventually.until(() -> budget.used(Share.REQUEST_BODIES) == 0);
        }
    }

    @Test
    void small_frames_count_with_their_objects_and_pin_nothing_that_arrived_with_them() throws IOException {
        try (RawCalls client = new RawCalls(NODE.port(), WIDE)) {
            int stream = client.open();
            client.send(DATA, 0, stream, Arrays.copyOf(prefixed(0, new byte[1_000]), 5));
            for (int i = 0; i < 500; i++) {
                client.send(DATA, 0, stream, new byte[1]);
                client.send(RawCalls.UNKNOWN, 0, 0, new byte[16_384]);
            }
            client.ping();

            assertThat(budget.used(Share.REQUEST_BODIES)).isBetween(500 * 384L, 500 * 410L);
        }
    }

    @Test
    void a_frame_above_the_limit_of_http_2_closes_the_connection() throws IOException {
        try (RawCalls client = new RawCalls(NODE.port(), WIDE)) {
            client.write(Arrays.copyOf(RawCalls.frame(DATA, 0, client.open(), new byte[16_385]), 9));

            client.awaitEnd();
        }
    }

    @Test
    void the_limit_of_calls_holds_for_a_client_that_acknowledges_no_settings() throws IOException {
        try (RawCalls client = new RawCalls(NODE.port(), WIDE)) {
            for (int i = 0; i < 100; i++) {
                client.open();
            }

            assertThat(client.ping())
                    .filteredOn(frame -> frame.type() == RawCalls.RESET)
                    .hasSize(100 - 64);
        }
    }

    @Test
    void a_client_that_always_has_50_calls_in_flight_stays() throws IOException {
        try (RawCalls client = new RawCalls(NODE.port(), WIDE)) {
            client.setUp();
            for (int tick = 0; tick < 6; tick++) {
                List<Integer> calls = new ArrayList<>();
                for (int i = 0; i < 50; i++) {
                    calls.add(client.open());
                }
                client.ping();
                NODE.pass(5);
                for (int stream : calls) {
                    client.send(DATA, END, stream, CHECK);
                    succeeded(client.answer(stream));
                }
            }
        }
    }

    @Test
    void a_message_that_takes_longer_than_the_body_time_closes_its_connection() throws IOException {
        try (RawCalls client = new RawCalls(NODE.port(), WIDE)) {
            client.setUp();
            client.send(DATA, 0, client.open(), Arrays.copyOf(prefixed(0, new byte[20_000]), 16_000));
            for (int tick = 0; tick < 4; tick++) {
                succeeded(client.answer(client.call(CHECK)));
                NODE.pass(5);
            }

            client.awaitEnd();
        }
    }

    @Test
    void gzip_is_read_and_broken_gzip_gets_an_error_without_a_line_in_the_log() throws IOException {
        byte[] check = Arrays.copyOfRange(CHECK, 5, CHECK.length);
        byte[] whole = Gzip.pack(check);
        try (RawCalls client = new RawCalls(NODE.port(), WIDE);
                CapturedLog log = new CapturedLog("io.grpc.internal")) {
            for (byte[] broken : List.of(Arrays.copyOf(whole, whole.length - 12), check, new byte[1])) {
                assertRefused(client.answer(client.call(prefixed(1, broken))), 400, "gzip of the message");
            }
            byte[] large = prefixed(1, Gzip.pack(new byte[9_000_000]));
            assertRefused(client.answer(client.call(large)), 400, "more than 1048576 bytes");

            byte[] members = Gzip.afterEmptyMembers(20_000, new String(check, StandardCharsets.US_ASCII));
            succeeded(client.answer(client.call(prefixed(1, members))));

            client.send(DATA, 0, client.open(Payload.STREAM.getFullMethodName()), prefixed(1, check));
            client.awaitEnd();
            assertThat(log.lines()).noneMatch(line -> line.startsWith("ERROR") || line.startsWith("WARN"));
        }
    }

    @Tag("system")
    @ParameterizedTest
    @ValueSource(strings = {"answer", "push"})
    void a_client_that_takes_nothing_is_disconnected(String unread) throws IOException {
        Duration never = LocalNode.PATIENT.idle();
        HttpTuning tuning = new HttpTuning(never, never, Duration.ofSeconds(1), never, true, true);
        try (NacosNode node = new NacosNode(LocalNode.with("nacos.port=0").tuning(tuning));
                RawCalls client = new RawCalls(node.port(), 1_000)) {
            client.setUp();
            byte[] subscription = message("SubscribeServiceRequest", "{'serviceName':'long'}");
            if (unread.equals("push")) {
                succeeded(client.answer(client.call(subscription)));
            }
            node.local.register(LocalNode.instance("long", "one").withMetadata(Map.of("a", "x".repeat(100_000))));
            if (unread.equals("answer")) {
                client.call(message("ServiceQueryRequest", "{'serviceName':'long'}"));
            }
            // The list follows the push of the subscription, for whose acknowledgement the node waits 5 s.
            node.pass(10);

            client.awaitEnd();
            Eventually.until(() ->
                    node.local.budget.used(Share.UNREAD_ANSWERS) + node.local.budget.used(Share.UNREAD_FRAMES) == 0);
        }
    }
}
