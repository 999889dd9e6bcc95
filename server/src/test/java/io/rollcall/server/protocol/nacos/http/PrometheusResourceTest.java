package io.rollcall.server.protocol.nacos.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.protocol.nacos.NacosPart;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.JsonText;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrometheusResourceTest {
    @AutoClose
    private final LocalNode node;

    private final HttpTarget api;
    private final Path folder;

    PrometheusResourceTest(@TempDir Path folder) {
        this.folder = folder;
        AccessList access = new AccessList(folder).add("all", "read@*").add("dev", "read@dev");
        node = new LocalNode("nacos.port=0", "access.file=" + access.path());
        api = HttpTarget.of(
                "http://127.0.0.1:" + node.node.part(NacosPart.class).port() + "/nacos/prometheus");
        node.register(Instance.of("orders", "10.0.0.1", 80)
                .withMetadata(Map.of("metrics.context-path", "/m", "1st @", "odd", "nacos.cluster", "east")));
        node.register(Instance.of("PAY@@orders", "2001:db8::2", 80).withStatus(InstanceStatus.DOWN));
        node.register(Instance.of("billing", "10.0.0.3", 80));
        node.register(new Namespace("dev").stored(Instance.of("orders", "10.0.0.4", 80)));
    }

    private HttpAnswer get(String path, String name) {
        String login = Base64.getEncoder().encodeToString((name + ":" + AccessList.secret(name)).getBytes(UTF_8));
        return api.get(path, "Authorization", "Basic " + login);
    }

    private List<String> targets(String path, String name) {
        return get(path, name).expect(200).json().findValues("targets").stream()
                .map(targets -> targets.get(0).asText())
                .toList();
    }

    @Test
    void each_path_lists_its_instances_of_every_group_and_status() {
        assertThat(targets("", "all"))
                .containsExactlyInAnyOrder("10.0.0.1:80", "[2001:db8::2]:80", "10.0.0.3:80", "10.0.0.4:80");
        assertThat(targets("/namespaceId/dev", "all")).containsExactly("10.0.0.4:80");
        assertThat(targets("/namespaceId/public/service/orders", "all"))
                .containsExactly("10.0.0.1:80", "[2001:db8::2]:80");
        assertThat(targets("/namespaceId/unknown", "all")).isEmpty();
    }

    @Test
    void the_labels_are_the_cluster_and_the_metadata_with_valid_names() {
        JsonNode first = get("/namespaceId/public/service/orders", "all").json().get(0);

        assertThat(first.path("labels"))
                .isEqualTo(JsonText.read(
                        "{\"__meta_clusterName\":\"east\",\"metrics_context_path\":\"/m\",\"_1st__\":\"odd\"}"));
    }

    @Test
    void a_login_gets_only_what_it_may_read() {
        assertThat(targets("", "dev")).containsExactly("10.0.0.4:80");
        get("/namespaceId/public", "dev").expect(403);
        get("", "stranger").expect(403);
        api.get("").expect(403);
    }

    @Test
    void a_node_that_is_not_ready_gives_no_empty_list() {
        node.state.mayBeRead(false);

        get("", "all").expect(503);
    }

    @Test
    @Tag("system")
    void prometheus_discovers_the_targets() throws IOException {
        Path config =
                Files.writeString(folder.resolve("prometheus.yml"), """
                scrape_configs:
                  - job_name: nacos
                    http_sd_configs:
                      - url: %s
                        basic_auth: {username: all, password: "%s"}
                """.formatted(api.url(), AccessList.secret("all")));
        String promtool =
                Needs.program("promtool", "apt-get install prometheus").toString();

        // The command only discovers, and scrapes no target. It prints when its time is over.
        assertThat(TestProcess.run(
                        Duration.ofMinutes(2),
                        List.of(promtool, "check", "service-discovery", "--timeout=15s", config.toString(), "nacos")))
                .contains("\"instance\": \"[2001:db8::2]:80\"", "\"metrics_context_path\": \"/m\"");
    }
}
