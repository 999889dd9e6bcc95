package io.rollcall.server.system.eureka;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.ServerProcess;
import io.rollcall.server.process.traffic.Traffic;
import io.rollcall.server.process.traffic.Watch;
import io.rollcall.server.system.clients.spring.SpringClient;
import io.rollcall.testkit.LongRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A migration from two Spring Cloud Eureka servers to two Rollcall nodes and back, with 50 clients and two applications
 * that use Spring Cloud's own client. At every moment, every ready server lists all of them.
 */
@Tag("system")
@LongRun // MigrationGuideIT takes the same steps, without Spring applications.
class MixedMigrationIT {
    private static final int CLIENTS = 50;
    private static final Duration LEASE = Duration.ofSeconds(6);
    /** After this time every lost instance is evicted; a Spring server doubles leases. */
    private static final Duration LONG_ENOUGH = LEASE.multipliedBy(2).plusSeconds(3);

    /** Starts an application that tries the members in this order. */
    private static SpringClient application(String name, ServerProcess... members) {
        return SpringClient.start(
                List.of(members).stream().map(ServerProcess::serviceUrl).collect(Collectors.joining(",")),
                name,
                SpringClient.Transport.REST_TEMPLATE);
    }

    @Test
    void no_client_is_missing_during_a_migration_and_its_reversal(@TempDir Path folder) {
        try (MixedCluster cluster = new MixedCluster(folder)) {
            ServerProcess old1 = cluster.spring1;
            ServerProcess old2 = cluster.spring2;
            ServerProcess new3 = cluster.ours3;
            ServerProcess new4 = cluster.ours4;
            old1.start();
            old2.start();
            old1.awaitReady();
            old2.awaitReady();
            try (Traffic crowd =
                            new Traffic().add(CLIENTS, Traffic.unique(LEASE), Duration.ofSeconds(2), cluster.all, 2);
                    SpringClient orders = application("orders", old1, old2, new3, new4);
                    SpringClient stock = application("stock", old2, old1, new4, new3)) {
                Set<String> ids = new TreeSet<>(crowd.ids());
                ids.addAll(List.of("orders-1", "stock-1"));
                MixedCluster.awaitComplete(old1, ids);
                MixedCluster.awaitComplete(old2, ids);
                try (Watch watch = new Watch(cluster.all, ids)) {
                    Step step = new Step(cluster, crowd, watch, ids, orders, stock);
                    step.started(new3);
                    step.started(new4);
                    step.stopped(old1);
                    step.stopped(old2);
                    assertThat(crowd.moves())
                            .as("clients that moved to new servers")
                            .isGreaterThanOrEqualTo(CLIENTS);

                    step.started(old1);
                    step.started(old2);
                    step.stopped(new3);
                    step.stopped(new4);
                }
                assertThat(crowd.registrations())
                        .as("registrations: one for each client, because no renewal got 404")
                        .isEqualTo(CLIENTS);
            }
        }
    }

    /** One step of the migration, with the checks after it. */
    private record Step(
            MixedCluster cluster,
            Traffic crowd,
            Watch watch,
            Set<String> ids,
            SpringClient orders,
            SpringClient stock) {
        void started(ServerProcess member) {
            member.start();
            MixedCluster.awaitComplete(member, ids);
            settled("after the start of " + member);
            watch.awaitLooks(0, List.of(member));
        }

        void stopped(ServerProcess member) {
            member.stop();
            settled("after the end of " + member);
        }

        private void settled(String when) {
            crowd.renewFor(LONG_ENOUGH);
            watch.assertNothingLost(() -> when + ":\n" + cluster.output());
            assertThat(orders.statusOf("STOCK", "stock-1")).as(when).isEqualTo("UP");
            assertThat(stock.statusOf("ORDERS", "orders-1")).as(when).isEqualTo("UP");
        }
    }
}
