package io.rollcall.server.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the details of Eureka's protocol that break real clients or peers if a server gets them wrong. Each such trap
 * has a number. This class covers those that one node can show.
 *
 * <p>Other tests cover the rest:
 * <ul>
 * <li>11, eviction (its limit, and that both nodes must miss the heartbeats): the tests of leases and
 * self-preservation, which control the clock
 * <li>13, the three minutes of a delta: the tests of recent changes, which control the clock
 * <li>14, the answer 503 within 200 ms under overload: the tests of request limits
 * <li>15, peers on one host; 17, no forwarding of replicated changes; 24, no Cancel after the Register that supersedes
 * it: the tests of Eureka peers
 * <li>23, no answers before the initial sync or its timeout: the tests of the startup sync
 * </ul>
 */
class TrapsTest {

    private static final long DIRTY = 1_700_000_000_000L;
    private static final String JSON = "application/json";
    private static final String XML = "application/xml";

    /** All fields that the Spring client knows. It rejects the whole registry if it finds another one. */
    private static final Set<String> INSTANCE_FIELDS = Set.of(
            ("instanceId hostName app ipAddr sid status overriddenStatus port securePort countryId dataCenterInfo leaseInfo"
                            + " metadata appGroupName homePageUrl statusPageUrl healthCheckUrl secureHealthCheckUrl"
                            + " vipAddress secureVipAddress isCoordinatingDiscoveryServer lastUpdatedTimestamp"
                            + " lastDirtyTimestamp actionType asgName")
                    .split(" ", -1));

    @AutoClose
    private RawHttp http;

    @BeforeEach
    void empty_the_server() {
        http = new RawHttp(ServerUnderTest.standard());
        new Registrations(http).clear();
    }

    @Test
    void trap_01_answers_have_no_field_that_a_client_does_not_know() {
        register("i1", "UP", DIRTY);
        Tree.Branch document = read("apps", JSON);
        assertThat(document.fields().keySet()).containsExactly("applications");
        Tree.Branch application =
                document.branch("applications").items("application").get(0);
        assertThat(application.fields().keySet()).containsExactly("instance", "name");
        Tree.Branch instance = application.instances().get(0);
        assertThat(INSTANCE_FIELDS).containsAll(instance.fields().keySet());
        assertThat(instance.branch("dataCenterInfo").fields().keySet()).containsExactly("@class", "name");
        assertThat(instance.branch("leaseInfo").fields().keySet())
                .containsExactlyInAnyOrder(
                        "renewalIntervalInSecs",
                        "durationInSecs",
                        "registrationTimestamp",
                        "lastRenewalTimestamp",
                        "evictionTimestamp",
                        "serviceUpTimestamp");
    }

    @Test
    void trap_01_unknown_batch_fields_are_answered_400_and_reject_the_whole_batch() {
        String item = item(
                "i1", "Register", ",\"instanceInfo\":" + body("i1", "UP", DIRTY).instance());
        String broken = item.replace("\"action\"", "\"extra\":1,\"action\"");
        expect(400, Request.batch(item, broken));
        expect(404, Request.get("apps/ORDERS/i1", JSON));
        expect(400, Request.batch(item.replace("Register", "Rejoice")));
    }

    @Test
    void trap_02_json_and_xml_spell_the_override_differently_and_both_spellings_are_read() {
        for (String letter : List.of("s", "S")) {
            InstanceBody body = body("i" + letter, "UP", DIRTY).without("overriddenStatus");
            Request overridden = post(body.with("overridden" + letter + "tatus", "OUT_OF_SERVICE"));
            expect(204, overridden);
            assertThat(instance("i" + letter).text("overriddenStatus")).isEqualTo("OUT_OF_SERVICE");
        }
        String xml = http.send(Request.get("apps", XML)).text();
        assertThat(xml)
                .contains("<overriddenstatus>OUT_OF_SERVICE</overriddenstatus>")
                .doesNotContain("overriddenStatus");
    }

    @Test
    void trap_03_success_has_the_exact_code_that_clients_expect_and_no_body() {
        assertThat(answer(post(body("i1", "UP", DIRTY)))).isEqualTo("204 []");
        assertThat(answer(heartbeat("i1", DIRTY))).isEqualTo("200 []");
        assertThat(answer(Request.of("PUT", "apps/ORDERS/i1/status?value=DOWN")))
                .isEqualTo("200 []");
        assertThat(answer(Request.of("DELETE", "apps/ORDERS/i1/status?value=UP")))
                .isEqualTo("200 []");
        assertThat(answer(Request.of("DELETE", "apps/ORDERS/i1"))).isEqualTo("200 []");
    }

