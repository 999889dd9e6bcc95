package io.rollcall.server.platform.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node keeps a value as the first release read it if its files or its cluster depend on that. */
class LegacyValuesTest {
    private static final String FILE = "file rollcall.yaml";

    @TempDir
    Path data = Path.of(".");

    private final Map<String, RawValue> found = new LinkedHashMap<>();
    private final List<String> warnings = new ArrayList<>();

    @BeforeEach
    void set() {
        found.put("data-dir", RawValue.of(data.toString(), FILE));
        found.put("name", new RawValue("0123", "83", FILE));
    }

    private String effective(String key) {
        LegacyValues.keepWhereNeeded(KeyTable.CORE, found, warnings);
        RawValue value = found.get(key);
        return value == null ? "" : String.valueOf(value.text());
    }

    @Test
    void a_name_without_data_or_members_is_the_text_as_written() {
        assertThat(effective("name")).isEqualTo("0123");
        assertThat(warnings).isEmpty();
    }

    @Test
    void a_node_keeps_the_name_of_its_data_directory() throws IOException {
        Files.createDirectory(data.resolve("83"));

        assertThat(effective("name")).isEqualTo("83");
        assertThat(warnings)
                .containsExactly("name (from file rollcall.yaml) stays \"83\", as the first release read it: its"
                        + " data is in " + data.resolve("83")
                        + ". To make that plain, write this line into the file: name: \"83\"");
    }

    @Test
    void a_data_directory_with_the_written_name_takes_precedence() throws IOException {
        Files.createDirectory(data.resolve("83"));
        Files.createDirectory(data.resolve("0123"));

        assertThat(effective("name")).isEqualTo("0123");
    }

    @ParameterizedTest
    @CsvSource({
        "'83@a:1, 84@b:1', 83",
        "'0123@a:1, 84@b:1', 0123",
        "'0123@a:1, 83@b:1', 0123",
        "'84@a:1', 0123",
    })
    void the_name_among_the_raft_members_decides(String members, String name) {
        found.put("raft.members", RawValue.of(members, FILE));

        assertThat(effective("name")).isEqualTo(name);
    }

    @Test
    void a_node_with_an_empty_name_keeps_the_name_null_only_if_it_has_data() throws IOException {
        found.put("name", new RawValue(null, "null", FILE));
        assertThat(effective("name")).isEqualTo("null").satisfies(none -> assertThat(warnings)
                .isEmpty());

        Files.createDirectory(data.resolve("null"));

        assertThat(effective("name")).isEqualTo("null");
        assertThat(warnings).singleElement().asString().endsWith("name: \"null\"");
    }

    @Test
    void a_raft_group_keeps_its_name() throws IOException {
        found.put("name", RawValue.of("a", FILE));
        found.put("raft.cluster", new RawValue("x", "x ", "environment variable ROLLCALL_RAFT_CLUSTER"));
        Path member = Files.createDirectory(data.resolve("a")).resolve("raft-member");
        Files.writeString(member, "rollcall raft member 1\nmember a\ncluster x \nformed\n");

        assertThat(effective("raft.cluster")).isEqualTo("x ");
        assertThat(warnings)
                .singleElement()
                .asString()
                .endsWith("write this line into the configuration file, and remove the environment variable"
                        + " ROLLCALL_RAFT_CLUSTER: raft.cluster: \"x \"");
    }

    @Test
    void an_existing_path_keeps_its_earlier_reading() throws IOException {
        Path old = Files.createDirectory(data.resolve("kept "));
        found.put("data-dir", new RawValue(data.resolve("kept").toString(), old.toString(), "flag --data-dir"));
        found.put(
                "cluster-secret-file",
                new RawValue(data.resolve("007").toString(), data.resolve("7").toString(), FILE));

        assertThat(effective("data-dir")).isEqualTo(old.toString());
        assertThat(effective("cluster-secret-file"))
                .isEqualTo(data.resolve("007").toString());
    }

    @Test
    void a_value_that_only_the_first_release_allowed_still_starts_the_node() {
        found.put("name", new RawValue("+5", "5", FILE));

        assertThat(effective("name")).isEqualTo("5");
        assertThat(warnings).singleElement().asString().contains("is not allowed");
    }
}
