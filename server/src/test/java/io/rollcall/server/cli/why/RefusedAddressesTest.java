package io.rollcall.server.cli.why;

import static io.rollcall.server.cli.why.Machines.register;
import static io.rollcall.server.cli.why.Machines.shop;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.protocol.nacos.NacosPart;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.RawRequest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code addresses.allow} refuses, and where that shows. */
@Tag("system")
class RefusedAddressesTest {
    private static final String RULE = "addresses.allow=public=10.0.0.0/16";
    private static final String CAUSE =
            "addresses.allow permits only 10.0.0.0/16 in the namespace public, not 172.17.0.2";
    private static final Instance WRONG = shop("s", "shop.example", "172.17.0.2");

    @AutoClose
    private final LocalNode node = new LocalNode("name=a", RULE, "nacos.port=0").trustingEurekaServers();

    private HttpAnswer post(Instance instance) {
        return node.post("/eureka/apps/SHOP", InstanceBody.of(instance));
    }

    @Test
    void each_http_route_refuses_and_the_repetitions_are_one_event() {
        post(WRONG).expectProblem(403, CAUSE);
        assertThat(node.plainRegistrations()).isEqualTo(1);
        long bytes = node.budget.used(Share.HISTORY);
        RawRequest.xml("POST", "/eureka/apps/SHOP", InstanceBody.of(WRONG).xml())
                .sendTo(node)
                .expect(403);
        node.putJson("/api/v1/instances/SHOP/s", InstanceBody.of(WRONG)).expectProblem(403, CAUSE);

        assertThat(CommandRun.at(node, "why", "SHOP", "s").expect(1).out())
                .startsWith("SHOP s is not registered. 0 s ago, it was rejected, because " + CAUSE
                        + ". The request came from 127.0.0.1.")
                .contains("eureka.instance.ip-address", "(3 times)");
        assertThat(node.get("/metrics").text()).contains("registry_address_refusals_total 3");
        assertThat(node.budget.used(Share.HISTORY)).isPositive().isEqualTo(bytes);
        assertThat(node.json("/page.json").path("lost")).isEmpty();
        post(shop("s", "shop.example", "10.0.3.7")).expect(204);
        node.post("/ns/dev/eureka/apps/SHOP", InstanceBody.of(WRONG)).expect(204);
    }

    @Test
    void a_nacos_registration_and_a_beat_that_registers_are_refused() {
        HttpTarget nacos = HttpTarget.at(node.node.part(NacosPart.class).port());
        String beat = URLEncoder.encode("{\"ip\":\"172.17.0.2\",\"port\":80}", StandardCharsets.UTF_8);

        for (HttpAnswer answer : List.of(
                nacos.send("POST", "/nacos/v1/ns/instance?serviceName=shop&ip=172.17.0.2&port=80", ""),
                nacos.send("POST", "/nacos/v2/ns/instance?serviceName=shop&ip=172.17.0.2&port=80", ""),
                nacos.send("PUT", "/nacos/v1/ns/instance/beat?serviceName=shop&beat=" + beat, ""))) {
            assertThat(answer.expect(403).text())
                    .contains(CAUSE, "spring.cloud.nacos.discovery.register-enabled=false");
        }
        assertThat(node.registry.size()).isZero();
    }

    @Test
    void a_listed_instance_keeps_its_address_until_it_goes() {
        node.register(WRONG);
        node.pass(Duration.ofSeconds(1));
        Instance down = WRONG.withStatus(InstanceStatus.DOWN).withLastDirtyTimestamp(node.time.millis());

        node.put("/eureka/apps/SHOP/s").expect(200);
        post(down).expect(204);
        post(shop("s", "shop.example", "172.17.0.3")).expect(403);

        assertThat(CommandRun.at(node, "why", "SHOP", "s").out())
                .contains("because it is down", "could not register anew: " + CAUSE);
        assertThat(CommandRun.at(node, "doctor").out())
                .contains(
                        "note    Node a lists 1 instance that its setting 'addresses.allow' does not permit: SHOP s (shop.example, 172.17.0.2).");
        node.cancel(WRONG.key());
        post(down).expect(403);
    }

