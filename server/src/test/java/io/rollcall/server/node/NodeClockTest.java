package io.rollcall.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.ReplicaSettings;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.server.platform.Pauses;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.testkit.Instances;
import io.rollcall.testkit.ManualLoop;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class NodeClockTest {
    private final ManualLoop time = new ManualLoop();
    private long pausedNanos;
    private int sleeps;
    private int checks;

    private final Loop loop = new Loop() {
        @Override
        public long nanos() {
            return time.nanos() + pausedNanos;
        }

        @Override
        public void execute(Runnable task) {
            time.execute(task);
        }

        @Override
        public Timer after(Duration delay, Runnable task) {
            sleeps++;
            return time.after(delay, task);
        }
    };

    private final Replica replica = new Replica(
            new NodeId("a", 1), ReplicaSettings.DEFAULT, time, loop::nanos, new DigestKey(1, 2), change -> {});

    NodeClockTest() {
        new NodeClock(loop, replica.expiry(), new Pauses(loop::nanos), () -> checks++).start();
        time.advance(Duration.ofSeconds(1));
    }

    private void register(int leaseSeconds) {
        Instance instance = Instance.of("APP", "i", "host", "10.0.0.1", new Port(8080, true))
                .withLease(new LeaseTerms(300, leaseSeconds));
        replica.register(Instances.registered(instance), RequestOrigin.CLIENT);
    }

    @Test
    void an_idle_node_wakes_once_a_second() {
        register(90);
        sleeps = 0;
        checks = 0;
        time.advance(Duration.ofSeconds(60));

        assertThat(sleeps).isEqualTo(60);
        assertThat(checks).isEqualTo(60);
    }

    @Test
    void the_shortest_lease_ends_in_time_although_it_began_during_a_sleep() {
        time.advance(Duration.ofMillis(50));
        register(1);
        time.advance(Duration.ofMillis(999));
        assertThat(replica.size()).isOne();

        time.advance(Duration.ofMillis(201));
        assertThat(replica.size()).isZero();
    }

    @Test
    void a_pause_during_a_sleep_extends_the_leases() {
        register(5);
        pausedNanos = Duration.ofHours(1).toNanos();
        time.advance(Duration.ofSeconds(4));
        assertThat(replica.size()).isOne();

        time.advance(Duration.ofSeconds(1));
        assertThat(replica.size()).isZero();
    }

    @Test
    void only_a_pause_of_a_second_or_more_is_a_warning() {
        try (CapturedLog log = new CapturedLog(Node.class.getName())) {
            // The clock tolerates 500 ms after a sleep of a second.
            pausedNanos += Duration.ofMillis(514).toNanos();
            time.advance(Duration.ofSeconds(5));
            pausedNanos += Duration.ofMillis(1_500).toNanos();
            time.advance(Duration.ofSeconds(5));

            assertThat(log.linesWith("was paused"))
                    .extracting(line -> line.substring(0, line.indexOf(',')))
                    .containsExactly(
                            "DEBUG this process was paused for 14 ms", "WARN this process was paused for 1000 ms");
        }
    }
}
