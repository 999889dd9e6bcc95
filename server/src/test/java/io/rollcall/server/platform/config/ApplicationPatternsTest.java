package io.rollcall.server.platform.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ApplicationPatternsTest {

    @ParameterizedTest
    @CsvSource(
            delimiterString = " -> ",
            quoteCharacter = '`',
            value = {
                "dev=ORDERS-DB -> Write NAMESPACE/APP, as in DEV/ORDERS-DB",
                "dev: ORDERS-DB -> has the form of a rule",
                "KAFKA, $(DATABASES) -> looks like a variable",
                "$DATABASES -> looks like a variable",
                "%DATABASES% -> looks like a variable",
                "[*-DB, KAFKA -> has a bracket or quote",
                "\u201C*-DB\u201D -> has a bracket or quote",
                "%-DB -> looks like a regular expression",
                ".*-DB -> looks like a regular expression",
                "DB|KAFKA -> looks like a regular expression",
                "DB\uFF0CKAFKA -> has a blank or a separator",
                "dev/ -> is neither APP nor NAMESPACE/APP",
                "west/dev/DB -> is neither APP nor NAMESPACE/APP"
            })
    void a_mistaken_pattern_stops_the_start(String pattern, String reason) {
        assertThatThrownBy(() -> Config.of(Map.of("fallback-except", pattern)))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContainingAll("fallback-except (from flag --fallback-except)", reason, "NAMESPACE/APP");

        for (Key<?> key : List.of(Keys.OUTAGES_REQUIRED, Keys.OUTAGES_OPTIONAL, Keys.PERSISTENT_APPLICATIONS)) {
            assertThatThrownBy(() -> Config.of(Map.of(key.name(), pattern)))
                    .isInstanceOf(InvalidConfigException.class)
                    .hasMessageStartingWith(key.name());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "*-DB",
                "dev-*/*",
                "DEV/KAFKA",
                "PAYORDERS",
                "com.shop.*",
                "providers:com.shop.Db$Main::",
                "\u8BA2\u5355"
            })
    void the_names_of_real_services_are_patterns(String pattern) {
        Config config =
                Config.of(Map.of("fallback", "dev*=prod", "fallback-except", pattern, "outages.required", pattern));

        assertThat(config.get(Keys.OUTAGES_REQUIRED)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "fallback-except|PROD/ORDERS-DB|Write the namespace that falls back before the slash",
                "fallback-except|dev:ORDERS-DB|has a colon after a namespace",
                "health.checks|DB,KAFKA: tcp|Give each name its own pattern",
                "health.checks|PUBLIC/*: none; WEB-*: http; WEB-1: tcp|because 'WEB-*' is first",
                "persistent.applications|DB KAFKA|Give each name its own pattern"
            })
    void a_valid_pattern_that_cannot_apply_stops_the_start(String key, String value, String advice) {
        assertThatThrownBy(() -> Config.of(Map.of("fallback", "dev=prod", key, value)))
                .hasMessageContainingAll(key + " (from flag", advice);
    }

    @Test
    void persistent_applications_stop_a_node_that_cannot_store_entries() {
        assertThatThrownBy(() -> Config.of(Map.of(
                        "persistent.applications",
                        "DB",
                        "peers",
                        "http://127.0.0.1:1",
                        "cluster-secret-file",
                        "secret")))
                .hasMessageContainingAll("persistent.applications", "raft.members");
    }
}