    @Test
    void remembered_and_hidden_instances_register_again(@TempDir Path folder) {
        try (LocalNode restarted = RestartedNodes.remembering(WRONG, folder, RULE)) {
            restarted.post("/eureka/apps/SHOP", InstanceBody.of(WRONG)).expect(204);
        }
        try (VirtualCluster cluster = new VirtualCluster(folder, 2)
                .set("self-preservation.enabled=false")
                .start()) {
            cluster.member("b").stop();
            LocalNode strict = cluster.member("b").set(RULE).start();
            register(cluster.node("a"), "10.0.3.7", WRONG.withLease(new LeaseTerms(1, 5)));
            strict.pass(Duration.ofSeconds(2));
            cluster.member("a").kill();
            cluster.time.passUntil(() -> strict.replica.get(WRONG.key()) == null);
            assertThat(CommandRun.at(strict, "why", "SHOP", "s").out()).startsWith("SHOP s is hidden. ");

            strict.post("/eureka/apps/SHOP", InstanceBody.of(WRONG)).expect(204);
        }
    }

    @Test
    void a_persistent_entry_is_not_judged_and_may_become_ephemeral() {
        node.putJson("/api/v1/instances/SHOP/s?ephemeral=false", InstanceBody.of(WRONG))
                .expect(200);
        assertThat(node.json("/api/v1/addresses").path("outside")).isEmpty();
        assertThat(CommandRun.at(node, "why", "SHOP", "s").out())
                .contains("It was registered from 127.0.0.1.", "register the entry again");

        node.post("/api/v1/instances/SHOP/s/mode?ephemeral=true", "").expect(200);

        Eventually.asserted(() -> assertThat(
                        node.json("/api/v1/addresses").at("/outside/0/id").asText())
                .isEqualTo("s"));
    }

    @Test
    void a_eureka_server_is_not_judged() {
        node.send(
                        "POST",
                        "/eureka/apps/SHOP",
                        InstanceBody.of(WRONG).json(),
                        "Content-Type",
                        "application/json",
                        "x-netflix-discovery-replication",
                        "true")
                .expect(204);
    }

    @Test
    void only_an_operator_imports_past_the_rule(@TempDir Path folder) {
        try (LocalNode old = new LocalNode();
                LocalNode secured = new AccessList(folder)
                        .add("ops", "operate")
                        .add("apps", "register=*")
                        .node(RULE)) {
            old.register(WRONG);
            Function<String, CommandRun> importAs = name -> CommandRun.of(
                    "import",
                    "--from",
                    old.serviceUrl(),
                    "--to",
                    secured.serviceUrl().replace("//", "//" + name + ":" + AccessList.secret(name) + "@"));

            assertThat(importAs.apply("apps").expect(1).out()).contains("SHOP/s: addresses.allow rejects its address");
            importAs.apply("ops").expect(0);
            assertThat(secured.registry.addresses().sources().of(WRONG.key())).isEmpty();
        }
    }

    @Test
    void doctor_names_nodes_whose_setting_differs_and_rules_without_instances() {
        try (LocalNode same = new LocalNode("name=b", "addresses.allow=PUBLIC: 10.0.0.0/16;");
                LocalNode other = new LocalNode("name=c")) {
            assertThat(CommandRun.of("doctor", "--at", node.url() + "," + same.url())
                            .out())
                    .contains("The rule for public in 'addresses.allow' matches no namespace that has instances.")
                    .doesNotContain("'addresses.allow' differs");
            assertThat(CommandRun.of("doctor", "--at", node.url() + "," + other.url())
                            .out())
                    .contains(
                            "problem The setting 'addresses.allow' differs", "a has 'public=10.0.0.0/16', c has none.");
        }
    }
}
