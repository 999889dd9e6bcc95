package io.rollcall.server.platform.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.node.Features;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnknownKeysTest {
    @TempDir
    Path folder = Path.of(".");

    @ParameterizedTest
    @CsvSource({
        "prot, port",
        "dataDir, data-dir",
        "LOG_LEVEL, log.level",
        "retention, delta.retention",
        "rollcall.limits.watchers, limits.watchers",
        "eureka-peer, eureka-peers",
        "limits.conection-per-adress, limits.connections-per-address"
    })
    void an_unknown_key_gets_the_nearest_one(String written, String nearest) {
        assertThatThrownBy(() -> Config.of(Map.of(written, "1")))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessage(written + " (from flag --" + written + ") is no key; the nearest is " + nearest
                        + ". rollcall help settings lists all");
    }

    @Test
    void each_property_of_a_eureka_server_gets_its_counterpart_or_is_not_needed() throws IOException {
        Path file = Files.writeString(folder.resolve("application.yml"), """
                server:
                  port: 8761
                spring.profiles.include: [a, b]
                eureka:
                  client:
                    registerWithEureka: false
                  server:
                    enableSelfPreservation: false
                    response-cache-update-interval-ms: 1000
                """);
        String is = " (from file " + file + ") is a setting of a Eureka server; ";

        assertThatThrownBy(() -> Features.resolve(Optional.of(file), Map.of(), Map.of()))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessage(String.join(
                        "\n",
                        "server.port" + is + "use port",
                        "spring.profiles.include" + is + "it is not needed",
                        "eureka.client.registerWithEureka" + is + "it is not needed",
                        "eureka.server.enableSelfPreservation" + is + "use self-preservation.enabled",
                        "eureka.server.response-cache-update-interval-ms" + is
                                + "it is not needed: a response always has the node's latest write"));
    }

    @Test
    void the_table_of_eureka_properties_in_the_docs_has_what_a_node_prints() throws IOException {
        String page = Files.readString(Path.of("..", "docs", "eureka-differences.md"));
        List<String[]> rows = page.substring(page.indexOf("## Properties of a Eureka server"))
                .lines()
                .filter(line -> line.startsWith("| `"))
                .map(line -> line.replace("`", "").split(" ?\\| ?", -1))
                .toList();

        assertThat(rows)
                .hasSizeGreaterThan(10)
                .allSatisfy(row -> assertThat(row[1].split(", ", -1))
                        .allSatisfy(property ->
                                assertThat(EurekaProperties.advice(property)).contains(row[2])));
    }
}
