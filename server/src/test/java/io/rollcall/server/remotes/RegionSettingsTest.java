package io.rollcall.server.remotes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.node.Features;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Fallbacks;
import io.rollcall.server.platform.config.InvalidConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RegionSettingsTest {
    private static final Namespace DEV = new Namespace("dev");

    @TempDir
    Path folder = Path.of(".");

    private Config read(String text) throws IOException {
        return Features.resolve(
                Optional.of(Files.writeString(folder.resolve("rollcall.conf"), text)), Map.of(), Map.of());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "remotes:\n  old:\n    - http://a/nacos\n    - http://b/nacos\n    - group=A\n    - group: B",
                "remotes:\n  old:\n    urls: [http://a/nacos, http://b/nacos]\n    group: [A, B]",
                "remotes:\n  - old:\n      url: http://a/nacos http://b/nacos\n      group: A, B",
                "remotes.old: [http://a/nacos, http://b/nacos]\nremotes.old.group: [A, B]",
                "remotes.old=http://a/nacos, http://b/nacos # both\nremotes.old.group=A,B",
                "remotes.old.group=A,B\nport=1\nremotes.old.urls=http://a/nacos,http://b/nacos"
            })
    void a_remote_may_be_a_list_a_mapping_or_properties(String text) throws IOException {
        assertThat(read(text).get(RemotesFeature.REMOTES)).singleElement().satisfies(remote -> {
            assertThat(remote.name()).hasToString("old");
            assertThat(remote.urls()).containsExactly("http://a/nacos/", "http://b/nacos/");
            assertThat(remote.nacosGroups()).containsExactly("A", "B");
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "fallback:\n  dev*: west north\n  d*: south",
                "fallback:\n  dev*: [west, north]\n  d*:\n    - south",
                "fallback:\n  - dev*: west, north\n  - d*=south",
                "fallback.dev*: [west, north]\nfallback.d*: south",
                "fallback.dev*=west,north\nfallback.d*=south"
            })
    void the_rules_of_fallback_keep_their_order_in_each_form(String text) throws IOException {
        Fallbacks fallbacks = read(text).fallbacks();

        assertThat(fallbacks.of(DEV)).hasToString("[west, north]");
        assertThat(fallbacks.of(new Namespace("demo"))).hasToString("[south]");
    }

    @Test
    void a_mapping_finds_its_files_beside_the_configuration_and_shows_no_password() throws IOException {
        Path login = Files.writeString(folder.resolve("west.login"), "east:secret");

        Config config = read("remotes:\n  west:\n    credentials-file: west.login\n    url: http://a\n"
                + "  north:\n    urls: ['http://u:hidden@b', 'http://u:hidden@c']");

        assertThat(config.get(RemotesFeature.REMOTES).get(0).credentialsFile()).contains(login);
        assertThat(config.shown(RemotesFeature.REMOTES)).contains("@b", "@c").doesNotContain("hidden");
    }

    @ParameterizedTest
    @ValueSource(strings = {"'*-db, public/kafka'", "['*-DB', PUBLIC/KAFKA]", "PUBLIC/KAFKA *-DB"})
    void an_exception_applies_in_all_namespaces_unless_it_names_the_borrower(String patterns) throws IOException {
        Fallbacks fallbacks =
                read("fallback: '*=west'\nfallback-except: " + patterns).fallbacks();

        assertThat(fallbacks.excepts(DEV, "ORDERS-DB")).isTrue();
        assertThat(fallbacks.excepts(DEV, "ORDERS")).isFalse();
        assertThat(fallbacks.excepts(DEV, "KAFKA")).isFalse();
        assertThat(fallbacks.excepts(Namespace.PUBLIC, "WEST/KAFKA")).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "fallback-except: *-DB | put it into quotes",
                "fallback: {public: west, except: db} | their own key, fallback-except",
                "fallback.except=db | the nearest is fallback-except",
                "remotes.poll=1s | the nearest is remotes-poll",
                "remotes.west.url= | remote west: url= has no value",
                "fallback.public= | names no fallback",
                "remotes: {west: []} | remote west: it has no URL",
                "remotes: {west: {url: 'http://a', grop: A}} | remote west: word 2 is neither an option",
                "{fallback: a=b, fallback.c: d} | write all its entries in one form"
            })
    void a_mistake_stops_the_start_and_names_the_fix(String text, String message) {
        assertThatThrownBy(() -> read(text))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining(message);
    }
}
