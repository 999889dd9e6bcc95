package io.rollcall.server.registry.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.InstanceEventListener.Cause;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.server.cli.why.RestartedNodes;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.testkit.ManualLoop;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class LossLogTest {
    private static final Duration LEASE_END = Duration.ofSeconds(91);

    @AutoClose
    private final CapturedLog log = new CapturedLog(LossLog.class.getName());

    @Test
    void an_instance_that_was_cancelled_while_the_node_was_down_is_no_loss(@TempDir Path data) {
        try (VirtualCluster cluster =
                new VirtualCluster(data, 2).set("remember=true").start()) {
            InstanceKey key = cluster.node("a").register("ORDERS", "old");
            cluster.passSecond();
            cluster.member("b").stop();
            cluster.node("a").cancel(key);
            // Longer than a tombstone lasts.
            cluster.time.pass(Duration.ofMinutes(20));
            cluster.start();

            assertThat(cluster.node("b").replica.counters().of(ReplicationCounter.DROPPED_ABSENT))
                    .isOne();
            assertThat(cluster.node("b").registry.history().of(key)).isEmpty();
        }
    }

    @Test
    void each_loss_is_logged_and_a_cancellation_is_not() {
        try (LocalNode node = new LocalNode()) {
            node.cancel(node.register("PAY", "stopped"));
            node.replica.disconnect(node.register("PAY", "nacos"), LocalNode.START.toEpochMilli());
            node.healthStatus(node.persist(LocalNode.instance("PAY", "db")), InstanceStatus.DOWN);
            node.register(new Namespace("dev").stored(LocalNode.instance("PAY", "p")));
            node.pass(LEASE_END);

            assertThat(log.linesWith("of PAY"))
                    .containsExactly(
                            "INFO lost instance nacos of PAY at 10.0.0.1:8080 on nacos.example: it was disconnected and removed",
                            "INFO lost instance db of PAY at 10.0.0.1:8080 on db.example: it was found DOWN by the health check",
                            "INFO lost instance p of PAY in namespace dev at 10.0.0.1:8080 on p.example:"
                                    + " it expired, because it had sent no heartbeat for 90 s");
        }
    }

    @Test
    void an_instance_that_does_not_return_after_a_restart_is_logged(@TempDir Path folder) {
        try (LocalNode node = RestartedNodes.remembering(LocalNode.instance("PAY", "p"), folder)) {
            node.pass(Duration.ofMinutes(10));

            assertThat(log.linesWith("p of PAY at 10.0.0.1:8080"))
                    .singleElement()
                    .asString()
                    .contains("restarted");
        }
    }

    @Test
    void the_loss_of_an_instance_of_a_dead_node_is_logged(@TempDir Path folder) {
        try (VirtualCluster cluster = new VirtualCluster(folder, 2)
                .set("self-preservation.enabled=false")
                .start()) {
            cluster.node("a").register("PAY", "p");
            cluster.settle();
            cluster.member("a").kill();
            for (int i = 0; i < 120; i++) {
                cluster.passSecond();
            }

            assertThat(log.linesWith("p of PAY at 10.0.0.1:8080"))
                    .first()
                    .asString()
                    .contains("was silent or had stopped");
        }
    }

    @Test
    void a_mass_expiry_gives_a_summary_and_all_text_is_printable() {
        ManualLoop loop = new ManualLoop();
        LossLog losses = new LossLog(loop);
        EventDetail loss = new EventDetail.Gone(new InstanceAddress("vm\n{}", "10.0.0.1", 80, ""), Cause.EXPIRED, true);
        InstanceEvent expiry = new InstanceEvent(0, EventType.EXPIRED, "expired", "", null, 1, loss);
        for (int i = 0; i < LossLog.MOST_LINES + 1_000; i++) {
            losses.add(new InstanceKey(i % 2 == 0 ? "PAY" : "JOB" + i, "{}" + i), expiry);
        }
        loop.advance(LossLog.INTERVAL);

        assertThat(log.linesWith("vm?{}"))
                .hasSize(LossLog.MOST_LINES + 1)
                .startsWith("INFO lost instance {}0 of PAY at 10.0.0.1:80 on vm?{}: it expired")
                .last()
                .asString()
                .contains("1000 within 10 s; causes: expiry (1000); applications: PAY (500), JOB")
                .endsWith("and others; hosts: vm?{} (1000)");
        assertThat(loop.waiting()).isZero();

        losses.add(new InstanceKey("PAY", "later"), expiry);
        assertThat(log.linesWith("later of PAY")).hasSize(1);
    }
}
