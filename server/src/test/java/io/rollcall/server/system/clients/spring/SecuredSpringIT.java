package io.rollcall.server.system.clients.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.SecuredSetup;
import io.rollcall.server.process.ServerProcess;
import io.rollcall.server.process.Wiretap;
import io.rollcall.server.system.clients.AgainstSecuredNode;
import io.rollcall.server.system.clients.ServerOfClass;
import io.rollcall.server.system.clients.spring.SpringClient.Transport;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An unchanged Spring Cloud application at a secured node, with the lines that {@code rollcall init} prints. */
@AgainstSecuredNode
@ExtendWith(ServerOfClass.class)
@Tag("system")
class SecuredSpringIT {
    private static SpringClient start(String url, String app, Transport transport, SecuredSetup setup) {
        return SpringClient.start(url, app, transport, transport.trust(setup));
    }

    @ParameterizedTest
    @EnumSource
    void it_registers_and_reads_with_each_transport(Transport transport, ServerProcess node) {
        String app = "secured-" + transport.label();
        try (SpringClient client =
                start(node.serviceUrl(), app, transport, node.setup().orElseThrow())) {
            Eventually.until(() ->
                    client.statusOf(app.toUpperCase(Locale.ROOT), app + "-1").equals("UP"));
        }
        assertThat(node.output()).doesNotContain("from 'clients'");
    }

    @Test
    void it_is_named_in_the_log_until_the_access_file_has_its_secret(ServerProcess node, @TempDir Path folder)
            throws IOException {
        SecuredSetup setup = node.setup().orElseThrow();
        Path access = setup.nodeFolder().resolve("access");
        Path next = Files.copy(access, folder.resolve("next"));
        String credentials = SecuredSetup.addName("orders", "register=EARLY", next);
        try (Wiretap tap = new Wiretap(node)) {
            String url = "https://" + credentials + "@localhost:" + tap.port() + "/eureka/";
            long start = System.nanoTime();
            try (SpringClient client = start(url, "early", Transport.REST_TEMPLATE, setup)) {
                Eventually.until("refusals", () -> tap.answered("POST", "apps/EARLY", 401) > 2);
                long minutes = Duration.ofNanos(System.nanoTime() - start).toMinutes();
                assertThat(node.output().lines().filter(line -> line.contains("from 'orders'")))
                        .hasSizeBetween(1, 1 + (int) minutes)
                        .allMatch(line -> line.endsWith(
                                "from 'orders' at 127.0.0.1 with 401: this name and password are not known here"));

                Files.copy(next, access, StandardCopyOption.REPLACE_EXISTING);

                node.awaitStatus(200, "/eureka/apps/EARLY/early-1");
                Eventually.until(
                        "its list", () -> client.statusOf("EARLY", "early-1").equals("UP"));
            }
        }
        node.eureka().get("apps/EARLY/early-1").expect(404);
    }
}
