package io.rollcall.server.guides;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.traffic.SecuredNode;
import io.rollcall.server.process.traffic.ShowsInstances;
import io.rollcall.server.process.traffic.SteadyClients;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Secures a running cluster with the steps of the security page, and undoes them, while 50 clients renew and read. None
 * of their requests may fail.
 */
@Tag("system")
class SecuredMoveIT {
    private static final List<String> NAMES = List.of("a", "b", "c");

    private static final Duration START = Duration.ofMinutes(4);

    @TempDir
    Path folder = Path.of(".");

    private final List<Integer> ports = Ports.free(6);
    private final Map<String, TestProcess> running = new LinkedHashMap<>();
    private Map<String, String> settings = new LinkedHashMap<>();

    @AfterEach
    void stop() {
        running.values().forEach(TestProcess::close);
    }

    private void prepare() throws IOException {
        List<String> init = new ArrayList<>(
                List.of("init", "--folder", folder.resolve("secured").toString()));
        for (int i = 0; i < NAMES.size(); i++) {
            init.add(NAMES.get(i) + "=127.0.0.1:" + ports.get(i));
            Path own = Files.createDirectory(folder.resolve(NAMES.get(i)));
            Files.writeString(own.resolve("cluster-secret"), "0123456789abcdef0123456789abcdef\n");
        }
        RollcallProcess.run(init.toArray(String[]::new));
        settings.put("bind", "0.0.0.0");
        settings.put("insecure", "true");
        settings.put("peers", each(i -> "http://127.0.0.1:" + ports.get(i)));
        settings.put("cluster-secret-file", "cluster-secret");
        settings.put("raft.members", each(i -> NAMES.get(i) + "@127.0.0.1:" + ports.get(i + 3)));
    }

    private static String each(IntFunction<String> part) {
        return IntStream.range(0, NAMES.size()).mapToObj(part).collect(Collectors.joining(","));
    }

    /** Restarts one node after the other with the current settings; the next one when the last one is ready. */
    private void roll(List<String> program) throws IOException {
        for (int i = 0; i < NAMES.size(); i++) {
            TestProcess before = running.get(NAMES.get(i));
            if (before != null) {
                assertThat(before.stop()).as(before.output()).isZero();
            }
            start(i, program);
            awaitReady(i);
        }
    }

