package io.rollcall.server.platform.config;

import static org.assertj.core.api.Assertions.assertThat;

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

class ListSpellingTest {
    @TempDir
    Path folder = Path.of(".");

    private Config file(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("rollcall.conf"), text);
        return Features.resolve(Optional.of(file), Map.of(), Map.of());
    }

    private static List<String> values(Config config) {
        return config.keys().stream().map(config::shown).toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "fallback-except|[\"*-DB\", KAFKA]",
                "fallback-except|[]",
                "persistent.applications|[ 'DB' , KAFKA, ]",
                "browser.origins|[https://a.example, 'http://[::1]:80']",
                "eureka-peers|[http://a:1/eureka/, http://b:1/eureka/]",
                "raft.members|[rollcall@127.0.0.1:1]",
                "health.allow|[loopback, 10.0.0.0/8]",
                "health.checks|[A: tcp, B: http path=/health]",
                "dns.allow|[10.0.0.0/8]",
                "dns.namespaces|[dev, prod]",
                "fallback|['public=west, north', dev-*=dev]",
                "addresses.allow|[prod=10.0.0.0/8]",
                "remotes|[west=http://a:1, north=http://b:1]"
            })
    void a_list_means_in_a_property_or_flag_what_it_means_in_yaml(String key, String list) throws IOException {
        List<Config> configs =
                List.of(file(key + "=" + list), Features.resolve(Optional.empty(), Map.of(), Map.of(key, list)));

        assertThat(configs).map(ListSpellingTest::values).containsOnly(values(file(key + ": " + list)));
    }

    @Test
    void a_list_in_a_variable_is_parsed() {
        Map<String, String> environment = Map.of(
                "ROLLCALL_FALLBACK_EXCEPT", "['*-DB', KAFKA]",
                "ROLLCALL_FALLBACK", "[public=west]");

        Config config = Features.resolve(Optional.empty(), environment, Map.of());

        assertThat(config.get(Keys.FALLBACK_EXCEPT)).containsExactly("*-DB", "KAFKA");
        assertThat(config.get(Keys.FALLBACK).isEmpty()).isFalse();
    }

    @Test
    void a_named_entry_and_its_option_may_be_lists() throws IOException {
        String entries = """
                remotes.old=[http://a:8848/nacos]
                remotes.old.group=[SHOP,"BILLING"]
                fallback.public=[west,old]
                """;

        assertThat(values(file(entries))).isEqualTo(values(file(entries.replaceAll("[\\[\\]\"]", ""))));
    }
}
