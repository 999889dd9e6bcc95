package io.rollcall.server.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.node.Features;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the Kubernetes manifests with the product, with the container image, and with each other. */
class ManifestsTest {
    private static final Duration TO_CLOSE_THE_LOG = Duration.ofSeconds(40);

    private final Manifests manifests = new Manifests();

    private static List<String> texts(JsonNode list, String field) {
        return list.valueStream().map(one -> one.path(field).asText()).toList();
    }

    private List<String> podNames() {
        String name = manifests.all("StatefulSet").get(0).at("/metadata/name").asText();
        return IntStream.range(0, manifests.statefulSet().path("replicas").asInt())
                .mapToObj(number -> name + "-" + number)
                .toList();
    }

    @Test
    void the_variables_are_settings_with_allowed_values() {
        Map<String, String> variables = manifests
                .container()
                .path("env")
                .valueStream()
                .collect(Collectors.toMap(
                        one -> one.path("name").asText(),
                        one -> one.path("value").asText()));

        Config config = Features.resolve(Optional.empty(), variables, Map.of());

        assertThat(config.describe()).isNotEqualTo(Config.of(Map.of()).describe());
    }

    @Test
    void a_node_answers_the_paths_of_the_probes_and_of_prometheus() {
        List<String> paths = manifests.all().stream()
                .flatMap(one -> one.findValuesAsText("path").stream())
                .toList();
        assertThat(paths).contains("/health/live", "/health/ready", "/metrics");
        try (LocalNode node = new LocalNode()) {
            paths.forEach(path -> node.get(path).expect(200));
        }
    }

    @Test
    void a_pod_has_the_time_to_stop() {
        Duration grace = Config.of(Map.of()).get(Keys.SHUTDOWN_GRACE);
        long pause =
                manifests.container().at("/lifecycle/preStop/exec/command/1").asLong();

        assertThat(manifests.pod().path("terminationGracePeriodSeconds").asLong())
                .isEqualTo(pause + grace.multipliedBy(2).plus(TO_CLOSE_THE_LOG).toSeconds());
    }

    @Test
    void user_ports_and_folders_are_those_of_the_image() throws IOException {
        String image = Files.readString(Path.of("deploy", "container", "Containerfile"));

        String user = manifests.pod().at("/securityContext/runAsUser").asText();
        assertThat(image).contains("\nUSER " + user + ":");
        String ports = String.join(" ", texts(manifests.container().path("ports"), "containerPort"));
        assertThat(image).contains("\nEXPOSE " + ports + "\n");
        for (String folder : texts(manifests.container().path("volumeMounts"), "mountPath")) {
            String known = folder.replaceFirst("/rollcall-\\d$", "");
            assertThat(known.equals("/tmp")
                            || image.contains("ROLLCALL_DATA_DIR=" + known)
                            || image.contains("WORKDIR " + known + "\n"))
                    .as(folder)
                    .isTrue();
        }
    }

    @Test
    void the_guide_writes_a_secret_for_each_pod_with_the_names_that_lead_to_it() throws IOException {
        String namespace = manifests.kustomization().path("namespace").asText();
        String service = manifests.statefulSet().path("serviceName").asText();
        Map<String, List<String>> planned = Manifests.plannedNodes();

        assertThat(planned.keySet()).containsExactlyElementsOf(podNames());
        planned.forEach((pod, hosts) -> assertThat(hosts)
                .containsExactly(pod + "." + service + "." + namespace + ".svc", "rollcall." + namespace + ".svc"));
        assertThat(planned.get("rollcall-0"))
                .contains(manifests
                        .all("ServiceMonitor")
                        .get(0)
                        .findValue("serverName")
                        .asText());
        assertThat(manifests.pod().path("volumes").findValuesAsText("secretName"))
                .containsExactlyElementsOf(podNames());
        assertThat(texts(manifests.container().path("volumeMounts"), "mountPath"))
                .containsAll(
                        podNames().stream().map(pod -> "/etc/rollcall/" + pod).toList());
    }

    @Test
    void selectors_and_port_names_lead_to_the_pods() {
        JsonNode labels = manifests.statefulSet().at("/template/metadata/labels");
        List<JsonNode> selectors = Stream.concat(
                        manifests.all("Service").stream().map(service -> service.at("/spec/selector")),
                        manifests.all().stream().flatMap(one -> one.findValues("matchLabels").stream()))
                .toList();
        assertThat(selectors).hasSizeGreaterThan(6).allMatch(labels::equals);

        List<String> ports = texts(manifests.container().path("ports"), "name");
        // The optional DNS port has no name in the pods.
        assertThat(manifests.all("NetworkPolicy").stream().flatMap(policy -> policy.findValuesAsText("port").stream()))
                .isNotEmpty()
                .allMatch(port -> ports.contains(port) || port.equals("8600"));
        assertThat(manifests.all("Service"))
                .extracting(service -> service.at("/metadata/name").asText())
                .contains(manifests.statefulSet().path("serviceName").asText());
    }

    @Test
    @Tag("system")
    void kubectl_assembles_the_manifests() {
        Needs.program("kubectl", "apt-get install kubernetes-client");

        String assembled =
                TestProcess.run(Eventually.PATIENCE, List.of("kubectl", "kustomize", Manifests.FOLDER.toString()));

        assertThat(assembled).contains("kind: StatefulSet", "image: registry.example.org/rollcall:");
    }
}
