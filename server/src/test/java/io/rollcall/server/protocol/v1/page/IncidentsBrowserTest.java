package io.rollcall.server.protocol.v1.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.server.CommandRun;
import io.rollcall.server.cli.HeldFleet;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.platform.network.PortConnector;
import io.rollcall.server.protocol.nacos.NacosPart;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.InstanceBody;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows outages through the views, as an operator on call does. */
@Tag("system")
class IncidentsBrowserTest extends HeadlessBrowserTest {

    @Test
    void a_crash_is_a_loss_with_its_time_and_the_next_step_at_another_node(@TempDir Path folder) throws IOException {
        try (RaftNodes cluster = new RaftNodes(folder)) {
            eventually(() -> assertThat(cluster.isWhole()).isTrue());
            runAndCrash(cluster.c);

            open(cluster.a.url());
            see("#applications .health .state", "Unavailable");
            read("#terms", "A held instance is suspected dead.");
            press("PAY");
            read("#lost", "pay-1", "Has crashed", "skipped (no traffic)", " ago");
            read("#next", "Start each process that has ended.");
            read("#outage", "If the application is no longer needed, retire it.");
            ScreenshotsBrowserTest.take("crash");

            press("Changes");
            choose("Events", "went");
            eventually(() -> assertThat(texts("#changes td.event .bad")).containsOnlyOnce("Crashed"));
            press("Last hour");
            read("#plot-instances .u-legend", "Up0", "Held and skipped (no traffic)1");
        }
    }

