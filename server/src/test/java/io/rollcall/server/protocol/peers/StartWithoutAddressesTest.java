package io.rollcall.server.protocol.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartWithoutAddressesTest {
    @Test
    void a_node_that_finds_no_peer_starts_alone_only_when_they_stop_calling_it(@TempDir Path folder) {
        try (VirtualCluster cluster = new VirtualCluster(folder, 3).start()) {
            VirtualNode lost = cluster.member("c");
            lost.kill();
            LocalNode node = lost.set("peers=file:" + folder.resolve("missing")).start();

            cluster.time.pass(Duration.ofSeconds(35));
            assertThat(node.replica.isSynced()).isFalse();

            cluster.isolate(lost);
            cluster.time.pass(Duration.ofSeconds(20));
            assertThat(node.replica.isSynced()).isTrue();
        }
    }
}
