package io.rollcall.replication.replica.request;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.Footprint;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.replica.state.GrowthLimits;
import io.rollcall.replication.replica.state.InstancePublisher;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.RecordWriter;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.replica.state.ShownInstances;
import io.rollcall.replication.replica.values.OperatorValue;
import io.rollcall.replication.replica.values.Piece;
import io.rollcall.replication.replica.values.ValueEdit;
import io.rollcall.replication.replica.values.ValueTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Writes and removes the pieces of values. {@link Lifetimes} decides when values end. Guarded by the replica's lock. */
public final class ValueOperations {
    private static final int MAX_AUTHOR = 100;

    private final ReplicaState state;
    private final RecordWriter writer;
    private final InstancePublisher publisher;
    private final ValueTable table;
    private Map<ValueTable.Assembly, Long> fragmentsSince = Map.of();

    public ValueOperations(ReplicaState state, RecordWriter writer, InstancePublisher publisher) {
        this.state = state;
        this.writer = writer;
        this.publisher = publisher;
        this.table = state.values();
    }

    /**
     * Applies an edit, and returns whether this node has the instance.
     *
     * @throws InvalidInstanceException if the instance would have too many or too large values
     */
    public boolean edit(InstanceKey key, ValueEdit edit, String author, GrowthLimits limits) {
        LiveInstance instance = state.live().get(key);
        if (instance == null) {
            return false;
        }
        // A repeated value needs a new time. Otherwise an earlier change that this node has missed would win.
        List<OperatorValue> before = current(key).stream()
                .filter(value -> !edit.set().containsKey(value.name()))
                .toList();
        String by = author.substring(0, Math.min(author.length(), MAX_AUTHOR));
        List<OperatorValue> after = edit.applyTo(before, by, nextTime(key));
        List<OperatorValue> added =
                after.stream().filter(value -> !before.contains(value)).toList();
        if (!added.isEmpty()) {
            admit(instance, added, limits);
        }
        // The new values come first, so that no node shows the registered weight in between.
        added.forEach(value -> write(key, value, Piece.LIVE));
        remove(key, value -> !after.contains(value));
        List<OperatorValue> removals = edit.removals(nextTime(key));
        // A full registry must still accept a removal, so it only ends the values that it has.
        if (!removals.isEmpty() && limits.admitsFromPeer(bytes(key, removals))) {
            removals.forEach(removal -> write(key, removal, null));
        }
        publisher.valuesChanged(key);
        return true;
    }

    /** Ends the earlier values that this node lacks, as a cancel does. The caller publishes the instance. */
    void endUnseen(InstanceKey key) {
        write(key, OperatorValue.removal(OperatorValue.ALL, nextTime(key)), null);
    }

    private long nextTime(InstanceKey key) {
        return Math.max(table.lastSetAtMillis(key) + 1, Math.max(state.wallMillis(), overrideStamp(key)));
    }

    private void admit(LiveInstance instance, List<OperatorValue> added, GrowthLimits limits) {
        InstanceKey key = instance.key();
        long copy = table.all(key).isEmpty() ? ShownInstances.footprint(instance) : 0;
        limits.admit(key, bytes(key, added) + copy, false, RequestOrigin.CLIENT);
    }

    private long bytes(InstanceKey key, List<OperatorValue> values) {
        Dot any = new Dot(state.table().self(), 1);
        return values.stream()
                .flatMap(value -> Piece.keys(key, value).stream())
                .mapToLong(
                        piece -> Footprint.of(new OverrideRecord(piece, Piece.LIVE, 0, any)) + Piece.addedBytes(piece))
                .sum();
    }

    /** Makes these the only values of a key. The caller publishes the instance. */
    void replace(InstanceKey key, List<OperatorValue> values) {
        long now = nextTime(key);
        values.forEach(value -> write(key, value.at(now), Piece.LIVE));
        remove(key, value -> value.setAtMillis() < now);
    }

    /** The values in force, without the mark of a lingering override that was replaced since. */
    List<OperatorValue> current(InstanceKey key) {
        return table.inForce(key).stream()
                .filter(value -> value.isShown() || value.setAtMillis() >= overrideStamp(key))
                .toList();
    }

    /** Whether the override of the status outlasts its instance by a minute. */
    boolean statusLingers(InstanceKey key) {
        return !current(key).stream().allMatch(OperatorValue::isShown);
    }

    private long overrideStamp(InstanceKey key) {
        OverrideRecord override = state.table().override(key);
        return override == null ? 0 : override.stamp();
    }

    /** The caller publishes the instance. Publishing here could show a dead instance as UP when its weight 0 ends. */
    void remove(InstanceKey key, Predicate<OperatorValue> which) {
        for (OperatorValue value : table.all(key)) {
            if (which.test(value)) {
                write(key, value, null);
            }
        }
    }

    private void write(InstanceKey key, OperatorValue value, @Nullable InstanceStatus status) {
        Piece.keys(key, value).forEach(piece -> writer.writeOverride(piece, status));
    }

    /** Removes the values that later ones hide, and old pieces that make no value. */
    void removeLeftovers() {
        for (InstanceKey key : table.instances()) {
            List<OperatorValue> inForce = table.inForce(key);
            remove(key, value -> !inForce.contains(value));
        }
        long now = state.now();
        Map<ValueTable.Assembly, Long> since = new HashMap<>();
        for (ValueTable.Assembly fragment : table.fragments()) {
            long first = fragmentsSince.getOrDefault(fragment, now);
            since.put(fragment, first);
            if (now - first >= state.settings().orphanTtl().toNanos()) {
                fragment.liveKeys().forEach(piece -> writer.writeOverride(piece, null));
            }
        }
        fragmentsSince = since;
    }
}
