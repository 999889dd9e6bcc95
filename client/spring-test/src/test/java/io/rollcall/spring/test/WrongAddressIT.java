package io.rollcall.spring.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.ConfigurableApplicationContext;

/** An application with the starter registers wrong addresses, to which nothing connects. The node permits one of them. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("system")
class WrongAddressIT {
    private static final String REFUSED =
            "addresses.allow permits only 172.17.0.2 in the namespace public, not 192.0.2.7";

    @Test
    void a_refused_application_runs_and_logs_why_and_a_container_id_is_explained(
            @TempDir Path folder, CapturedOutput log) throws URISyntaxException {
        int port = Ports.free();
        HttpTarget server = HttpTarget.at(port);
        Supplier<String> story =
                () -> server.get("/page/story?app=ORDERS&id=orders-1").text();
        String jar = Path.of(ServerJar.unpacked().toURI()).toString();
        try (TestProcess node = TestProcess.javaIn(
                folder, List.of("-jar", jar, "serve", "--port=" + port, "--addresses.allow=public=172.17.0.2"))) {
            Eventually.until(() -> server.trySend("GET", "/health/ready", "", Eventually.PATIENCE)
                    .isGood());

            try (ConfigurableApplicationContext orders = ExampleApplication.startOrders(
                    server.url() + "/eureka/",
                    "spring.cloud.rollcall.instance.hostname=3f2a9c1b7d4e",
                    "spring.cloud.rollcall.instance.ip-address=192.0.2.7")) {
                Eventually.asserted(() -> assertThat(log).contains(REFUSED));
                assertThat(story.get()).contains("is not registered", REFUSED);
                node.awaitLine(Pattern.compile("rejected the registration of ORDERS/orders-1"), Eventually.PATIENCE);

                TestPropertyValues.of("spring.cloud.rollcall.instance.ip-address=172.17.0.2")
                        .applyTo(orders);
                orders.publishEvent(new RefreshScopeRefreshedEvent());

                Eventually.asserted(() -> assertThat(story.get())
                        .contains(
                                "its host name 3f2a9c1b7d4e looks like a container id",
                                "spring.cloud.rollcall.instance"));
            }
        }
    }
}
