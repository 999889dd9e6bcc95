package io.rollcall.server.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.rollcall.server.process.SecuredSetup;
import io.rollcall.server.process.traffic.SecuredNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts the three nodes of the Compose file with Podman, with the user, limits and volumes of that file. They share the
 * network of this machine, so each has another port. Build the image as docs/install.md says, with {@code podman
 * --storage-driver vfs}. Without a registry, root creates its base with {@code mmdebstrap --variant=minbase trixie
 * base.tar} and {@code podman --storage-driver vfs import base.tar docker.io/library/debian:trixie-slim}.
 */
@Tag("system")
class ContainersIT {
    private static final Duration START = Duration.ofMinutes(3);
    private static final int USER = 10_001;

    @TempDir
    Path folder = Path.of(".");

    private final Map<String, TestProcess> containers = new LinkedHashMap<>();

    @AfterEach
    void stop() {
        containers.values().forEach(TestProcess::close);
        containers.keySet().forEach(name -> podman("rm", "--force", "--ignore", name));
        containers.keySet().forEach(name -> podman("volume", "rm", "--force", name));
    }

    private static List<String> command(String... arguments) {
        List<String> command = new ArrayList<>(List.of("podman", "--runtime", "runc", "--storage-driver", "vfs"));
        command.addAll(List.of(arguments));
        return command;
    }

    private static String podman(String... arguments) {
        return TestProcess.run(START, command(arguments));
    }

    /** Translates a service of the Compose file to the arguments of Podman. */
    private List<String> run(String container, JsonNode common, JsonNode service) {
        List<String> command = command("run", "--rm", "--name", container, "--network", "host");
        // Without privileges, Podman cannot raise these limits to its own defaults.
        command.addAll(List.of("--ulimit", "nofile=1024:1024", "--ulimit", "nproc=1000:1000"));
        command.addAll(List.of("--env", "ROLLCALL_BIND=127.0.0.1"));
        // Several nodes on a busy machine miss heartbeats.
        command.addAll(List.of("--env", "ROLLCALL_RAFT_ELECTION_TIMEOUT=2s"));
        command.add("--user=" + common.path("user").asText().replace("${ROLLCALL_USER:-10001}", "" + USER));
        command.add("--read-only=" + common.path("read_only").asText());
        command.add("--memory=" + common.path("mem_limit").asText());
        common.path("tmpfs").forEach(path -> command.add("--tmpfs=" + path.asText()));
        common.path("cap_drop").forEach(capability -> command.add("--cap-drop=" + capability.asText()));
        common.path("security_opt").forEach(option -> command.add("--security-opt=" + option.asText()));
        for (JsonNode volume : service.path("volumes")) {
            String mount = volume.isTextual()
                    ? folder + "/" + volume.asText()
                    : container + ":" + volume.path("target").asText();
            command.add("--volume=" + mount);
        }
        command.add(common.path("image").asText());
        return command;
    }

    /** Runs {@code rollcall init} for nodes on this machine, and returns the credentials of clients. */
    private String init(List<String> names, List<Integer> ports) throws IOException {
        SecuredSetup setup = SecuredSetup.create(
                folder,
                names.stream()
                        .map(name -> name + "=127.0.0.1:" + ports.get(names.indexOf(name)))
                        .toList());
        try (Stream<Path> files = Files.walk(setup.folder())) {
            for (Path file : files.toList()) {
                Files.setAttribute(file, "unix:uid", USER);
            }
        }
        return setup.clients();
    }

    /** Compose reads {@code a:/var} as one Windows path, also on Linux. Docker then refuses to create the container. */
    @Test
    void no_volume_looks_like_a_windows_drive() throws IOException {
        assertThat(Files.readString(Path.of("deploy", "container", "compose.yaml")))
                .doesNotContainPattern("- \"?[A-Za-z]:/");
    }

    @Test
    void the_nodes_of_the_compose_file_form_a_secured_cluster_and_stop_cleanly() throws Exception {
        Needs.that(
                Boolean.getBoolean("containers"),
                "they need podman, runc and the image. Build it as ContainersIT says, and add -Dcontainers");
        JsonNode compose = new YAMLMapper()
                .readTree(Path.of("deploy", "container", "compose.yaml").toFile());
        List<String> names = new ArrayList<>();
        compose.path("services").fieldNames().forEachRemaining(names::add);
        List<Integer> ports = Ports.free(names.size());
        String credentials = init(names, ports);
        HttpClient client = SecuredNode.trusting(folder.resolve("secured/clients"));
        List<SecuredNode> nodes = ports.stream()
                .map(port -> new SecuredNode("https://127.0.0.1:" + port, client, credentials))
                .toList();
        for (String name : names) {
            String container = folder.getFileName() + "-" + name;
            List<String> run = run(container, compose.path("x-node"), compose.at("/services/" + name));
            containers.put(container, TestProcess.start(new ProcessBuilder(run).redirectErrorStream(true), line -> {}));
        }
        containers.values().forEach(container -> container.awaitLine(Pattern.compile("Eureka clients: .*"), START));
        nodes.forEach(node -> Awaitility.await(node.url()).atMost(START).until(node::isReady));

        for (String ephemeral : List.of("true", "false")) {
            String path = "/instances/SHOP/shop-" + ephemeral;
            String body = InstanceBody.up("SHOP", "shop-" + ephemeral).json();
            Eventually.until(
                    "a write with ephemeral=" + ephemeral,
                    () -> nodes.get(0).status("PUT", "/api/v1" + path + "?ephemeral=" + ephemeral, body) / 100 == 2);
            nodes.get(2).awaitStatus(200, "/api/v1" + path);
        }
        for (String container : containers.keySet()) {
            podman("exec", container, "bash", "/opt/rollcall/deploy/container/healthcheck");
            assertThat(podman("exec", container, "cat", "/proc/1/maps"))
                    .as("the JVM has loaded the class archive of the image")
                    .contains("/opt/rollcall/lib/rollcall.jsa");
        }

        Duration grace =
                Duration.parse("PT" + compose.at("/x-node/stop_grace_period").asText());
        for (TestProcess container : containers.values()) {
            container.signal("TERM");
            assertThat(container.awaitEnd(grace)).as(container.output()).isZero();
        }
    }
}
