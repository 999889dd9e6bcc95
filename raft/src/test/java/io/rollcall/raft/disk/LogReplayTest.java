package io.rollcall.raft.disk;

import static io.rollcall.raft.Stores.fill;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.raft.RaftStore;
import io.rollcall.raft.Stores;
import io.rollcall.raft.disk.AppliedMark.Positions;
import io.rollcall.raft.entry.EntryTable;
import io.rollcall.raft.model.StoreStatus;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Entries that a member restores from its own files before it learns the commit index from a leader. */
@Tag("system")
class LogReplayTest {
    private static final int WRITTEN = 10;

    private static Path group = Path.of("");
    private static TermIndex last = TermIndex.INITIAL_VALUE;

    private final EntryTable table = new EntryTable();

    @BeforeAll
    static void write(@TempDir Path directory) {
        try (Stores stores = new Stores(directory)) {
            RaftStore store = stores.start("a");
            fill(store, "i", WRITTEN);
            StoreStatus status = store.status();
            last = TermIndex.valueOf(status.term(), status.appliedIndex());
            group = stores.settings("a", List.of()).groupDirectory();
        }
    }

    private static TermIndex before(int entries) {
        return TermIndex.valueOf(last.getTerm(), last.getIndex() - entries);
    }

    @Test
    void applied_entries_are_restored() {
        assertThat(LogReplay.into(table, group, new Positions(last, before(3)))).isEqualTo(last.getIndex());
        assertThat(table.size()).isEqualTo(WRITTEN);
    }

    @Test
    void only_applied_entries_that_never_reached_the_disk_are_missing() {
        TermIndex unwritten = TermIndex.valueOf(last.getTerm(), last.getIndex() + 2);

        assertThat(LogReplay.into(table, group, new Positions(unwritten, before(3))))
                .isEqualTo(last.getIndex());
        assertThat(table.size()).isEqualTo(WRITTEN);
    }

    @Test
    void entries_that_the_group_has_replaced_by_those_of_a_later_term_are_not_taken_for_committed() {
        TermIndex replaced = TermIndex.valueOf(last.getTerm() + 1, last.getIndex());

        assertThat(LogReplay.into(table, group, new Positions(replaced, before(3))))
                .isEqualTo(last.getIndex() - 3);
        assertThat(table.size()).isEqualTo(WRITTEN - 3);
    }

    @Test
    void without_an_applied_mark_no_entry_is_restored() {
        assertThat(LogReplay.into(table, group, Positions.UNKNOWN)).isNegative();
        assertThat(table.size()).isZero();
    }
}
