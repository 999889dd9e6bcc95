package io.rollcall.server.platform.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.Features;
import io.rollcall.server.platform.logging.CapturedLog;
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
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the warnings about lines of the file that do not have the effect that their author expects. */
class FileWarningsTest {
    private final Path file;

    FileWarningsTest(@TempDir Path folder) {
        file = folder.resolve("rollcall.yaml");
    }

    private List<String> logOf(String yaml, Map<String, String> variables) throws IOException {
        try (CapturedLog log = new CapturedLog(Config.class.getName())) {
            var _ = Features.resolve(Optional.of(Files.writeString(file, yaml)), variables, Map.of());
            return List.copyOf(log.lines());
        }
    }

    @Test
    void a_value_that_a_variable_overrides_gets_one_warning() throws IOException {
        assertThat(logOf("data-dir: /srv/mine", Map.of("ROLLCALL_DATA_DIR", "/srv/other")))
                .containsExactly("WARN data-dir (from file " + file + ") has no effect, because the environment"
                        + " variable ROLLCALL_DATA_DIR overrides it with another value");
    }

    @ParameterizedTest
    @CsvSource({
        "bind: 127.0.0.1, ROLLCALL_BIND, 127.0.0.1",
        "data-dir: /srv/mine/, ROLLCALL_DATA_DIR, /srv/mine",
        "data-dir:, ROLLCALL_DATA_DIR, /srv/mine",
        "name: ${ROLLCALL_NAME}, ROLLCALL_NAME, a",
        "sync.timeout: 60s, ROLLCALL_SYNC_TIMEOUT, 1m"
    })
    void an_equal_or_missing_value_gets_no_warning(String yaml, String variable, String value) throws IOException {
        assertThat(logOf(yaml, Map.of(variable, value))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a=b://[:", "999999999999999999d", "@", "file:\\0 ${A:b}"})
    void an_invalid_overridden_value_does_not_stop_the_start(String value) throws IOException {
        for (Key<?> key : Features.KEYS.all()) {
            assertThat(logOf(key.name() + ": \"" + value + "\"", Map.of(key.environmentName(), key.fallback())))
                    .as(key.name())
                    .singleElement()
                    .asString()
                    .contains("has no effect");
        }
    }

    @Test
    void an_octal_number_gets_a_warning() throws IOException {
        assertThat(logOf("workers: 010", Map.of()))
                .containsExactly("WARN workers (from file " + file + ") is 8, because YAML reads 010 as an octal"
                        + " number; write the number without a leading zero");
    }

    @ParameterizedTest
    @ValueSource(strings = {"workers: 007", "workers: 019", "workers: '010'", "workers: 0x10", "name: 010"})
    void other_leading_zeros_get_no_warning(String yaml) throws IOException {
        assertThat(logOf(yaml, Map.of())).isEmpty();
    }
}
