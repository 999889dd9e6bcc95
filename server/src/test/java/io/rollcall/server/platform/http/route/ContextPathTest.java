package io.rollcall.server.platform.http.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node with {@code http.context-path}. */
class ContextPathTest {
    private static final String BELOW_REGISTRY = "http.context-path=/registry";

    @ParameterizedTest
    @CsvSource({"/registry, /registry", "registry/, /registry", "/a//b.c/, /a/b.c", "/, ''", "'', ''"})
    void slashes_at_both_ends_of_the_setting_are_optional(String written, String read) {
        assertThat(Config.of(Map.of("http.context-path", written)).get(Keys.CONTEXT_PATH))
                .isEqualTo(read);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/a b", "/a/../b", "/.", "/a?b", "/a%20", "http://host/registry", "/\u00e4"})
    void a_setting_that_is_no_plain_path_is_refused(String written) {
        assertThatThrownBy(() -> Config.of(Map.of("http.context-path", written)))
                .hasMessageContaining("http.context-path")
                .hasMessageContaining("such as /registry");
    }

    /** The last two prefixes are also the first segments of routes. */
    @ParameterizedTest
    @ValueSource(strings = {"/registry", "/infra/registry", "/eureka", "/api"})
    void routes_and_their_fast_paths_answer_below_the_prefix_and_at_the_root(String prefix) {
        try (LocalNode node = new LocalNode("http.context-path=" + prefix)) {
            for (String root : List.of(prefix, "")) {
                node.post(root + "/eureka/apps/SHOP", InstanceBody.up("SHOP", "s-1"))
                        .expect(204);
                node.put(root + "/eureka/apps/SHOP/s-1").expect(200);
                assertThat(node.get("/" + root + "//eureka/v2/apps").expect(200).text())
                        .contains("s-1");
                node.get(root + "/api/v1/version").expect(200);
                node.get(root + "/health/live").expect(200);
                node.get(root + "/page.js").expect(200);
                assertThat(node.get(root + "/").expect(200).mediaType()).isEqualTo("text/html");
                assertThat(node.json(root + "/openapi.json")
                                .at("/servers/0/url")
                                .asText())
                        .isEqualTo(root.isEmpty() ? "/" : root);
                node.delete(root + "/eureka/apps/SHOP/s-1").expect(200);
            }
            assertThat(node.plainRenewals()).isEqualTo(2);
            assertThat(node.get(prefix).expect(302).header("Location")).isEqualTo(prefix + "/");
            node.get(prefix + "x/eureka/apps").expect(404);
            node.get(prefix + prefix + "/health/live").expect(404);
        }
    }

    @Test
    void access_rules_and_their_messages_apply_below_the_prefix(@TempDir Path folder) throws Exception {
        TestAuthority authority = TestAuthority.create(folder, "authority");
        TestIdentity identity = authority.issue("node");
        AccessList list = new AccessList(folder).add("orders", "register=ORDERS");
        try (LocalNode node = list.node(
                BELOW_REGISTRY, "tls.key-file=" + identity.key(), "tls.certificates-file=" + identity.certificate())) {
            HttpTarget secured = authority.at(node.port());

            node.get("/registry/health/live").expect(200);
            secured.get("/registry/eureka/apps")
                    .expectProblem(401, "use https://NAME:PASSWORD@", ":" + node.port() + "/registry/eureka/");
            secured.delete("/registry/eureka/apps/CART/c-1", "Authorization", AccessList.basic("orders"))
                    .expectProblem(403, "not CART");
        }
    }

    @Test
    void commands_take_the_url_with_the_prefix_in_every_form() {
        try (LocalNode node = new LocalNode(BELOW_REGISTRY)) {
            node.register("SHOP", "s-1");

            for (String path : List.of("/registry", "/registry/", "/registry/eureka", "/registry/eureka/", "")) {
                CommandRun run = CommandRun.of("ls", "SHOP", "--at", node.url() + path);
                assertThat(run.out()).as(run.err()).contains("s-1");
            }
        }
    }

    @Test
    void peers_replicate_at_addresses_with_and_without_the_prefix(@TempDir Path folder) throws Exception {
        String secret = "cluster-secret-file=" + Files.writeString(folder.resolve("secret"), "s".repeat(40));
        List<Integer> ports = Ports.free(2);
        String toA = "peers=http://127.0.0.1:" + ports.get(0);
        String toB = "peers=http://127.0.0.1:" + ports.get(1) + "/registry/";
        VirtualTime time = new VirtualTime();
        try (LocalNode a = LocalNode.with(BELOW_REGISTRY, secret, "name=a", "port=" + ports.get(0), toB)
                        .on(time)
                        .start();
                LocalNode b = LocalNode.with(BELOW_REGISTRY, secret, "name=b", "port=" + ports.get(1), toA)
                        .on(time)
                        .start()) {
            a.post("/registry/eureka/apps/SHOP", InstanceBody.up("SHOP", "at-a"))
                    .expect(204);
            b.post("/registry/eureka/apps/SHOP", InstanceBody.up("SHOP", "at-b"))
                    .expect(204);

            time.passUntil(() -> a.find("SHOP", "at-b") != null && b.find("SHOP", "at-a") != null);
            time.passUntil(
                    () -> a.json("/api/v1/cluster").at("/peers/0/link").asText().equals("UP"));
        }
    }
}
