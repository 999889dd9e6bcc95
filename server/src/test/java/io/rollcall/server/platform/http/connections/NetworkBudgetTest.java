package io.rollcall.server.platform.http.connections;

import static io.rollcall.server.platform.memory.Share.CONNECTIONS;
import static io.rollcall.server.platform.memory.Share.UNREAD_ANSWERS;
import static io.rollcall.server.platform.memory.Share.UNREAD_FRAMES;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.Environment.HttpTuning;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.platform.http.reply.ReplySender;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.RawRequest;
import io.rollcall.testkit.TestIdentity;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Connections, unread answers and unread frames at a node whose budget is that of a small heap. */
@Tag("system")
@Timeout(180)
@SuppressWarnings("NullAway.Init") // set before all tests, or by start()
class NetworkBudgetTest {
    private static final long MIB = 1 << 20;
    private static final byte[] PROBE = HttpConnection.get("/health/live");
    private static final byte[] RENEWAL = HttpConnection.put("/eureka/apps/SMALL/s-1");
    private static final byte[] SMALL_READ = HttpConnection.get("/eureka/apps/SMALL/s-1");
    private static final byte[] WATCH = RawRequest.of("GET", "/api/v1/watch").bytes();

    private static TestIdentity identity;
    private static SSLContext trusted;

    private final List<HttpConnection> connections = new ArrayList<>();
    private LocalNode node;
    private int changes;

    @BeforeAll
    static void createCertificate(@TempDir Path folder) throws Exception {
        identity = TestIdentity.create(folder, "node");
        trusted = TestIdentity.trusting("TLS", identity);
    }

    private void start(int heapMib, String... settings) {
        start(heapMib, LocalNode.PATIENT.stalledClient(), settings);
    }

    private void start(int heapMib, Duration stalledClient, String... settings) {
        List<String> all = new ArrayList<>(List.of(settings));
        all.addAll(List.of(
                "tls.key-file=" + identity.key(),
                "tls.certificates-file=" + identity.certificate(),
                "tls.required=false",
                "workers=2",
                "limits.watcher-lag=5m"));
        Duration patient = Duration.ofMinutes(5);
        node = LocalNode.with(all.toArray(String[]::new))
                .heap(heapMib * MIB)
                .tuning(new HttpTuning(patient, patient, stalledClient, HttpTuning.DEFAULT.threadWait(), true, true))
                .start();
        node.register("SMALL", "s-1");
    }

    @AfterEach
    void all_bytes_return_to_the_budget() throws IOException {
        try {
            for (HttpConnection connection : connections) {
                connection.close();
            }
            for (Share share : List.of(CONNECTIONS, UNREAD_ANSWERS, UNREAD_FRAMES)) {
                Eventually.until(share + " is empty", () -> {
                    // The node learns from a failed write that a watcher is gone.
                    node.register("SMALL", "new-" + changes++);
                    return node.budget.used(share) == 0;
                });
            }
        } finally {
            node.close();
        }
    }

    private HttpConnection connect(boolean tls) throws IOException {
        HttpConnection connection = tls ? new HttpConnection(node.port(), trusted) : new HttpConnection(node.port());
        if (connection.socket() instanceof SSLSocket socket) {
            // Tests run without the JVM's second compiler, where AES takes four times as long.
            socket.setEnabledCipherSuites(new String[] {"TLS_CHACHA20_POLY1305_SHA256"});
        }
        connections.add(connection);
        return connection;
    }

    private HttpConnection askWithoutReading(boolean tls, byte[] request) throws IOException {
        HttpConnection connection = connect(tls);
        connection.socket().setReceiveBufferSize(65_536);
        connection.send(request);
        return connection;
    }

    private void registerLarge(int count, int bytes) {
        for (int i = 0; i < count; i++) {
            node.register(
                    LocalNode.instance("LARGE", "large-" + i).withMoreMetadata(Map.of("text", "x".repeat(bytes))));
        }
    }

    private void assertSmallRequestsGoOn(boolean tls) throws IOException {
        for (byte[] request : List.of(PROBE, RENEWAL, SMALL_READ, HttpConnection.get("/metrics"))) {
            connect(tls).ask(request).expect(200);
        }
    }

