package io.rollcall.server.system.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RaftMembers;
import io.rollcall.server.process.RollcallJar;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.traffic.LedgerEntry;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.TestIdentity;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the jars of the releases from which no rolling upgrade is supported. */
@Tag("system")
@LongRun
class OlderReleasesIT {
    private static void awaitWarning(RollcallProcess node, String subject) {
        Eventually.asserted(() -> assertThat(node.output())
                .containsPattern("WARN .*" + subject + ".* to release 8 first, or stop all nodes"));
    }

    @ParameterizedTest(name = "{0}, with TLS: {1}")
    @CsvSource({"FIRST,false", "FIRST,true", "SECOND,true", "THIRD,false", "FIFTH,false", "SIXTH,true", "SEVENTH,true"})
    void a_node_names_the_remedy_and_a_stop_of_all_nodes_keeps_the_entries(
            RollcallJar old, boolean tls, @TempDir Path folder) {
        TestIdentity identity = TestIdentity.create(folder, "member");
        try (ProcessCluster cluster = new ProcessCluster(folder)
                .persistent()
                .of(old)
                .with(tls ? RaftMembers.tls(identity, identity.certificate()) : new String[0])
                .start()) {
            new LedgerEntry("before", 1).awaitPut(cluster.c);
            cluster.c.stop();
            cluster.c.of(RollcallJar.CURRENT).start();

            awaitWarning(cluster.c, cluster.a.address());
            for (String command : List.of("cluster", "doctor")) {
                Eventually.asserted(() -> assertThat(
                                CommandRun.of(command, "--at", cluster.c.url()).out())
                        .contains(cluster.a.address() + ", because it runs release " + Math.max(5, old.number())));
            }
            assertThat(cluster.c.isReady()).isFalse();
            new LedgerEntry("meanwhile", 2).awaitPut(cluster.a);

            cluster.nodes.forEach(RollcallProcess::stop);
            cluster.of(RollcallJar.CURRENT).start();
            new LedgerEntry("after", 3).awaitPut(cluster.c);
            assertThat(LedgerEntry.awaitEqual(cluster.nodes)).containsOnlyKeys("before", "meanwhile", "after");
        }
    }
}
