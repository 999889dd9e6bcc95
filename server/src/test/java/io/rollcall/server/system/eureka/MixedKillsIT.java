package io.rollcall.server.system.eureka;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.ServerProcess;
import io.rollcall.server.process.traffic.Traffic;
import io.rollcall.server.process.traffic.Watch;
import io.rollcall.testkit.LongRun;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills each of two Spring Cloud Eureka servers and two Rollcall nodes, while clients renew. */
@Tag("system")
@LongRun
class MixedKillsIT {
    @Test
    void no_client_is_missing_while_each_member_is_killed_and_restarted(@TempDir Path folder) {
        try (MixedCluster cluster = new MixedCluster(folder)) {
            cluster.start();
            try (Traffic crowd = Traffic.of(20, MixedClusterIT.LEASE, cluster.all)) {
                for (ServerProcess member : cluster.all) {
                    try (Watch watch = new Watch(cluster.all, crowd.ids())) {
                        member.kill();
                        crowd.renewFor(MixedClusterIT.UNTIL_EVICTION);
                        member.start();
                        MixedCluster.awaitComplete(member, crowd.ids());
                        crowd.renewFor(MixedClusterIT.LEASE);
                        watch.assertNothingLost(cluster::output);
                    }
                }
                assertThat(crowd.moves()).isPositive();
            }
        }
    }
}
