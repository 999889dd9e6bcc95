package io.rollcall.server.protocol.nacos;

import static io.rollcall.server.protocol.nacos.GrpcClient.ports;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.process.RollcallProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nacos clients at two nodes that replicate. */
class NacosClusterTest {
    private final VirtualTime time = new VirtualTime();

    private NacosNode start(String name, Path folder) {
        return new NacosNode(LocalNode.with(
                        "nacos.port=0",
                        "name=" + name,
                        "peers=file:" + folder.resolve("peers"),
                        "cluster-secret-file=" + RollcallProcess.secretFile(folder))
                .on(time));
    }

    @Test
    void a_client_moves_between_nodes_and_outlives_one_without_a_gap_for_subscribers(@TempDir Path folder)
            throws IOException {
        Files.writeString(folder.resolve("peers"), "");
        try (NacosNode a = start("a", folder);
                NacosNode b = start("b", folder)) {
            Files.write(folder.resolve("peers"), List.of(a.local.url(), b.local.url()));
            time.passUntil(() -> Stream.of(a, b)
                    .allMatch(node -> node.local.node.mayBeRead()
                            && node.local.replica.nodes().size() == 2));
            GrpcClient subscriber = b.connect();
            subscriber.subscribe("orders");
            a.pass(5, subscriber);

            GrpcClient first = a.connect();
            first.register("orders", 1, "");
            time.pass(Duration.ofMillis(100));
            assertThat(ports(subscriber.nextPush())).containsExactly(1);

            // The old node must not cancel what the client has registered at the new one.
            GrpcClient second = b.connect();
            a.disconnect(List.of(first));
            a.pass(3, subscriber, second);
            second.register("orders", 1, "");
            a.pass(10, subscriber, second);
            assertThat(a.ids("ORDERS")).hasSize(1);

            GrpcClient third = a.connect();
            b.disconnect(List.of(second));
            third.register("orders", 1, "");
            a.pass(10, subscriber, third);
            a.local.close();
            b.pass(10, subscriber);
            GrpcClient last = b.connect();
            last.register("orders", 1, "");
            b.pass(60, subscriber, last);
            assertThat(subscriber.unread()).isEmpty();

            b.disconnect(List.of(last));
            b.pass(5, subscriber);
            assertThat(ports(subscriber.nextPush())).isEmpty();
        }
    }
}
