package io.rollcall.replication.replica.values;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.record.RecordTable;
import io.rollcall.replication.record.RegistryRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Joins the {@link Piece pieces} in the table of records to values. The latest value of a name decides, also if it was
 * removed: an older one from a last list or from beyond a partition does not count. Guarded by the replica's lock; any
 * thread may call {@link #inForce}, {@link #removals} and {@link #bytes}.
 */
public final class ValueTable implements RecordTable.Observer {

    private static final Comparator<OperatorValue> ORDER = Comparator.comparingLong(OperatorValue::setAtMillis)
            .thenComparing(OperatorValue::text)
            .thenComparing(OperatorValue::author)
            .thenComparing(OperatorValue::lingers);

    /** By application and tag. */
    private final Map<InstanceKey, Assembly> assemblies = new HashMap<>();

    /** By instance, oldest first. Two nodes can set one name at the same time, so a name can occur twice. */
    private final Map<InstanceKey, List<OperatorValue>> values = new ConcurrentHashMap<>();

    /** By instance and name, the latest value whose tombstones still exist. */
    private final Map<InstanceKey, Map<String, OperatorValue>> removed = new ConcurrentHashMap<>();

    private final RemovedPieces tombstones = new RemovedPieces();
    private final AtomicLong bytes = new AtomicLong();
    private final Listener events;

    @FunctionalInterface
    public interface Listener {

        /** Reports that a value counts now, or that its name has no value any more. */
        void valueChanged(InstanceKey key, OperatorValue value, boolean counts, RegistryRecord write);
    }

    public ValueTable(Listener events) {
        this.events = events;
    }

    /** The records of one value, live or removed, by their index. */
    public static final class Assembly {

        private final TreeMap<Integer, OverrideRecord> records = new TreeMap<>();
        private Piece.@Nullable Content content;
        private boolean counts;

        private Piece.@Nullable Content join() {
            return Piece.read(records.values().stream()
                    .map(record -> record.key().id())
                    .map(id -> id.substring(id.lastIndexOf(':') + 1))
                    .collect(Collectors.joining()));
        }

        public List<InstanceKey> liveKeys() {
            return records.values().stream()
                    .filter(OverrideRecord::isLive)
                    .map(OverrideRecord::key)
                    .toList();
        }
    }

    @Override
    public void replaced(@Nullable RegistryRecord before, @Nullable RegistryRecord now) {
        RegistryRecord changed = now == null ? before : now;
        Piece piece = changed instanceof OverrideRecord ? Piece.of(changed.key()) : null;
        if (changed == null || piece == null) {
            return;
        }
        InstanceKey name = new InstanceKey(changed.key().app(), piece.tag());
        Assembly assembly = assemblies.computeIfAbsent(name, unseen -> new Assembly());
        if (now == null) {
            assembly.records.remove(piece.index());
        } else {
            assembly.records.put(piece.index(), (OverrideRecord) now);
        }
        if (assembly.records.isEmpty()) {
            assemblies.remove(name);
        }
        boolean isWhole = assembly.records.size() == piece.count();
        if (isWhole && assembly.content == null) {
            assembly.content = assembly.join();
        }
        boolean goesFirst = assembly.content != null && index(assembly, assembly.content, isWhole, changed);
        if (before != null) {
            bytes.addAndGet(-Piece.addedBytes(before.key()));
            tombstones.remove(before);
        }
        if (now != null) {
            bytes.addAndGet(Piece.addedBytes(now.key()));
            if (!now.isLive()) {
                tombstones.add(now, goesFirst);
            }
        }
    }

    /** Files a value as live or removed, and returns whether its tombstones may be among the first to go. */
    private boolean index(Assembly assembly, Piece.Content content, boolean isWhole, RegistryRecord write) {
        InstanceKey instance = new InstanceKey(write.key().app(), content.id());
        OperatorValue value = content.value();
        Optional<OperatorValue> before = inForce(instance, value.name());
        boolean counts = isWhole && assembly.records.values().stream().allMatch(OverrideRecord::isLive);
        if (counts != assembly.counts) {
            assembly.counts = counts;
            update(instance, value, counts);
        }
        if (isWhole && !counts) {
            removed.computeIfAbsent(instance, unseen -> new ConcurrentHashMap<>(2))
                    .merge(value.name(), value, BinaryOperator.maxBy(ORDER));
        } else {
            removed.computeIfPresent(instance, (key, byName) -> {
                byName.remove(value.name(), value);
                return byName.isEmpty() ? null : byName;
            });
        }
        Optional<OperatorValue> after = inForce(instance, value.name());
        if (value.isShown() && !after.map(OperatorValue::text).equals(before.map(OperatorValue::text))) {
            events.valueChanged(instance, after.orElse(value), after.isPresent(), write);
        }
        // Many cancels must not displace the removals of operators.
        return after.isPresent() || value.name().equals(OperatorValue.ALL);
    }

    private void update(InstanceKey instance, OperatorValue value, boolean counts) {
        List<OperatorValue> changed = new ArrayList<>(all(instance));
        if (counts) {
            changed.add(value);
            changed.sort(ORDER);
        } else {
            changed.remove(value);
        }
        if (changed.isEmpty()) {
            values.remove(instance);
        } else {
            values.put(instance, List.copyOf(changed));
        }
    }

    /** The instance that a piece belongs to; null while other pieces are missing. */
    public @Nullable InstanceKey instanceOf(InstanceKey pieceKey) {
        Piece piece = Piece.of(pieceKey);
        Assembly assembly = piece == null ? null : assemblies.get(new InstanceKey(pieceKey.app(), piece.tag()));
        return assembly == null || assembly.content == null
                ? null
                : new InstanceKey(pieceKey.app(), assembly.content.id());
    }

    /** The latest value of each name unless it was removed, sorted by name. */
    public List<OperatorValue> inForce(InstanceKey instance) {
        List<OperatorValue> all = all(instance);
        if (all.isEmpty()) {
            return all;
        }
        Map<String, OperatorValue> gone = removed.getOrDefault(instance, Map.of());
        Map<String, OperatorValue> latest = new TreeMap<>();
        for (OperatorValue value : all) {
            if (ORDER.compare(value, gone.getOrDefault(value.name(), value)) >= 0
                    && (value.lingers() || ORDER.compare(value, gone.getOrDefault(OperatorValue.ALL, value)) >= 0)) {
                latest.put(value.name(), value);
            }
        }
        return List.copyOf(latest.values());
    }

    public Optional<OperatorValue> inForce(InstanceKey instance, String name) {
        return inForce(instance).stream()
                .filter(value -> value.name().equals(name))
                .findAny();
    }

    /** The pieces of the latest values that were removed and not replaced. */
    public List<InstanceKey> removals(InstanceKey instance) {
        return removed.getOrDefault(instance, Map.of()).values().stream()
                .filter(value -> inForce(instance, value.name()).isEmpty())
                .sorted(ORDER.reversed())
                .limit(ValueEdit.MAX_VALUES)
                .flatMap(value -> Piece.keys(instance, value).stream())
                .toList();
    }

    /** When the latest value was set, live or removed; 0 if there is none. */
    public long lastSetAtMillis(InstanceKey instance) {
        return Stream.concat(all(instance).stream(), removed.getOrDefault(instance, Map.of()).values().stream())
                .mapToLong(OperatorValue::setAtMillis)
                .max()
                .orElse(0);
    }

    /** The next tombstone to delete early; null if all of them fit into the given heap. */
    public @Nullable RegistryRecord excessTombstone(long mostBytes) {
        return tombstones.firstBeyond(mostBytes);
    }

    /** The heap of this table, without the records. */
    public long bytes() {
        return bytes.get();
    }

    /** Includes the values that later ones hide. */
    public List<OperatorValue> all(InstanceKey instance) {
        return values.getOrDefault(instance, List.of());
    }

    public Set<InstanceKey> instances() {
        return values.keySet();
    }

    /** The assemblies with live pieces that make no value, because their writer stopped in between. */
    public Collection<Assembly> fragments() {
        return assemblies.values().stream()
                .filter(assembly -> !assembly.counts && !assembly.liveKeys().isEmpty())
                .toList();
    }
}
