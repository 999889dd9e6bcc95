package io.rollcall.server.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.server.CommandRun;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.persistent.MemoryStore.Fault;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Gzip;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotCommandTest {
    private static final Map<String, String> METADATA = Map.of("zone", "öst\n\"1\"", "rollcall.check", "tcp");

    @AutoClose
    private final LocalNode node = new LocalNode();

    private final Path file;

    SnapshotCommandTest(@TempDir Path folder) {
        this.file = folder.resolve("entries.gz");
    }

    private static InstanceKey persist(LocalNode at, String id) {
        return at.persist(LocalNode.instance("DB", id).withMetadata(METADATA));
    }

    private static PersistentEntry entry(LocalNode at, String id) {
        return Objects.requireNonNull(at.store.get(new InstanceKey("DB", id)), id);
    }

    private CommandRun run(LocalNode at, String command, String... options) {
        return CommandRun.of(List.of("snapshot", command, file.toString(), "--at", at.url()), options);
    }

    private String text() throws IOException {
        return new String(Gzip.unpack(Files.readAllBytes(file)), StandardCharsets.UTF_8);
    }

    private void save() {
        assertThat(run(node, "save").err()).isEmpty();
    }

    @Test
    void a_new_cluster_gets_the_same_entries() throws IOException {
        persist(node, "db-1");
        node.override(persist(node, "db-2"), InstanceStatus.OUT_OF_SERVICE);
        node.persist(LocalNode.instance("DB", "db-3").withStatus(InstanceStatus.DOWN));

        CommandRun saved = run(node, "save");

        assertThat(saved.out()).contains("Saved 3 entries to " + file);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        try (LocalNode other = new LocalNode()) {
            CommandRun restored = run(other, "restore");

            assertThat(restored.out()).contains("  3 missing, to be added\n", "Restored 3 entries.");
            assertThat(restored.code()).isZero();
            for (String id : List.of("db-1", "db-2", "db-3")) {
                assertThat(entry(other, id).encoded()).isEqualTo(entry(node, id).encoded());
                assertThat(entry(other, id).override())
                        .isEqualTo(entry(node, id).override());
            }
            assertThat(entry(other, "db-2").instance().metadata()).containsKey("rollcall.registered-from");
        }
    }

    @Test
    void a_restore_without_room_for_all_entries_restores_none() {
        persist(node, "db-1");
        persist(node, "db-2");
        save();
        try (LocalNode few = new LocalNode("limits.instances=1");
                LocalNode small = new LocalNode()) {
            HeapBudget budget = small.registry.budget();
            budget.take(Share.REGISTRY, budget.room(Share.REGISTRY) - node.entries.bytes() * 3 / 4);

            CommandRun tooMany = run(few, "restore");
            CommandRun tooLarge = run(small, "restore");

            assertThat(tooMany.err()).contains("adds 2 entries", "limits.instances", "allows 1 more");
            assertThat(tooLarge.err()).contains("heap budget", "-Xmx");
            assertThat(List.of(tooMany.code(), tooLarge.code())).containsOnly(CommandFailedException.REFUSED);
            assertThat(few.registry.size() + small.registry.size()).isZero();
        }
    }

    @Test
    void a_restore_says_what_it_changes_and_a_second_one_changes_nothing() {
        for (String id : List.of("same", "changed", "gone")) {
            persist(node, id);
        }
        save();
        Instance saved = entry(node, "changed").instance();
        node.persist(saved.withStatus(InstanceStatus.DOWN));
        node.override(new InstanceKey("DB", "changed"), InstanceStatus.STARTING);
        node.cancel(new InstanceKey("DB", "gone"));
        persist(node, "later");
        long seq = node.store.copy().seq();

        CommandRun dry = run(node, "restore", "--dry-run");

        assertThat(dry.out())
                .contains(
                        "  1 missing, to be added\n    DB gone\n",
                        "  1 changed since, to be set back\n    DB changed\n",
                        "  1 the same\n",
                        "and stay: 1\n",
                        "Nothing was changed");
        assertThat(node.store.copy().seq()).isEqualTo(seq);

        CommandRun missing = run(node, "restore", "--missing-only");
        assertThat(missing.out()).contains("1 changed since, left as they are", "Restored 1 entry.");
        assertThat(entry(node, "changed").override()).isEqualTo(InstanceStatus.STARTING);

        CommandRun all = run(node, "restore", "--json");
        assertThat(all.json().path("restored").asInt()).isEqualTo(1);
        assertThat(entry(node, "changed").instance()).isEqualTo(saved);
        assertThat(entry(node, "changed").override()).isNull();
        assertThat(entry(node, "later")).isNotNull();

        long restored = node.store.copy().seq();
        assertThat(run(node, "restore").out()).contains("  3 the same\n", "Restored 0 entries.");
        assertThat(node.store.copy().seq()).isEqualTo(restored);
    }

    @Test
    void an_id_that_has_become_ephemeral_is_named_and_the_others_are_restored() {
        persist(node, "db-1");
        persist(node, "db-2");
        save();
        try (LocalNode other = new LocalNode()) {
            other.register("DB", "db-1");

            CommandRun restored = run(other, "restore");

            assertThat(restored.out())
                    .contains("Not restored: DB db-1: an ephemeral instance has this id", "Restored 1 entry.");
            assertThat(restored.code()).isEqualTo(1);
        }
    }

    @Test
    void a_file_is_replaced_only_if_that_is_asked_for() throws IOException {
        Files.writeString(file, "other");

        run(node, "save").expectFailure(2, file + " exists; --force replaces it");
        assertThat(file).hasContent("other");

        JsonNode saved = run(node, "save", "--force", "--json").json();
        assertThat(saved.path("entries").asInt()).isZero();
        assertThat(saved.path("bytes").asLong()).isEqualTo(Files.size(file));
    }

    @Test
    void without_a_leader_only_a_stale_snapshot_is_saved() {
        persist(node, "db-1");
        node.store.simulate(Fault.NO_QUORUM);

        run(node, "save").expectFailure(2, "simulated loss of the quorum");
        assertThat(file).doesNotExist();

        assertThat(run(node, "save", "--stale").out()).contains("Saved 1 entry");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,\uFEFF,LF", "UTF-16,'',LF", "UTF-8,'',CRLF"})
    void a_text_that_other_tools_have_copied_is_restored(String charset, String mark, String lineEnd)
            throws IOException {
        persist(node, "db-1");
        save();
        String text = mark + text().replace("\n", lineEnd.equals("LF") ? "\n" : "\r\n");
        Files.write(file, text.getBytes(Charset.forName(charset)));

        assertThat(run(node, "restore").out()).contains("1 the same");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "(?s).*||it is empty",
                "(?s).*|no snapshot|it is not a file that 'rollcall snapshot save' wrote",
                "\"rollcallSnapshot\":1|\"rollcallSnapshot\":2|it has format 2, and this version of Rollcall reads format 1",
                "db-2|db-3|the checksum in line 4 does not fit",
                "\"hostName\":|\"hostName\"|line 2 is damaged: not JSON",
                "(?s)\\n[^\\n]*db-2.*||it is cut off after line 2: 1 entries are missing",
                "(?s)\\n[^\\n]*sha256.*||it is cut off after line 3: its checksum is missing",
            })
    void a_damaged_file_is_refused_before_anything_changes(String part, String by, String message) throws IOException {
        List<InstanceKey> keys = List.of(persist(node, "db-1"), persist(node, "db-2"));
        save();
        keys.forEach(node::cancel);
        String text = text();
        Files.writeString(file, text.replaceFirst(part, by == null ? "" : by), StandardCharsets.UTF_8);
        run(node, "restore").expectFailure(2, "cannot restore " + file + ": " + message);

        assertThat(node.store.copy().entries()).isEmpty();
    }

    @Test
    void a_compressed_file_that_is_cut_off_or_damaged_is_refused() throws IOException {
        persist(node, "db-1");
        save();
        byte[] whole = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(whole, whole.length - 30));
        assertThat(run(node, "restore").err()).contains("it is cut off after line");

        whole[whole.length / 2] ^= 0x55;
        Files.write(file, whole);
        run(node, "restore").expect(2);
    }

    @Test
    void a_file_that_does_not_exist_is_named() {
        assertThat(run(node, "restore").err()).contains("cannot restore " + file + ": the file does not exist");
    }

    @Test
    void a_dash_is_refused_instead_of_a_standard_stream() {
        CommandRun.at(node, "snapshot", "save", "-").expectFailure(2, "regular file, not standard output");
        CommandRun.at(node, "snapshot", "restore", "-").expectFailure(2, "regular file, not standard input");

        assertThat(Path.of("-")).doesNotExist();
    }

    @Test
    @Tag("system")
    void a_pipe_is_neither_replaced_nor_restored() {
        TestProcess.run(Eventually.PATIENCE, List.of("mkfifo", file.toString()));

        run(node, "save", "--force").expectFailure(2, "name a regular file");
        run(node, "restore").expectFailure(2, "name a regular file");
    }
}
