package io.rollcall.server.remotes;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.server.registry.routing.Backends;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestIdentity;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recipes of {@code docs/regions.md}, and mistakes in them. {@code TwoRegionsIT} has the one for two regions. */
class RecipesTest {
    private static void awaitIds(LocalNode node, String path, String... ids) {
        Eventually.asserted(
                () -> assertThat(node.json(path).findValuesAsText("instanceId")).containsExactlyInAnyOrder(ids));
    }

    private static void awaitFailure(LocalNode node, String text) {
        Eventually.asserted(() -> assertThat(
                        node.json("/api/v1/cluster").at("/remotes/0/failure").asText())
                .contains(text));
    }

    @Test
    void a_laptop_replaces_one_application_and_the_shared_registry_does_not_notice() {
        try (LocalNode shared = new LocalNode();
                LocalNode laptop = new LocalNode("remotes=dev=" + shared.serviceUrl(), "fallback=public=dev")) {
            shared.register(Backends.at("CART", "shared-cart", "10.0.0.1", 80));
            shared.register(Backends.at("ORDERS", "shared-orders", "10.0.0.2", 80));
            laptop.register(Backends.at("CART", "my-cart", "127.0.0.1", 80));

            awaitIds(laptop, "/eureka/apps", "my-cart", "shared-orders");
            awaitIds(shared, "/eureka/apps", "shared-cart", "shared-orders");
        }
    }

    @Test
    void a_service_of_a_nacos_server_keeps_all_instances_while_it_moves() {
        int port = Ports.freePair(1_000);
        try (LocalNode old = new LocalNode("nacos.port=" + port)) {
            old.register(Backends.in("dev", Backends.at("ORDERS", "10.0.0.1:80", "10.0.0.1", 80)));
            try (LocalNode node = new LocalNode(
                    "remotes=old-dev=http://127.0.0.1:" + port + "/nacos namespace=dev",
                    "fallback=dev=+old-dev",
                    "fallback-except-persistent=false")) {
                awaitIds(node, "/ns/dev/eureka/apps", "10.0.0.1:80");

                node.register(Backends.in("dev", Backends.at("ORDERS", "moved", "10.0.0.2", 80)));
                awaitIds(node, "/ns/dev/eureka/apps", "10.0.0.1:80", "moved");

                node.register(Backends.in("dev", Backends.at("ORDERS", "same-process", "10.0.0.1", 80)));
                awaitIds(node, "/ns/dev/eureka/apps", "same-process", "moved");
            }
        }
    }

    @Test
    @Tag("system")
    void a_remote_with_an_unknown_certificate_is_read_only_by_https_with_its_trusted_file(@TempDir Path folder) {
        TestIdentity identity = TestIdentity.create(folder, "west");
        try (LocalNode west = LocalNode.inRealTime(
                "data-dir=" + folder.resolve("data"),
                "tls.key-file=" + identity.key(),
                "tls.certificates-file=" + identity.certificate())) {
            west.register(Backends.at("ORDERS", "a", "10.0.0.1", 80));
            String remote = "remotes=west=https://localhost:" + west.port();

            for (String path : List.of("/eureka", "/nacos")) {
                String plain = "http://localhost:" + west.port() + path;
                try (LocalNode east = new LocalNode("remotes=west=" + plain)) {
                    awaitFailure(east, "use https");
                }
                assertThat(CommandRun.of("doctor", "--port", "0", "--remotes", "west=" + plain)
                                .out())
                        .contains("use https")
                        .doesNotContain("login", "needs credentials");
                assertThat(CommandRun.of("import", "--dry-run", "--from", plain).err())
                        .contains("use https");
            }
            try (LocalNode east = new LocalNode(remote)) {
                awaitFailure(east, "name its CA with trusted-file=");
            }
            try (LocalNode east = new LocalNode(remote + " trusted-file=" + identity.certificate())) {
                awaitIds(east, "/ns/west/eureka/apps", "a");
            }
        }
    }

    @Test
    void regions_and_data_centers_show_only_the_remotes_that_the_caller_may_read(@TempDir Path folder) {
        AccessList list = new AccessList(folder).add("all", "read@*").add("local", "read@public");
        try (LocalNode west = new LocalNode()) {
            west.register(Backends.at("ORDERS", "in-west", "10.0.0.1", 80));
            Map<String, String> settings = new HashMap<>(list.settings());
            settings.putAll(LocalNode.settings("remotes=west=" + west.url(), "consul.enabled=true"));
            try (LocalNode east = LocalNode.of(settings, true)) {
                BiFunction<String, String, String> read =
                        (name, path) -> east.get(path, "Authorization", AccessList.basic(name))
                                .expect(200)
                                .text();

                Eventually.asserted(() -> assertThat(read.apply("all", "/eureka/apps?regions=west"))
                        .contains("in-west"));

                assertThat(read.apply("all", "/v1/catalog/datacenters")).contains("west");
                assertThat(read.apply("local", "/eureka/apps?regions=west")).doesNotContain("in-west");
                assertThat(read.apply("local", "/v1/catalog/datacenters")).doesNotContain("west");
            }
        }
    }
}
