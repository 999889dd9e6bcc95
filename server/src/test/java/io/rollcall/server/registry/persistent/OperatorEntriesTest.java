package io.rollcall.server.registry.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.client.model.Vips;
import io.rollcall.raft.entry.Batch;
import io.rollcall.replication.lease.ImportMark;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.server.registry.Mode;
import io.rollcall.server.registry.Precondition;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what other logins can do to an operator's entry, and learn of it. The node runs no checks. */
class OperatorEntriesTest {
    private static final String ENTRY = "/api/v1/instances/DB/db-1";
    private static final String BY = "rollcall.registered-by";
    private static final String HEADER = "rollcall.check.header.Authorization";
    private static final Instance DB = LocalNode.instance("DB", "db-1");
    private static final Instance WITH_HEADER = DB.withMetadata(Map.of("rollcall.check", "http", HEADER, "sesame"));

    @AutoClose
    private final LocalNode node;

    OperatorEntriesTest(@TempDir Path folder) {
        node = new AccessList(folder)
                .add("ops", "admin")
                .add("team", "operate@public")
                .add("clients", "register=*")
                .add("reader", "read@*")
                .node();
    }

    private HttpAnswer send(String login, String request, String body) {
        String[] words = request.split(" ", 2);
        return node.send(
                words[0], words[1], body, "Content-Type", "application/json", "Authorization", AccessList.basic(login));
    }

    private HttpAnswer put(String login, Instance instance, boolean ephemeral) {
        return send(
                login,
                "PUT /api/v1/instances/" + instance.key() + "?ephemeral=" + ephemeral,
                InstanceBody.of(instance).json());
    }

