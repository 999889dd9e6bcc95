package io.rollcall.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Instances;
import io.rollcall.testkit.TcpProxy;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts the bytes and requests that commands exchange with the nodes. */
@Tag("system")
class CommandCostTest {
    @AutoClose
    private final HeldFleet fleet;

    CommandCostTest(@TempDir Path folder) {
        fleet = new HeldFleet(folder);
        fleet.cluster.set("limits.instances=5000").start();
    }

    private LocalNode a() {
        return fleet.cluster.node("a");
    }

    /** Runs a command that must succeed and print this text. */
    private long bytes(List<LocalNode> nodes, String command, String printed) {
        List<TcpProxy> proxies =
                nodes.stream().map(node -> new TcpProxy(node.port())).toList();
        try {
            String at = proxies.stream()
                    .map(proxy -> "http://127.0.0.1:" + proxy.port())
                    .collect(Collectors.joining(","));
            CommandRun run = CommandRun.onClock(
                    () -> 0, pause -> fleet.pass(pause.toSeconds()), (command + " --at " + at).split(" ", -1));
            assertThat(run.expect(0).out()).contains(printed);
            return proxies.stream().mapToLong(TcpProxy::bytes).sum();
        } finally {
            proxies.forEach(TcpProxy::close);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "why SHOP | Instances: N listed; UP up, 1 down",
                "why SHOP z | SHOP z ",
                "get SHOP z | status      down"
            })
    void a_command_does_not_read_the_other_instances_of_an_application(String command, String printed) {
        a().register(Instances.up("SHOP", "z").withStatus(InstanceStatus.DOWN));
        long[] costs = IntStream.of(100, 1_000)
                .mapToLong(up -> {
                    fleet.addLiving("a", "SHOP", up);
                    return bytes(
                            List.of(a()),
                            command,
                            printed.replace("N ", up + 1 + " ").replace("UP ", up + " "));
                })
                .toArray();

        assertThat(costs[1]).isLessThan(2 * costs[0]);
    }

    @Test
    void doctor_reads_no_list_while_the_nodes_agree() {
        String agree = "The lists of 3 nodes have no lasting difference.";
        long empty = bytes(fleet.cluster.nodes(), "doctor", agree);
        fleet.addLiving("a", "SHOP", 1_000);
        fleet.pass(2);

        assertThat(bytes(fleet.cluster.nodes(), "doctor", agree)).isLessThan(empty + 2_000);
    }

    @Test
    void evict_asks_once_for_the_outcome_of_many_applications() {
        IntStream.range(0, 200).forEach(i -> {
            fleet.addLiving("a", "APP" + i, 1);
            fleet.addDead("a", "APP" + i, 1);
        });
        fleet.pass(30);
        long before = requests();

        bytes(List.of(a()), "evict", "Removed 200 instances.");

        assertThat(requests() - before).isBetween(1L, 10L);
    }

    private long requests() {
        return a().routes().stream()
                .filter(route -> route.label().contains("/api/v1/"))
                .flatMap(route -> route.times().series().stream())
                .mapToLong(series -> series.times().count())
                .sum();
    }
}