    @ParameterizedTest(name = "TLS: {0}")
    @ValueSource(booleans = {true, false})
    void connections_that_never_logged_in_give_way(boolean tls, @TempDir Path folder) throws IOException {
        start(16, "access.file=" + new AccessList(folder).add("ops", "admin").path());
        byte[] read = RawRequest.of("GET", "/api/v1/version")
                .header("Authorization", AccessList.basic("ops"))
                .bytes();
        HttpConnection loggedIn = connect(tls);
        loggedIn.ask(read).expect(200);
        HttpConnection first = connect(tls);
        first.ask(PROBE).expect(200);

        for (int i = 0; i < (tls ? 60 : 200); i++) {
            connect(tls).ask(PROBE).expect(200);
        }

        assertThat(node.budget.used(CONNECTIONS)).isLessThan(node.budget.limitBytes() / 8);
        assertThat(first.rest()).isEmpty();
        loggedIn.ask(read).expect(200);
        connect(tls).ask(read).expect(200);
    }

    @Test
    void incomplete_heads_count_with_their_size() throws IOException {
        start(16);
        HttpConnection first = askWithoutReading(false, RawRequest.utf8("GET /" + "x".repeat(7_000)));

        Eventually.until(() -> node.budget.used(CONNECTIONS) > 7_000 + ConnectionBudget.SOCKET_BYTES / 2);
        first.ask(" HTTP/1.1\r\nHost: x\r\n\r\n").expect(404);
        Eventually.until(() -> node.budget.used(CONNECTIONS) == ConnectionBudget.SOCKET_BYTES);
    }

    @Test
    void quiet_connections_make_room_for_new_ones_and_busy_ones_stay() throws IOException {
        start(8);
        HttpConnection quiet = connect(false);
        quiet.ask(RENEWAL).expect(200);
        HttpConnection busy = connect(false);

        for (int i = 0; i < 300; i++) {
            connect(false).ask(RENEWAL).expect(200);
            busy.ask(RENEWAL).expect(200);
        }

        assertThat(quiet.rest()).isEmpty();
        assertThat(node.budget.room(CONNECTIONS)).isGreaterThan(-node.budget.limitBytes() / 25);
    }

    @Test
    void watchers_beyond_the_budget_are_refused_and_other_requests_go_on() throws IOException {
        start(8);
        int watchers = 0;
        for (int i = 0; i < 100; i++) {
            HttpAnswer head = askWithoutReading(false, WATCH).read(true);
            watchers += head.status() == 200 ? 1 : 0;
        }

        assertThat(watchers).isBetween(20, 99);
        connect(false).ask(WATCH).expectProblem(503, "connections", "-Xmx");
        assertSmallRequestsGoOn(false);
        assertThat(node.watches.watchers()).isEqualTo(watchers);
    }

    private static boolean isRefused(HttpConnection connection) {
        try {
            HttpAnswer head = connection.read(true);
            return head.status() == 503 && !head.header("Retry-After").isEmpty();
        } catch (IOException disconnected) {
            return false;
        }
    }

    /** The list of 6 MB exceeds the cache, so it is rendered for each client. */
    @Test
    void clients_that_do_not_read_a_streamed_list_stall_no_small_request() throws IOException {
        start(64);
        registerLarge(200, 30_000);
        List<HttpConnection> stalled = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            stalled.add(askWithoutReading(true, PROBE));
            stalled.get(i).read().expect(200);
        }
        for (HttpConnection connection : stalled) {
            connection.send(HttpConnection.get("/eureka/apps"));
        }