    private Map<String, String> stored(InstanceKey key) {
        return Objects.requireNonNull(node.registry.entry(key)).instance().metadata();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE " + ENTRY,
                "DELETE /eureka/apps/DB/db-1",
                "PUT /eureka/apps/DB/db-1/status?value=DOWN",
                "PUT /eureka/apps/DB/db-1/metadata?url=elsewhere",
                "POST " + ENTRY + "/drain",
                "POST " + ENTRY + "/mode?ephemeral=true",
                "POST /api/v1/maintenance/on?app=db&take-last=true"
            })
    void the_role_register_cannot_change_the_entry(String request) {
        put("team", DB, false).expect(200);

        send("clients", request, "").expectProblem(403, "an operator has stored an entry of DB");

        assertThat(node.stored(DB.key()).status()).isEqualTo(InstanceStatus.UP);
    }

    @Test
    void the_role_register_gets_none_of_its_calls_until_the_last_such_entry_is_gone() {
        Instance beside = LocalNode.instance("DB", "db-2");
        Instance alias = LocalNode.instance("SHOP", "s-1").withVips(new Vips("shop, Db", null));
        put("ops", DB, false).expect(200);
        put("ops", DB.withMetadata(Map.of("version", "2")), false).expect(200);

        put("clients", DB, false).expect(403);
        put("clients", beside, false).expect(403);
        put("clients", beside, true).expect(403);
        put("clients", alias, true).expect(403);

        send("ops", "DELETE " + ENTRY, "").expect(200);
        assertThat(List.of(put("clients", beside, true), put("clients", alias, true)))
                .allMatch(HttpAnswer::isGood);
    }

    @Test
    void an_instance_that_was_there_first_may_renew_report_and_cancel() {
        Instance running = LocalNode.instance("DB", "running");
        put("clients", running, true).expect(204);
        put("ops", DB, false).expect(200);

        send("clients", "PUT /eureka/apps/DB/running", "").expect(200);
        put("clients", running.withStatus(InstanceStatus.DOWN), true).expect(204);
        send("clients", "POST /api/v1/instances/DB/running/mode?ephemeral=false", "")
                .expect(403);
        send("clients", "DELETE /eureka/apps/DB/running", "").expect(200);
    }

    @Test
    void a_node_that_lacked_the_entry_cancels_only_what_clients_added_after_it(@TempDir Path folder) {
        AccessList logins = new AccessList(folder).add("ops", "admin").add("clients", "register=*");
        List<Batch> log = new ArrayList<>();
        MemoryStore behind = new MemoryStore("behind", node.time, log);
        behind.simulate(MemoryStore.Fault.NO_QUORUM);
        Instance first = LocalNode.instance("DB", "first");
        Instance ofOperator = LocalNode.instance("DB", "of-operator");
        Instance other = LocalNode.instance("SHOP", "other");
        Instance beside = LocalNode.instance("DB", "beside");
        Instance alias = LocalNode.instance("SHOP", "alias").withVips(new Vips("shop,db", null));
        try (LocalNode storing = LocalNode.with()
                        .on(node.time)
                        .store(new MemoryStore("storing", node.time, log))
                        .start();
                LocalNode lagging = LocalNode.with(logins.settings())
                        .on(node.time)
                        .store(behind)
                        .start()) {
            register(lagging, "register=*", first);
            node.pass(Duration.ofSeconds(1));
            storing.restore(DB.withMetadata(Map.of(BY, "operator")));
            node.pass(Duration.ofSeconds(1));
            register(lagging, "admin", ofOperator);
            for (Instance each : List.of(first.withStatus(InstanceStatus.DOWN), other, beside, alias)) {
                register(lagging, "register=*", each);
            }

            behind.simulate(MemoryStore.Fault.NONE);
            behind.barrier().join();
            node.pass(Duration.ofSeconds(1));

            assertThat(List.of(first, ofOperator, other, beside, alias))
                    .filteredOn(each -> lagging.find(each.app(), each.key().id()) != null)
                    .containsExactly(first, ofOperator, other);
        }
    }

    private static void register(LocalNode at, String role, Instance instance) {
        Change change = new Change.Register(new RegisteredInstance(instance, Registration.NONE), Mode.EPHEMERAL);
        Caller caller = Caller.client(Caller.HTTP, Identity.parse("login", role), InetAddress.getLoopbackAddress());
        assertThat(at.registry.apply(change, caller).isSuccess()).isTrue();
    }

    @Test
    void only_the_role_of_the_writer_decides_the_mark() {
        put("clients", DB.withMetadata(Map.of(BY, "operator")), false).expect(200);
        assertThat(stored(DB.key())).doesNotContainKey(BY);

        put("team", DB.withMetadata(Map.of(BY, "operator")), false).expect(200);
        assertThat(stored(DB.key())).containsEntry(BY, "namespace-operator");

        send("ops", "POST " + ENTRY + "/mode?ephemeral=true", "").expect(200);
        send("ops", "POST " + ENTRY + "/mode?ephemeral=false", "").expect(200);
        assertThat(stored(DB.key()))
                .containsEntry(BY, "operator")
                .containsEntry("rollcall.registered-from", "127.0.0.1");
    }

    @Test
    void an_import_leaves_the_entry_of_a_client_to_that_client() {
        importEntry(DB);

        assertThat(stored(DB.key())).doesNotContainKey(BY);
        send("clients", "DELETE " + ENTRY, "").expect(200);
    }

    @Test
    void an_import_of_an_entry_without_the_mark_keeps_the_protection() {
        put("ops", DB, false).expect(200);

        importEntry(DB.withMetadata(Map.of("version", "new")));

        assertThat(stored(DB.key())).containsEntry("version", "new").containsEntry(BY, "operator");
        send("clients", "DELETE " + ENTRY, "").expect(403);
    }

    private void importEntry(Instance entry) {
        node.registry.apply(
                new Change.Register(
                        ImportMark.addTo(new RegisteredInstance(entry, Registration.NONE)), Mode.PERSISTENT),
                Caller.client(Caller.HTTP, Identity.parse("ops", "admin"), InetAddress.getLoopbackAddress()));
        node.pass(Duration.ofSeconds(1));
    }

    @Test
    void a_restore_of_a_backup_without_the_mark_keeps_the_protection() {
        put("ops", DB, false).expect(200);

        node.restore(DB.withMetadata(Map.of("version", "old")));

        assertThat(stored(DB.key())).containsEntry("version", "old").containsEntry(BY, "operator");
        send("clients", "DELETE " + ENTRY, "").expect(403);
    }

    @Test
    void only_a_backup_of_an_admin_has_the_header_of_a_check() {
        put("ops", DB, false).expect(200);
        send("reader", "GET /api/v1/raft/entries", "").expect(200);

        assertThat(put("ops", WITH_HEADER, false).expect(200).text()).doesNotContain("sesame");
        send("ops", "PUT /eureka/apps/DB/db-1/metadata?owner=anna", "").expect(200);

        assertThat(stored(DB.key())).containsEntry(HEADER, "sesame");
        for (String path : List.of(ENTRY, "/eureka/apps", "/eureka/apps/delta", "/eureka/apps/DB/db-1")) {
            assertThat(send("ops", "GET " + path, "").expect(200).text())
                    .contains("anna")
                    .doesNotContain("sesame");
        }
        send("reader", "GET /api/v1/raft/entries", "").expectProblem(403, "use the role admin");
        send("ops", "GET /api/v1/raft/entries", "").expect(200);
    }

    @Test
    void no_selection_sees_such_a_header_and_an_amendment_keeps_it() {
        put("ops", WITH_HEADER, false).expect(200);
        Instance registered = Objects.requireNonNull(node.registry.registered(DB.key()))
                .encoded()
                .instance();
        assertThat(registered.metadata()).containsKey("rollcall.check").doesNotContainKey(HEADER);

        node.registry.apply(
                new Change.Amend(registered.withMoreMetadata(Map.of("secure", "true")), Precondition.NONE),
                Caller.NODE);
        node.pass(Duration.ofSeconds(1));

        assertThat(stored(DB.key()))
                .containsEntry("secure", "true")
                .containsEntry(HEADER, "sesame")
                .containsEntry(BY, "operator");
    }

    @Test
    void an_ephemeral_instance_never_has_such_a_header() {
        put("ops", WITH_HEADER, false).expect(200);
        send("ops", "POST " + ENTRY + "/mode?ephemeral=true", "").expect(200);
        put("ops", WITH_HEADER.withKey(new InstanceKey("DB", "db-2")), true).expect(204);
        send("ops", "PUT /eureka/apps/DB/db-2/metadata?" + HEADER + "=sesame", "")
                .expect(400);

        assertThat(send("reader", "GET /eureka/apps", "").text())
                .contains("db-1", "db-2")
                .doesNotContain("sesame");
    }

    @Test
    void only_a_new_entry_of_nacos_gets_a_default_check_and_keeps_it() {
        Instance old = LocalNode.instance("DB", "old").withMetadata(Map.of("rollcall.protocol", "nacos"));
        Instance fresh = old.withKey(new InstanceKey("DB", "fresh"));
        node.restore(old);

        for (Instance each : List.of(old, fresh, fresh, DB.withMetadata(Map.of("rollcall.default-check", "tcp")))) {
            put("clients", each, false).expect(200);
        }

        assertThat(stored(fresh.key())).containsEntry("rollcall.default-check", "tcp");
        assertThat(List.of(stored(old.key()), stored(DB.key())))
                .noneMatch(metadata -> metadata.containsKey("rollcall.default-check"));
    }
}
