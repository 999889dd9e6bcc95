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
import io.rollcall.server.platform.http.NotReadyReason;
import io.rollcall.server.protocol.v1.ClusterReports;
import io.rollcall.testkit.Ports;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the view of the cluster, and what the page says when nodes fail. */
class ClusterBrowserTest extends HeadlessBrowserTest {

    @Test
    void missing_links_are_drawn_and_explained() {
        node.cluster = ClusterReports.whole();
        visit("#view=cluster");
        see("#nodes td.link", "Up", "Up", "Up");
        read("#nodes td.digest", "equal 3 s ago");
        see(".title .state", "Healthy");
        read("#heap", "Registry", "Cached answers", "MiB");

        node.cluster = ClusterReports.broken();
        node.state.notReady(NotReadyReason.Cause.UNREACHABLE, "no peer has responded for 10 s");

        see("#nodes td.link", "Not ready", "Down", "One way", "New");
        assertThat(texts("#nodes td.digest")).hasSize(4).noneMatch(cell -> cell.contains("equal"));
        see("#picture .broken title", "a and b: broken", "a and c: broken");
        read(
                "#problems",
                "Node a is not ready: no peer has responded for 10 s.",
                "Node b (http://b:1) does not respond to node a: connection refused.",
                "the setting 'peers' of node c",
                "hides 16 instances",
                "Node a warns: the certificate ends on 2026-03-12");
        read("#problems .warn", "hides 16 instances");
    }

    @Test
    void a_node_that_is_not_ready_says_why_and_becomes_live() {
        node.state.mayBeRead(false);
        load(node.url());
        see("#connection", "Not ready");
        read("#disconnected", "does not show its instances");

        node.state.mayBeRead(true);

        see("#connection", "Live");
        see("#disconnected");
    }

    @Test
    void a_demo_says_when_it_stages_an_outage() {
        visit("");
        see("#demo");

        node.node.part(PagePart.class).markAsDemo(Optional::empty);
        pollNow();
        see("#demo", "This is a demo. Its services are samples. Their failures are staged.");

        node.node.part(PagePart.class).markAsDemo(() -> Optional.of("Staged outage: zone-a is cut off."));
        pollNow();
        see("#demo", "This is a demo. Staged outage: zone-a is cut off.");
    }

    @Test
    void instances_that_another_node_holds_are_marked_and_released_here(@TempDir Path folder) {
        try (VirtualCluster cluster = new VirtualCluster(folder, 3).start()) {
            cluster.node("b").holdTen();
            open(cluster.node("a").url() + "/#app=HELD&filter=held-0");
            see("#instances .mark", "held: suspected dead");
            see("#instances td.home", "b");
            see("#instances td.renewed", "100 s ago");

            press("Remove held instances");
            clickInDialog("#last input");
            confirm();

            read("#outcome", "Removed 10 instances.");
            cluster.time.passUntil(() -> cluster.node("b").registry.size() == 0);
        }
    }

    @Test
    void a_skipped_instance_reads_held_in_each_view_until_it_renews(@TempDir Path folder) {
        try (HeldFleet fleet = new HeldFleet(folder)) {
            LocalNode other = fleet.cluster.start().node("b");
            InstanceKey first = fleet.addDead("a", "SHOP", 7).get(0);
            fleet.addLiving("b", "SHOP", 7);
            fleet.pass(40);

            open(other.url() + "/#view=hosts");
            read("main", "Lost", "7 held and skipped (no traffic)");
            press("Applications");
            see("#applications td.notes", "7 held and skipped (no traffic)");
            see(".chip", "7 up", "7 held and skipped (no traffic)");
            assertThat(CommandRun.at(other, "ls").out()).contains(String.join(", ", texts(".chip")));
            click(".chip[data-status=SKIPPED]");
            press("SHOP");
            eventually(() -> assertThat(texts("#instances td.status"))
                    .hasSize(7)
                    .containsOnly("Skippedsuspected dead, no traffic"));
            press(first.id());
            read("#verdict", "It is held and skipped (no traffic), because it has sent no heartbeat for 40 s");

            fleet.cluster.node("a").renew(first);
            fleet.pass(4);
            see(".title .marks", "Up");
        }
    }