    @Test
    void trap_03_a_heartbeat_of_an_unknown_instance_is_404_without_a_body() {
        assumeThat(ServerUnderTest.deviates())
                .as("Spring sends its error object")
                .isTrue();
        assertThat(answer(heartbeat("nobody", DIRTY))).isEqualTo("404 []");
    }

    @Test
    void trap_04_only_replicated_requests_are_answered_409_and_only_the_exact_value_true_marks_them() {
        register("i1", "UP", DIRTY);
        Request older = heartbeat("i1", DIRTY - 1);
        expect(200, older);
        expect(200, older.with("x-netflix-discovery-replication: TRUE"));
        HttpAnswer conflict = http.send(older.with("Accept: " + JSON).replicated());
        conflict.expect(409);
        assertThat(Tree.of(conflict).branch("instance").text("lastDirtyTimestamp"))
                .isEqualTo(String.valueOf(DIRTY));
        assertThat(statuses(Request.batch(item("i1", "Heartbeat", ",\"lastDirtyTimestamp\":" + (DIRTY - 1)))))
                .containsExactly("409");
    }

    @Test
    void trap_05_a_heartbeat_with_a_newer_timestamp_is_answered_404_and_a_registration_with_an_equal_one_wins() {
        register("i1", "UP", DIRTY);
        expect(404, heartbeat("i1", DIRTY + 1));
        InstanceBody moved = body("i1", "UP", DIRTY).with("hostName", "moved-host");
        expect(204, post(moved));
        assertThat(instance("i1").text("hostName")).isEqualTo("moved-host");
        register("i1", "UP", DIRTY - 1);
        assertThat(instance("i1").text("hostName")).isEqualTo("moved-host");
    }

    @Test
    void trap_06_an_override_removed_without_a_value_makes_the_client_register_again() {
        register("i1", "UP", DIRTY);
        expect(200, Request.of("PUT", "apps/ORDERS/i1/status?value=OUT_OF_SERVICE"));
        expect(200, Request.of("DELETE", "apps/ORDERS/i1/status"));
        assertThat(instance("i1").text("status")).isEqualTo("UNKNOWN");
        expect(404, heartbeat("i1", DIRTY));
        register("i1", "UP", DIRTY + 1);
        assertThat(instance("i1").text("status")).isEqualTo("UP");
        expect(200, heartbeat("i1", DIRTY + 1));
    }

    @Test
    void trap_07_a_client_cannot_move_between_up_and_out_of_service_by_registering_but_a_peer_can() {
        register("i1", "UP", DIRTY);
        register("i1", "OUT_OF_SERVICE", DIRTY + 1);
        assertThat(instance("i1").text("status")).isEqualTo("UP");
        register("i1", "DOWN", DIRTY + 2);
        assertThat(instance("i1").text("status")).isEqualTo("DOWN");
        register("i1", "UP", DIRTY + 3);
        Request peers = post(body("i1", "OUT_OF_SERVICE", DIRTY + 4));
        expect(204, peers.replicated());
        assertThat(instance("i1").text("status")).isEqualTo("OUT_OF_SERVICE");
    }

    @Test
    void trap_08_xml_of_a_single_instance_shows_the_true_status() {
        register("i1", "OUT_OF_SERVICE", DIRTY);
        String status = read("apps/ORDERS/i1", XML).branch("instance").text("status");
        assertThat(status).isEqualTo(ServerUnderTest.deviates() ? "OUT_OF_SERVICE" : "DOWN");
    }

    @Test
    void trap_09_the_default_format_is_xml() {
        register("i1", "UP", DIRTY);
        for (String path :
                List.of("apps", "apps/delta", "apps/ORDERS", "apps/ORDERS/i1", "instances/i1", "vips/ORDERS")) {
            assertThat(http.send(Request.of("GET", path)).header("content-type"))
                    .as(path)
                    .isEqualTo(XML);
        }
        assertThat(http.send(Request.get("apps", "*/*")).header("content-type")).isEqualTo(XML);
    }

