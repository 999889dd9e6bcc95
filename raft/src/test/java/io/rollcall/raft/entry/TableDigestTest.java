package io.rollcall.raft.entry;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.EncodedInstance;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class TableDigestTest {
    private final EntryTable table = new EntryTable();

    private static Command register(String id, int port) {
        return Command.register(
                Instance.of("DB", id, "db.example", "10.0.0.1", new Port(port, true)), Expected.ANYTHING);
    }

    private static TableDigest after(EntryTable table, long proposer, Command... commands) {
        table.apply(new Batch(new BatchId(proposer, 1), 1_000, List.of(commands)));
        return table.digest();
    }

    private static void writeIdentityIfDue(EntryTable table, long random) {
        GroupIdentity.dueBatch(table.digest(), random)
                .ifPresent(batch -> table.apply(BatchCodec.readBatch(ByteBuffer.wrap(batch))));
    }

    @Test
    void a_table_from_a_snapshot_has_the_digest_of_the_one_that_applied_the_log() {
        after(table, 1, register("x", 1), register("y", 1), register("z", 1));
        after(
                table,
                2,
                register("x", 2),
                new Command.Cancel(new InstanceKey("DB", "y"), Expected.ANYTHING),
                new Command.SetOverride(new InstanceKey("DB", "z"), InstanceStatus.DOWN, Expected.ANYTHING));
        EntryTable restored = new EntryTable();
        after(restored, 3, register("replaced", 1));
        restored.replace(table.copy());

        assertThat(restored.digest()).isEqualTo(table.digest());
    }

    @Test
    void another_id_or_content_gives_another_checksum() {
        assertThat(List.of(register("x", 1), register("y", 1), register("x", 2)))
                .extracting(command -> after(new EntryTable(), 1, command).checksum())
                .doesNotHaveDuplicates();
    }

    @Test
    void the_checksum_is_the_same_in_every_version() {
        byte[] members = "{}".getBytes(StandardCharsets.UTF_8);
        PersistentEntry entry = new PersistentEntry(
                new InstanceKey("DB", "x"),
                EncodedInstance.committed(members, InstanceStatus.UP, new LeaseTerms(30, 90), new Vips(null, null), 5),
                InstanceStatus.DOWN,
                3,
                1_000,
                2_000);

        assertThat(TableDigest.checksum(entry)).isEqualTo(-474_900_176_174_323_336L);
    }

    @Test
    void a_dropped_session_is_not_taken_for_a_missing_batch() {
        TableDigest early = after(table, 1, register("x", 1));
        for (int proposer = 2; proposer <= ProposerSessions.MAX + 1; proposer++) {
            after(table, proposer, register("x", 1));
        }

        assertThat(table.digest().hasLastBatchOf(early)).isFalse();
        assertThat(table.digest().lacksLastBatchOf(early)).isFalse();
    }

    @Test
    void the_identity_changes_no_entry_and_outlives_all_other_sessions() {
        writeIdentityIfDue(table, 0xABC);
        assertThat(table.seq()).isZero();
        assertThat(GroupIdentity.dueBatch(table.digest(), 9)).isEmpty();

        for (int proposer = 1; proposer <= 3 * ProposerSessions.MAX; proposer++) {
            after(table, proposer, register("x", 1));
            writeIdentityIfDue(table, 9);
        }
        assertThat(GroupIdentity.of(table.digest())).contains("0000000000000abc");
    }

    @Test
    void identities_differ_only_if_both_tables_have_one() {
        EntryTable other = new EntryTable();
        writeIdentityIfDue(table, 1);
        assertThat(GroupIdentity.differs(table.digest(), other.digest())).isFalse();
        assertThat(GroupIdentity.differs(table.digest(), table.digest())).isFalse();

        writeIdentityIfDue(other, 2);
        assertThat(GroupIdentity.differs(table.digest(), other.digest())).isTrue();
    }
}
