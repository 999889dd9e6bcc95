package io.rollcall.server.cli.why;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.platform.http.AccessList;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Causes outages, and checks the output of {@code why APP} and of the outage route. */
@Tag("system")
class OutageStoryTest {
    private static final Duration LEASE_END = Duration.ofSeconds(92);
    private static final String OUTAGE = "/api/v1/applications/pay/outage";

    @AutoClose
    private final LocalNode node = new LocalNode("name=a", "self-preservation.enabled=false");

    private static Instance on(int host, String zone, String app, String id) {
        return Instance.of(app, id, "vm-" + host, "10.0.0." + host, new Port(80, true))
                .withLease(new LeaseTerms(30, 90))
                .withMetadata(Map.of("zone", zone));
    }

    private void report(Instance instance, InstanceStatus status) {
        node.pass(Duration.ofSeconds(1));
        node.register(instance.withStatus(status)
                .withLastDirtyTimestamp(node.registry.history().now()));
    }

    private String why() {
        return CommandRun.at(node, "why", "pay").out();
    }

    private List<String> lostIds() {
        return node.json(OUTAGE).path("lost").findValuesAsText("id");
    }

    @Test
    void why_shows_verdict_addresses_neighbors_and_callers_of_a_lost_host() {
        node.register(on(1, "east", "PAY", "p-1"));
        node.register(on(1, "east", "PAY", "p-2"));
        node.register(on(1, "east", "MAIL", "m-1"));
        node.register(on(2, "east", "CART", "c-1"));
        node.register(new Namespace("other").stored(on(1, "east", "SECRET", "s-1")));
        node.pass(LEASE_END);
        node.get("/eureka/apps/PAY", "Rollcall-Application", "shop").expect(404);

        assertThat(why())
                .startsWith("PAY is unavailable: ")
                .contains(
                        "It has lost 2 instances since ",
                        "All lost instances were on host vm-1.",
                        "That host has also lost instances of MAIL.",
                        "It is called by SHOP.",
                        "p-1 (10.0.0.1:80, vm-1, east) expired, because it had sent no heartbeat for 90 s");
        JsonNode json = CommandRun.at(node, "why", "pay", "--json").expect(1).json();
        assertThat(json.at("/verdict/verdict").asText()).isEqualTo("UNAVAILABLE");
        assertThat(json.at("/outage/sharedHost").asText()).isEqualTo("vm-1");
        assertThat(json.at("/callers/calledBy/0/name").asText()).isEqualTo("SHOP");
        assertThat(json.at("/events/3/address").asText()).isEqualTo("10.0.0.1:80");
    }

    @ParameterizedTest
    @CsvSource({
        "1,east, 3,west, vm-1,east",
        "2,east, 3,west, null,east",
        "2,west, 3,west, null,null",
        "1,east, 3,east, vm-1,null",
        "1,east, 1,east, null,null"
    })
    void a_host_or_zone_is_blamed_if_all_lost_instances_share_it_and_a_living_one_does_not(
            int lostHost, String lostZone, int livingHost, String livingZone, String host, String zone) {
        report(on(1, "east", "PAY", "p-1"), InstanceStatus.DOWN);
        report(on(livingHost, livingZone, "PAY", "p-3"), InstanceStatus.UP);
        assertThat(node.json(OUTAGE).path("story")).hasSize(1);
        report(on(lostHost, lostZone, "PAY", "p-2"), InstanceStatus.DOWN);

        assertThat(node.json(OUTAGE).path("sharedHost").asText()).isEqualTo(host);
        assertThat(node.json(OUTAGE).path("sharedZone").asText()).isEqualTo(zone);
    }

    @Test
    void instances_beyond_the_listed_ones_count_for_the_shared_host() {
        for (int i = 0; i < 60; i++) {
            report(on(i < 59 ? 1 : 2, "", "PAY", "p-" + i), InstanceStatus.DOWN);
        }

        assertThat(lostIds()).hasSize(50);
        assertThat(why()).contains("lost 60 instances", "- and 50 more").doesNotContain("on host");
    }