    private void start(int i, List<String> program) throws IOException {
        Path own = folder.resolve(NAMES.get(i));
        StringBuilder yaml = new StringBuilder("name: " + NAMES.get(i) + "\nport: " + ports.get(i) + "\n");
        settings.forEach((key, value) -> yaml.append(key + ": " + value + "\n"));
        Files.writeString(own.resolve("rollcall.yaml"), yaml);
        List<String> command = new ArrayList<>(List.of(TestProcess.javaHome("java")));
        command.addAll(List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.addAll(program);
        command.addAll(List.of("serve", "--config", "rollcall.yaml"));
        running.put(
                NAMES.get(i),
                TestProcess.start(
                        new ProcessBuilder(command).directory(own.toFile()).redirectErrorStream(true), line -> {}));
    }

    private void awaitReady(int i) {
        // Health probes need neither TLS nor credentials.
        ShowsInstances node = ShowsInstances.at("http://127.0.0.1:" + ports.get(i));
        Awaitility.await("node " + NAMES.get(i))
                .atMost(START)
                .pollInterval(Duration.ofMillis(100))
                .untilAsserted(() ->
                        assertThat(node.isReady()).withFailMessage(this::output).isTrue());
    }

    private String output() {
        return running.entrySet().stream()
                .map(node -> "--- " + node.getKey() + "\n" + node.getValue().output())
                .collect(Collectors.joining("\n"));
    }

    /** Reads the lines {@code key: value} of a step of the page. */
    private Map<String, String> step(String name) {
        Map<String, String> lines = new LinkedHashMap<>();
        for (String line : SecurityGuideIT.GUIDE.block(name).lines()) {
            String[] parts = SecurityGuideIT.placed(line, ports).split(": ", 2);
            lines.put(parts[0], parts[1]);
        }
        return lines;
    }

    private List<ShowsInstances> nodes(String scheme, HttpClient client, String credentials) {
        return NAMES.stream()
                .<ShowsInstances>map(name ->
                        new SecuredNode(scheme + "://127.0.0.1:" + ports.get(NAMES.indexOf(name)), client, credentials))
                .toList();
    }

    /** Copies the access file of the first node to the others. */
    private void copyAccess() throws IOException {
        for (String name : NAMES.subList(1, NAMES.size())) {
            Files.copy(
                    folder.resolve("a/access"), folder.resolve(name + "/access"), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private String newSecret() throws IOException {
        String file = folder.resolve("a/access").toString();
        String output = RollcallProcess.run("access", "add", "clients", "register=*", "--file", file);
        copyAccess();
        return "clients:" + output.lines().reduce((first, last) -> last).orElseThrow();
    }

    @Test
    void nodes_of_this_version() throws IOException {
        secureAndGoBack(RollcallProcess.program());
    }

    @Test
    void nodes_of_the_first_release() throws IOException {
        secureAndGoBack(RollcallProcess.releasedProgram());
    }

    /** @param before the program that the nodes run at first and at the end */
    private void secureAndGoBack(List<String> before) throws IOException {
        List<String> now = RollcallProcess.program();
        prepare();
        for (int i = 0; i < NAMES.size(); i++) {
            start(i, before);
        }
        IntStream.range(0, NAMES.size()).forEach(this::awaitReady);
        HttpClient client = SecuredNode.trusting(folder.resolve("secured/clients"));
        List<ShowsInstances> plain = nodes("http", client, "");
        try (SteadyClients clients = new SteadyClients(50, plain)) {
            Eventually.until(
                    "a persistent entry",
                    () -> plain.get(0)
                                    .status(
                                            "POST",
                                            "/eureka/apps/DB?ephemeral=false",
                                            InstanceBody.up("DB", "db-1").json())
                            == 204);
            plain.forEach(node ->
                    Eventually.until(() -> node.instances().orElseThrow().contains("db-1")));
            clients.expect("db-1");

            if (!before.equals(now)) {
                roll(now);
                clients.assertNoErrors(this::output);
            }

            for (String name : NAMES) {
                try (Stream<Path> files = Files.list(folder.resolve("secured").resolve(name))) {
                    for (Path file : files.toList()) {
                        if (file.endsWith("access") || file.toString().endsWith(".pem")) {
                            Files.copy(file, folder.resolve(name).resolve(file.getFileName()));
                        }
                    }
                }
            }
            Map<String, String> first = new LinkedHashMap<>(settings);
            settings.putAll(step("step-2"));
            roll(now);
            String secret = newSecret();
            List<ShowsInstances> secured = nodes("https", client, secret);
            secured.forEach(node -> Eventually.until(() -> node.status("GET", "/api/v1/version", "") == 200));
            clients.move(secured);
            clients.assertNoErrors(this::output);

            Map<String, String> second = new LinkedHashMap<>(settings);
            settings.putAll(step("step-3"));
            roll(now);
            clients.assertNoErrors(this::output);

            Map<String, String> third = new LinkedHashMap<>(settings);
            settings.keySet().removeAll(step("step-4").keySet());
            roll(now);
            assertThat(plain.get(0).status("GET", "/eureka/apps", "")).isEqualTo(403);
            assertThat(nodes("https", client, "").get(1).status("GET", "/eureka/apps", ""))
                    .isEqualTo(401);
            secret = newSecret();
            List<ShowsInstances> again = nodes("https", client, secret);
            again.forEach(node -> Eventually.until(() -> node.status("GET", "/eureka/apps", "") == 200));
            clients.move(again);
            clients.assertNoErrors(this::output);
            RollcallProcess.run(
                    "access",
                    "remove",
                    "clients",
                    "--old",
                    "--file",
                    folder.resolve("a/access").toString());
            copyAccess();
            secured.forEach(node -> Eventually.until(() -> node.status("GET", "/eureka/apps", "") == 401));
            clients.assertNoErrors(this::output);

            settings = third;
            roll(now);
            settings = second;
            roll(now);
            clients.move(plain);
            clients.assertNoErrors(this::output);
            settings = first;
            roll(before);
            clients.assertNoErrors(this::output);
        }
    }
}
