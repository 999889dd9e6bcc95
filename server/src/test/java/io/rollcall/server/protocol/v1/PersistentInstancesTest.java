package io.rollcall.server.protocol.v1;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.raft.entry.Command;
import io.rollcall.raft.entry.Expected;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.Version;
import io.rollcall.replication.replica.request.ClientChange;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.registry.persistent.MemoryStore.Fault;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which instances are persistent, and what Eureka clients and health checks do with them. */
class PersistentInstancesTest extends PersistentInstanceRequests {
    // Ports

    private static String withPorts(String ports) {
        return "{\"instance\":{" + ports.replace('`', '"') + "\"hostName\":\"db\",\"ipAddr\":\"10.0.0.7\"}}";
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "`port`:5432,|5432|",
                "`port`:`5432`,`securePort`:5433,|5432|5433",
                "`port`:{`$`:5432},`securePort`:{`$`:5433},|5432|",
                "`securePort`:5433,||5433",
                "`port`:{`@enabled`:false},||",
                "`port`:null,||"
            })
    void the_native_api_enables_only_the_ports_that_it_is_given(
            String ports, @Nullable Integer plain, @Nullable Integer secure) {
        node.putJson(NATIVE + "?ephemeral=false", withPorts(ports)).expect(200);

        Instance stored = node.stored(DB).encoded().instance();
        assertThat(Stream.of(stored.port(), stored.securePort()).map(port -> port.enabled() ? port.number() : null))
                .containsExactly(plain, secure);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "`port`:{`@enabled`:true},|port is enabled and has no number",
                "`port`:{`number`:5432},|port is enabled and has no number",
                "`port`:{`$`:null},|port is enabled and has no number",
                "`securePort`:{`@enabled`:true},|securePort is enabled and has no number",
                "`port`:70000,|port 70000 is out of range",
                "`port`:true,|is not a whole number",
                "`port`:[5432],|port is not an object"
            })
    void the_native_api_refuses_an_enabled_port_without_a_usable_number(String ports, String message) {
        assertThat(node.putJson(NATIVE + "?ephemeral=false", withPorts(ports))
                        .expect(400)
                        .text())
                .contains(message);
        assertThat(isPersistent("DB", "db-1")).isFalse();
    }

    // Selection of the mode

    @Test
    void a_query_parameter_makes_an_instance_persistent_and_all_answers_mark_it_at_once() {
        register(db(), "?ephemeral=false").expect(204);

        assertThat(isPersistent("DB", "db-1")).isTrue();
        for (String path : List.of("/eureka/apps", "/eureka/apps/DB", "/eureka/apps/delta", EUREKA)) {
            String answer = node.getJson(path).text();
            assertThat(answer).as(path).contains("\"rollcall.ephemeral\":\"false\"", "\"db-1\"");
        }
        assertThat(node.get("/eureka/apps").text()).contains("<rollcall.ephemeral>false</rollcall.ephemeral>");
    }

    @Test
    void a_write_succeeds_whatever_media_type_the_client_accepts() {
        byte[] body = EurekaJson.registration(db());
        String[] headers = {"Content-Type", "application/json", "Accept", "application/json"};
        String instance = "/eureka/apps/DB/db-1";

        for (String mode : List.of("true", "false")) {
            node.send("POST", "/eureka/apps/DB?ephemeral=" + mode, body, headers)
                    .expect(204);
            node.put(instance + "/status?value=DOWN", "Accept", "application/json")
                    .expect(200);
            node.delete(instance, "Accept", "application/json").expect(200);
        }
        node.delete(EUREKA + "/none", "Accept", "application/json").expect(404);
    }

    @ParameterizedTest
    @CsvSource({
        // application, query, metadata of the registration, metadata that readers see
        "DB, ?ephemeral=false, '', false",
        "DB, '', false, false",
        "LEGACY-CRM, '', '', false",
        "PAPER, '', '', false",
        "PAPERS, '', '', ''",
        "LEGACY-CRM, '', true, true",
        "DB, ?ephemeral=true, false, ''",
    })
    void the_query_overrides_the_metadata_and_the_metadata_override_the_configuration(
            String app, String query, String sent, String shown) {
        Map<String, String> metadata = sent.isEmpty() ? Map.of() : Map.of("rollcall.ephemeral", sent);
        register(LocalNode.instance(app, "i-1").withMetadata(metadata), query).expect(204);

        assertThat(isPersistent(app, "i-1")).isEqualTo(shown.equals("false"));
        assertThat(node.json("/eureka/apps/" + app + "/i-1")
                        .at("/instance/metadata/rollcall.ephemeral")
                        .asText())
                .isEqualTo(shown);
    }

    @Test
    void unknown_modes_are_refused() {
        register(db(), "?ephemeral=no").expectProblem(400, "ephemeral must be true or false");
        Instance marked = db().withMetadata(Map.of("rollcall.ephemeral", "False"));
        register(marked, "").expectProblem(400, "rollcall.ephemeral", "'False'");
        put(NATIVE + "?ephemeral=", db()).expectProblem(400, "ephemeral must be true or false");
        assertThat(node.registry.size()).isZero();
    }

    @Test
    void the_registering_address_is_that_of_the_connection_and_not_that_of_the_metadata() {
        register(db().withMetadata(Map.of("rollcall.registered-from", "10.9.9.9")), "?ephemeral=false");

        assertThat(node.stored(DB).encoded().instance().metadata())
                .containsEntry("rollcall.registered-from", "127.0.0.1");
    }

    // An ID has one mode at a time

    @Test
    void an_ephemeral_registration_of_a_persistent_id_is_refused() {
        register(db(), "?ephemeral=false");

        register(db(), "").expectProblem(400, "persistent", "ephemeral=false");
        put(NATIVE + "?ephemeral=true", db()).expectProblem(409, "persistent");
        assertThat(isPersistent("DB", "db-1")).isTrue();
    }

    @Test
    void a_persistent_registration_of_a_live_ephemeral_id_is_refused() {
        register(db(), "");

        register(db(), "?ephemeral=false").expectProblem(400, "ephemeral instance has this id");
        put(NATIVE + "?ephemeral=false", db()).expectProblem(409, "ephemeral instance has this id");
        assertThat(isPersistent("DB", "db-1")).isFalse();
    }

    @Test
    void a_persistent_cancel_of_an_ephemeral_instance_names_the_right_mode() {
        register(db(), "");

        node.send("DELETE", NATIVE + "?ephemeral=false", "").expectProblem(409, "is ephemeral; say ephemeral=true");
        assertThat(node.find("DB", "db-1")).isNotNull();
    }

    @Test
    void an_explicit_request_changes_the_mode_in_both_directions_and_keeps_the_registration() {
        register(db().withMetadata(Map.of("zone", "a")), "");

        node.send("POST", NATIVE + "/mode?ephemeral=false", "").expect(200);
        assertThat(isPersistent("DB", "db-1")).isTrue();
        assertThat(node.stored(DB).encoded().instance().metadata())
                .as("whoever changes the mode is the registrar")
                .containsEntry("rollcall.registered-from", "127.0.0.1");
        Eventually.until(() -> node.replica.get(DB) == null);
        assertThat(node.send("POST", NATIVE + "/mode?ephemeral=false", "").status())
                .as("the instance already has this mode")
                .isEqualTo(204);

        node.send("POST", NATIVE + "/mode?ephemeral=true", "").expect(200);
        assertThat(isPersistent("DB", "db-1")).isFalse();
        Instance left = node.stored(DB).encoded().instance();
        assertThat(left.metadata()).containsExactly(Map.entry("zone", "a"));
        assertThat(left.withLastDirtyTimestamp(0))
                .isEqualTo(db().withMetadata(Map.of("zone", "a")).withLastDirtyTimestamp(0));
        node.send("POST", "/api/v1/instances/DB/none/mode?ephemeral=true", "").expectProblem(404, "no such instance");
        node.send("POST", NATIVE + "/mode", "").expectProblem(400, "ephemeral=true or ephemeral=false");
    }

    @Test
    void a_new_persistent_entry_replaces_an_ephemeral_instance_without_a_gap() {
        List<ClientChange> words = new CopyOnWriteArrayList<>();
        register(db(), "");
        node.replica.onClientChange(words::add);

        var committed = node.entries
                .proposals()
                .propose(
                        Command.register(db().withMetadata(Map.of("rollcall.ephemeral", "false")), Expected.ANYTHING),
                        "");

        assertThat(committed).isCompleted();
        assertThat(isPersistent("DB", "db-1")).isTrue();
        node.get(EUREKA).expect(200);
        Eventually.until(() -> node.replica.get(DB) == null);
        assertThat(node.getJson("/eureka/apps/DB").text()).contains("db-1");
        assertThat(words).as("changes for Eureka servers").isEmpty();
    }

    @Test
    void without_a_quorum_a_node_removes_no_ephemeral_instance_in_favour_of_an_entry() {
        register(db(), "?ephemeral=false");
        node.store.simulate(Fault.NO_QUORUM);
        NodeId peer = new NodeId("b", 1);
        EncodedInstance stated = EncodedInstance.of(db());
        Version version = new Version(1, 1, false, 0, false, stated.contentHash(), peer);
        InstanceRecord ephemeral = new InstanceRecord(DB, version, stated, null, new Dot(peer, 1));
        node.replica.peering().runLocked(parts -> parts.streams.merge(List.of(ephemeral)));

        node.pass(Duration.ofSeconds(5));
        assertThat(node.replica.has(DB)).isTrue();
        assertThat(node.get(NATIVE).text()).contains("\"mode\":\"persistent\"");

        node.store.simulate(Fault.NONE);
        node.time.passUntil(() -> !node.replica.has(DB));
        assertThat(isPersistent("DB", "db-1")).isTrue();
    }

    @Test
    void a_committed_change_to_ephemeral_takes_effect_even_if_its_answer_was_lost() {
        register(db(), "?ephemeral=false");
        node.store.simulate(Fault.UNANSWERED);

        node.send("POST", NATIVE + "/mode?ephemeral=true", "").expectProblem(503, "simulated loss of the answer");

        Eventually.until(() -> node.replica.get(DB) != null);
        assertThat(isPersistent("DB", "db-1")).isFalse();
        assertThat(node.send("POST", NATIVE + "/mode?ephemeral=true", "").status())
                .as("the instance already has this mode")
                .isEqualTo(204);
    }

    @Test
    void a_failed_change_to_ephemeral_is_forgotten_when_the_entry_is_cancelled() {
        register(db(), "?ephemeral=false");
        node.store.simulate(Fault.NO_QUORUM);
        node.send("POST", NATIVE + "/mode?ephemeral=true", "").expectProblem(503, "simulated loss of the quorum");
        node.store.simulate(Fault.NONE);

        node.delete(NATIVE).expect(200);
        register(LocalNode.instance("DB", "db-2"), "?ephemeral=false").expect(204);
        node.pass(Duration.ofSeconds(5));
        assertThat(node.registry.registered(DB)).isNull();
    }

    // Requests of Eureka clients

    @Test
    void a_renewal_of_a_persistent_entry_is_answered_200_and_changes_nothing() {
        register(db(), "?ephemeral=false");
        long seq = node.store.copy().seq();
        node.pass(Duration.ofMinutes(10));

        for (String dirty : List.of("", "?lastDirtyTimestamp=1", "?lastDirtyTimestamp=9999999999999")) {
            node.put(EUREKA + dirty).expect(200);
        }
        assertThat(node.store.copy().seq()).isEqualTo(seq);
        assertThat(node.get(EUREKA).status())
                .as("a persistent entry has no lease")
                .isEqualTo(200);
    }

    @Test
    void status_metadata_and_cancel_are_committed() {
        register(db(), "?ephemeral=false");

        node.put(EUREKA + "/status?value=OUT_OF_SERVICE").expect(200);
        assertThat(status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
        assertThat(Objects.requireNonNull(node.store.get(DB)).override()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
        node.delete(EUREKA + "/status").expect(200);
        assertThat(status()).isEqualTo(InstanceStatus.UP);

        node.put(EUREKA + "/metadata?zone=b").expect(200);
        assertThat(node.getJson(EUREKA).text()).contains("\"zone\":\"b\"");
        node.put(EUREKA + "/metadata?rollcall.ephemeral=true").expectProblem(400, "mode");
        for (String check : List.of("rollcall.check=http", "rollcall.check.port=6379", "rollcall.check.header.X=y")) {
            node.put(EUREKA + "/metadata?zone=c&" + check).expectProblem(400, "rollcall.check", "register");
        }
        assertThat(node.getJson(EUREKA).text()).contains("\"zone\":\"b\"");

        node.delete(EUREKA).expect(200);
        node.get(EUREKA).expect(404);
        assertThat(node.getJson("/eureka/apps/delta").text()).contains("\"actionType\":\"DELETED\"");
        node.delete(EUREKA).expect(404);
    }

    @Test
    void a_metadata_update_cannot_change_the_mode_of_an_ephemeral_instance() {
        register(db(), "");

        node.put(EUREKA + "/metadata?rollcall.ephemeral=false").expectProblem(400, "mode");
    }

    @Test
    void a_eureka_server_gets_200_for_changes_of_a_persistent_entry_which_stays_unchanged() {
        register(db(), "?ephemeral=false");
        long seq = node.store.copy().seq();
        String items = "{\"replicationList\":[" + item("Heartbeat", ",\"lastDirtyTimestamp\":1,\"status\":\"UP\"")
                + ","
                + item(
                        "Register",
                        ",\"lastDirtyTimestamp\":1,\"instanceInfo\":"
                                + InstanceBody.of(db()).instance()) + ","
                + item("StatusUpdate", ",\"lastDirtyTimestamp\":1,\"status\":\"DOWN\"") + ","
                + item("DeleteStatusOverride", ",\"lastDirtyTimestamp\":1,\"status\":\"UP\"") + ","
                + item("Cancel", "") + "]}";

        HttpAnswer answer = node.post("/eureka/peerreplication/batch/", items);

        assertThat(answer.text()).containsPattern("(\"statusCode\":200.*){5}");
        assertThat(node.store.copy().seq()).isEqualTo(seq);
        assertThat(node.replica.get(DB)).isNull();
        assertThat(status()).isEqualTo(InstanceStatus.UP);
    }

    private static String item(String action, String more) {
        return "{\"action\":\"" + action + "\",\"appName\":\"DB\",\"id\":\"db-1\"" + more + "}";
    }

    // Health

    @Test
    void a_failed_health_check_sets_the_status_unless_the_entry_or_an_operator_does() {
        register(db(), "?ephemeral=false");
        long seq = node.store.copy().seq();

        node.healthStatus(DB, InstanceStatus.DOWN);
        assertThat(status()).isEqualTo(InstanceStatus.DOWN);
        assertThat(node.getJson("/eureka/apps/delta").text())
                .contains("\"status\":\"DOWN\",\"overriddenStatus\":\"UNKNOWN\"");
        assertThat(node.store.copy().seq())
                .as("a health result is not written to the log")
                .isEqualTo(seq);

        node.put(EUREKA + "/status?value=UP");
        assertThat(status()).as("the override has priority").isEqualTo(InstanceStatus.UP);
        node.delete(EUREKA + "/status");
        assertThat(status()).isEqualTo(InstanceStatus.DOWN);
        node.healthStatus(DB, InstanceStatus.UP);
        assertThat(status()).isEqualTo(InstanceStatus.UP);
        register(db().withStatus(InstanceStatus.STARTING), "?ephemeral=false");
        assertThat(status()).isEqualTo(InstanceStatus.STARTING);
    }

    @Test
    void the_result_of_a_health_check_is_removed_with_the_entry() {
        register(db(), "?ephemeral=false");
        node.healthStatus(DB, InstanceStatus.DOWN);

        node.delete(EUREKA);

        Eventually.until(() -> node.replica.entryKeys().noted(DB) == null);
        register(db(), "");
        assertThat(status()).isEqualTo(InstanceStatus.UP);
    }
}
