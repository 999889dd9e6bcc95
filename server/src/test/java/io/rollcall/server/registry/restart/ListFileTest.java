package io.rollcall.server.registry.restart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.record.TombstoneReason;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.record.Version;
import io.rollcall.replication.replica.restart.Checkpoint;
import io.rollcall.replication.replica.restart.KeyRecords;
import io.rollcall.replication.replica.restart.SavedKey;
import io.rollcall.replication.replica.state.SavedInstance;
import io.rollcall.replication.replica.values.OperatorValue;
import io.rollcall.replication.wire.RememberedHome;
import io.rollcall.server.platform.config.Config;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ListFileTest {
    private static final ListFile.Address ADDRESS = new ListFile.Address(8761, false);

    @TempDir
    Path folder = Path.of(".");

    private Instant now = Instant.parse("2026-03-01T12:00:00Z");

    private final SavedInstance saved = new SavedInstance(
            new InstanceKey("DEV/SHOP", "größe-1"),
            EncodedInstance.committed(
                    "\"a\":1".getBytes(StandardCharsets.UTF_8),
                    InstanceStatus.UP,
                    new LeaseTerms(30, 3_600),
                    new Vips("shop", null),
                    7),
            InstanceStatus.OUT_OF_SERVICE,
            11,
            12,
            13,
            Duration.ofMinutes(50),
            List.of(new OperatorValue("größe", "2", "anna", 14, true)),
            List.of());

    private ListFile file() {
        return new ListFile(Config.of(Map.of("data-dir", folder.toString())), () -> now);
    }

    private byte[] write() throws IOException {
        file().replace(ADDRESS, out -> out.write(saved));
        return Files.readAllBytes(file().path());
    }

    private List<SavedInstance> read() throws IOException {
        List<SavedInstance> all = new ArrayList<>();
        file().read(ADDRESS, (instance, downtime) -> all.add(instance));
        return all;
    }

    private void assertUnusable(ListFile.Address address, String why) {
        assertThatThrownBy(() -> file().read(address, (instance, downtime) -> {
                    throw new AssertionError("got " + instance);
                }))
                .isInstanceOf(UnusableListException.class)
                .hasMessageContaining(why);
    }

    @Test
    void a_file_of_version_1_opens_with_all_fields() throws IOException {
        byte[] version1 = HexFormat.of()
                .parseHex("52434c4c0000000100002239000000019ca9450a00000000000000008ee544ce510fad064500084445562f5348"
                        + "4f5000096772c3b6c39f652d3101000000052261223a31000255500000001e00000e100000000473686f70ffff"
                        + "ffff0000000000000007000e4f55545f4f465f53455256494345000000000000000b000000000000000c000000"
                        + "000000000d0000019ca972d0c00000000100076772c3b6c39f650001320004616e6e61000000000000000e01");
        assertThat(write()).isEqualTo(version1);
        now = now.plus(Duration.ofHours(1));

        assertThat(read()).singleElement().usingRecursiveComparison().isEqualTo(saved);
    }

    private List<SavedKey> savedKeys() {
        NodeId home = new NodeId("a", 5);
        InstanceKey gone = new InstanceKey("SHOP", "gone");
        InstanceRecord live = new InstanceRecord(
                saved.key(), new Version(7, 8, false, 9, false, -10, home), saved.encoded(), null, new Dot(home, 1), 6);
        OverrideRecord drain = new OverrideRecord(saved.key(), InstanceStatus.OUT_OF_SERVICE, 11, new Dot(home, 2));
        InstanceRecord tombstone = new InstanceRecord(
                gone, new Version(1, 2, true, 3, true, 4, home), null, TombstoneReason.CANCEL, new Dot(home, 3), 1);
        return List.of(
                new SavedKey(new KeyRecords(saved.key(), live, drain), saved, false),
                new SavedKey(new KeyRecords(gone, tombstone, null), null, false));
    }

    private static RecordFormat.Commit commit(int writers) {
        TreeMap<NodeId, Long> reached = new TreeMap<>();
        LongStream.range(0, writers).forEach(number -> reached.put(new NodeId("a", 5 + number), 3L));
        RememberedHome home = new RememberedHome(
                reached.firstKey(), 1, Duration.ofSeconds(2), Duration.ofSeconds(3), Duration.ofSeconds(4));
        return new RecordFormat.Commit(
                new Checkpoint(
                        new Vector(reached),
                        Vector.EMPTY,
                        new TreeMap<>(Map.of("b", 6L)),
                        List.of(home),
                        new DigestKey(7, 8),
                        9),
                List.of("dns:rollcall:8761"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5_000})
    void records_and_a_checkpoint_of_any_size_open_with_all_fields(int writers) throws IOException {
        file().replace(ADDRESS, out -> {
            for (SavedKey key : savedKeys()) {
                out.write(key);
            }
            out.write(commit(writers));
        });

        try (SavedList list = file().open(ADDRESS)) {
            List<SavedKey> keys = new ArrayList<>();
            list.forEachKey(keys::add);
            assertThat(keys).isEqualTo(savedKeys());
            assertThat(list.commit()).contains(commit(writers));
        }
        assertThat(read()).as("the only instance is hidden").isEmpty();
    }

    @Test
    void invalid_content_with_the_right_checksum_makes_the_file_unusable() throws IOException {
        file().replace(ADDRESS, out -> out.writeRemoval(new InstanceKey("/CHECKPOINT", ".short")));

        assertUnusable(ADDRESS, "damaged");
    }

    @Test
    void any_changed_bit_and_any_cut_make_the_file_unusable() throws IOException {
        byte[] bytes = write();
        for (int position = 0; position < bytes.length; position++) {
            byte[] changed = bytes.clone();
            changed[position] ^= (byte) (1 << position % 8);
            Files.write(file().path(), changed);
            assertUnusable(ADDRESS, "damaged");

            Files.write(file().path(), Arrays.copyOf(bytes, position));
            assertUnusable(ADDRESS, "damaged");
        }
    }

    @Test
    void a_file_of_another_port_or_scheme_is_unusable() throws IOException {
        write();

        assertUnusable(
                new ListFile.Address(8762, false), "served http at port 8761 then, and serves http at port 8762 now");
        assertUnusable(new ListFile.Address(8761, true), "serves https at port 8761 now");
    }

    @Test
    void a_file_that_is_more_than_an_hour_old_or_ahead_is_unusable() throws IOException {
        write();

        now = now.plus(Duration.ofMinutes(61));
        assertUnusable(ADDRESS, "down for 61 minutes");
        now = now.minus(Duration.ofMinutes(122));
        assertUnusable(ADDRESS, "the clock is 61 minutes behind");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void only_its_owner_can_read_the_file() throws IOException {
        write();

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file().path())))
                .isEqualTo("rw-------");
    }

    @Test
    void an_unknown_item_is_skipped() throws IOException {
        file().replace(ADDRESS, out -> {
            out.writeRemoval(new InstanceKey("/LATER", "\0/ÿ".repeat(1_000)));
            out.write(saved);
        });

        assertThat(read()).singleElement().usingRecursiveComparison().isEqualTo(saved);
    }

    @Test
    void unknown_fields_of_records_and_of_the_checkpoint_are_skipped() throws IOException {
        SavedKey gone = savedKeys().get(1);
        file().replace(ADDRESS, out -> {
            out.writeRemoval(new InstanceKey("/RECORDS", "N" + RecordFormat.encode(gone.records()) + "later"));
            out.writeRemoval(gone.records().key());
            out.writeRemoval(new InstanceKey("/CHECKPOINT", "." + RecordFormat.encode(commit(1)) + "later"));
        });

        try (SavedList list = file().open(ADDRESS)) {
            List<SavedKey> keys = new ArrayList<>();
            list.forEachKey(keys::add);
            assertThat(keys).containsExactly(gone);
            assertThat(list.commit()).contains(commit(1));
        }
    }
}
