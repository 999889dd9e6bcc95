package io.rollcall.server.system.eureka;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.ServerProcess;
import io.rollcall.server.process.traffic.FleetInstance;
import io.rollcall.server.process.traffic.Traffic;
import io.rollcall.server.process.traffic.Watch;
import io.rollcall.testkit.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Two real Spring Cloud Eureka servers and two Rollcall nodes: a change at any member reaches all others. */
@Tag("system")
class MixedClusterIT {
    private static final Duration LONG_LEASE = Duration.ofSeconds(90);
    static final Duration LEASE = Duration.ofSeconds(8);
    /** A Spring server doubles leases, and evicts once a second. */
    static final Duration UNTIL_EVICTION = LEASE.multipliedBy(2).plusSeconds(1);

    @AutoClose
    private static MixedCluster cluster;

    /** The member that a client uses, in the order of {@link MixedCluster#all}. */
    enum Side {
        SPRING_1(0),
        SPRING_2(1),
        OURS_3(2),
        OURS_4(3);

        private final int place;

        Side(int place) {
            this.place = place;
        }

        ServerProcess member() {
            return cluster.all.get(place);
        }

        ServerProcess otherMake() {
            return cluster.all.get((place + 2) % 4);
        }

        FleetInstance instance(String what, Duration lease) {
            return FleetInstance.of(what + "-at-" + member(), lease);
        }
    }

    @BeforeAll
    static void start(@TempDir Path folder) {
        cluster = new MixedCluster(folder);
        cluster.start();
    }

    private static void register(FleetInstance instance, ServerProcess at) {
        assertThat(instance.register(at)).isEqualTo(204);
        awaitStatus(instance, "UP");
    }

    private static void awaitStatus(FleetInstance instance, String status) {
        cluster.awaitEverywhere(instance, status::equals);
    }

    @ParameterizedTest
    @EnumSource
    void a_registration_and_a_cancel_at_one_member_reach_all_others(Side side) {
        FleetInstance instance = side.instance("comes", LONG_LEASE);

        register(instance, side.member());
        assertThat(instance.cancel(side.member())).isEqualTo(200);
        awaitStatus(instance, "absent");
    }

    @ParameterizedTest
    @EnumSource
    void an_instance_can_be_cancelled_at_a_member_of_the_other_kind(Side side) {
        FleetInstance instance = side.instance("moves", LONG_LEASE);

        register(instance, side.member());
        assertThat(instance.cancel(side.otherMake())).isEqualTo(200);
        awaitStatus(instance, "absent");
    }

    @ParameterizedTest
    @EnumSource
    void setting_and_removing_an_override_reaches_all_members(Side side) {
        FleetInstance instance = side.instance("overridden", LONG_LEASE);
        register(instance, side.otherMake());

        assertThat(instance.setStatus(side.member(), "OUT_OF_SERVICE")).isEqualTo(200);
        awaitStatus(instance, "OUT_OF_SERVICE");
        assertThat(instance.renew(side.otherMake())).isEqualTo(200);
        awaitStatus(instance, "OUT_OF_SERVICE");

        assertThat(instance.removeStatus(side.member(), "UP")).isEqualTo(200);
        awaitStatus(instance, "UP");
        assertThat(instance.renew(side.otherMake())).isEqualTo(200);
        awaitStatus(instance, "UP");
    }

    @ParameterizedTest
    @EnumSource
    void changed_metadata_reaches_all_members(Side side) {
        FleetInstance instance = side.instance("changed", LONG_LEASE);
        register(instance, side.member());

        assertThat(instance.putMetadata(side.member(), "colour", "blue")).isEqualTo(200);

        Eventually.asserted(() -> {
            for (ServerProcess member : cluster.all) {
                assertThat(member.instance(instance).at("/metadata/colour").asText())
                        .as("at %s", member)
                        .isEqualTo("blue");
            }
        });
    }

    @ParameterizedTest
    @EnumSource
    void a_client_that_restarts_quickly_ends_registered(Side side) {
        FleetInstance before = side.instance("restarts", LONG_LEASE);
        register(before, side.member());

        FleetInstance after = before.changed("after the restart");
        assertThat(before.cancel(side.member())).isEqualTo(200);
        assertThat(after.register(side.member())).isEqualTo(204);

        // A Spring server then sends Register before Cancel. The client's next heartbeat repairs this.
        Eventually.asserted(() -> {
            assertThat(after.renew(side.member())).isEqualTo(200);
            for (ServerProcess member : cluster.all) {
                assertThat(member.instance(after).path("lastDirtyTimestamp").asLong())
                        .as("at %s", member)
                        .isEqualTo(after.dirty());
            }
        });
    }

    @Test
    void clients_that_each_renew_at_one_member_are_evicted_nowhere() {
        try (Traffic clients = new Traffic()) {
            cluster.all.forEach(
                    member -> clients.add(5, Traffic.unique(LEASE), Duration.ofSeconds(1), List.of(member), 1));
            cluster.all.forEach(member -> member.awaitListed(clients.ids()));
            try (Watch watch = new Watch(cluster.all, clients.ids())) {
                clients.renewFor(UNTIL_EVICTION);

                watch.awaitLooks(20, cluster.all);
                watch.assertNothingLost(cluster::output);
            }
            assertThat(clients.registrations()).isEqualTo(20);
        }
    }
}
