package io.rollcall.server.cli.migration;

import static com.github.tomakehurst.wiremock.client.WireMock.getAllServeEvents;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.junit5.WireMockRuntimeInfo;
import com.github.tomakehurst.wiremock.junit5.WireMockTest;
import io.rollcall.server.Main;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands connect to their node directly, even in a JVM with a configured proxy. */
@Tag("system")
@WireMockTest
class CommandsOnTheNetworkTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "diff NODE NODE",
                "import --from NODE --to NODE",
                "diff UNDERSCORED NODE",
                "raft status --at NODE"
            })
    void a_command_ignores_the_proxy_of_the_jvm(String arguments, @TempDir Path folder, WireMockRuntimeInfo proxy)
            throws IOException {
        Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 shop_registry_1\n");

        try (LocalNode node = LocalNode.inRealTime()) {
            List<String> command = new ArrayList<>(List.of(
                    "-Dhttp.proxyHost=127.0.0.1",
                    "-Dhttp.proxyPort=" + proxy.getHttpPort(),
                    // Java would not use the proxy for loopback addresses without this.
                    "-Dhttp.nonProxyHosts=",
                    "-Djdk.net.hosts.file=" + hosts,
                    "-cp",
                    System.getProperty("java.class.path"),
                    Main.class.getName()));
            String given = arguments
                    .replace("NODE", "http://127.0.0.1:" + node.port())
                    .replace("UNDERSCORED", "http://shop_registry_1:" + node.port());
            command.addAll(List.of(given.split(" ")));

            try (TestProcess process = TestProcess.java(command)) {
                assertThat(process.awaitEnd(Duration.ofSeconds(30)))
                        .as(process.output())
                        .isZero();
            }
            assertThat(getAllServeEvents()).isEmpty();
        }
    }
}
