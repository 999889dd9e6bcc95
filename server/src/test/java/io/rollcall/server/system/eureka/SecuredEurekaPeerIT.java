package io.rollcall.server.system.eureka;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.SecuredSetup;
import io.rollcall.server.process.SpringEurekaServer;
import io.rollcall.server.system.clients.InstanceShapes;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.Ports;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Eureka server and a secured node replicate to each other. */
@Tag("system")
class SecuredEurekaPeerIT {
    @Test
    void changes_at_either_side_reach_the_other(@TempDir Path folder) {
        SecuredSetup setup = SecuredSetup.create(folder);
        String credentials =
                SecuredSetup.addName("eureka-1", "eureka", setup.nodeFolder().resolve("access"));
        // The server ignores a peer with its own host name.
        int port = Ports.freeAt("127.0.0.2");
        RollcallProcess node = setup.node().with("eureka-peers=http://127.0.0.2:" + port + "/eureka/");
        try (node;
                SpringEurekaServer eureka = new SpringEurekaServer(
                        "eureka",
                        "127.0.0.2",
                        port,
                        List.of("https://" + credentials + "@" + node.address() + "/eureka/"),
                        "javax.net.ssl.trustStore=" + setup.folder().resolve("clients/trusted.p12"),
                        "javax.net.ssl.trustStorePassword=rollcall")) {
            node.started();
            eureka.started();

            changesReach(eureka.eureka(), node.eureka(), "FROM-EUREKA");
            changesReach(node.eureka(), eureka.eureka(), "FROM-NODE");
            // A server that sent its login only after a 401 would make doctor report a problem.
            assertThat(node.cluster().at("/eureka/received/lastRefusal").isNull())
                    .as(node::output)
                    .isTrue();
        }
    }

    private static void changesReach(HttpTarget changed, HttpTarget other, String app) {
        // Each attempt has its own id. Eureka restarts the delay of a batch whenever the same id registers again.
        AtomicInteger attempts = new AtomicInteger();
        Eventually.until("replication of " + app, () -> {
            InstanceShapes.register(changed, app, "i-" + attempts.incrementAndGet());
            return other.get("apps/" + app).status() == 200;
        });
        String path = "apps/" + app + "/"
                + other.json("apps/" + app).findValue("instanceId").asText();
        changed.put(path + "/status?value=OUT_OF_SERVICE").expect(200);
        Eventually.until(() -> other.json(path).at("/instance/status").asText().equals("OUT_OF_SERVICE"));
        changed.delete(path).expect(200);
        Eventually.until(() -> other.get(path).status() == 404);
    }
}