    @Test
    void trap_10_the_last_renewal_is_not_in_the_future() {
        register("i1", "UP", DIRTY);
        expect(200, heartbeat("i1", DIRTY));
        long renewal = Long.parseLong(instance("i1").branch("leaseInfo").text("lastRenewalTimestamp"));
        boolean future = renewal > ServerUnderTest.millis() + 10_000;
        assertThat(future).isEqualTo(!ServerUnderTest.deviates());
    }

    @Test
    void trap_12_the_hash_codes_of_full_list_and_delta_count_the_current_instances() {
        register("i1", "UP", DIRTY);
        assertThat(hash("apps")).isEqualTo("UP_1_").isEqualTo(hash("apps/delta"));
        register("i2", "DOWN", DIRTY);
        assertThat(hash("apps")).isEqualTo("DOWN_1_UP_1_").isEqualTo(hash("apps/delta"));
        expect(200, Request.of("PUT", "apps/ORDERS/i1/status?value=OUT_OF_SERVICE"));
        assertThat(hash("apps")).isEqualTo("DOWN_1_OUT_OF_SERVICE_1_").isEqualTo(hash("apps/delta"));
        expect(200, Request.of("DELETE", "apps/ORDERS/i2"));
        assertThat(hash("apps")).isEqualTo("OUT_OF_SERVICE_1_").isEqualTo(hash("apps/delta"));
    }

    @Test
    void trap_13_a_delta_contains_each_changed_instance_once_complete_and_with_its_action() {
        register("i1", "UP", DIRTY);
        register("i1", "UP", DIRTY + 1);
        register("i2", "UP", DIRTY);
        expect(200, Request.of("PUT", "apps/ORDERS/i2/status?value=DOWN"));
        register("i3", "UP", DIRTY);
        expect(200, Request.of("DELETE", "apps/ORDERS/i3"));
        List<Tree.Branch> changed = read("apps/delta", JSON).instances().stream()
                .filter(instance -> instance.text("app").equals("ORDERS"))
                .toList();
        assertThat(changed)
                .filteredOn(instance -> instance.text("instanceId").matches("i[123]"))
                .extracting(instance -> instance.text("instanceId") + instance.text("actionType"))
                .containsExactlyInAnyOrder("i1ADDED", "i2MODIFIED", "i3DELETED");
        assertThat(changed)
                .allSatisfy(instance -> assertThat(instance.text("hostName")).endsWith(".example"));
    }

    @Test
    void trap_14_a_batch_is_answered_item_by_item_in_order() {
        register("i1", "UP", DIRTY);
        assertThat(statuses(Request.batch(
                        item("nobody", "Heartbeat", ""),
                        item("i1", "Heartbeat", ""),
                        item("i1", "DeleteStatusOverride", ""),
                        item("i1", "Cancel", ""),
                        item("i1", "Cancel", ""))))
                .containsExactly("404", "200", "500", "200", "404");
        HttpAnswer empty = http.send(Request.batch());
        empty.expect(200);
        assertThat(Tree.of(empty).items("responseList")).isEmpty();
    }

    @Test
    void trap_16_a_rejected_register_item_is_answered_200_and_not_stored() {
        String nameless = body("i1", "UP", DIRTY).without("hostName").instance();
        assertThat(statuses(Request.batch(item("i1", "Register", ",\"instanceInfo\":" + nameless))))
                .containsExactly("200");
        expect(404, Request.get("apps/ORDERS/i1", JSON));
    }

    @Test
    void trap_18_an_override_ends_with_the_instance_and_only_heartbeats_answered_404_transfer_it() {
        register("i1", "UP", DIRTY);
        String override = ",\"overriddenStatus\":\"OUT_OF_SERVICE\",\"lastDirtyTimestamp\":";
        assertThat(statuses(Request.batch(item("i1", "Heartbeat", override + DIRTY))))
                .containsExactly("200");
        assertThat(instance("i1").text("overriddenStatus")).isEqualTo("UNKNOWN");
        assertThat(statuses(Request.batch(item("i1", "Heartbeat", override + (DIRTY + 1)))))
                .containsExactly("404");
        assertThat(instance("i1").text("overriddenStatus")).isEqualTo("OUT_OF_SERVICE");
        expect(200, Request.of("DELETE", "apps/ORDERS/i1"));
        register("i1", "UP", DIRTY + 2);
        assertThat(instance("i1").text("status")).isEqualTo("UP");
    }