    @Test
    void failed_checks_are_recent_changes_although_other_instances_flap() {
        node.healthStatus(node.persist(on(1, "", "PAY", "checked")), InstanceStatus.DOWN);
        report(on(2, "", "PAY", "sick"), InstanceStatus.UP);
        report(on(2, "", "PAY", "sick"), InstanceStatus.DOWN);
        for (int i = 0; i < 80; i++) {
            report(on(3, "", "PAY", "f-" + i % 5), i % 2 == 0 ? InstanceStatus.DOWN : InstanceStatus.UP);
        }

        assertThat(why())
                .contains(
                        "Flapping: f-0, f-1",
                        "at a: checked (10.0.0.1:80) was found DOWN by the health check",
                        "at a: sick (10.0.0.2:80) changed from UP to DOWN");
    }

    @Test
    void deployments_and_earlier_outages_are_left_out() {
        node.register(on(1, "", "PAY", "earlier"));
        node.pass(Duration.ofMinutes(20));
        assertThat(lostIds()).containsExactly("earlier");

        node.cancel(node.register(on(2, "", "PAY", "replaced")));
        node.register(on(3, "", "PAY", "new"));
        assertThat(why()).startsWith("PAY is healthy: 1 of 1 up.").doesNotContain("lost");

        node.pass(LEASE_END);
        assertThat(lostIds()).containsExactly("new");
    }

    @Test
    void an_instance_that_was_down_before_it_expired_is_lost_since_then() {
        report(on(1, "", "PAY", "p-1"), InstanceStatus.DOWN);
        JsonNode since = node.json(OUTAGE).path("since");
        node.pass(LEASE_END);

        assertThat(node.json(OUTAGE).path("since")).isEqualTo(since);
        assertThat(why()).contains("registered as DOWN, and later expired");
    }

    @Test
    void every_node_counts_held_instances_as_lost(@TempDir Path folder) {
        try (VirtualCluster cluster = new VirtualCluster(folder, 2).start()) {
            for (int i = 0; i < 10; i++) {
                cluster.node("a").register(on(1, "", i < 5 ? "PAY" : "MAIL", "i-" + i));
            }
            for (int i = 0; i < 100; i++) {
                cluster.passSecond();
            }

            for (LocalNode each : cluster.nodes()) {
                assertThat(CommandRun.at(each, "why", "pay").out())
                        .startsWith("PAY is unavailable")
                        .contains(
                                "lost 5 instances",
                                " since ",
                                "has sent no heartbeat within its lease",
                                "also lost instances of MAIL");
            }
        }
    }

    @Test
    void a_reader_sees_no_callers_and_only_its_own_namespaces(@TempDir Path folder) {
        try (LocalNode secured =
                new AccessList(folder).add("team", "read@public,dev").node()) {
            secured.register(new Namespace("dev").stored(on(1, "", "PAY", "p-1")));
            secured.register(new Namespace("prod").stored(on(1, "", "PAY", "p-1")));
            secured.pass(LEASE_END);
            String url = secured.url().replace("//", "//team:" + AccessList.secret("team") + "@");

            assertThat(CommandRun.of("why", "pay", "--at", url).out())
                    .contains("has recent changes in the namespace dev: rollcall why --namespace dev PAY")
                    .doesNotContain("prod");
            assertThat(CommandRun.of("why", "pay", "p-1", "--at", url).out()).contains("in the namespace dev");
            assertThat(CommandRun.of("why", "pay", "--namespace", "dev", "--at", url)
                            .out())
                    .startsWith("PAY is unavailable")
                    .contains("Lost instances:", "Not asked: who calls it", "operate");
        }
    }

    @Test
    void a_drained_instance_that_expires_is_no_loss_while_another_lives() {
        node.override(node.register(on(1, "", "PAY", "drained")), InstanceStatus.OUT_OF_SERVICE);
        node.pass(LEASE_END);
        node.register(on(2, "", "PAY", "new"));

        assertThat(lostIds()).isEmpty();
    }
}
