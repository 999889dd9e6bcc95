package io.rollcall.server.protocol.v1;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.Ports;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the edit of a persistent entry, and that no API accepts a host with a port. */
@Tag("system")
class EntryEditTest {
    private static final String HEADER = "rollcall.check.header.Authorization";
    private static final String PATH = "/api/v1/instances/DB/db-1";

    @AutoClose
    private final LocalNode node = new LocalNode();

    private final InstanceKey key = node.persist(Instance.of(
                    "DB", "db-1", "db.example", "127.0.0.4", new Port(80, true))
            .withMetadata(Map.of("rollcall.check", "http", HEADER, "Bearer secret", "owner", "anna", "zone", "a")));

    private Instance stored() {
        return Objects.requireNonNull(node.registry.entry(key)).instance();
    }

    private HttpAnswer patch(String path, String json, String... more) {
        String[] headers = Stream.concat(Stream.of("Content-Type", "application/json"), Stream.of(more))
                .toArray(String[]::new);
        return node.send("PATCH", path, json.replace('\'', '"'), headers);
    }

    @Test
    void an_edit_keeps_the_password_the_override_and_the_values_of_an_operator() {
        CommandRun.at(node, "set", "db", "db-1", "--weight", "3", "--metadata", "owner=ben")
                .expect(0);
        node.override(key, InstanceStatus.OUT_OF_SERVICE);
        assertThat(node.get("/page/entry?app=db&id=db-1").text())
                .contains("\"owner\":\"anna\"", "\"" + HEADER + "\":\"\"")
                .doesNotContain("secret");

        patch(PATH, "{'metadata':{'rollcall.check.path':'/health','zone':null,'owner':'eve'}}")
                .expect(200);

        assertThat(stored().metadata())
                .containsAllEntriesOf(Map.of(
                        HEADER,
                        "Bearer secret",
                        "rollcall.check.path",
                        "/health",
                        "rollcall.weight",
                        "3",
                        "owner",
                        "ben"))
                .doesNotContainKey("zone");
        assertThat(node.json(PATH).path("overriddenStatus").asText()).isEqualTo("OUT_OF_SERVICE");
        CommandRun.at(node, "set", "db", "db-1", "--unset", "owner").expect(0);
        assertThat(stored().metadata()).containsEntry("owner", "eve");
    }

    @Test
    void a_new_target_is_accepted_together_with_the_password() {
        patch(PATH, "{'ipAddr':'127.0.0.5','port':81,'metadata':{'" + HEADER + "':'Bearer new'}}")
                .expect(200);

        assertThat(stored().ipAddr() + ":" + stored().port().number()).isEqualTo("127.0.0.5:81");
        assertThat(stored().metadata()).containsEntry(HEADER, "Bearer new");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'ipAddr':'127.0.0.5'}                               | 400 | only to its present target
            {'hostName':'other.example'}                         | 400 | only to its present target
            {'port':81}                                          | 400 | only to its present target
            {'metadata':{'rollcall.check.port':'81'}}            | 400 | only to its present target
            {'metadata':{'rollcall.check':null}}                 | 400 | only to its present target
            {'metadata':{'rollcall.check.interval':'soon'}}      | 400 | rollcall.check.interval
            {'metadata':{'rollcall.registered-by':'operator'}}   | 400 | cannot be set
            {'hostName':'db.example:80'}                         | 400 | hostName must not include a port
            {'hostName':' '}                                     | 400 | Missing hostname
            {'port':70000}                                       | 400 | out of range
            {'status':'DOWN'}                                    | 400 | some of hostName
            {}                                                   | 400 | some of hostName
            [1]                                                  | 400 | some of hostName
            """)
    void a_rejected_edit_changes_nothing(String json, int status, String why) {
        Instance before = stored();

        patch(PATH, json).expectProblem(status, why);

        assertThat(stored()).isEqualTo(before);
    }

    @Test
    void an_edit_cannot_add_a_check_whose_target_is_not_permitted() {
        try (LocalNode checking = new LocalNode("health.enabled=true", "health.allow=registrar")) {
            checking.persist(Instance.of("DB", "db-1", "127.0.0.1", "127.0.0.1", new Port(Ports.refusing(), true)));

            checking.send(
                            "PATCH",
                            PATH,
                            "{\"metadata\":{\"rollcall.check\":\"tcp\"}}",
                            "Content-Type",
                            "application/json")
                    .expectProblem(403, "health.allow");
        }
    }

    @Test
    void an_edit_needs_a_persistent_entry_with_the_expected_version() {
        node.register("DB", "leased");

        patch(PATH, "{'metadata':{'a':'b'}}", "If-Match", "\"999\"").expect(412);
        patch("/api/v1/instances/DB/leased", "{'port':1}").expect(409);
        patch("/api/v1/instances/DB/none", "{'port':1}").expect(404);
    }

    @Test
    void an_unset_never_deletes_registered_metadata_and_reports_only_real_changes() {
        CommandRun.at(node, "set", "db", "db-1", "--metadata", "owner=ben").expect(0);

        assertThat(CommandRun.at(node, "set", "db", "db-1", "--unset", "owner").out())
                .contains("DB db-1: no set owner");
        assertThat(CommandRun.at(node, "set", "db", "db-1", "--unset", "owner").out())
                .contains("DB db-1: unchanged");

        assertThat(stored().metadata()).containsEntry("owner", "anna");
    }

    private static String registration(String hostName, String ipAddr) {
        return """
               {"instance":{"instanceId":"w-1","app":"WEB","hostName":"%s","ipAddr":"%s","port":{"$":80},
                "dataCenterInfo":{"@class":"com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo","name":"MyOwn"}}}""".formatted(hostName, ipAddr);
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.4:80, 127.0.0.4:80, 400, 400",
        "[::1]:80,     [::1]:80,     400, 400",
        "web:80,       10.0.0.1,     400, 204",
        "web,          10.0.0.1:80,  400, 204",
        "::1,          fe80::1:80,   204, 204"
    })
    void a_host_with_a_port_is_rejected_unless_a_eureka_caller_can_use_the_other_field(
            String hostName, String ipAddr, int ofNative, int ofEureka) {
        node.putJson("/api/v1/instances/WEB/w-1", registration(hostName, ipAddr))
                .expect(ofNative);
        node.post("/eureka/apps/WEB", registration(hostName, ipAddr)).expect(ofEureka);
    }

    @Test
    void a_stored_host_with_a_port_opens_and_may_be_registered_again() {
        node.restore(Instance.of("WEB", "w-1", "web:80", "web:80", new Port(80, true)));

        node.post("/eureka/apps/WEB?ephemeral=false", registration("web:80", "web:80"))
                .expect(204);
        patch("/api/v1/instances/WEB/w-1", "{'hostName':'web','ipAddr':'web'}").expect(200);
    }

    @Test
    void the_command_rejects_a_host_with_a_port() {
        CommandRun.at(node, "register", "web", "--host", "127.0.0.4:80", "--port", "80", "--persistent")
                .expectFailure(2, "--host must not include a port");
    }
}