    /** Registers over a kept connection. Once the node has probed the port, closes both as the end of a process does. */
    private static void runAndCrash(LocalNode home) throws IOException {
        home.ports.set("127.0.0.1", 8_080, PortConnector.Result.ACCEPTED);
        try (Socket connection = new Socket(InetAddress.getLoopbackAddress(), home.port())) {
            Instance pay = Instance.of("PAY", "pay-1", "127.0.0.1", "127.0.0.1", new Port(8_080, true))
                    .withLease(new LeaseTerms(30, 200));
            String body = InstanceBody.of(pay).toString();
            connection
                    .getOutputStream()
                    .write(("POST /eureka/apps/PAY HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                                    + "Content-Length: " + body.length() + "\r\n\r\n" + body)
                            .getBytes(StandardCharsets.UTF_8));
            assertThat(connection.getInputStream().read(new byte[4_096])).isPositive();
            eventually(() -> assertThat(home.node.liveness().crashes().connects(PortConnector.Result.ACCEPTED))
                    .isPositive());
            home.ports.set("127.0.0.1", 8_080, PortConnector.Result.REFUSED);
        }
    }

    @Test
    void the_search_finds_a_lost_host_and_its_events(@TempDir Path folder) {
        try (HeldFleet fleet = new HeldFleet(folder)) {
            LocalNode other = fleet.cluster.start().node("b");
            List<InstanceKey> dead = fleet.addDead("a", "SHOP", 7);
            fleet.addLiving("b", "SHOP", 7);
            fleet.pass(40);
            fleet.cluster.node("a").renew(dead.get(0));
            fleet.pass(4);

            open(other.url() + "/#view=changes&filter=dead-a0");
            see("#changes td.event", "Recovered", "Traffic stopped", "Suspected dead", "Registered");
            ScreenshotsBrowserTest.take("held-changes");
            click("#changes td.address a");
            read("#changes", "dead-a6", "Has sent no heartbeat within its lease.");
            ScreenshotsBrowserTest.take("held-host");
            press("Last hour");
            fleet.pass(5);
            read("#plot-instances .u-legend", "Up8", "Held and skipped (no traffic)6");
            ScreenshotsBrowserTest.take("held-plots");
        }
    }

    @Test
    void the_search_finds_the_instances_of_a_host_that_is_gone() {
        HostsBrowserTest.expire(node, HostsBrowserTest.on(4, "ORDERS", "o-1"), HostsBrowserTest.on(5, "MAIL", "m-1"));

        visit("#filter=vm-4");
        see("#gone td.id", "o-1");
        visit("#view=changes&filter=10.0.0.4");
        see("#changes td.id", "o-1");
    }

    @Test
    void lost_nodes_are_named_once_by_a_node_that_has_restarted(@TempDir Path folder) {
        try (VirtualCluster cluster = new VirtualCluster(folder, 3).start()) {
            cluster.nodes().forEach(each -> each.register("SHOP", "s-" + each.port()));
            cluster.time.pass(Duration.ofSeconds(5));
            LocalNode restarted = restartWithout(cluster, "c");

            open(restarted.url() + "/#view=cluster");
            see("#nodes td.link", "Up", "Up", "Down");
            read("#problems", "Node c (", "the process and the log of node c");
            assertThat(CommandRun.at(restarted, "doctor").out()).contains("the process and the log of node c");
            ScreenshotsBrowserTest.take("lost-node");
            leavePage();

            open(restartWithout(cluster, "b").url() + "/#view=cluster");
            see("#nodes td.link", "Up", "Down", "Down");
            read("#problems", "the process and the log of the node at");
        }
    }

    private static LocalNode restartWithout(VirtualCluster cluster, String lost) {
        cluster.member(lost).kill();
        cluster.time.pass(Duration.ofSeconds(10));
        VirtualNode first = cluster.member("a");
        first.stop();
        LocalNode restarted = first.start();
        cluster.time.passUntil(restarted.node::mayBeRead);
        cluster.time.pass(Duration.ofSeconds(10));
        return restarted;
    }

    @Test
    void a_failover_names_the_remote_and_the_own_instances() {
        node.register("SHOP", "in-west");
        try (LocalNode east = new LocalNode("remotes=west=" + node.url(), "fallback=public=west")) {
            east.register(LocalNode.instance("SHOP", "in-east").withStatus(InstanceStatus.DOWN));
            open(east.url());

            see("#applications .health .state", "Failed over");
            press("SHOP");
            read("#outage", "callers get the instances of west");
            see("#own tbody th", "in-east");
            see("#instances tbody th", "in-west");
            ScreenshotsBrowserTest.take("failover");
            click("nav a[href='#view=cluster']");
            read("#remotes", "west");
            leavePage();
        }
    }

    @Test
    void a_nacos_instance_shows_its_group_cluster_and_protocol() {
        try (LocalNode nacos = new LocalNode("nacos.port=0")) {
            HttpTarget.at(nacos.node.part(NacosPart.class).port())
                    .post(
                            "/nacos/v1/ns/instance?serviceName=cart&groupName=PAY&clusterName=east&ip=10.0.0.1&port=80",
                            "")
                    .expect(200);
            open(nacos.url());

            press("PAY@@CART");
            read("#summary", "Nacos group PAY");
            see("#instances td.cluster", "east");
            see("#instances td.protocol", "Nacos");
            ScreenshotsBrowserTest.take("nacos");
            click("#instances tbody th a");
            read("#nodes", "A Nacos client registered it.");
            leavePage();
        }
    }

    @Test
    void a_eureka_peer_is_listed_and_its_loss_is_a_problem() {
        try (LocalNode migrating = LocalNode.inRealTime(
                "eureka-peers=" + node.trustingEurekaServers().serviceUrl())) {
            load(migrating.url() + "/#view=cluster");
            eventually(() -> assertThat(migrating.node.mayBeRead()).isTrue());
            migrating.register(LocalNode.instance("SHOP", "s-1").withLease(new LeaseTerms(30, 900)));
            see("#eureka td.link", "Up");

            node.close();
            migrating.register("SHOP", "s-2");

            see("#eureka td.link", "Down");
            read("#problems", "Eureka server");
            ScreenshotsBrowserTest.take("eureka");
            leavePage();
        }
    }
}
