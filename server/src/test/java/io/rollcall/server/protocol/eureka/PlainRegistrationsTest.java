package io.rollcall.server.protocol.eureka;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.registry.history.InstanceEvent;
import io.rollcall.server.registry.persistent.MemoryStore;
import io.rollcall.testkit.InstanceBody;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares registrations in the fast lane with the resource, and the registries of both nodes afterwards. */
class PlainRegistrationsTest extends FastPathContract {
    private static final String ALL = "/eureka/apps/ORDERS";
    private static final String JSON = "Content-Type: application/json";
    private static final String NEW = body(LocalNode.instance("ORDERS", "o-new"));
    private static final String CHANGED = body(LocalNode.instance("ORDERS", "o-1")
            .withMetadata(Map.of("zone", "a"))
            .withLastDirtyTimestamp(LocalNode.START.toEpochMilli() + 1));
    private static final String SAME = body(LocalNode.instance("ORDERS", "o-1"));
    private static final String PERSISTENT = withMode("o-persistent", "false");
    private static final String KNOWN_PERSISTENT =
            body(LocalNode.instance("DB", "db-1").withMetadata(Map.of("rollcall.ephemeral", "false", "zone", "b")));
    private static final String PLAIN = post(ALL, NEW, JSON);

    PlainRegistrationsTest() {
        super(PLAIN, "HTTP/1.1 204 No Content\r\n", ALL_INSTANCES);
    }

    @Override
    long fastAnswers(LocalNode node) {
        return node.plainRegistrations();
    }

    @BeforeEach
    @Override
    void fill() {
        for (LocalNode node : nodes) {
            for (String changed : List.of("ORDERS/o-new", "ORDERS/o-1", "ORDERS/o-persistent", "DB/db-1")) {
                node.delete("/eureka/apps/" + changed);
            }
            node.register("ORDERS", "o-1");
            node.cancel(node.register("ORDERS", "cancelled"));
            node.override(node.register("ORDERS", "out"), InstanceStatus.OUT_OF_SERVICE);
            node.persist(LocalNode.instance("DB", "db-1"));
            node.pass(Duration.ofSeconds(20));
        }
    }

    private static String body(Instance instance) {
        return InstanceBody.of(instance).json();
    }

    private static String withMode(String id, String ephemeral) {
        return body(LocalNode.instance("ORDERS", id).withMetadata(Map.of("rollcall.ephemeral", ephemeral)));
    }

    private static String post(String target, String body, String... headers) {
        return sized("POST " + target + " HTTP/1.1", body, headers) + body;
    }

    /** Returns a head with the length of the body. */
    private static String sized(String line, String body, String... headers) {
        return head(line + "\r\nHost: h\r\nContent-Length: " + body.length(), headers);
    }

    @Override
    String refusedBothWays(String request) throws IOException {
        return bothWays(1, 1, request);
    }

    @Test
    void the_fast_lane_answers_a_refusal_of_the_registry_like_the_resource() throws IOException {
        for (String request : List.of(
                post(ALL, withMode("o-1", "false"), JSON),
                post(
                        ALL,
                        PERSISTENT.replace(
                                "\"rollcall.ephemeral\"", "\"rollcall.check\":\"nonsense\",\"rollcall.ephemeral\""),
                        JSON),
                post("/eureka/apps/DB", body(LocalNode.instance("DB", "db-1")), JSON),
                post(ALL, NEW.replace("o-new", "o/new"), JSON),
                post(ALL + "?ephemeral=false", SAME, JSON))) {
            assertThat(refusedBothWays(request)).startsWith("HTTP/1.1 400 ");
        }
    }

    @Override
    List<String> plainRequests() {
        return List.of(
                PLAIN,
                post(ALL, CHANGED, JSON),
                post(ALL, SAME, JSON),
                post(ALL, body(LocalNode.instance("ORDERS", "cancelled")), JSON),
                post(ALL, body(LocalNode.instance("ORDERS", "out")), JSON),
                post(
                        ALL,
                        body(LocalNode.instance("ORDERS", "o-1")
                                .withStatus(InstanceStatus.DOWN)
                                .withLastDirtyTimestamp(1)),
                        JSON),
                post(ALL, withMode("o-1", "true"), JSON),
                post(ALL, PERSISTENT, JSON),
                post("/eureka/apps/DB", KNOWN_PERSISTENT, JSON),
                post(ALL + "?ephemeral=false", NEW, JSON),
                post(
                        ALL + "?ephemeral=false",
                        NEW.replace("\"metadata\":{", "\"metadata\":{\"rollcall.ephemeral\":\"true\","),
                        JSON),
                post("/eureka/apps/DB?ephemeral=false", body(LocalNode.instance("DB", "db-1")), JSON),
                post(ALL, NEW.replace("UNKNOWN", "OUT_OF_SERVICE"), JSON),
                post(ALL, NEW.replace("lastDirtyTimestamp", "ignored"), JSON),
                post(ALL, NEW.replace("example", "\u00c3\u00a4.example"), JSON),
                post(ALL, NEW + " \r\n", JSON),
                // The host name becomes the ID.
                post(ALL, NEW.replace("\"o-new\"", "\"\""), JSON),
                post("/eureka/apps/orders", NEW, JSON),
                post("/eureka/v2/apps/ORDERS", NEW, JSON),
                post("/v2/apps/ORDERS", NEW, JSON),
                post("/ns/dev" + ALL, NEW, JSON),
                post("/ns/dev" + ALL + "?ephemeral=false", SAME, JSON),
                post(ALL, NEW, "content-type: application/json", "Accept: application/json", "Accept-Encoding: gzip"),
                post(ALL, NEW, JSON, "Accept: text/plain, */*"),
                post(ALL, NEW, JSON, "Accept-Language: ;;;", "Cookie: ;=,", "If-Match: x", "Content-Language: ;"),
                post(ALL, NEW, JSON, "Authorization: Basic =", "DiscoveryIdentity-Name: DefaultClient"),
                post(ALL, NEW, JSON, "X-Forwarded-For: 10.0.0.7", "Connection: close"),
                post("http://elsewhere" + ALL, NEW, JSON),
                sized("POST " + ALL + " HTTP/1.0", NEW, JSON) + NEW,
                sized("POST " + ALL + " HTTP/1.0", NEW, JSON, "Connection: keep-alive") + NEW);
    }

