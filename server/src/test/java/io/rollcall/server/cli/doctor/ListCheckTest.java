package io.rollcall.server.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class ListCheckTest {
    private static final String AGREE = "ok      The lists of 3 nodes have no lasting difference.";

    private final Path folder;
    private final List<Duration> pauses = new ArrayList<>();
    private String login = "";

    @AutoClose
    private final VirtualCluster cluster;

    ListCheckTest(@TempDir Path folder) {
        this.folder = folder;
        cluster = new VirtualCluster(folder, 3);
    }

    private static Instance order(String id, int port) {
        return Instance.of("ORDERS", id, "10.0.0.9", "10.0.0.9", new Port(port, true));
    }

    private LocalNode a() {
        return cluster.node("a");
    }

    private CommandRun doctor(Runnable duringPause) {
        String urls = cluster.nodes().stream()
                .map(node -> node.url().replace("//", "//" + login))
                .collect(Collectors.joining(","));
        return CommandRun.onClock(
                () -> 0,
                pause -> {
                    pauses.add(pause);
                    duringPause.run();
                },
                "doctor",
                "--at",
                urls);
    }

    @Test
    void equal_lists_need_no_pause_and_doctor_is_no_caller() {
        cluster.start();
        a().register(order("o-1", 80));
        cluster.passSecond();
        String callers = CommandRun.at(a(), "callers", "ORDERS").expect(0).out();

        assertThat(doctor(() -> {}).expect(0).out()).contains(AGREE);

        assertThat(pauses).isEmpty();
        assertThat(CommandRun.at(a(), "callers", "ORDERS").out()).isEqualTo(callers);
    }

    @Test
    void a_lasting_difference_is_a_problem_although_no_node_reports_one() {
        cluster.start();
        InstanceKey drained = a().register(order("drained", 80));
        a().register(order("heavy", 80));
        a().register(order("rolled", 80));
        a().register(order("same", 80));
        cluster.passSecond();
        cluster.holdMessages();
        a().override(drained, InstanceStatus.OUT_OF_SERVICE);
        CommandRun.at(a(), "set", "ORDERS", "heavy", "--weight", "2.5").expect(0);
        a().register(order("new", 80));
        a().register(order("rolled", 81));

        assertThat(doctor(() -> {}).expect(1).out())
                .contains(
                        "problem The lists still differ in 4 instances after 15 s.",
                        "ORDERS drained is OUT_OF_SERVICE (10.0.0.9:80, weight 1) at a, UP (10.0.0.9:80, weight 1) at b and c.",
                        "ORDERS heavy is UP (10.0.0.9:80, weight 2.5) at a, UP (10.0.0.9:80, weight 1) at b and c.",
                        "ORDERS new is UP (10.0.0.9:80, weight 1) at a, missing at b and c.",
                        "rollcall diff " + a().url() + "/ " + cluster.node("b").url() + "/")
                .containsOnlyOnce("problem ");
        assertThat(pauses.stream().mapToLong(Duration::toSeconds).sum()).isEqualTo(15);
    }

    @Test
    void instances_that_keep_changing_are_no_problem_even_if_each_comparison_shows_the_same_difference() {
        cluster.start();
        InstanceKey flapping = a().register(order("flapping", 80));
        Runnable churn = () -> {
            cluster.releaseMessages();
            a().clearOverride(flapping, InstanceStatus.UP);
            cluster.passSecond();
            cluster.holdMessages();
            a().override(flapping, InstanceStatus.OUT_OF_SERVICE);
            a().register(order("new-" + pauses.size(), 80));
        };
        cluster.holdMessages();
        churn.run();

        assertThat(doctor(churn).expect(0).out()).contains(AGREE);
        assertThat(pauses).hasSize(1);
    }

    @Test
    void a_secured_cluster_is_compared_in_the_namespaces_that_the_login_may_read() {
        AccessList access =
                new AccessList(folder).add("ops", "admin").add("all", "read@*").add("few", "read");
        cluster.set("access.file=" + access.path()).start().holdMessages();
        cluster.node("c")
                .putJson(
                        "/ns/dev/api/v1/instances/ORDERS/o-1",
                        InstanceBody.of(order("o-1", 80)),
                        "Authorization",
                        AccessList.basic("ops"))
                .expect(204);

        login = "all:" + AccessList.secret("all") + "@";
        assertThat(doctor(() -> {}).expect(1).out())
                .contains(
                        "The lists of namespace dev still differ in 1 instance",
                        "ORDERS o-1 is missing at a and b, UP",
                        "rollcall diff " + a().url() + "/ns/dev/ "
                                + cluster.node("c").url() + "/ns/dev/")
                .doesNotContain(AccessList.secret("all"));
        login = "few:" + AccessList.secret("few") + "@";
        assertThat(doctor(() -> {}).out()).contains(AGREE);
    }

    @Test
    void copies_of_a_remote_and_borrowed_instances_may_differ() {
        try (LocalNode west = new LocalNode()) {
            west.register(order("far", 80));
            cluster.set("remotes=west=http://127.0.0.1:" + Ports.refusing(), "fallback=public=west");
            cluster.member("a").set("remotes=west=" + west.url());
            cluster.member("c").set("remotes=", "fallback=");
            cluster.start();
            Eventually.until(() -> a().get("/eureka/apps/ORDERS/far").isGood());
            cluster.node("c").get("/eureka/apps/ORDERS/far").expect(404);

            assertThat(doctor(() -> {}).out()).contains(AGREE);
        }
    }

    @Test
    void a_node_that_stops_during_the_comparison_is_not_taken_for_an_empty_one() {
        cluster.start().holdMessages();
        a().register(order("new", 80));

        assertThat(doctor(cluster.member("c")::kill).out())
                .contains("note    The lists were not compared: ")
                .doesNotContain(AGREE, "still differ");
    }
}
