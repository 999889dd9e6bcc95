package io.rollcall.server.platform.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.replication.replica.state.ReplicaSettings;
import io.rollcall.server.node.Features;
import io.rollcall.server.platform.logging.CapturedLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigTest {
    @TempDir
    Path folder = Path.of(".");

    private Path file(String yaml) throws IOException {
        return Files.writeString(folder.resolve("rollcall.yaml"), yaml);
    }

    private Config fromFile(String yaml) throws IOException {
        return Features.resolve(Optional.of(file(yaml)), Map.of(), Map.of());
    }

    @Test
    void an_underscore_in_the_host_of_a_member_gets_a_warning_only_with_tls() {
        String members = "a@shop_a:9761,b@shop-b:9761";
        try (CapturedLog log = new CapturedLog(Config.class.getName())) {
            Config.of(Map.of("raft.members", members));
            assertThat(log.linesWith("shop_a")).isEmpty();

            Config.of(Map.of("raft.members", members, "raft.tls-key-file", "key.pem"));
            assertThat(log.linesWith("shop_a")).hasSize(1);
        }
    }

    @Test
    void a_node_with_eureka_peers_takes_a_fallback_only_outside_public() {
        String peer = "http://127.0.0.1:8762/eureka";

        assertThatThrownBy(() -> Config.of(Map.of("eureka-peers", peer, "fallback", "*=west")))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining("gives public a fallback");
        assertThat(Config.of(Map.of("eureka-peers", peer, "fallback", "dev=public"))
                        .get(Keys.FALLBACK)
                        .isEmpty())
                .isFalse();
    }

    @Test
    void a_key_that_is_not_set_has_its_default() {
        Config config = Config.of(Map.of());

        assertThat(config.get(Keys.PORT)).isEqualTo(8761);
        assertThat(config.setting(Keys.PORT).source()).isEqualTo("default");
        assertThat(config.isLoopback()).isTrue();
    }

    @Test
    void a_flag_overrides_the_environment_which_overrides_the_file() throws IOException {
        Path file = file("port: 1001\nname: from-file\ncache-mib: 1\n");
        Map<String, String> environment = Map.of("ROLLCALL_PORT", "1002", "ROLLCALL_NAME", "from-environment");

        Config config = Features.resolve(Optional.of(file), environment, Map.of("port", "1003"));

        assertThat(config.get(Keys.PORT)).isEqualTo(1003);
        assertThat(config.get(Keys.NAME)).isEqualTo("from-environment");
        assertThat(config.get(Keys.CACHE)).isEqualTo(1);
        assertThat(config.setting(Keys.PORT).source()).isEqualTo("flag --port");
        assertThat(config.setting(Keys.NAME).source()).isEqualTo("environment variable ROLLCALL_NAME");
        assertThat(config.setting(Keys.CACHE).source()).isEqualTo("file " + file);
        assertThat(config.describe())
                .anyMatch(line -> line.startsWith("port ") && line.contains("1003") && line.endsWith("(flag --port)"));
    }

    @Test
    void values_of_short_and_long_keys_begin_in_the_same_column() {
        Config config = Config.of(Map.of("lease.longest", "77m", "self-preservation.longest-hold", "77m"));

        var columns = config.describe().stream()
                .map(line -> line.indexOf(" 77m "))
                .filter(column -> column >= 0)
                .toList();

        assertThat(columns).hasSize(2).containsOnly(columns.get(0));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "lease:\n  longest: 5m\n  eureka-double: true\n",
                "lease.longest: 5m\nlease.eureka-double: true\n",
                "lease:\n  longest: 5m\nlease.eureka-double: true\n",
                "{lease: {longest: 5m, eureka-double: true}}"
            })
    void keys_in_a_file_may_be_nested_or_dotted(String yaml) throws IOException {
        Config config = fromFile(yaml);

        assertThat(config.get(ReplicaSettings.class).longestLease()).isEqualTo(Duration.ofMinutes(5));
        assertThat(config.get(ReplicaSettings.class).eurekaDoubleLease()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "# nothing yet\n", "---\n"})
    void an_empty_file_sets_nothing(String yaml) throws IOException {
        assertThat(fromFile(yaml).setting(Keys.PORT).source()).isEqualTo("default");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "prot: 1|prot (from file|is no key; the nearest is port.",
                "port: many|port: 'many' (from file|use 0 to 65535",
                "port: 65536|port: '65536' (from file|use 0 to 65535",
                "port: [1, 2]|port (from file|is a list; one value is allowed",
                "lease.longest: 5|lease.longest: '5' (from file|from 1s to 24h",
                "lease.longest: 25h|lease.longest: '25h' (from file|from 1s to 24h",
                "delta.enabled: maybe|delta.enabled: 'maybe' (from file|use true or false",
                "log.level: loud|log.level: 'loud' (from file|use one of error, warn, info, debug, trace",
                "name: a b|name: 'a b' (from file|use 1 to 64 letters",
                "lease: 5m|lease (from file|the keys below it are lease.longest, lease.eureka-double",
                "just text|file|is not a YAML mapping of keys to values",
                "port: {|file|is not YAML at line",
                "`{port: 1, port: 2}`|file|port",
                "`{lease: {longest: 1m}, lease.longest: 2m}`|lease.longest (from file|is given twice"
            })
    void an_error_in_a_file_is_reported_in_one_line_with_source_and_allowed_values(
            String yaml, String where, String allowed) throws IOException {
        Path file = file(yaml);

        assertThatThrownBy(() -> Features.resolve(Optional.of(file), Map.of(), Map.of()))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining(where)
                .hasMessageContaining(allowed)
                .hasMessageContaining(file.toString())
                .message()
                .hasLineCount(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "peers|http://b:8761,dns:c,http://d:8761|'dns:c' is no host and port, such as"
                        + " dns:rollcall.example.org:8761; use http://host:port, dns:host:port,"
                        + " srv:_service._tcp.domain or file:/path, separated by commas|$",
                "raft.members|a@127.0.0.1:1, b:2|'b:2' is no member; use name@host:port for each, separated by commas|$",
                "health.checks|DB: tcp; WEB-*: http path=up|in the rule 'WEB-*: http path=up' path 'up' is no path:"
                        + " it begins with one slash, and names no host; use PATTERN: tcp,|.*",
                "health.allow|loopback, 10.0.0.1/8|'10.0.0.1/8' has bits set after its first 8|.*"
            })
    void the_message_names_the_wrong_entry_of_a_list(String key, String value, String message, String rest) {
        assertThatThrownBy(() -> Config.of(Map.of(key, value)))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageMatching(Pattern.quote(key + " (from flag --" + key + "): " + message) + rest);
    }

    @Test
    void health_check_rules_may_be_on_separate_lines() throws IOException {
        Config config = fromFile("health:\n  checks: |\n    DB: tcp port=5432;\n    WEB-*: http path=/health\n");

        assertThat(config.describe())
                .anyMatch(line -> line.contains(" DB: tcp port=5432; WEB-*: http path=/health ")
                        && line.startsWith("health.checks "))
                .allSatisfy(line -> assertThat(line).hasLineCount(1));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "health.checks|A: http header=X-Key:s3cret port=1;B: https header=\"Authorization: Basic s3cret; x\""
                        + "|A: http header=X-Key:*** port=1;B: https header=Authorization:***",
                "eureka-peers|http://joe:s3cret@old-1:8761/eureka/,http://old-2/|http://***@old-1:8761/eureka/,http://old-2/",
                "raft.members|a@127.0.0.1:1,rollcall@127.0.0.1:2|a@127.0.0.1:1,rollcall@127.0.0.1:2"
            })
    void secrets_are_not_shown(String key, String value, String shown) {
        assertThat(Config.of(Map.of(key, value)).describe())
                .anyMatch(line -> line.startsWith(key + " ") && line.contains(" " + shown + " ("))
                .noneMatch(line -> line.contains("s3cret"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "health.checks|A: http header=Authorization: Basic s3cret",
                "health.checks|A: http header=X-Key: s3cret",
                "health.checks|A: http header=Authorization:s3cret codes=1",
                "eureka-peers|http://joe:s3cret@old 1:8761/"
            })
    void a_message_about_a_wrong_value_repeats_no_secret(String key, String value) {
        assertThatThrownBy(() -> Config.of(Map.of(key, value)))
                .hasMessageStartingWith(key)
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void the_message_names_a_missing_file() {
        Path missing = folder.resolve("missing.yaml");

        assertThatThrownBy(() -> Features.resolve(Optional.of(missing), Map.of(), Map.of()))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining(missing + " does not exist");
    }

    @Test
    void the_message_for_an_unknown_environment_variable_lists_the_known_ones() {
        assertThatThrownBy(() -> Features.resolve(Optional.empty(), Map.of("ROLLCALL_PROT", "1"), Map.of()))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining("environment variable ROLLCALL_PROT sets nothing")
                .hasMessageContaining("ROLLCALL_PORT");
        assertThatThrownBy(() -> Features.resolve(Optional.empty(), Map.of("ROLLCALL_PORT", "x"), Map.of()))
                .hasMessage("port: 'x' (from environment variable ROLLCALL_PORT) is not allowed; use 0 to 65535");
    }

    @Test
    void rollcall_config_and_variables_of_other_programs_are_not_settings() {
        Map<String, String> environment = Map.of("ROLLCALL_CONFIG", "elsewhere.yaml", "PATH", "/bin");

        assertThat(Features.resolve(Optional.empty(), environment, Map.of()).get(Keys.PORT))
                .isEqualTo(8761);
    }
}
