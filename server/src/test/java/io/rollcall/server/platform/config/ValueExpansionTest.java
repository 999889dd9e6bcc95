package io.rollcall.server.platform.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.node.Features;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ValueExpansionTest {
    private static final Map<String, String> ENVIRONMENT = Map.of("HOME", "/home/ann", "PORT", "9000", "ODD", "a$1\\b");

    @TempDir
    Path folder = Path.of(".");

    private final List<String> warnings = new ArrayList<>();

    private String replaced(String key, String raw) {
        return String.valueOf(new ValueExpansion(ENVIRONMENT, warnings)
                .replace(KeyTable.CORE.get(key), RawValue.typed(raw, "file x"))
                .text());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "data-dir|~/rollcall|/home/ann/rollcall",
                "data-dir|$HOME/rollcall|/home/ann/rollcall",
                "data-dir|${HOME}/rollcall|/home/ann/rollcall",
                "data-dir|/srv/${ODD}|/srv/a$1\\b",
                "data-dir|/srv/registry # Ann's disk|/srv/registry",
                "data-dir|\"/srv/a # b\"|/srv/a # b",
                "data-dir|\"/srv/a # b\"  # quoted|/srv/a # b",
                "data-dir|/srv/a#b|/srv/a#b",
                "data-dir|/srv/~/x|/srv/~/x",
                "access.file|~/access|/home/ann/access",
                "peers|http://b:1, file:~/peers|http://b:1, file:/home/ann/peers",
                "peers|[file:~/peers, http://[::1]:${PORT}] # ours|file:/home/ann/peers,http://[::1]:9000",
                "fallback-except|[*-DB, KAFKA]|*-DB,KAFKA",
                "fallback-except|'*-DB', 'KAFKA'|*-DB,KAFKA",
                "health.allow|[::1], [::2]|[::1], [::2]",
                "raft.cluster|[east]|[east]",
                "port|${PORT:8761}|9000",
                "port|${OTHER:8762}|8762",
                "port|${OTHER:-8763} # as in a shell|8763",
                "bind|127.0.0.1 # local|127.0.0.1"
            })
    void home_variables_comments_and_lists_are_understood(String key, String written, String meant) {
        assertThat(replaced(key, written)).isEqualTo(meant);
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "raft.cluster|east # of the river|this key has no variables, and no comment",
                "health.checks|A: http header=X-Key:${PORT}|this key has no variables, and no comment"
            })
    void a_value_that_stays_literal_gets_a_warning(String key, String written, String reason) {
        assertThat(replaced(key, written)).isEqualTo(written);
        assertThat(warnings)
                .singleElement()
                .asString()
                .startsWith(key + " (from file x) is taken literally: " + reason)
                .doesNotContain("X-Key");
    }

    @Test
    void a_variable_that_is_not_set_is_an_error() {
        assertThatThrownBy(() -> replaced("data-dir", "${DISK}/x"))
                .hasMessageStartingWith("data-dir (from file x) needs the variable DISK");
    }

    @ParameterizedTest
    @ValueSource(strings = {"data-dir: ~/x\nport: ${PORT}\n", "data-dir=~/x # disk 2\nport=${PORT} # ours\n"})
    void both_file_formats_have_them(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("rollcall.conf"), text);

        Config config = Features.resolve(Optional.of(file), ENVIRONMENT, Map.of());

        assertThat(config.get(Keys.DATA_DIR)).isEqualTo(Path.of("/home/ann/x"));
        assertThat(config.get(Keys.PORT)).isEqualTo(9000);
    }
}