    @Override
    List<String> otherRequests() {
        List<String> requests = new ArrayList<>();
        for (String method : List.of("GET", "PUT", "DELETE", "PATCH", "post", "POSTS")) {
            requests.add(sized(method + " " + ALL + " HTTP/1.1", NEW, JSON) + NEW);
        }
        for (String target : List.of(
                ALL + "?",
                ALL + "?ephemeral=true",
                ALL + "?ephemeral=false&",
                ALL + "?Ephemeral=false",
                ALL + "?ephemeral=nonsense",
                ALL + "?a=b",
                ALL + "/",
                ALL + "/o-new",
                ALL + "#x",
                "/eureka/apps/",
                "/eureka/apps",
                "/eureka/apps/O%52DERS",
                "/eureka/apps/BILLING",
                "/eureka/apps/..",
                "/eureka/apps/.ORDERS",
                "/eureka/apps//ORDERS",
                "/eureka/v1/apps/ORDERS",
                "/Eureka/apps/ORDERS",
                "/apps/ORDERS",
                "/eureka/vips/ORDERS",
                "eureka/apps/ORDERS")) {
            requests.add(post(target, NEW, JSON));
        }
        for (String header : List.of(
                "Content-Type: application/xml",
                "Content-Type: text/plain",
                "Content-Type: Application/JSON",
                "Content-Type: application/json;charset=UTF-8",
                "Content-Type: application/json;charset=ISO-8859-1",
                "Content-Type: application/json;charset=UTF-16",
                "Content-Type: nonsense",
                "Content-Type:",
                "X: no Content-Type",
                JSON + "\r\nContent-Type: application/json",
                JSON + "\r\nContent-Type: text/plain",
                JSON + "\r\nContent-Encoding: gzip",
                JSON + "\r\nContent-Encoding: identity",
                JSON + "\r\nContent-Encoding: br",
                JSON + "\r\nAccept: nonsense",
                JSON + "\r\nAccept: application/json;q=0.5",
                JSON + "\r\nAccept: ,",
                JSON + "\r\nExpect: the unexpected",
                JSON + "\r\nX-Replication: true",
                JSON + "\r\nX-Replication: false",
                JSON + "\r\nx-netflix-discovery-replication: true",
                JSON + "\r\nBad Name: x")) {
            requests.add(post(ALL, NEW, header));
        }
        for (String body : List.of(
                "{}",
                "[]",
                "nonsense",
                NEW.substring(1),
                NEW.substring(0, NEW.length() - 1),
                NEW + "{}",
                NEW.replace("o-new", "o\\u0001new"),
                NEW.replace("o-new", "o\u00ffnew"),
                NEW.replace("10.0.0.1", ""),
                NEW.replace("MyOwn", "Elsewhere").replace("DefaultDataCenterInfo", "Other"),
                NEW.replace("\"8080\"", "\"x\"").replace("8080", "\"x\""),
                body(LocalNode.instance("BILLING", "b-1")),
                withMode("o-1", "what"))) {
            requests.add(post(ALL, body, JSON));
        }

        requests.add(post(ALL, " ".repeat(20_000) + NEW, JSON));
        requests.add("POST " + ALL + " HTTP/1.1\r\nHost: h\r\n" + JSON + "\r\nTransfer-Encoding: chunked\r\n\r\n"
                + Integer.toHexString(NEW.length()) + "\r\n" + NEW + "\r\n0\r\n\r\n");
        requests.add("POST " + ALL + " HTTP/1.1\r\nHost: h\r\n" + JSON + "\r\n\r\n");
        requests.add("POST " + ALL + " HTTP/1.1\r\n" + JSON + "\r\nContent-Length: " + NEW.length() + "\r\n\r\n" + NEW);
        return requests;
    }

