package io.rollcall.server.protocol.v1.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.cli.why.Machines;
import io.rollcall.server.cli.why.RestartedNodes;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.protocol.v1.ClusterReports;
import io.rollcall.server.protocol.v1.SilentPeer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plants causes, and finds each from the first view within three clicks. The failing health check is in {@link ClusterBrowserTest}. */
class CausesBrowserTest extends HeadlessBrowserTest {

    private void expire(String app, String id) {
        InstanceKey other = node.register("STOCK", "s-1");
        node.register(app, id);
        node.pass(Duration.ofSeconds(60));
        node.renew(other);
        node.pass(Duration.ofSeconds(35));
    }

    @Test
    void an_expired_lease_is_named_although_the_application_has_no_instance_left() {
        expire("ORDERS", "o-1");
        visit("");
        read("#applications tbody tr:first-child", "ORDERS", "Unavailable", "expired");

        press("ORDERS");
        press("o-1");

        read("#verdict", "It is not registered.", "it expired, because it had sent no heartbeat for 90 s");
        see("#history td.event", "Expired", "Registered");
    }

    @Test
    void a_wrong_address_is_named_with_its_source_and_a_long_name_stays_in_its_card() {
        Machines.register(node, "10.0.3.7", Machines.shop("s", "long".repeat(60), "127.0.0.1"));
        visit("");

        press("SHOP");
        press("s");

        read("#verdict.warn", "But calls may fail: it registered 127.0.0.1", "eureka.instance.ip-address");
        read("#address", "Nacos, DNS and the Consul catalog give 127.0.0.1:8080", "It registered from 10.0.3.7.");
        assertThat(
                        number(
                                "document.querySelector('#address').scrollWidth - document.querySelector('#address').clientWidth"))
                .isZero();
    }

    @Test
    void a_forgotten_override_is_named_with_its_author_and_age() {
        node.register("ORDERS", "o-2");
        node.register("ORDERS", "o-1");
        node.put("/api/v1/instances/ORDERS/o-1/override?status=OUT_OF_SERVICE").expect(204);
        node.pass(Duration.ofSeconds(40));
        visit("");
        see("#applications td.notes", "1 out of service, set by an operator");

        press("ORDERS");
        press("o-1");

        read("#verdict", "127.0.0.1 set out of service 40 s ago, and the instance says up");
        see("#verdict code", "rollcall undrain ORDERS o-1");
    }

    @Test
    void a_node_that_is_cut_off_is_named_with_the_instances_that_renewed_there() {
        SilentPeer.fallSilent(node, Duration.ofSeconds(100), "a-1");
        visit("");
        read("#problem", "node silent has been silent since");
        assertThat(texts("#problem").get(0)).doesNotContainPattern("\\dT\\d");

        press("AWAY");
        see("#instances .mark", "held: suspected dead");
        see("#instances td.home", "silent");
        see("#instances td.renewed", "unknown");
        press("a-1");

        read("#verdict", "It is still listed, although it has sent no heartbeat");
        read("#nodes", "Its lease has expired. It is still listed");
    }

    @Test
    void self_preservation_is_named_with_its_reason() {
        node.holdTen();
        visit("");
        read("#problem", "Self-preservation at node steered holds 10 instances");
        see("#applications td.up", "0 of 10");
        see("#applications .bar .good");
        read("#applications td.notes", "10 held");

        press("Details");

        read("#problems", "10 of 10 leases");
    }

    @Test
    void a_healthy_application_with_a_note_is_above_the_other_healthy_ones() {
        expire("ORDERS", "o-1");
        node.register("ORDERS", "o-2");
        node.register("MAIL", "m-1");
        node.override(node.register("STOCK", "s-2"), InstanceStatus.OUT_OF_SERVICE);
        visit("");

        see("#applications td.notes", "1 more lost in the last hour", "1 out of service, set by an operator", "");
        see("#applications .health .state", "Degraded", "Healthy", "Healthy");
    }

