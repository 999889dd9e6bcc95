package io.rollcall.server.protocol.v1;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.raft.entry.Command;
import io.rollcall.raft.entry.Expected;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.server.registry.Mode;
import io.rollcall.server.registry.Outcome;
import io.rollcall.server.registry.Precondition;
import io.rollcall.server.registry.persistent.MemoryStore.Fault;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests conditional changes of persistent instances, and changes at a node without a quorum or behind the log. */
@Tag("system")
class PersistentChangesTest extends PersistentInstanceRequests {
    @ParameterizedTest
    @EnumSource(Mode.class)
    void a_drain_during_a_change_of_mode_holds_afterwards(Mode next) {
        put(NATIVE + "?ephemeral=" + (next == Mode.PERSISTENT), db());
        CompletableFuture<Void> commit = node.store.holdAnswers();
        Outcome change = node.registry.apply(new Change.SetMode(DB, next), Caller.NODE);

        Outcome drain = node.registry.apply(
                new Change.SetOverride(DB, InstanceStatus.OUT_OF_SERVICE, null, Precondition.NONE), Caller.NODE);
        commit.complete(null);
        node.pass(Duration.ofSeconds(1));

        assertThat(change.settled()).isCompletedWithValueMatching(Outcome::isSuccess);
        assertThat(drain.settled()).isCompletedWithValueMatching(Outcome::isSuccess);
        assertThat(node.get(NATIVE).json().path("mode").asText()).isEqualToIgnoringCase(next.name());
        assertThat(status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
    }

    // Versions

    @Test
    void versions_are_etags_and_only_the_expected_version_is_replaced() {
        HttpAnswer made = put(NATIVE + "?ephemeral=false", db(), "If-None-Match", "*");
        assertThat(made.status()).isEqualTo(200);
        String first = made.header("ETag");
        put(NATIVE + "?ephemeral=false", db(), "If-None-Match", "*").expect(412);

        Instance other = db().withMetadata(Map.of("zone", "b"));
        HttpAnswer replaced = put(NATIVE + "?ephemeral=false", other, "If-Match", first);
        assertThat(replaced.status()).isEqualTo(200);
        String second = replaced.header("ETag");
        assertThat(second).isNotEqualTo(first);
        put(NATIVE + "?ephemeral=false", db(), "If-Match", first).expectProblem(412, second.replace("\"", ""));
        node.delete(NATIVE, "If-Match", first).expectProblem(412, "version");

        HttpAnswer shown = node.get(NATIVE);
        assertThat(shown.header("ETag")).isEqualTo(second);
        assertThat(shown.json().path("version").asText()).isEqualTo(second.replace("\"", ""));
        assertThat(shown.json().path("mode").asText()).isEqualTo("persistent");
        assertThat(shown.json().at("/instance/metadata/zone").asText()).isEqualTo("b");

        node.delete(NATIVE, "If-Match", second).expect(200);
        put(NATIVE + "?ephemeral=false", db(), "If-Match", "*").expectProblem(404, "no such instance");
        put(NATIVE + "?ephemeral=false", db(), "If-Match", second).expectProblem(412, "no persistent entry");
    }

    @ParameterizedTest
    @ValueSource(strings = {"17", "W/\"17\"", "\"1\", \"2\"", "\"0\"", "\"-1\"", "\"x\"", "\"99999999999999999999\""})
    void an_invalid_version_is_refused(String ifMatch) {
        put(NATIVE + "?ephemeral=false", db(), "If-Match", ifMatch).expectProblem(400, "If-Match");
        assertThat(node.registry.size()).isZero();
    }

    @Test
    void ephemeral_instances_have_no_versions() {
        register(db(), "");

        node.delete(NATIVE, "If-Match", "\"1\"").expectProblem(400, "ephemeral instance has no version");
        put(NATIVE, db(), "If-None-Match", "*")
                .expectProblem(400, "ephemeral instance has no version", "say ephemeral=false");
        assertThat(node.get(NATIVE).json().path("version").isNull()).isTrue();
    }

    @Test
    void a_eureka_registration_takes_an_entry_out_of_service_and_back() {
        for (String claimed : List.of("UNKNOWN", "OUT_OF_SERVICE")) {
            String path = "/eureka/apps/" + DB.app() + "?ephemeral=false";
            node.post(
                            path,
                            InstanceBody.up(DB.app(), DB.id())
                                    .with("status", "OUT_OF_SERVICE")
                                    .with("overriddenStatus", claimed))
                    .expect(204);
            assertThat(status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);

            node.post(path, InstanceBody.up(DB.app(), DB.id())).expect(204);
            assertThat(status()).isEqualTo(InstanceStatus.UP);
        }
    }

    @Test
    void an_override_can_be_set_and_removed_with_an_expected_version() {
        String etag = put(NATIVE + "?ephemeral=false", db()).header("ETag");
        HttpAnswer set = node.put(NATIVE + "/override?status=OUT_OF_SERVICE", "If-Match", etag);
        assertThat(set.status()).isEqualTo(200);
        node.delete(NATIVE + "/override", "If-Match", etag).expectProblem(412, "version");
        JsonNode shown = node.get(NATIVE).json();
        assertThat(shown.path("status").asText()).isEqualTo("OUT_OF_SERVICE");
        assertThat(shown.path("overriddenStatus").asText()).isEqualTo("OUT_OF_SERVICE");
        assertThat(shown.path("stated").asText()).isEqualTo("UP");
        node.put(NATIVE + "/override?status=up").expectProblem(400, "status must be one of");

        node.delete(NATIVE + "/override").expect(200);
        assertThat(status()).isEqualTo(InstanceStatus.UP);
    }

    @Test
    void the_body_must_contain_the_instance_that_the_path_names() {
        put("/api/v1/instances/DB/db-2?ephemeral=false", db()).expectProblem(400, "DB/db-1", "DB/db-2");
        node.post(NATIVE + "?ephemeral=false", InstanceBody.of(db())).expectProblem(405, "PUT");
    }

    @Test
    void the_body_may_omit_the_names_that_the_path_contains() {
        String body = InstanceBody.empty()
                .with("hostName", "db.example")
                .with("ipAddr", "10.0.0.7")
                .json();

        node.putJson(NATIVE + "?ephemeral=false", body).expect(200);

        Instance stated = node.stored(DB).encoded().instance();
        assertThat(stated.key()).isEqualTo(DB);
        assertThat(stated.ipAddr()).isEqualTo("10.0.0.7");
    }

    @Test
    void consistent_reads_work_only_for_persistent_entries() {
        register(db(), "?ephemeral=false");

        node.get(NATIVE + "?consistent=true").expect(200);
        node.get("/api/v1/instances/DB/none?consistent=true").expectProblem(404, "no persistent entry");
        node.get(NATIVE + "?consistent=true&ephemeral=true").expectProblem(400, "persistent entries");
        node.get(NATIVE + "?consistent=yes").expectProblem(400, "consistent");
        node.get(NATIVE + "?ephemeral=true").expectProblem(404, "no ephemeral instance");
    }

    // Changes that cannot be committed

    @ParameterizedTest
    @CsvSource({"NO_QUORUM,503,simulated loss of the quorum", "DISK_FULL,507,simulated full disk", "CLOSED,503,closed"})
    void a_change_that_cannot_be_committed_is_refused_with_the_reason_and_other_requests_succeed(
            Fault fault, int status, String why) {
        register(db(), "?ephemeral=false");
        node.store.simulate(fault);

        for (HttpAnswer answer : List.of(
                register(LocalNode.instance("DB", "db-2"), "?ephemeral=false"),
                node.delete(EUREKA),
                node.put(EUREKA + "/status?value=DOWN"),
                node.delete(EUREKA + "/status"),
                node.put(EUREKA + "/metadata?a=b"),
                put(NATIVE + "?ephemeral=false", db().withMetadata(Map.of("a", "b"))),
                node.delete(NATIVE))) {
            answer.expectProblem(status, why);
            assertThat(answer.header("Retry-After").isEmpty()).isEqualTo(status != 503);
        }
        node.get(EUREKA).expect(200);
        node.put(EUREKA).expect(200);
        register(LocalNode.instance("SHOP", "s-1"), "").expect(204);
    }

    @Test
    void without_a_quorum_consistent_reads_are_refused() {
        node.store.simulate(Fault.NO_QUORUM);

        HttpAnswer answer = node.get(NATIVE + "?consistent=true");

        answer.expectProblem(503, "simulated loss of the quorum");
        assertThat(answer.header("Retry-After")).isEqualTo("1");
    }

    // A node that is behind the log

    /** Another member has committed an entry that this node has not applied yet. */
    private void committedElsewhere() {
        node.store.commitElsewhere(Command.register(db(), Expected.ANYTHING));
        assertThat(isPersistent("DB", "db-1")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "DELETE, /eureka/apps/DB/db-1",
        "DELETE, /api/v1/instances/DB/db-1",
        "PUT, /eureka/apps/DB/db-1/status?value=DOWN",
        "DELETE, /eureka/apps/DB/db-1/status",
        "PUT, /eureka/apps/DB/db-1/metadata?color=blue",
        "PUT, /api/v1/instances/DB/db-1/override?status=DOWN",
        "POST, /api/v1/instances/DB/db-1/drain?wait=1s",
        "POST, /api/v1/instances/DB/db-1/mode?ephemeral=true"
    })
    void a_change_of_a_committed_entry_succeeds_at_a_node_that_has_not_received_it(String method, String path) {
        committedElsewhere();

        node.send(method, path, "").expect(200);
    }

    @ParameterizedTest
    @CsvSource({
        "DELETE, /api/v1/instances/DB/db-1?ephemeral=true",
        "PUT, /api/v1/instances/DB/db-1/override?status=DOWN&ephemeral=true",
        "DELETE, /api/v1/instances/DB/db-1/override?ephemeral=true",
        "POST, /api/v1/instances/DB/db-1/drain?ephemeral=true"
    })
    void a_request_for_an_ephemeral_instance_does_not_change_an_entry_that_the_node_has_not_received(
            String method, String path) {
        committedElsewhere();

        node.send(method, path, "").expect(404);
        assertThat(node.get(NATIVE + "?consistent=true").text()).contains("\"UP\"");
    }

    @Test
    void the_expected_version_is_checked_for_an_entry_that_the_node_has_not_received() {
        committedElsewhere();

        node.delete(NATIVE, "If-Match", "\"7\"").expect(412);
        node.delete(NATIVE, "If-Match", "\"1\"").expect(200);
    }

    @Test
    void a_renewal_reaches_an_ephemeral_instance_whose_old_entry_the_node_still_holds() {
        node.register(db());
        // This node is cut off from the group, which has released the entry.
        node.store.simulate(Fault.UNANSWERED);
        assertThat(node.store.propose(Command.register(db(), Expected.ANYTHING)))
                .isDone();
        node.pass(Duration.ofSeconds(60));
        node.put(EUREKA).expect(200);

        node.pass(Duration.ofSeconds(60));

        assertThat(node.replica.has(DB)).isTrue();
    }

    @Test
    void without_a_quorum_a_cancel_of_an_unknown_entry_is_not_answered_404() {
        node.store.simulate(Fault.NO_QUORUM);

        node.delete(NATIVE).expectProblem(503, "nothing was changed");
        assertThat(node.put(EUREKA).status()).as("a renewal").isEqualTo(404);
    }

    @Test
    void metadata_that_make_an_entry_too_large_are_refused_with_the_limit() {
        register(db(), "?ephemeral=false");
        String large = "x".repeat(6_000);
        HttpAnswer answer = node.put(EUREKA + "/metadata?k0=" + large);
        for (int i = 1; answer.status() == 200 && i < 100; i++) {
            answer = node.put(EUREKA + "/metadata?k" + i + "=" + large);
        }
        answer.expectProblem(400, "at most");
    }
}