    @Test
    void pipelined_requests_are_answered_in_order_with_and_without_the_fast_lane() throws IOException {
        // The server refuses the last request and closes the connection.
        String many = PLAIN + PLAIN + post(ALL + "?a=b", NEW, JSON) + post(ALL, CHANGED, JSON) + "PUT " + ALL
                + "/o-new HTTP/1.1\r\nHost: h\r\n\r\n" + PLAIN + post(ALL, "{}", JSON);
        assertThat(bothWays(4, 7, many)).contains("HTTP/1.1 400 ", "HTTP/1.1 200 ", "\"instanceId\":\"o-new\"");
    }

    @Test
    void a_registration_whose_body_arrives_in_parts_is_plain_too() throws IOException {
        int body = PLAIN.length() - NEW.length();
        for (int cut : new int[] {1, 30, body - 1}) {
            // The server may receive the two parts together or apart. A head in two parts is not plain.
            sameBothWays(1, PLAIN.substring(0, cut), PLAIN.substring(cut));
        }
        for (int cut : new int[] {body, body + 1, PLAIN.length() - 1}) {
            bothWays(1, 1, PLAIN.substring(0, cut), PLAIN.substring(cut));
        }
        bothWays(1, 1, PLAIN.substring(0, body), NEW.substring(0, 100), NEW.substring(100));
        String invalid = post(ALL, "{}", JSON);
        bothWays(1, 2, PLAIN.substring(0, body + 20), NEW.substring(20) + invalid);
        bothWays(0, 1, invalid.substring(0, 40), invalid.substring(40));
    }

    @Test
    void a_store_that_does_not_accept_a_persistent_registration_gets_the_same_answer() throws IOException {
        compareWithEachFault(post(ALL, PERSISTENT, JSON), 204);
    }

    @Test
    void a_persistent_registration_names_its_sender_in_the_history() throws IOException {
        bothWays(1, 1, post(ALL, PERSISTENT, JSON));
        for (LocalNode node : nodes) {
            assertThat(node.registry.history().of(new InstanceKey("ORDERS", "o-persistent")))
                    .extracting(InstanceEvent::by)
                    .containsExactly("127.0.0.1");
        }
    }

    @Test
    void a_persistent_registration_whose_body_arrives_in_parts_is_plain_too() throws IOException {
        String entry = post(ALL, PERSISTENT, JSON);
        int body = entry.length() - PERSISTENT.length();
        for (int cut : new int[] {body, body + 1, entry.length() - 1}) {
            assertThat(bothWays(1, 1, entry.substring(0, cut), entry.substring(cut)))
                    .startsWith("HTTP/1.1 204 ");
        }
        nodes.forEach(node -> node.store.simulate(MemoryStore.Fault.NO_QUORUM));
        assertThat(bothWays(1, 1, entry.substring(0, body), PERSISTENT)).startsWith("HTTP/1.1 503 ");
    }

    @Test
    void a_full_registry_accepts_only_known_instances_with_and_without_the_fast_lane() throws IOException {
        for (LocalNode node : nodes) {
            // The persistent entry db-1 counts too.
            for (int i = node.replica.size() + 1; i < 1_000; i++) {
                node.register("MANY", "m-" + i);
            }
        }
        assertThat(bothWays(1, 1, PLAIN)).startsWith("HTTP/1.1 503 ").contains("Registry full");
        assertThat(bothWays(1, 1, post(ALL, CHANGED, JSON))).startsWith("HTTP/1.1 204 ");
    }

    private static String madeUp(SplittableRandom random) {
        String id = mostly(random, "o-1", "o-2", "cancelled", "out", "db-1");
        Instance instance = LocalNode.instance(mostly(random, "ORDERS", "DB"), id)
                .withStatus(InstanceStatus.valueOf(mostly(random, "UP", "DOWN", "STARTING", "OUT_OF_SERVICE")))
                .withLastDirtyTimestamp(LocalNode.START.toEpochMilli() + random.nextInt(5) - 2)
                .withMetadata(Map.of(mostly(random, "a", "rollcall.ephemeral"), mostly(random, "true", "false", "x")));
        String target = mostly(random, "/eureka", "/v2", "/eureka/v2", "")
                + mostly(random, "/apps/", "/apps", "/vips/")
                + mostly(random, "ORDERS", "orders", "DB", "%44B", "")
                + mostly(random, "", "?", "?ephemeral=false", "/");
        return post(
                target,
                mostly(random, body(instance), "{}", body(instance) + "]", ""),
                mostly(random, JSON, "Content-Type: text/json", "Accept: application/json"),
                mostly(
                        random,
                        "Accept: application/json",
                        "Content-Encoding: gzip",
                        "X-Replication: true",
                        "Accept: x"));
    }

    @Tag("system")
    @Test
    void random_requests_get_the_same_answers_with_and_without_the_fast_lane() throws IOException {
        compareRandomRequests(600, PlainRegistrationsTest::madeUp);
    }
}
