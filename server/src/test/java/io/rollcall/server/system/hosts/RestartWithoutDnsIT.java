package io.rollcall.server.system.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@LongRun
class RestartWithoutDnsIT {
    @Test
    void a_killed_node_rejoins_while_dns_fails_or_hangs(@TempDir Path folder) throws IOException {
        try (HostCluster cluster = new HostCluster(folder)) {
            RollcallProcess c = cluster.c.with("data-dir=" + folder.resolve("data"));
            cluster.start();
            Path file = folder.resolve("data/c+addresses");
            Eventually.until(
                    "c has saved its peers",
                    () -> Files.exists(file)
                            && Files.readString(file).contains(HostNetwork.dnsName("a"))
                            && Files.readString(file).contains(HostNetwork.dnsName("b")));

            for (NameServer.State outage : List.of(NameServer.State.FAILS, NameServer.State.HANGS)) {
                cluster.network.dns(outage);
                c.kill();
                c.start();
                c.awaitReady();
                cluster.awaitWhole();
                assertThat(c.output()).contains(HostNetwork.dnsName("a") + "; this node uses the saved address");
            }
        }
    }
}
