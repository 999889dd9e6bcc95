package io.rollcall.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A node that warms up before it is ready: how long that takes, and that nothing is left of it. */
class WarmUpTest {

    private static LocalNode start(Duration duration) {
        return LocalNode.with()
                .feature(new WarmUp(duration, new PatientEnvironment(LocalNode.PATIENT)))
                .start();
    }

    private static boolean warmsUp() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().equals("warm-up"));
    }

    @Test
    void a_node_answers_while_it_warms_up_and_says_that_it_is_not_ready_yet() {
        try (LocalNode node = start(Duration.ofSeconds(3))) {
            HttpAnswer ready = node.get("/health/ready");

            assertThat(ready.status()).isEqualTo(503);
            assertThat(ready.text()).contains("warming up");
            node.get("/eureka/apps").expect(200);
            node.pass(Duration.ofSeconds(3));
            node.get("/health/ready").expect(200);
        }
    }

    @Test
    void nothing_of_it_is_in_the_registry_nor_on_the_disk() {
        try (LocalNode node = start(Duration.ofSeconds(2))) {
            Eventually.until(
                    "the warm-up sends requests",
                    () -> Thread.getAllStackTraces().values().stream()
                            .flatMap(Arrays::stream)
                            .anyMatch(frame -> frame.getMethodName().equals("sendRound")));
            node.pass(Duration.ofSeconds(2));
            Eventually.until(() -> !warmsUp());

            assertThat(node.get("/api/v1/applications").text())
                    .as("not even a version that has moved on")
                    .contains("\"version\":1,", "\"instances\":0,");
            assertThat(node.get("/eureka/apps").text()).doesNotContain("WARM-UP");
            assertThat(Files.exists(Path.of("rollcall-warm-up-keeps-nothing"))).isFalse();
        }
    }

    @Test
    void by_default_a_node_is_ready_without_a_warm_up() {
        try (LocalNode node = start(Config.of(Map.of()).get(Keys.WARM_UP))) {
            node.get("/health/ready").expect(200);
        }
    }

    @Test
    void a_node_that_is_closed_ends_its_warm_up() {
        LocalNode node = start(Duration.ofSeconds(25));
        assertThat(warmsUp()).isTrue();
        node.close();

        Eventually.until(() -> !warmsUp());
    }

    @Test
    void the_node_answers_every_round_of_its_requests() throws IOException {
        try (LocalNode node = new LocalNode()) {
            try (WarmUpClient client = new WarmUpClient(node.port(), Eventually.PATIENCE)) {
                int answered = 0;
                for (int i = 0; i < 200; i++) {
                    answered += client.sendRound(2);
                }
                assertThat(answered).isGreaterThanOrEqualTo(1_000);
            }
            assertThat(node.get("/api/v1/applications").text()).contains("\"instances\":64,");
        }
    }
}