    @Test
    void the_counts_add_up_and_agree_with_ls(@TempDir Path folder) {
        try (HeldFleet fleet = new HeldFleet(folder)) {
            LocalNode first = fleet.cluster.start().node("a");
            fleet.addDead("a", "SHOP", 9);
            fleet.addLiving("b", "SHOP", 2);
            first.override(first.register("SHOP", "promoted"), InstanceStatus.UP);
            first.override(first.register("SHOP", "drained"), InstanceStatus.OUT_OF_SERVICE);
            first.register(LocalNode.instance("SHOP", "down").withStatus(InstanceStatus.DOWN));
            fleet.pass(40);

            open(first.url());

            String[] counts = {"3 up", "1 down", "1 out of service", "9 held (suspected dead)"};
            assertThat(CommandRun.at(first, "ls").out()).contains("14         " + String.join(", ", counts));
            see(".chip", counts);
            see("#applications td.up", "3 of 14");
            see("#applications td.notes", "1 down · 1 out of service, set by an operator · " + counts[3]);
        }
    }

    @Test
    void the_banner_names_a_lost_raft_majority_before_the_lost_links(@TempDir Path folder) {
        try (RaftNodes cluster = new RaftNodes(folder)) {
            eventually(() -> assertThat(cluster.isWhole()).isTrue());
            eventually(() -> cluster.a.persist(LocalNode.instance("DB", "db-1")));
            open(cluster.a.url());

            cluster.b.close();
            cluster.c.close();

            eventually(() -> assertThat(texts("#problem"))
                    .singleElement()
                    .asString()
                    .startsWith("Node a cannot change persistent entries")
                    .endsWith(" more"));
        }
    }

    /** Real nodes with Raft are slow to start, so one test follows them through all their failures. */
    @Test
    void a_failing_health_check_a_lost_member_and_the_death_of_the_page_s_node_are_named(@TempDir Path folder) {
        try (RaftNodes cluster = new RaftNodes(folder)) {
            eventually(() -> assertThat(cluster.isWhole()).isTrue());
            Instance database = Instance.of("DB", "db-1", "127.0.0.1", "127.0.0.1", new Port(Ports.free(), true))
                    .withMetadata(Map.of("rollcall.check", "tcp", "rollcall.check.interval", "1s"));
            eventually(() -> cluster.a.persist(database));
            for (int i = 0; i < 20; i++) {
                List.of(cluster.a, cluster.b, cluster.c)
                        .get(i % 3)
                        .register(LocalNode.instance("ORDERS", "o-" + i).withLease(new LeaseTerms(30, 900)));
            }
            open(cluster.a.url());

            press("DB");
            press("db-1");
            read("#verdict", "because it is down", "Its health check fails", "refused");
            read("#check", "Last result", "refused", "Checked by");
            see("#nodes dt", "a", "b", "c");

            click("nav a[href='#view=cluster']");
            see("#raft header .state", "Healthy");
            read("#raft td.role", "Leader", "Follower");
            see("#picture line.up title", "a and b: up", "a and c: up", "b and c: up");
            see("#nodes th.homes", "Home of");
            read("#nodes .remark", "The other nodes list a copy");

            cluster.c.close();
            see("#raft header .state", "At risk");
            see("#raft td.link", "Reachable", "Reachable", "Unreachable");
            read("#problems .bad", "Node c (", "does not respond to node a");
            String note =
                    "Node a cannot reach the Raft port of c. One more failure stops changes of persistent entries.";
            read("#problems .warn", note);
            eventually(
                    () -> assertThat(CommandRun.at(cluster.a, "doctor").out()).contains(note));
            ScreenshotsBrowserTest.take("cluster");

            cluster.a.close();
            see("#connection", "Offline");
            read("#disconnected", "Node a does not respond.");
            see("#disconnected a", "b");
            ScreenshotsBrowserTest.take("offline");
            click("nav a[href='#']");
            type("#search", "db-1");
            see("#instances tbody th", "db-1");
            press("b");
            see("#node", "b");
            see("#instances tbody th", "db-1");
        }
    }
}
