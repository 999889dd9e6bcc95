package io.rollcall.server.system.proxies;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.ProcessCluster;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.BackgroundTasks;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rolling deployment behind HAProxy and Traefik, during which a node of the cluster dies. */
@Tag("system")
class ProxiesUnderLoadIT {

    /** 50 calls a second through each proxy. */
    private static final Duration INTERVAL = Duration.ofMillis(20);

    /** A proxy that leaves an instance out of this many calls in a row no longer has it. */
    private static final int WINDOW = 50;

    private final Deque<Backend> backends = new ArrayDeque<>();

    /** For each proxy, the result of each call. */
    private final List<List<String>> results = new ArrayList<>();

    @AfterEach
    void stopBackends() {
        backends.forEach(Backend::close);
    }

    @Test
    void no_call_fails_while_instances_are_replaced_and_a_node_is_killed(@TempDir Path folder) throws IOException {
        ProxyPrograms.requireHaproxyAndTraefik();
        List<Integer> dnsPorts = Ports.free(3);
        try (ProcessCluster cluster = new ProcessCluster(folder).with("consul.enabled=true", "maintenance.delay=30s");
                ProxyPrograms programs = new ProxyPrograms(folder)) {
            for (int i = 0; i < 3; i++) {
                cluster.nodes.get(i).with("dns.port=" + dnsPorts.get(i));
            }
            for (RollcallProcess node : cluster.start().nodes) {
                backends.add(new Backend("old-" + node.name()));
                backends.getLast().registerAt(node);
            }
            RunningProxy balancer = programs.balancer(
                    cluster.nodes.stream().map(RollcallProcess::address).toList());
            List<RunningProxy> proxies = List.of(programs.haproxy(dnsPorts), programs.traefik(balancer.port()));
            proxies.forEach(proxy -> proxy.awaitRoutesTo("old-a", "old-b", "old-c"));

            try (BackgroundTasks traffic = new BackgroundTasks(proxies.size())) {
                proxies.forEach(proxy -> call(proxy, traffic));
                replaceOldest("new-1", cluster.a);
                // Traefik reads from this node, and the newest instance was registered there.
                cluster.a.kill();
                replaceOldest("new-2", cluster.b);
                replaceOldest("new-3", cluster.c);
                awaitCallsToAllBackends();
                results.forEach(calls -> assertThat(List.copyOf(calls)).noneMatch(id -> id.startsWith("failed")));
            }
        }
    }

    private void call(RunningProxy proxy, BackgroundTasks traffic) {
        List<String> calls = Collections.synchronizedList(new ArrayList<>());
        results.add(calls);
        traffic.every(INTERVAL, Duration.ZERO, () -> calls.add(proxy.call()));
    }

    /** Stops the old instance after the time that its drain names, without a look at the calls. */
    private void replaceOldest(String id, RollcallProcess node) throws IOException {
        backends.add(new Backend(id));
        backends.getLast().registerAt(node);
        awaitCallsToAllBackends();
        try (Backend old = backends.removeFirst()) {
            Eventually.pass(old.drainAt(node));
            old.cancelAt(node);
        }
    }

    /** Waits until the latest calls through each proxy have reached all current backends, and no other. */
    private void awaitCallsToAllBackends() {
        Set<String> ids = backends.stream().map(backend -> backend.id).collect(Collectors.toSet());
        List<Integer> before = results.stream().map(List::size).toList();
        Eventually.asserted(() -> {
            for (int i = 0; i < results.size(); i++) {
                List<String> calls = List.copyOf(results.get(i));
                assertThat(calls.size()).isGreaterThanOrEqualTo(before.get(i) + WINDOW);
                assertThat(Set.copyOf(calls.subList(calls.size() - WINDOW, calls.size())))
                        .isEqualTo(ids);
            }
        });
    }
}
