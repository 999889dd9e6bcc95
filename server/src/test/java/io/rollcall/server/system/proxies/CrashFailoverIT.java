package io.rollcall.server.system.proxies;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.LeaseTerms;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.system.clients.spring.SpringClient;
import io.rollcall.server.system.nacos.NacosPrograms;
import io.rollcall.server.system.nacos.RealNacosClient;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills a whole service while nodes and clients have their default intervals. Prints the times for the benchmarks page. */
@Tag("system")
@LongRun
class CrashFailoverIT {
    private static final int PROCESSES = 10;
    private static final Duration LEASE = Duration.ofSeconds(LeaseTerms.DEFAULT.durationSeconds());

    /** A poll of Spring's client, and 15 s for a busy machine. */
    private static final Duration NOTICE = Duration.ofSeconds(45);

    private final List<TestProcess> processes = new ArrayList<>();

    /** The ids of the backends that each caller uses now. */
    private final Map<String, Supplier<Stream<String>>> callers = new TreeMap<>();

    @AfterEach
    void endProcesses() {
        processes.forEach(TestProcess::close);
    }

    @Test
    void callers_go_west_when_all_processes_are_killed_and_come_back(@TempDir Path folder) throws Exception {
        ProxyPrograms.requireHaproxyAndTraefik();
        NacosPrograms.classPath(NacosPrograms.NEWEST);
        int dns = Ports.free();
        int nacosPort = Ports.freePair(1_000);
        List<Integer> inEast = Stream.generate(Ports::free).limit(PROCESSES).toList();
        List<Integer> inWest = List.of(Ports.free());
        try (RollcallProcess west = new RollcallProcess().started();
                RollcallProcess east = new RollcallProcess(
                                "dns.port=" + dns,
                                "nacos.port=" + nacosPort,
                                "remotes=west=" + west.url(),
                                "fallback=public=west")
                        .started();
                ProxyPrograms programs = new ProxyPrograms(folder);
                SpringClient spring = SpringClient.withDefaults(east.serviceUrl(), "caller", List.of());
                RealNacosClient nacos = new RealNacosClient(
                        NacosPrograms.NEWEST, "DEFAULT_GROUP", folder, List.of("127.0.0.1:" + nacosPort, "", "", ""))) {
            start(west, inWest);
            List<TestProcess> service = start(east, inEast);
            follow(programs.haproxy("orders", List.of(dns), "hold obsolete 3s"), nacos, spring);
            await("in the east", inEast, Eventually.PATIENCE);

            service.forEach(TestProcess::kill);
            await("in the west after the kill", inWest, LEASE.plus(NOTICE));
            Eventually.asserted(() ->
                    assertThat(east.read("/api/v1/protection").path("held")).hasSize(PROCESSES));

            start(east, inEast);
            await("back after the last registration", inEast, NOTICE);
        }
    }

    private void follow(RunningProxy haproxy, RealNacosClient nacos, SpringClient spring) {
        nacos.call("subscribe", "orders");
        // HAProxy retries a dead server for seconds, which would delay the other measurements.
        callers.put(
                "HAProxy", () -> haproxy.call().startsWith("failed") ? Stream.empty() : haproxy.answerers().stream());
        callers.put(
                "Nacos",
                () -> nacos.call("event", "orders").findValues("port").stream()
                        .map(port -> BackendProcess.id(port.asInt())));
        callers.put(
                "Spring",
                () -> spring.discovery().getInstances("orders").stream()
                        .map(instance -> BackendProcess.id(instance.getPort())));
    }

    /** Starts a process for each port, and waits until all have registered. */
    private List<TestProcess> start(RollcallProcess node, List<Integer> ports) {
        List<TestProcess> started =
                ports.stream().map(port -> BackendProcess.start(node, port)).toList();
        processes.addAll(started);
        Eventually.asserted(() -> {
            assertThat(node.read("/eureka/apps?own=true").findValuesAsText("instanceId"))
                    .containsAll(ids(ports));
            assertThat(node.read("/api/v1/protection").path("held")).isEmpty();
        });
        return started;
    }

    private static Set<String> ids(List<Integer> ports) {
        return ports.stream().map(BackendProcess::id).collect(Collectors.toSet());
    }

    /** Waits until each caller uses exactly these backends. */
    private void await(String what, List<Integer> ports, Duration limit) {
        long begin = System.nanoTime();
        Map<String, Long> seconds = new TreeMap<>();
        while (seconds.size() < callers.size()) {
            assertThat(Duration.ofNanos(System.nanoTime() - begin))
                    .as("%s are only %s", what, seconds)
                    .isLessThan(limit);
            callers.forEach((name, used) -> {
                if (!seconds.containsKey(name)
                        && used.get().collect(Collectors.toSet()).equals(ids(ports))) {
                    seconds.put(name, Math.round((System.nanoTime() - begin) / 1e9));
                }
            });
            Eventually.pass(Duration.ofMillis(250));
        }
        System.out.println("seconds until callers are " + what + ": " + seconds);
    }
}
