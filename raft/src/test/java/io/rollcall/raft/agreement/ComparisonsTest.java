package io.rollcall.raft.agreement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.raft.entry.BatchId;
import io.rollcall.raft.entry.TableDigest;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ComparisonsTest {
    private static final UUID CLUSTER = new UUID(1, 2);

    private final Comparisons a = new Comparisons(CLUSTER);

    ComparisonsTest() {
        a.others(List.of("b", "c"));
    }

    private static TableDigest table(long checksum, BatchId... batches) {
        return new TableDigest(checksum, List.of(batches));
    }

    private static Fingerprint at(long index, long checksum, boolean hasMajority) {
        return new Fingerprint(CLUSTER, index, table(checksum), hasMajority);
    }

    /** The checksum at each index is 100 more than the index. */
    private void apply(long from, long to) {
        for (long index = from; index <= to; index++) {
            a.applied(index, table(100 + index));
        }
    }

    @Test
    void a_member_that_lags_is_compared_at_its_own_index() {
        apply(0, 9);
        a.heard("b", at(4, 104, false));
        a.heard("c", at(4, 109, false));

        assertThat(a.conclusion("b")).isEqualTo(Agreement.SAME);
        assertThat(a.conclusion("c")).isEqualTo(Agreement.DIFFERENT);
        assertThat(a.own().hasMajority()).isTrue();
    }

    @Test
    void a_member_that_is_always_ahead_is_compared_when_this_one_has_reached_its_earlier_index() {
        apply(0, 3);
        a.heard("b", at(10, 7, false));
        apply(4, 8);
        a.heard("b", at(20, 7, false));
        assertThat(a.conclusion("b")).isEqualTo(Agreement.UNKNOWN);

        apply(9, 12);
        a.heard("b", at(30, 7, false));
        assertThat(a.conclusion("b")).isEqualTo(Agreement.DIFFERENT);
    }

    @Test
    void an_index_that_a_snapshot_skipped_or_that_is_no_longer_kept_gives_no_conclusion() {
        apply(0, 3);
        apply(50, 60);
        a.heard("b", at(40, 140, false));
        apply(61, 55 + Comparisons.KEPT);
        a.heard("c", at(55, 155, false));

        assertThat(List.of(a.conclusion("b"), a.conclusion("c"))).containsOnly(Agreement.UNKNOWN);
    }

    @Test
    void only_a_majority_that_agrees_in_itself_outvotes_this_member() {
        apply(0, 9);
        a.heard("b", at(9, 1, true));
        assertThat(a.outvoted()).as("one of three").isEmpty();

        a.heard("b", at(9, 1, false));
        a.heard("c", at(9, 2, false));
        assertThat(a.outvoted()).as("all differ").isEmpty();

        a.heard("c", at(9, 1, true));
        assertThat(a.outvoted())
                .contains("b has another checksum at log index 9, c has another checksum at log index 9");

        a.silent("b");
        assertThat(a.outvoted()).isEmpty();
    }

    @Test
    void a_fork_shows_at_any_distance_and_a_prefix_is_none() {
        Fingerprint prefix = new Fingerprint(CLUSTER, 5, table(1, new BatchId(7, 1)), false);
        Fingerprint one = new Fingerprint(CLUSTER, 9, table(2, new BatchId(7, 4)), false);
        Fingerprint other = new Fingerprint(CLUSTER, 90_000, table(3, new BatchId(7, 1), new BatchId(8, 9)), false);

        assertThat(prefix.splitFrom(one)).isEmpty();
        assertThat(other.splitFrom(prefix)).isEmpty();
        assertThat(one.splitFrom(other)).contains(Fingerprint.Split.FORK);
        assertThat(other.splitFrom(one)).contains(Fingerprint.Split.FORK);
        assertThat(one.splitFrom(new Fingerprint(new UUID(3, 4), 90_000, other.table(), false)))
                .as("the engine keeps groups of different names apart")
                .isEmpty();
    }

    @Test
    void a_fingerprint_may_gain_fields_but_lose_none() throws IOException {
        Fingerprint sent = new Fingerprint(CLUSTER, 9, table(-2, new BatchId(-7, 4)), true);
        byte[] bytes = sent.toBytes();

        assertThat(Fingerprint.read(Arrays.copyOf(bytes, bytes.length + 5))).isEqualTo(sent);
        assertThatThrownBy(() -> Fingerprint.read(Arrays.copyOf(bytes, bytes.length - 1)))
                .hasMessageContaining("malformed");
    }
}
