package io.rollcall.server.deploy;

import static io.rollcall.server.deploy.Chart.helm;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Renders the Helm chart, and compares it with the plain manifests, which {@link ManifestsTest} checks. */
@Tag("system")
class ChartTest {
    private static final String OPTIONS = "dns.enabled=true,dns.allow=10.244.0.0/16,serviceMonitor.enabled=true";

    private static List<JsonNode> render(String file, String values) throws IOException {
        return Chart.parse(helm("template", Chart.FOLDER, "--show-only=templates/" + file + ".yaml", "--set=" + values))
                .objects();
    }

    @Test
    void helm_lint_passes() {
        assertThat(helm("lint", "--strict", Chart.FOLDER, "--set=nacos.enabled=true," + OPTIONS))
                .contains(" 0 chart(s) failed");
    }

    @ParameterizedTest
    @CsvSource({"statefulset,false", "services,false", "policies,false", "dns,true", "monitoring,true"})
    void a_plain_manifest_equals_the_output_of_the_chart(String file, boolean isOptional) throws IOException {
        JsonNode image = new Manifests().kustomization().at("/images/0");
        String plain = Files.readString(Manifests.FOLDER.resolve(file + ".yaml"))
                .replace(
                        "image: rollcall",
                        "image: " + image.path("newName").asText() + ":"
                                + image.path("newTag").asText());

        List<JsonNode> objects = Chart.parse(plain).objects();
        JsonNode namespace = new Manifests().kustomization().path("namespace");
        objects.forEach(one -> one.withObject("/metadata").set("namespace", namespace));

        assertThat(render(file, isOptional ? OPTIONS : "")).containsExactlyInAnyOrderElementsOf(objects);
    }

    @Test
    void values_become_variables_ports_and_secrets() throws IOException {
        String values = "replicas=5,secretPrefix=keys-,heap=512m,nacos.enabled=true," + OPTIONS;
        JsonNode pod = render("statefulset", values).get(0).at("/spec/template/spec");

        assertThat(pod.findValuesAsText("secretName"))
                .containsExactly("keys-0", "keys-1", "keys-2", "keys-3", "keys-4");
        assertThat(pod.findValuesAsText("containerPort")).containsExactly("8761", "9761", "8848", "9848");
        assertThat(pod.at("/containers/0/env")
                        .valueStream()
                        .map(one -> one.path("name").asText() + "="
                                + one.path("value").textValue()))
                .contains(
                        "ROLLCALL_JAVA_OPTS=-Xmx512m",
                        "ROLLCALL_NACOS_PORT=8848",
                        "ROLLCALL_DNS_PORT=8600",
                        "ROLLCALL_DNS_ALLOW=10.244.0.0/16");
    }

    @ParameterizedTest
    @CsvSource({"replicas=10,/replicas", "replica=3,not allowed", "heap=2Gi,/heap", "dns.enabled=true,dns.allow must"})
    void a_wrong_value_is_refused_by_its_name(String value, String message) {
        helm("version");

        assertThatThrownBy(() -> render("statefulset", value)).hasMessageContaining(message);
    }
}
