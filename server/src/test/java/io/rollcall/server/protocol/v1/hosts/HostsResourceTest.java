package io.rollcall.server.protocol.v1.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.raft.entry.Command;
import io.rollcall.raft.entry.Expected;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.server.registry.routing.Backends;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostsResourceTest {
    private static final String DRAIN = "/api/v1/hosts/web-1/drain";

    @AutoClose
    private final LocalNode node = new LocalNode();

    private static Instance on(int host, String app) {
        return Instance.of(app, "i-" + host, "web-" + host, "10.1.0." + host, new Port(80, true));
    }

    @Test
    void held_and_down_instances_do_not_replace_the_last_living_one() {
        node.holdTen();
        node.register(on(2, "HELD").withStatus(InstanceStatus.DOWN));
        InstanceKey last = node.register(on(1, "HELD"));

        node.post(DRAIN, "").expectProblem(409, "last living instance of HELD");

        assertThat(node.stored(last).status()).isEqualTo(InstanceStatus.UP);
        assertThat(node.json("/api/v1/hosts").path("hosts"))
                .map(host -> host.path("up") + " of " + host.path("instances"))
                .hasSize(12)
                .containsOnlyOnce("1 of 1")
                .endsWith("0 of 1", "1 of 1");
    }

    @Test
    void a_drain_does_not_count_on_an_entry_whose_drain_waits_for_the_log() {
        node.persist(on(1, "DB"));
        node.persist(on(2, "DB"));
        CompletableFuture<Void> commit = node.store.holdAnswers();
        var first = node.sendInBackground("POST", "/api/v1/hosts/web-2/drain", "");
        Eventually.until(() -> !node.json(DRAIN).path("lastOf").isEmpty());

        node.post(DRAIN, "").expect(409);

        commit.complete(null);
        first.join().expect(200);
    }

    @Test
    void an_undrain_keeps_an_override_that_this_member_has_not_applied_yet() {
        InstanceKey db = node.persist(on(1, "DB"));
        node.post(DRAIN + "?take-last=true", "").expect(200);
        node.store.commitElsewhere(new Command.SetOverride(db, InstanceStatus.DOWN, Expected.ANYTHING));

        JsonNode result = node.post("/api/v1/hosts/web-1/undrain", "").json();

        assertThat(result.at("/steps/FAILED").asInt()).isOne();
        assertThat(node.stored(db).status()).isEqualTo(InstanceStatus.DOWN);
    }

    @ParameterizedTest(name = "the split ends {0} s after the undrain")
    @ValueSource(ints = {0, 870})
    void an_undrain_at_a_node_that_lacks_the_drain_ends_it_after_the_split(int seconds, @TempDir Path folder) {
        try (VirtualCluster cluster = new VirtualCluster(folder, 3).start()) {
            InstanceKey shop = cluster.node("a").register(on(1, "SHOP"));
            cluster.passSecond();
            cluster.isolate(cluster.member("c"));
            cluster.node("a").override(shop, InstanceStatus.OUT_OF_SERVICE);
            cluster.time.pass(Duration.ofSeconds(30));

            cluster.node("c").post("/api/v1/hosts/web-1/undrain", "").expect(200);
            for (int passed = 0; passed < seconds; passed += 30) {
                cluster.node("a").renew(shop);
                cluster.time.pass(Duration.ofSeconds(30));
            }
            cluster.heal();
            cluster.time.pass(Duration.ofSeconds(30));

            assertThat(cluster.nodes()).map(each -> each.stored(shop).status()).containsOnly(InstanceStatus.UP);
        }
    }

    @Test
    void an_instance_that_another_node_holds_does_not_replace_the_last_living_one(@TempDir Path folder) {
        try (VirtualCluster cluster = new VirtualCluster(folder, 2).start()) {
            cluster.node("a").holdTen();
            cluster.node("b").register(on(1, "HELD"));

            assertThat(cluster.node("b").json(DRAIN).path("lastOf")).hasSize(1);
            assertThat(cluster.node("b").json("/api/v1/instances").findValuesAsText("held"))
                    .contains("true");
        }
    }

    @Test
    void a_limited_login_drains_its_applications_and_learns_nothing_of_other_namespaces(@TempDir Path folder) {
        try (CapturedLog audit = new CapturedLog("rollcall.audit");
                LocalNode secured = new AccessList(folder)
                        .add("shop", "register=SHOP")
                        .add("ops", "operate")
                        .node()) {
            InstanceKey shop = secured.register(on(1, "SHOP"));
            InstanceKey cart = secured.register(on(1, "CART"));
            InstanceKey hidden = secured.register(Backends.in("dev", on(1, "HIDDEN")));
            String[] login = {"Authorization", AccessList.basic("shop")};
            String drain = DRAIN + "?take-last=true&all-namespaces=true";

            HttpAnswer answer = secured.send("POST", drain, "", login).expect(200);

            assertThat(answer.text())
                    .contains("\"remaining\":1", "\"seesAllNamespaces\":false")
                    .doesNotContain("HIDDEN");
            assertThat(secured.get("/api/v1/instances?app=" + hidden.app(), login)
                            .text())
                    .doesNotContain("web-1");
            assertThat(Stream.of(shop, cart, hidden)
                            .map(key -> secured.stored(key).status()))
                    .containsExactly(InstanceStatus.OUT_OF_SERVICE, InstanceStatus.UP, InstanceStatus.UP);
            assertThat(audit.linesWith("refused")).singleElement().asString().contains("CART");

            secured.send("POST", drain, "", "Authorization", AccessList.basic("ops"))
                    .expect(200);
            Eventually.until(() -> !audit.linesWith("i-1 of HIDDEN in dev").isEmpty());
        }
    }
}