    @Test
    void a_health_check_that_cannot_run_is_marked_in_each_view() {
        try (LocalNode checking = new LocalNode("health.enabled=true")) {
            checking.restore(Instance.of("DB", "db-1", "10.0.7", "10.0.7", new Port(5432, true))
                    .withMetadata(Map.of("rollcall.check", "tcp")));
            checking.pass(Duration.ofSeconds(1));
            open(checking.url());

            read("#applications", "1 with a check that cannot run");
            press("DB");
            see("#instances .mark.bad", "check cannot run");
            press("db-1");
            read("#verdict.bad", "its health check cannot run", "is not a plain IP address");
            ScreenshotsBrowserTest.take("check");
        }
    }

    @Test
    void a_remembered_instance_is_marked_until_it_registers_again(@TempDir Path folder) {
        Instance order = LocalNode.instance("ORDERS", "o-1");
        try (LocalNode restarted = RestartedNodes.remembering(order, folder)) {
            open(restarted.url());

            read("#applications", "1 remembered");
            press("ORDERS");
            read(".title", "1 up · 1 remembered");
            see("#instances .mark", "remembered: no heartbeat yet");
            see("#instances td.renewed", "not since the restart");
            press("o-1");
            read("#verdict.warn", "Its client has not returned, and its lease expires in 80 s");
            ScreenshotsBrowserTest.take("remembered");
            restarted.register(order);
            see(".title .mark");
        }
    }

    @Test
    void trouble_in_another_namespace_is_marked_and_the_search_finds_its_instances() {
        node.register(
                new Namespace("prod").stored(LocalNode.instance("ORDERS", "o-1").withStatus(InstanceStatus.DOWN)));
        visit("#filter=orders");

        see("#trouble", "Trouble in prod");
        see(".namespace option", "prod (in trouble)", "public");
        see("#elsewhere tbody tr", "ORDERSprod1 instance");
        ScreenshotsBrowserTest.take("elsewhere");
        press("ORDERS");
        see("#instances tbody th", "o-1");
        see("#trouble");
    }

    @Test
    void a_search_finds_instances_that_have_gone_and_says_why() {
        expire("ORDERS", "o-1");
        node.cancel(node.register("ORDERS", "o-2"));
        node.cancel(node.register("MAIL", "m-1"));
        visit("");

        type("#search", "orders");

        see("#gone td.id", "o-2", "o-1");
        see("#gone td.says", "Was deregistered", "Expired, because it had sent no heartbeat for 90 s");
    }

    @Test
    void recent_changes_show_what_came_went_and_changed() {
        expire("ORDERS", "o-1");
        visit("");
        press("Changes");
        node.put("/api/v1/instances/STOCK/s-1/override?status=DOWN").expect(204);

        see("#changes td.event", "Override set", "Expired", "Registered", "Registered");
        read("#changes tbody tr:first-child", "STOCK", "s-1", "Was set to DOWN, by 127.0.0.1");
        choose("Events", "went");
        see("#changes td.id", "o-1");
        choose("Events", "");
        type("#search", "stock");
        see("#changes td.event", "Override set", "Registered");
    }

    @Test
    void the_plots_show_the_last_hour() {
        InstanceKey order = node.register("ORDERS", "o-1");
        node.register(LocalNode.instance("ORDERS", "o-2").withStatus(InstanceStatus.DOWN));
        node.cluster = ClusterReports.whole();
        node.pass(Duration.ofSeconds(10));
        node.renew(order);
        node.pass(Duration.ofSeconds(5));
        visit("");

        press("Last hour");

        see(".card:has(canvas) h2", "Instances", "Heartbeats", "Changes", "Replication lag");
        read("#plot-instances .u-legend", "Up1", "Down1");
        read("#plot-renewals .u-legend", "Heartbeats4");
    }
}
