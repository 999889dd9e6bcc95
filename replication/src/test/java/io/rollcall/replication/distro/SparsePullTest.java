package io.rollcall.replication.distro;

import static io.rollcall.replication.InstanceFixtures.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.replica.TestNode;
import io.rollcall.replication.wire.Cursor;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class SparsePullTest {
    @Test
    void each_part_of_a_sparse_pull_examines_a_limited_number_of_records() {
        TestNode node = new TestNode();
        for (int i = 0; i < 30_000; i++) {
            node.register(up("i" + i));
        }
        Vector seen = node.replica.peering().vector();
        for (int i = 0; i < 30_000; i += 10) {
            node.cancel("i" + i);
        }
        List<RegistryRecord> records = new ArrayList<>();
        Cursor next = null;
        int parts = 0;
        do {
            PeerAnswer.Part part = node.replica
                    .peering()
                    .callLocked(PullSource::new)
                    .part(new PeerRequest.Pull(seen, false, next), 1 << 20);
            assertThat(part.next() == null || part.next().isAfter(from(next))).isTrue();
            next = part.next();
            records.addAll(part.records());
            parts++;
        } while (next != null);

        assertThat(records).hasSize(3_000).doesNotHaveDuplicates();
        assertThat(parts).isBetween(3, 5);
    }

    private static Cursor from(@Nullable Cursor cursor) {
        return cursor == null ? new Cursor(0, null) : cursor;
    }
}
