package io.rollcall.server.system.nacos;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.system.clients.spring.SpringClient;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Unchanged clients register wrong addresses, to which nothing connects. The node permits those of Docker. */
@Tag("system")
class WrongAddressesIT {
    private static final int NACOS_PORT = Ports.freePair(1_000);
    private static final String REFUSED =
            "addresses.allow permits only 172.17.0.0/24 in the namespace public, not 192.0.2.7";

    @AutoClose
    private static final RollcallProcess NODE =
            new RollcallProcess("nacos.port=" + NACOS_PORT, "addresses.allow=public=172.17.0.0/24");

    @BeforeAll
    static void start() {
        NODE.started();
    }

    private static void awaitWhy(String app, String id, String... parts) {
        Eventually.asserted(() -> assertThat(
                        CommandRun.of("why", app, id, "--at", NODE.url()).out())
                .contains(parts));
    }

    private static SpringClient spring(String app, String ip) {
        return SpringClient.start(
                NODE.serviceUrl(),
                app,
                SpringClient.Transport.REST_TEMPLATE,
                "eureka.instance.ip-address=" + ip,
                "eureka.instance.prefer-ip-address=true");
    }

    @Test
    void spring_clients_are_explained_and_a_refused_one_still_finds_others() {
        try (SpringClient docker = spring("docker", "172.17.0.2");
                SpringClient laptop = spring("laptop", "192.0.2.7")) {
            awaitWhy(
                    "docker",
                    "docker-1",
                    "calls may fail",
                    "All callers use 172.17.0.2:9001",
                    "eureka.instance.ip-address");
            awaitWhy("laptop", "laptop-1", "is not registered", REFUSED, " times)");

            Eventually.until(() -> laptop.statusOf("docker", "docker-1").equals("UP"));
            assertThat(docker.statusOf("laptop", "laptop-1")).isEqualTo("absent");

            try (SpringClient twin = spring("docker", "172.17.0.3")) {
                Eventually.until(() -> twin.statusOf("docker", "docker-1").equals("UP"));
                awaitWhy("docker", "docker-1", "two machines use its id");
            }
        }
    }

    @Test
    void a_nacos_client_is_explained_and_learns_why_it_is_refused(@TempDir Path home) throws IOException {
        try (RealNacosClient client = new RealNacosClient(
                NacosPrograms.NEWEST, "DEFAULT_GROUP", home, List.of("127.0.0.1:" + NACOS_PORT, "public", "", ""))) {
            client.call("register", "orders", "{'ip':'172.17.0.2','port':8080}");
            awaitWhy(
                    "orders", "172.17.0.2:8080", "calls may fail", "from 127.0.0.1", "spring.cloud.nacos.discovery.ip");

            assertThat(client.failure("register", "cart", "{'ip':'192.0.2.7','port':8080}", REFUSED))
                    .contains("register-enabled=false");
            awaitWhy("cart", "192.0.2.7:8080", "is not registered", REFUSED, "over Nacos");
        }
    }
}
