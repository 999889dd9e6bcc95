package io.rollcall.server.system.clients.other;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rollcall.server.system.clients.ClientContract;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.TestProcess;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The life cycle of an application that uses {@code py-eureka-client}. Skipped if Python does not have it. */
abstract class PythonClientContract extends ClientContract {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static TestProcess python(ProcessBuilder program) {
        return TestProcess.start(program.redirectErrorStream(true), line -> {});
    }

    @BeforeAll
    static void findPackage() {
        TestProcess search =
                python(new ProcessBuilder("sh", "-c", "python3 -c 'import py_eureka_client.eureka_client'"));
        Needs.that(
                search.awaitEnd(PATIENCE) == 0,
                "py-eureka-client is missing. Install it: pip install py-eureka-client");
    }

    @Test
    void an_application_registers_renews_reads_and_cancels() {
        ProcessBuilder program =
                new ProcessBuilder("python3", "src/test/resources/python/client.py", serviceUrl, "SEED");
        server.setup()
                .ifPresent(setup -> program.environment()
                        .put("SSL_CERT_FILE", setup.trusted().toString()));
        try (TestProcess client = python(program)) {
            client.awaitLine(Pattern.compile("found seed-1"), PATIENCE);
            await().until(() -> answered("PUT", "apps/PY-SHOP/py-1\\?.*", 200) >= 2);
            assertThat(wire.json("apps/PY-SHOP/py-1").at("/instance/status").asText())
                    .isEqualTo("UP");

            client.say("stop");

            assertThat(client.awaitEnd(PATIENCE)).as(client.output()).isZero();
        }
        assertThat(answered("DELETE", "apps/PY-SHOP/py-1.*", 200)).isEqualTo(1);
        wire.get("apps/PY-SHOP/py-1").expect(404);
    }
}
