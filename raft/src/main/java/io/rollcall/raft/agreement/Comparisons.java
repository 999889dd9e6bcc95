package io.rollcall.raft.agreement;

import io.rollcall.raft.agreement.Fingerprint.Split;
import io.rollcall.raft.entry.TableDigest;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares the table of this member with the fingerprints of the others. Under load, two members are rarely at the same
 * index, so it keeps this member's recent checksums, and the fingerprint of a member that is ahead. Guarded by itself.
 */
public final class Comparisons {
    /** Number of log indexes whose checksums are kept: some seconds under full load. */
    static final int KEPT = 16_384;

    private final UUID cluster;
    private final long[] checksums = new long[KEPT];
    /** Checksums are known from this index to {@link #index}, as far as they fit. */
    private long firstIndex;

    private long index = -1;
    private TableDigest table = TableDigest.EMPTY;
    private final Map<String, Other> others = new TreeMap<>();

    private static final class Other {
        private Agreement conclusion = Agreement.UNKNOWN;
        /** How it differs; empty unless it does. */
        private String difference = "";

        private boolean hasMajority;
        /** Waits until this member has reached its index. */
        private @Nullable Fingerprint ahead;

        void conclude(Agreement newConclusion, String newDifference) {
            conclusion = newConclusion;
            difference = newDifference;
        }
    }

    public Comparisons(UUID cluster) {
        this.cluster = cluster;
    }

    /** Records this member's table after a log entry or a snapshot. Ignores an index that it has passed. */
    public synchronized void applied(long newIndex, TableDigest newTable) {
        if (newIndex <= index) {
            return;
        }
        if (newIndex != index + 1) {
            firstIndex = newIndex;
        }
        index = newIndex;
        table = newTable;
        checksums[(int) (index % KEPT)] = table.checksum();
    }

    public synchronized Fingerprint own() {
        return new Fingerprint(
                cluster, index, table, isMajority(1 + with(Agreement.SAME).size()));
    }

    /** Sets the other members of the group. */
    public synchronized void others(Collection<String> ids) {
        others.keySet().retainAll(ids);
        ids.forEach(id -> others.computeIfAbsent(id, isNew -> new Other()));
    }

    public synchronized void silent(String member) {
        others.replace(member, new Other());
    }

    public synchronized void heard(String member, Fingerprint theirs) {
        Other other = others.get(member);
        if (other == null) {
            return;
        }
        other.hasMajority = theirs.hasMajority();
        Optional<Split> split = own().splitFrom(theirs);
        if (split.isPresent()) {
            other.conclude(
                    Agreement.DIFFERENT,
                    split.get() == Split.OTHER_GROUP
                            ? "belongs to a group that was formed separately"
                            : "has applied other writes");
        } else if (theirs.index() < 0 || !theirs.cluster().equals(cluster)) {
            silent(member);
        } else {
            Fingerprint earlier = other.ahead;
            if (earlier != null && earlier.index() <= index) {
                other.ahead = null;
                compare(other, earlier);
            }
            if (theirs.index() <= index) {
                compare(other, theirs);
            } else if (other.ahead == null) {
                other.ahead = theirs;
            }
        }
    }

    private void compare(Other other, Fingerprint theirs) {
        long at = theirs.index();
        if (at < firstIndex || at <= index - KEPT) {
            return;
        }
        if (checksums[(int) (at % KEPT)] == theirs.table().checksum()) {
            other.conclude(Agreement.SAME, "");
        } else {
            other.conclude(Agreement.DIFFERENT, "has another checksum at log index " + at);
        }
    }

    public synchronized Agreement conclusion(String member) {
        Other other = others.get(member);
        return other == null ? Agreement.UNKNOWN : other.conclusion;
    }

    /**
     * How the group differs from this member; empty unless a majority differs from it and agrees in itself. If all
     * members differ from each other, none stops, because the cluster would have no ready node.
     */
    public synchronized Optional<String> outvoted() {
        List<Map.Entry<String, Other>> different = with(Agreement.DIFFERENT);
        if (!isMajority(different.size()) || different.stream().noneMatch(one -> one.getValue().hasMajority)) {
            return Optional.empty();
        }
        return Optional.of(different.stream()
                .map(one -> one.getKey() + " " + one.getValue().difference)
                .collect(Collectors.joining(", ")));
    }

    private List<Map.Entry<String, Other>> with(Agreement conclusion) {
        return others.entrySet().stream()
                .filter(one -> one.getValue().conclusion == conclusion)
                .toList();
    }

    private boolean isMajority(int members) {
        return members > (others.size() + 1) / 2;
    }
}
