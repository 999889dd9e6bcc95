package io.rollcall.server.platform.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.platform.logging.CapturedLog;
import java.util.List;
import java.util.Map;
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
                "${UNSET} -> looks like a variable",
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
    void a_mistaken_pattern_stops_the_start_in_a_guard_and_is_reported_elsewhere(String pattern, String reason) {
        assertThatThrownBy(() -> Config.of(Map.of("fallback-except", pattern)))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContainingAll("fallback-except (from flag --fallback-except)", reason, "NAMESPACE/APP");

        for (Key<?> key : List.of(Keys.OUTAGES_REQUIRED, Keys.OUTAGES_OPTIONAL, Keys.PERSISTENT_APPLICATIONS)) {
            assertThat(Config.of(Map.of(key.name(), pattern)).mistakenPatterns().get(key))
                    .as(key.name())
                    .isNotEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "*-DB",
                "dev-*/*",
                "DEV/KAFKA",
                "PAY@@ORDERS",
                "com.shop.*",
                "providers:com.shop.Db$Main::",
                "\u8BA2\u5355"
            })
    void the_names_of_real_services_are_patterns(String pattern) {
        Config config =
                Config.of(Map.of("fallback", "dev*=prod", "fallback-except", pattern, "outages.required", pattern));

        assertThat(config.mistakenPatterns().values()).allMatch(List::isEmpty);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "fallback-except|PROD/ORDERS-DB|Write the borrower before the slash",
                "fallback-except|dev:ORDERS-DB|has a colon after a namespace",
                "health.checks|DB,KAFKA: tcp|Give each name its own pattern",
                "health.checks|PUBLIC/*: none; WEB-*: http; WEB-1: tcp|because 'WEB-*' is first",
                "persistent.applications|DB KAFKA|Give each name its own pattern"
            })
    void a_valid_pattern_that_cannot_apply_gets_a_warning(String key, String value, String advice) {
        try (CapturedLog log = new CapturedLog(Config.class.getName())) {
            var unused = Config.of(Map.of("fallback", "dev=prod", key, value));

            assertThat(log.lines()).singleElement().asString().contains(key + " (from flag", advice);
        }
    }
}
