package io.rollcall.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.distro.PullSource;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerRequest;
import java.util.List;
import java.util.Optional;

/** What a reader of a node's streams finds there. */
public final class ReadStreams {
    private ReadStreams() {}

    public static List<RegistryRecord> all(TestNode node) {
        assertThat(isBelowFloor(node)).as("a tombstone was collected").isFalse();
        return read(node).records();
    }

    /** Whether a reader that starts now needs a full copy. */
    public static boolean isBelowFloor(TestNode node) {
        return read(node).whole();
    }

    private static PeerAnswer.Part read(TestNode node) {
        PeerRequest.Pull all = new PeerRequest.Pull(Vector.EMPTY, false, null);
        return node.replica.peering().callLocked(parts -> new PullSource(parts).part(all, Integer.MAX_VALUE));
    }

    public static InstanceRecord instance(TestNode node, String id) {
        return find(node, InstanceRecord.class, id).orElseThrow();
    }

    public static Optional<OverrideRecord> override(TestNode node, String id) {
        return find(node, OverrideRecord.class, id);
    }

    private static <R extends RegistryRecord> Optional<R> find(TestNode node, Class<R> type, String id) {
        return all(node).stream()
                .filter(record -> type.isInstance(record) && record.key().id().equals(id))
                .map(type::cast)
                .findFirst();
    }
}
