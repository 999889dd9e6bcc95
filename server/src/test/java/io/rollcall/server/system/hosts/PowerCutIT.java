package io.rollcall.server.system.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.EurekaApplication;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.SpringEurekaServer;
import io.rollcall.server.process.traffic.ShowsInstances;
import io.rollcall.server.system.nacos.CallingApplication;
import io.rollcall.server.system.nacos.NacosPrograms;
import io.rollcall.server.system.proxies.SpringCallers;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.TestProcess;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One of three hosts vanishes with a Rollcall node, a Eureka server and a third of an application. All intervals are the
 * defaults. Prints the times for {@code benchmarks/README.md}.
 */
@Tag("system")
@LongRun
class PowerCutIT {
    private static final List<String> HOSTS = List.of("c", "a", "b");
    private static final int EUREKA_PORT = 8_762;
    private static final Duration OBSERVED = Duration.ofMinutes(5);

    /** A caller has recovered after this many good calls in a row, which reach each instance about twice. */
    private static final int GOOD_CALLS = 120;

    private enum Caller {
        SPRING_AT_EUREKA(8_001),
        SPRING_AT_ROLLCALL(8_002),
        STARTER(8_003),
        NACOS(8_004),
        HAPROXY(8_005);

        final int port;

        Caller(int port) {
            this.port = port;
        }
    }

    private final Path folder;
    private final HostNetwork network;
    private final List<TestProcess> processes = new ArrayList<>();
    private final List<RollcallProcess> nodes = new ArrayList<>();

    /** By the caller's port. */
    private final Map<Integer, Streak> streaks = new ConcurrentHashMap<>();

    /** The good calls since the last failed one. */
    private record Streak(long sinceNanos, int calls) {}

    PowerCutIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        network = new HostNetwork(folder);
    }

    @AfterEach
    void end() {
        try (network) {
            processes.forEach(TestProcess::kill);
            nodes.forEach(RollcallProcess::close);
        }
    }

    @Test
    void the_callers_of_rollcall_stop_calling_the_dead_host() throws Exception {
        HOSTS.forEach(network::add);
        startRegistries();
        for (String host : HOSTS) {
            processes.add(network.host(host)
                    .start(
                            HostFleet.class,
                            network.address(host),
                            each("http://%s:8761", ","),
                            each("http://%s:" + EUREKA_PORT, ",")));
        }
        Eventually.asserted(() -> assertThat(nodes.get(1)
                        .read("/api/v1/applications")
                        .path("instances")
                        .asInt())
                .isEqualTo(HOSTS.size() * HostFleet.SIZE));
        startCallers();
        for (Caller caller : Caller.values()) {
            Eventually.until(caller + " has only good calls", () -> streak(caller).calls >= GOOD_CALLS);
        }

        network.unplug(HOSTS.get(0));
        Map<Caller, Long> seconds = observe(System.nanoTime());

        System.out.println("seconds until calls stop failing, if within " + OBSERVED + ": " + seconds);
        assertThat(seconds).containsKeys(Caller.SPRING_AT_ROLLCALL, Caller.STARTER, Caller.NACOS, Caller.HAPROXY);
        assertThat(nodes.get(1).read("/api/v1/applications/ORDERS").findValuesAsText("skipped"))
                .contains("true");
    }

    private Map<Caller, Long> observe(long begin) {
        Map<Caller, Long> seconds = new EnumMap<>(Caller.class);
        while (seconds.size() < Caller.values().length && System.nanoTime() - begin < OBSERVED.toNanos()) {
            Eventually.pass(Duration.ofSeconds(1));
            for (Caller caller : Caller.values()) {
                Streak streak = streak(caller);
                if (streak.sinceNanos > begin && streak.calls >= GOOD_CALLS) {
                    seconds.putIfAbsent(
                            caller, Duration.ofNanos(streak.sinceNanos - begin).toSeconds());
                }
            }
        }
        return seconds;
    }

    private Streak streak(Caller caller) {
        return streaks.getOrDefault(caller.port, new Streak(0, 0));
    }

    /** Fills a pattern with the address of each host. The host that dies comes first. */
    private String each(String pattern, String separator) {
        return HOSTS.stream()
                .map(host -> pattern.replace("%s", network.address(host)))
                .collect(Collectors.joining(separator));
    }

    private String serviceUrls(int port) {
        return "eureka.client.service-url.defaultZone=" + each("http://%s:" + port + "/eureka/", ",");
    }

    private void startRegistries() throws Exception {
        Path secret = RollcallProcess.secretFile(folder);
        for (String host : HOSTS) {
            RollcallProcess node = new RollcallProcess(host, network.address(host), HostNetwork.HTTP_PORT)
                    .in(folder)
                    .with(
                            "name=" + host,
                            "insecure=true",
                            "peers=" + each("http://%s:8761", ","),
                            "cluster-secret-file=" + secret)
                    .with(
                            "nacos.port=8848",
                            "dns.port=8600",
                            "dns.bind=" + network.address(host),
                            "dns.allow=10.0.0.0/8");
            node.launchWith(network.host(host).launcher());
            node.callAs(ShowsInstances.at("http://127.0.0.1:" + network.forwardTo(host)));
            nodes.add(node);
            node.start();
            startSpring(
                    host,
                    EurekaApplication.class,
                    SpringEurekaServer.classPath(),
                    EUREKA_PORT,
                    "eureka.instance.hostname=" + network.address(host),
                    "eureka.client.fetch-registry=false",
                    serviceUrls(EUREKA_PORT));
        }
        nodes.forEach(RollcallProcess::awaitReady);
    }

    private void startCallers() throws Exception {
        String alibaba = NacosPrograms.classPath(NacosPrograms.NEWEST);
        startCaller(Caller.SPRING_AT_ROLLCALL, SpringEurekaServer.classPath(), serviceUrls(HostNetwork.HTTP_PORT));
        startCaller(
                Caller.STARTER,
                SpringCallers.starterInPlaceOfAlibaba(alibaba),
                "spring.cloud.rollcall.servers=" + each("http://%s:8761", ","));
        startCaller(Caller.NACOS, alibaba, "spring.cloud.nacos.discovery.server-addr=" + each("%s:8848", ","));
        startCaller(Caller.SPRING_AT_EUREKA, SpringEurekaServer.classPath(), serviceUrls(EUREKA_PORT));
        startHaproxy();
        List<String> command = new ArrayList<>(TestProcess.JAVA);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), SteadyCalls.class.getName()));
        Stream.of(Caller.values()).forEach(caller -> command.add("http://127.0.0.1:" + caller.port));
        startAtDesk(command);
    }

    private void startCaller(Caller caller, String classes, String servers) throws URISyntaxException {
        startSpring(
                HostNetwork.DESK,
                CallingApplication.class,
                classes,
                caller.port,
                servers,
                "spring.cloud.nacos.discovery.register-enabled=false",
                "eureka.client.rest-template-timeout.connect-timeout=2000",
                "eureka.client.rest-template-timeout.connect-request-timeout=2000",
                "eureka.client.rest-template-timeout.socket-timeout=2000",
                "eureka.client.jersey.enabled=false");
    }

    private void startSpring(String host, Class<?> main, String classes, int port, String... properties)
            throws URISyntaxException {
        List<String> arguments = new ArrayList<>(List.of(
                "-Duser.home=" + folder,
                "-Dserver.port=" + port,
                "-Dspring.application.name=test",
                "-Deureka.client.register-with-eureka=false",
                "-Dlogback.configurationFile=interop-logback.xml",
                "-Dorg.springframework.boot.logging.LoggingSystem=none"));
        Stream.of(properties).forEach(property -> arguments.add("-D" + property));
        Path own =
                Path.of(main.getProtectionDomain().getCodeSource().getLocation().toURI());
        arguments.addAll(List.of("-cp", own + File.pathSeparator + classes, main.getName()));
        TestProcess process = TestProcess.java(Path.of("."), network.host(host).launcher(), arguments);
        processes.add(process);
        Eventually.until("port " + port + " at " + host, () -> {
            assertThat(process.isAlive()).as(process::output).isTrue();
            return !network.host(host).run("ss -Htln sport = :$1", port).isBlank();
        });
    }

    private void startHaproxy() throws IOException {
        Path config = Files.writeString(
                folder.resolve("haproxy.cfg"),
                """
                global
                  maxconn 500
                resolvers rollcall
                  %s
                  accepted_payload_size 65535
                listen orders
                  mode http
                  bind 127.0.0.1:%d
                  timeout connect 2s
                  timeout client 5s
                  timeout server 5s
                  balance roundrobin
                  server-template s 70 _orders._tcp.service.rollcall resolvers rollcall init-addr none
                """
                        .formatted(each("nameserver n%s tcp@%s:8600", "\n"), Caller.HAPROXY.port));
        startAtDesk(List.of(
                Needs.program("haproxy", "apt-get install haproxy").toString(), "-db", "-f", config.toString()));
    }

    private void startAtDesk(List<String> program) {
        List<String> command = new ArrayList<>(network.host(HostNetwork.DESK).launcher());
        command.addAll(program);
        processes.add(TestProcess.start(new ProcessBuilder(command).redirectErrorStream(true), this::countCall));
    }

    private void countCall(String line) {
        String[] words = line.split(" ", -1);
        if (words[0].equals("call")) {
            streaks.merge(
                    Integer.valueOf(words[1]),
                    new Streak(System.nanoTime(), 0),
                    (before, fresh) ->
                            Boolean.parseBoolean(words[2]) ? new Streak(before.sinceNanos, before.calls + 1) : fresh);
        } else {
            System.out.println(line);
        }
    }
}
