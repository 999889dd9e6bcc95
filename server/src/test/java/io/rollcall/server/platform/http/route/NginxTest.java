package io.rollcall.server.platform.http.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.RawRequest;
import io.rollcall.testkit.TestAuthority;
import io.rollcall.testkit.TestIdentity;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node below {@code /registry}, behind an nginx that ends TLS. */
@SuppressWarnings({"NullAway.Init", "try"}) // set before all tests; nginx only needs to run
class NginxTest {
    private static final String BELOW_REGISTRY = "http.context-path=/registry";

    private static TestAuthority authority;
    private static TestIdentity identity;

    private final int port = Ports.free();
    private final String origin = "https://127.0.0.1:" + port;
    private final Path folder;

    NginxTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @BeforeAll
    static void createCertificate(@TempDir Path shared) {
        Nginx.program();
        authority = TestAuthority.create(shared, "authority");
        identity = authority.issue("proxy");
    }

    @Test
    void clients_watchers_commands_and_the_page_work_through_the_proxy() throws Exception {
        try (LocalNode node = new LocalNode(BELOW_REGISTRY, "browser.origins=" + origin);
                Nginx nginx = new Nginx(folder, identity, port, node.port());
                HttpConnection watcher = new HttpConnection(port, authority.trusted())) {
            HttpTarget proxy = authority.at(port);
            watcher.send(RawRequest.of("GET", "/registry/api/v1/watch").bytes());
            watcher.read(true).expect(200);

            proxy.post("/registry/eureka/apps/SHOP", InstanceBody.up("SHOP", "s-1"))
                    .expect(204);
            proxy.put("/registry/eureka/apps/SHOP/s-1").expect(200);
            proxy.put("/registry/eureka/apps/SHOP/s-1/status?value=DOWN", "Origin", origin)
                    .expect(200);

            assertThat(new BufferedReader(new InputStreamReader(watcher.chunks(), StandardCharsets.UTF_8))
                            .lines()
                            .anyMatch(line -> line.contains("\"s-1\"")))
                    .isTrue();
            assertThat(proxy.get("/registry").expect(301).header("Location")).isEqualTo("/registry/");
            assertThat(proxy.get("/registry/", "User-Agent", "Mozilla/5.0")
                            .expect(200)
                            .mediaType())
                    .isEqualTo("text/html");
            assertThat(proxy.json("/registry/openapi.json").at("/servers/0/url").asText())
                    .isEqualTo("/registry");
            String trusted = authority.certificate().toString();
            CommandRun run = CommandRun.of("ls", "SHOP", "--at", origin + "/registry", "--trusted-file", trusted);
            assertThat(run.out()).as(run.err()).contains("s-1", "down");
        }
    }

    @Test
    void no_client_can_pose_as_a_eureka_server() throws Exception {
        try (LocalNode node = new LocalNode(BELOW_REGISTRY);
                Nginx nginx = new Nginx(folder, identity, port, node.port())) {
            HttpTarget proxy = authority.at(port);
            proxy.post("/registry/eureka/peerreplication/batch", "{\"replicationList\":[]}")
                    .expectProblem(403, "eureka-peers");
            for (String header : List.of("X-Replication", "x-netflix-discovery-replication")) {
                proxy.put("/registry/eureka/apps/SHOP/s-1", header, "true").expectProblem(403, "eureka-peers");
            }
        }
    }

    @Test
    void no_message_advises_to_send_a_secret_without_tls() throws Exception {
        try (LocalNode node = new AccessList(folder).add("ops", "admin").node(BELOW_REGISTRY);
                Nginx nginx = new Nginx(folder, identity, port, node.port())) {
            String url = origin + "/registry";
            String trusted = authority.certificate().toString();

            assertThat(List.of(
                            authority
                                    .at(port)
                                    .get("/registry/eureka/apps")
                                    .expect(401)
                                    .text(),
                            CommandRun.of("ls", "--at", url, "--trusted-file", trusted)
                                    .err(),
                            CommandRun.of("diff", url, url, "--trusted-file", trusted)
                                    .err()))
                    .allSatisfy(message ->
                            assertThat(message).contains("needs credentials").doesNotContain("http://"));
        }
    }
}