    @Test
    void trap_19_an_instance_without_an_id_gets_its_host_name_or_its_amazon_id() {
        InstanceBody anonymous = body("i1", "UP", DIRTY).without("instanceId");
        expect(204, post(anonymous));
        assertThat(instance("i1.example").get("instanceId")).isNull();
        InstanceBody amazon = anonymous.withJson(
                "dataCenterInfo",
                "{\"@class\":\"com.netflix.appinfo.AmazonInfo\",\"name\":\"Amazon\",\"metadata\":{\"instance-id\":\"i-7\"}}");
        expect(204, post(amazon));
        assertThat(instance("i-7").branch("dataCenterInfo").text("name")).isEqualTo("Amazon");
    }

    @Test
    void trap_20_a_registration_without_timestamp_gets_the_time_of_the_server() {
        InstanceBody timeless = body("i1", "UP", DIRTY).without("lastDirtyTimestamp");
        long before = ServerUnderTest.millis();
        expect(204, post(timeless));
        assertThat(Long.parseLong(instance("i1").text("lastDirtyTimestamp")))
                .isBetween(before - 2_000, ServerUnderTest.millis() + 2_000);
    }

    @Test
    void trap_20_a_timestamp_from_the_future_is_kept_but_does_not_block_later_registrations() {
        long future = ServerUnderTest.millis() + 3_600_000;
        register("i1", "UP", future);
        assertThat(instance("i1").text("lastDirtyTimestamp")).isEqualTo(String.valueOf(future));
        expect(200, heartbeat("i1", future));
        // The client's clock was corrected. One second ahead makes the timestamp newer than any earlier one.
        InstanceBody corrected = body("i1", "UP", ServerUnderTest.millis() + 1_000);
        expect(204, post(corrected.with("hostName", "moved-host")));
        assertThat(instance("i1").text("hostName")).isEqualTo(ServerUnderTest.deviates() ? "moved-host" : "i1.example");
    }

    @Test
    void trap_21_the_version_changes_with_every_delta_and_is_never_minus_one_in_a_full_list() {
        register("i1", "UP", DIRTY);
        String version = applications("apps/delta").text("versions__delta");
        register("i1", "UP", DIRTY + 1);
        assertThat(applications("apps/delta").text("versions__delta")).isNotEqualTo(version);
        assertThat(applications("apps").text("versions__delta")).isEqualTo("1");
    }

    @Test
    void trap_22_an_empty_registry_is_an_empty_array_with_an_empty_hash() {
        assertThat(http.send(Request.get("apps", JSON)).text().replaceAll("\\s", ""))
                .isEqualTo("{\"applications\":{\"versions__delta\":\"1\",\"apps__hashcode\":\"\",\"application\":[]}}");
        register("i1", "UP", DIRTY);
        assertThat(applications("apps").items("application")).hasSize(1);
    }

    private void register(String id, String status, long dirty) {
        expect(204, post(body(id, status, dirty)));
    }

    private static Request post(InstanceBody body) {
        return Request.json("POST", "apps/ORDERS", body.json());
    }

    private static InstanceBody body(String id, String status, long dirty) {
        return InstanceBody.up("ORDERS", id).with("status", status).with("lastDirtyTimestamp", dirty);
    }

    private static Request heartbeat(String id, long dirty) {
        return Request.of("PUT", "apps/ORDERS/" + id + "?status=UP&lastDirtyTimestamp=" + dirty);
    }

    private static String item(String id, String action, String more) {
        return "{\"appName\":\"ORDERS\",\"id\":\"" + id + "\"" + more + ",\"action\":\"" + action + "\"}";
    }

    private void expect(int status, Request request) {
        http.send(request).expect(status);
    }

    private String answer(Request request) {
        HttpAnswer reply = http.send(request);
        return reply.status() + " [" + reply.text() + "]";
    }

    private List<String> statuses(Request batch) {
        return Tree.of(http.send(batch)).items("responseList").stream()
                .map(item -> item.text("statusCode"))
                .toList();
    }

    private Tree.Branch instance(String id) {
        return read("apps/ORDERS/" + id, JSON).branch("instance");
    }

    private Tree.Branch applications(String path) {
        return read(path, JSON).branch("applications");
    }

    private String hash(String path) {
        return applications(path).text("apps__hashcode");
    }

    private Tree.Branch read(String path, String format) {
        HttpAnswer reply = http.send(Request.get(path, format));
        assertThat(reply.status()).as(path).isEqualTo(200);
        return Tree.of(reply);
    }
}
