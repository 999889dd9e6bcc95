package io.rollcall.server.platform.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.server.node.Features;
import io.rollcall.server.platform.discovery.PeerSource;
import java.io.IOException;
import java.nio.charset.Charset;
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

/** Reads configuration files as people, editors and other programs write them. */
class ConfigFileTest {
    @TempDir
    Path folder = Path.of(".");

    private final List<String> warnings = new ArrayList<>();

    private Map<String, RawValue> read(String text) throws IOException {
        return ConfigFile.read(KeyTable.CORE, Files.writeString(folder.resolve("rollcall.conf"), text), warnings);
    }

    private Config config(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("rollcall.conf"), text);
        return Features.resolve(Optional.of(file), Map.of(), Map.of());
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,\\n", "UTF-8,\\r\\n", "UTF-8,\\r", "UTF-16LE,\\r\\n", "UTF-16BE,\\n"})
    void encodings_and_line_ends_make_no_difference(String charset, String end) throws IOException {
        String ends = end.replace("\\r", "\r").replace("\\n", "\n");
        String text = "\uFEFF# für alle\nport: 1\nname: a\n".replace("\n", ends);
        Path file = Files.write(folder.resolve("rollcall.yaml"), text.getBytes(Charset.forName(charset)));

        Map<String, RawValue> found = ConfigFile.read(KeyTable.CORE, file, warnings);

        assertThat(found).containsOnlyKeys("port", "name");
        assertThat(found.get("name")).isEqualTo(RawValue.of("a", "file " + file));
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "peers: http://b:1,http://c:2",
                "peers: [http://b:1, http://c:2]",
                "peers:\n  - http://b:1\n  - http://c:2\n",
                "peers:\n- http://b:1\n-\n- 'http://c:2'\n",
                "peers=http://b:1,http://c:2",
                "peers = http://b:1, \\\n  http://c:2"
            })
    void a_yaml_list_sets_a_list(String text) throws IOException {
        assertThat(
                        config(text + "\ncluster-secret-file" + (text.contains("=") ? "=" : ": ") + "x\n")
                                .get(Keys.PEERS)
                                .stream()
                                .map(PeerSource::entry))
                .containsExactly("http://b:1", "http://c:2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "health.checks: 'DB: tcp port=5432; WEB-*: http path=/up'",
                "health.checks: ['DB: tcp port=5432', 'WEB-*: http path=/up']",
                "health:\n  checks:\n    - DB: tcp port=5432\n    - WEB-*: http path=/up\n",
                "health:\n  checks:\n    DB: tcp port=5432\n    WEB-*: http path=/up\n",
                "health.checks=DB: tcp port=5432; WEB-*: http path=/up"
            })
    void rules_for_health_checks_may_be_a_list_or_a_mapping(String text) throws IOException {
        assertThat(config(text).setting(Keys.HEALTH_CHECKS).text().split("; *"))
                .containsExactly("DB: tcp port=5432", "WEB-*: http path=/up");
    }

    @Test
    void an_empty_list_has_no_items() throws IOException {
        assertThat(config("persistent.applications: []").get(Keys.PERSISTENT_APPLICATIONS))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "port: 1\\n---\\nname: b\\n|2",
                "port: 1\\n---\\nname: [b\\n|2",
                "# ours\\n---\\nport: 1\\n\\n--- # more\\nname: b\\n|5",
                "%YAML 1.2\\n---\\nport: 1\\n...\\nname: b\\n|4"
            })
    void a_second_document_is_ignored_with_a_warning_that_names_its_line(String text, int line) throws IOException {
        assertThat(read(text.replace("\\n", "\n"))).containsOnlyKeys("port");

        assertThat(warnings).singleElement().asString().contains("second YAML document", "at line " + line + ".");
    }

    @ParameterizedTest
    @ValueSource(strings = {"---\nport: 1\n", "port: 1\n...\n", "port: 1\n---\n"})
    void document_markers_around_a_single_document_give_no_warning(String text) throws IOException {
        assertThat(read(text)).containsOnlyKeys("port");
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "limits:\\n\\tqueue: 5,2",
        "limits:\\n  queue: 5\\n\\twatchers: 6,3",
        "port:\\t1,1",
        "port: 1\\n\\t\\nname: a,2"
    })
    void the_message_names_the_line_of_a_tab(String text, int line) {
        assertThatThrownBy(() -> read(text.replace("\\n", "\n").replace("\\t", "\t")))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageEndingWith(" is not YAML at line " + line + ": a tab, where YAML allows only spaces");
    }

    @Test
    void the_message_names_the_line_of_a_no_break_space() {
        assertThatThrownBy(() -> read("# ours\nport:\u00A08761\n"))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageEndingWith("; line 2 has a no-break space: type a blank there");
    }

    @Test
    void an_alias_counts_as_text_and_gives_a_warning() throws IOException {
        assertThat(read("name: &n a\nraft.cluster: *n\n"))
                .hasEntrySatisfying(
                        "raft.cluster", cluster -> assertThat(cluster.text()).isEqualTo("n"));
        assertThat(warnings).singleElement().asString().contains("alias *n at line 2");
    }

    @Test
    void lines_of_keys_and_values_are_read_as_java_properties() throws IOException {
        Map<String, RawValue> found = read("""
                        ! ours
                        # für alle

                         port = 8762\s
                        name=0123
                        log.level="warn"
                        data-dir=C:\\\\rollcall\\\\data
                        peers=
                        """);

        assertThat(found.values().stream().map(RawValue::text))
                .containsExactlyInAnyOrder("8762", "0123", "warn", "C:\\rollcall\\data", "");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "port=1\\ndata-dir=C:\\rollcall|has a single backslash at line 2",
                "port=1\\nport=2|port (from file",
                "port=1\\nprot=2|prot (from file"
            })
    void a_backslash_that_java_properties_would_drop_is_refused(String text, String message) {
        assertThatThrownBy(() -> config(text.replace("\\n", "\n")))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining(message);
    }

    @Test
    void an_empty_property_means_the_default_unless_the_key_allows_an_empty_value() throws IOException {
        Config config = config("port=\nname= # later\nlog.level=\"\"\nhealth.allow=\n");

        assertThat(config.get(Keys.PORT)).isEqualTo(8761);
        assertThat(config.get(Keys.NAME)).isEqualTo("rollcall");
        assertThat(config.get(Keys.LOG_LEVEL)).isEqualTo("info");
        assertThat(config.setting(Keys.HEALTH_ALLOW).text()).isEmpty();
    }

    @Test
    void a_carriage_return_after_the_file_name_is_ignored() throws IOException {
        Path file = Files.writeString(folder.resolve("rollcall.yaml"), "port: 1");

        assertThat(Features.resolve(Optional.of(Path.of(file + "\r")), Map.of(), Map.of())
                        .get(Keys.PORT))
                .isEqualTo(1);
    }

    @Test
    void a_file_may_have_nearly_4_mib() throws IOException {
        String comments = ("#" + "x".repeat(98) + "\n").repeat(40_000);

        assertThat(config("name: a\n" + comments + "port: 1\nbind: 127.0.0.1").get(Keys.PORT))
                .isOne();
    }
}
