package io.rollcall.server.platform.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.replication.replica.state.ReplicaSettings;
import io.rollcall.server.node.Features;
import io.rollcall.server.platform.config.checks.CheckRules;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The meaning of values in YAML files. The tables of numbers and booleans were recorded with the first release. */
class SpellingsTest {
    @TempDir
    Path folder = Path.of(".");

    private Config fromFile(String yaml) throws IOException {
        Path file = Files.writeString(folder.resolve("rollcall.yaml"), yaml);
        return Features.resolve(Optional.of(file), Map.of(), Map.of());
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            value = {
                "5, 5",
                "+5, 5",
                "0, 0",
                "-0, 0",
                "0005, 5",
                "0008, 8",
                "089, 89",
                "010, 8",
                "0123, 83",
                "01_0, 8",
                "0x10, 16",
                "+0x10, 16",
                "0x1_0, 16",
                "0b101, 5",
                "1_000, 1000",
                "1_000_000, 1000000",
                "1000_, 1000",
                "1__0, 10",
                "'010', 10",
                "!!int 010, 8",
                "!!int '10', 10",
                "!!str 10, 10",
                "&a 5, 5",
                "5 # five, 5",
                "\u0665, 5"
            })
    void a_number_means_the_same_as_in_the_first_release(String written, int value) throws IOException {
        assertThat(fromFile("limits.watchers: " + written).get(Keys.LIMIT_WATCHERS))
                .isEqualTo(value);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"-5", "0o10", "0X10", "_1000", "1,000", "'0x10'", "1.0", "1e3", "1:30", "''", ".inf", "5 6"})
    void a_text_that_the_first_release_did_not_accept_as_a_number_is_refused(String written) {
        assertThatThrownBy(() -> fromFile("limits.watchers: " + written))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageStartingWith("limits.watchers: '")
                .hasMessageEndingWith("is not allowed; use 0 to 1000000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "True", "TRUE", "yes", "Yes", "YES", "on", "On", "ON", "'true'", "!!bool yes"})
    void true_has_the_same_spellings_as_in_the_first_release(String written) throws IOException {
        assertThat(fromFile("lease.eureka-double: " + written)
                        .get(ReplicaSettings.class)
                        .eurekaDoubleLease())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "False", "FALSE", "no", "No", "NO", "off", "Off", "OFF", "'false'"})
    void false_has_the_same_spellings_as_in_the_first_release(String written) throws IOException {
        assertThat(fromFile("delta.enabled: " + written).get(Keys.DELTA_ENABLED))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"y", "n", "1", "0", "maybe", "''"})
    void a_text_that_the_first_release_did_not_accept_as_a_boolean_is_refused(String written) {
        assertThatThrownBy(() -> fromFile("delta.enabled: " + written))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageEndingWith("is not allowed; use true or false");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"0123", "007", "1.10", "no", "on", "1e3", "0x10", "1_000", "2024-01-01", "True", ".inf", "1.0"})
    void a_name_is_the_text_as_written(String written) throws IOException {
        assertThat(fromFile("name: " + written).get(Keys.NAME)).isEqualTo(written);
        assertThat(fromFile("raft.cluster: " + written + " # ours").get(Keys.RAFT_CLUSTER))
                .isEqualTo(written);
        assertThat(fromFile("persistent.applications: " + written + "\nname: '" + written + "'")
                        .get(Keys.NAME))
                .isEqualTo(written);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "~", "null", "# http://b:8761"})
    void a_key_without_a_value_keeps_its_default(String nothing) throws IOException {
        for (Key<?> key : KeyTable.CORE.all()) {
            Config config = fromFile(key.name() + ": " + nothing + "\n");

            assertThat(config.setting(key).text()).as(key.name()).isEqualTo(key.fallback());
            assertThat(config.setting(key).source()).isEqualTo("default");
        }
    }

    @Test
    void words_count_in_any_letter_case() throws IOException {
        Config config = fromFile("""
                log: {level: WARN, format: Json}
                access.anonymous: ALL
                health.checks: 'DB: TCP port=1; WEB: None'
                health.allow: Loopback
                """);
        InetAddress local = InetAddress.getLoopbackAddress();

        assertThat(config.get(Keys.LOG_LEVEL)).isEqualTo("warn");
        assertThat(config.get(Keys.LOG_FORMAT)).isEqualTo("json");
        assertThat(config.get(Keys.ACCESS_ANONYMOUS)).isEqualTo("all");
        assertThat(config.get(Keys.HEALTH_CHECKS))
                .usingRecursiveComparison()
                .isEqualTo(CheckRules.parse("DB: tcp port=1; WEB: none"));
        assertThat(Exposure.allowedTargets(config).refusal(local, 80, local)).isEmpty();
    }

    @Test
    void a_group_with_only_commented_keys_sets_nothing() throws IOException {
        assertThat(fromFile("limits:\n  # queue: 5\nport: 1\n").get(Keys.PORT)).isEqualTo(1);
        assertThatThrownBy(() -> fromFile("limit:\n")).hasMessageContaining("limit (from file");
    }

    @Test
    void numbers_and_booleans_are_listed_in_their_normal_form() throws IOException {
        assertThat(fromFile("limits.watchers: 1_000\ndelta.enabled: off\n").describe())
                .anyMatch(line -> line.matches("limits.watchers +1000 .*"))
                .anyMatch(line -> line.matches("delta.enabled +false .*"));
    }
}
