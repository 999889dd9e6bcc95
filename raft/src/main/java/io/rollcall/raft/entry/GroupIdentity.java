package io.rollcall.raft.entry;

import io.rollcall.client.model.InstanceKey;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * A random number that tells groups apart which were formed separately under the same name. The first leader writes it
 * into the log as the proposer of a batch that changes no entry. It is then a {@link ProposerSession}, which members keep
 * in their tables and snapshots. Stateless.
 */
public final class GroupIdentity {
    /** Marks the session. No real proposer counts that far. */
    private static final long FIRST_NUMBER = 1L << 62;

    /** Always a conflict. A batch without commands would leave no session. */
    private static final Command NO_CHANGE =
            new Command.Cancel(new InstanceKey("ROLLCALL", "group-identity"), Expected.version(Long.MAX_VALUE));

    private GroupIdentity() {}

    /** The identity as 16 hex digits; empty if the table has none yet. */
    public static Optional<String> of(TableDigest table) {
        return session(table).map(id -> HexFormat.of().toHexDigits(id.proposer()));
    }

    /** Whether both tables have an identity, and not the same. */
    public static boolean differs(TableDigest one, TableDigest other) {
        // A leader that was paused before it wrote the identity may add a second one.
        List<Long> ones = sessions(one).stream().map(BatchId::proposer).toList();
        List<Long> others = sessions(other).stream().map(BatchId::proposer).toList();
        return !ones.isEmpty() && !others.isEmpty() && Collections.disjoint(ones, others);
    }

    /**
     * The batch that a leader with this table must write; empty if none is due. A table drops its oldest sessions, so
     * the identity is written again when half of the room lies after it.
     *
     * @param random becomes the identity if there is none; not 0
     */
    public static Optional<byte[]> dueBatch(TableDigest table, long random) {
        Optional<BatchId> known = session(table);
        if (known.isEmpty()) {
            return Optional.of(batch(new BatchId(random, FIRST_NUMBER)));
        }
        List<BatchId> all = table.lastBatches();
        return known.filter(id -> all.size() - all.indexOf(id) > ProposerSessions.MAX / 2)
                .map(id -> batch(new BatchId(id.proposer(), id.number() + 1)));
    }

    private static byte[] batch(BatchId id) {
        return BatchCodec.batch(id, 0, List.of(BatchCodec.command(NO_CHANGE)));
    }

    private static Optional<BatchId> session(TableDigest table) {
        return sessions(table).stream().min(Comparator.comparingLong(BatchId::proposer));
    }

    private static List<BatchId> sessions(TableDigest table) {
        return table.lastBatches().stream()
                .filter(id -> id.number() >= FIRST_NUMBER)
                .toList();
    }
}