        assertSmallRequestsGoOn(true);
        // Each of the two threads waits a second for a stalled client, and a request waits 5 s for a thread.
        // The order of the requests in the queue is not that of their connections.
        Collections.reverse(stalled);
        assertThat(stalled.stream().anyMatch(NetworkBudgetTest::isRefused)).isTrue();
        assertThat(node.budget.room(UNREAD_ANSWERS)).isPositive();
    }

    @Test
    void a_client_that_does_not_read_a_streamed_list_is_disconnected_after_the_limit_of_the_port() throws IOException {
        start(64, Duration.ofSeconds(2));
        registerLarge(400, 30_000);
        try (CapturedLog log = new CapturedLog(ReplySender.class.getName())) {
            HttpConnection stalled = askWithoutReading(false, HttpConnection.get("/eureka/apps"));

            Eventually.until(() -> !log.linesWith("the client has read nothing").isEmpty());

            assertThat(log.linesWith("the client has read nothing for 2 s")).hasSize(1);
            assertThat(stalled.rest()).doesNotEndWith("\r\n0\r\n\r\n");
        }
    }

    @ParameterizedTest(name = "TLS: {0}")
    @ValueSource(booleans = {true, false})
    void slow_clients_share_a_large_answer_and_each_receives_all_of_it(boolean tls) throws IOException {
        start(256, "cache-mib=64");
        registerLarge(200, 30_000);
        String whole = connect(tls)
                .ask(HttpConnection.get("/eureka/apps/LARGE"))
                .expect(200)
                .text();
        List<HttpConnection> slow = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            slow.add(askWithoutReading(tls, HttpConnection.get("/eureka/apps/LARGE")));
        }

        Eventually.until(() -> node.budget.used(UNREAD_ANSWERS) > whole.length());
        assertSmallRequestsGoOn(tls);
        assertThat(node.budget.used(UNREAD_ANSWERS)).isLessThan(2L * whole.length());
        for (HttpConnection connection : slow) {
            assertThat(connection.read().expect(200).text().equals(whole)).isTrue();
            connection.ask(SMALL_READ).expect(200);
        }
    }

    @Test
    void a_client_that_reads_late_receives_a_streamed_document_that_exceeds_the_budget() throws IOException {
        start(64);
        registerLarge(400, 30_000);
        HttpConnection late = askWithoutReading(true, HttpConnection.get("/api/v1/applications/LARGE"));

        Eventually.until(() -> node.budget.used(UNREAD_ANSWERS) > node.budget.capacity(UNREAD_ANSWERS) / 3);

        assertThat(late.read().expect(200).json().get("instances").size()).isEqualTo(400);
        assertThat(node.budget.refusals(UNREAD_ANSWERS)).isZero();
    }

    @Test
    void small_unread_answers_stay_within_the_budget() throws IOException {
        start(32);
        registerLarge(1, 200_000);
        byte[] request = HttpConnection.get("/eureka/apps/LARGE/large-0");
        for (int i = 0; i < 20; i++) {
            HttpConnection connection = askWithoutReading(false, request);
            for (int more = 0; more < 20; more++) {
                connection.trySending(request);
            }
        }

        Eventually.until(() -> node.budget.refusals(UNREAD_ANSWERS) > 0);
        assertSmallRequestsGoOn(false);
        Eventually.until(() -> node.budget.room(UNREAD_ANSWERS) > -250_000);
    }

    @ParameterizedTest(name = "TLS: {0}")
    @ValueSource(booleans = {true, false})
    void watchers_that_do_not_read_keep_little_and_receive_everything_later(boolean tls) throws IOException {
        start(128);
        registerLarge(900, 2_000);
        List<HttpConnection> watchers = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            watchers.add(askWithoutReading(tls, WATCH));
        }

        Eventually.until(() -> node.watches.lagging(false) == 20);
        assertThat(node.budget.used(UNREAD_FRAMES)).isBetween(1L, 4L * MIB);
        for (HttpConnection watcher : watchers) {
            assertThat(idsOfSnapshot(watcher)).hasSize(900);
        }
    }

    private static Set<String> idsOfSnapshot(HttpConnection watcher) throws IOException {
        watcher.read(true).expect(200);
        Pattern id = Pattern.compile("\"instanceId\":\"(large-[0-9]+)\"");
        Set<String> ids = new HashSet<>();
        BufferedReader events = new BufferedReader(new InputStreamReader(watcher.chunks(), StandardCharsets.UTF_8));
        for (String line = events.readLine(); !line.startsWith("id: "); line = events.readLine()) {
            id.matcher(line).results().forEach(found -> ids.add(found.group(1)));
        }
        return ids;
    }
}
