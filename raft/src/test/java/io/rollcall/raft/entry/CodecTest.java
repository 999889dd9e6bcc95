package io.rollcall.raft.entry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.Vips;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The codecs read back the log entries and snapshots that they wrote, and refuse all other bytes. */
class CodecTest {
    private static final Instance INSTANCE = Instance.of("DB", "düne-1", "h", "10.0.0.1", new Port(5432, true))
            .withMetadata(Map.of("a", "1"))
            .withLease(new LeaseTerms(7, 21))
            .withStatus(InstanceStatus.STARTING)
            .withLastDirtyTimestamp(17)
            .withVips(new Vips("db", "db-secure"));
    private static final InstanceKey KEY = INSTANCE.key();

    private static final BatchId ID = new BatchId(-5, 7);

    private static final List<Command> COMMANDS = List.of(
            Command.register(INSTANCE, Expected.ANYTHING),
            Command.register(INSTANCE, Expected.ABSENT),
            Command.update(INSTANCE, Expected.version(3)),
            Command.adopt(INSTANCE),
            new Command.Cancel(KEY, Expected.version(Long.MAX_VALUE)),
            new Command.Release(KEY, Expected.ANYTHING),
            new Command.SetOverride(KEY, InstanceStatus.OUT_OF_SERVICE, Expected.ANYTHING),
            new Command.ClearOverride(KEY, Expected.version(4)));

    private static byte[] batch() {
        return BatchCodec.batch(
                ID, 123, COMMANDS.stream().map(BatchCodec::command).toList());
    }

    @Test
    void a_batch_is_read_back() {
        assertThat(BatchCodec.readBatch(ByteBuffer.wrap(batch()))).isEqualTo(new Batch(ID, 123, COMMANDS));
        byte[] barrier = BatchCodec.barrier();
        assertThat(barrier).hasSize(BatchCodec.BARRIER_BYTES);
        assertThat(BatchCodec.readBatch(ByteBuffer.wrap(barrier))).isEqualTo(new Batch(BatchId.NONE, 0, List.of()));
    }

    /** Members of different versions share a log, and read the files of earlier versions. */
    @Test
    void the_formats_are_those_of_the_first_release(@TempDir Path directory) throws Exception {
        assertThat(digest(batch())).isEqualTo("c9bb107ca990f6d85467a65646cb511c88014e17ab32dc6779be0b89e420ddc4");
        Path file = directory.resolve("snapshot");
        SnapshotFile.write(file, table().copy());
        assertThat(digest(Files.readAllBytes(file)))
                .isEqualTo("bf652b9356f3cd57d0fb70bacfabebc5fa84a19460e96e0b8ee325d29ed6488e");
    }

    private static String digest(byte[] bytes) throws NoSuchAlgorithmException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    }

    private static EntryTable table() {
        EntryTable table = new EntryTable();
        table.apply(new Batch(
                ID,
                5,
                List.of(
                        Command.register(INSTANCE, Expected.ANYTHING),
                        new Command.SetOverride(KEY, InstanceStatus.DOWN, Expected.ANYTHING))));
        return table;
    }

    @Test
    void results_are_read_back() {
        List<ProposeResult> results =
                List.of(new ProposeResult.Committed(4, 9), new ProposeResult.Conflict(0), new ProposeResult.Missing());
        assertThat(BatchCodec.readResults(ByteBuffer.wrap(BatchCodec.results(results))))
                .isEqualTo(results);
    }

    @Test
    void truncated_bytes_are_malformed() {
        byte[] whole = batch();
        for (int length = 0; length < whole.length; length++) {
            ByteBuffer cut = ByteBuffer.wrap(whole, 0, length);
            assertThatThrownBy(() -> BatchCodec.readBatch(cut)).isInstanceOf(MalformedBytesException.class);
        }
    }

    @Test
    void broken_bytes_are_refused_by_their_own_exception_or_read_as_something_else() {
        byte[] whole = batch();
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            byte[] broken = whole.clone();
            broken[random.nextInt(broken.length)] ^= (byte) (1 + random.nextInt(255));
            try {
                BatchCodec.readBatch(ByteBuffer.wrap(broken));
            } catch (IllegalArgumentException named) {
                assertThat(named).hasMessageNotContaining("null");
            }
        }
    }

    @Test
    void a_name_that_is_not_utf_8_is_refused_and_the_replacement_character_is_a_name_like_others() {
        Command command = new Command.Cancel(new InstanceKey("DB", "\uFFFD?"), Expected.ANYTHING);
        byte[] whole = BatchCodec.batch(ID, 1, List.of(BatchCodec.command(command)));
        assertThat(BatchCodec.readBatch(ByteBuffer.wrap(whole)).commands()).containsExactly(command);

        whole[whole.length - 2] = (byte) 0xC3; // The question mark, before the expected version.
        assertThatThrownBy(() -> BatchCodec.readBatch(ByteBuffer.wrap(whole)))
                .isInstanceOf(MalformedBytesException.class)
                .hasMessage("instanceId is not UTF-8");
    }

    @Test
    void a_format_that_is_not_known_is_named() {
        byte[] whole = batch();
        whole[0]++;
        assertThatThrownBy(() -> BatchCodec.readBatch(ByteBuffer.wrap(whole)))
                .isInstanceOf(MalformedBytesException.class)
                .hasMessageContaining("format " + whole[0] + " is not known");
    }

    @Test
    void an_instance_that_is_too_large_is_refused_when_it_is_made() {
        Instance large = INSTANCE.withMetadata(Map.of("a", "x".repeat(PersistentEntry.MAX_INSTANCE_BYTES)));
        assertThatThrownBy(() -> Command.register(large, Expected.ANYTHING))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("at most");
    }

    @Test
    void a_snapshot_is_read_back_and_any_broken_byte_of_it_noticed(@TempDir Path directory) throws IOException {
        EntryTable table = table();
        Path file = directory.resolve("snapshot");
        SnapshotFile.write(file, table.copy());
        assertThat(SnapshotFile.read(file)).isEqualTo(table.copy());

        byte[] whole = Files.readAllBytes(file);
        Path broken = directory.resolve("broken");
        for (int at = 0; at < whole.length; at++) {
            byte[] bytes = whole.clone();
            bytes[at] ^= 0x04;
            Files.write(broken, bytes);
            assertThatThrownBy(() -> SnapshotFile.read(broken))
                    .isInstanceOf(MalformedBytesException.class)
                    .hasMessageContaining("broken");
            Files.write(broken, Arrays.copyOf(whole, at));
            assertThatThrownBy(() -> SnapshotFile.read(broken)).isInstanceOf(MalformedBytesException.class);
        }
    }
}
