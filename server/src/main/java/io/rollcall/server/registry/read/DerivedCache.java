package io.rollcall.server.registry.read;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.NoRoomException;
import io.rollcall.server.registry.view.ListVersion;
import java.lang.ref.WeakReference;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.ToLongBiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Caches what a protocol derives from the view. A value is valid as long as its version is the same object, so it is
 * never stale. Thread-safe.
 */
public final class DerivedCache<K, V> {

    private static final int ENTRY_BYTES = 200;

    /** The assumed heap of a key without a value. Clients choose the length of keys. */
    private static final int REFUSED_KEY_BYTES = 65_536;

    private final HeapBudget budget;
    private final LongSupplier capacity;
    private final AtomicLong usedBytes = new AtomicLong();
    private final ToLongBiFunction<K, V> bytes;
    private final Cache<K, Entry<V>> entries;

    /**
     * The version is weak, so that a rarely used value does not keep an old view in memory.
     *
     * @param value null if the budget refused it
     * @param neededBytes what the refused attempt had asked for
     */
    private record Entry<V>(
            WeakReference<ListVersion> version, @Nullable V value, int bytes, long neededBytes) {}

    DerivedCache(HeapBudget budget, LongSupplier capacity, ToLongBiFunction<K, V> bytes) {
        this.budget = budget;
        this.capacity = capacity;
        this.bytes = bytes;
        this.entries = Caffeine.newBuilder()
                .executor(Runnable::run)
                .maximumWeight(capacity.getAsLong())
                .weigher((K key, Entry<V> entry) -> entry.bytes)
                .removalListener((key, entry, cause) -> usedBytes.addAndGet(-Objects.requireNonNull(entry).bytes))
                .build();
    }

    /**
     * Returns the value of a key. If it is missing, one thread derives it and the others wait for the result.
     *
     * @param version of the same {@link CallerList} that {@code derive} reads
     * @param derive takes from the grant what it builds, and must not leave an instance of the view in the value
     * @throws NoRoomException if the budget refuses the grant. Further calls fail at once until there is more room.
     */
    public V get(K key, ListVersion version, Function<Grant, V> derive) {
        V known = ready(key, version);
        if (known != null) {
            return known;
        }
        try (Grant grant = new Grant(budget)) {
            AtomicReference<NoRoomException> refused = new AtomicReference<>();
            Entry<V> made = entries.asMap().compute(key, (_, other) -> {
                boolean isCurrent = other != null && other.version.refersTo(version);
                if (isCurrent && other.value != null) {
                    return other;
                }
                try {
                    if (isCurrent) {
                        grant.take(other.neededBytes);
                        grant.giveBack(other.neededBytes);
                    }
                    V value = derive.apply(grant);
                    return entry(version, value, bytes.applyAsLong(key, value), 0);
                } catch (NoRoomException noRoom) {
                    refused.set(noRoom);
                    return entry(version, null, REFUSED_KEY_BYTES, noRoom.neededBytes());
                }
            });
            V value = Objects.requireNonNull(made).value;
            if (value == null) {
                throw Objects.requireNonNull(refused.get());
            }
            return value;
        }
    }

    /** Like {@link #get}, but never derives or waits: returns null if the cache has no current value. */
    public @Nullable V ready(K key, ListVersion version) {
        Entry<V> known = entries.getIfPresent(key);
        return known != null && known.version.refersTo(version) ? known.value : null;
    }

    /** The value that was derived last, from whatever version. A derivation can reuse its unchanged parts. */
    public @Nullable V last(K key) {
        Entry<V> known = entries.getIfPresent(key);
        return known == null ? null : known.value;
    }

    private Entry<V> entry(ListVersion version, @Nullable V value, long valueBytes, long neededBytes) {
        int size = (int) Math.min(Integer.MAX_VALUE, ENTRY_BYTES + valueBytes);
        usedBytes.addAndGet(size);
        return new Entry<>(new WeakReference<>(version), value, size, neededBytes);
    }

    /** The bytes that this cache may hold now. */
    public long capacity() {
        return capacity.getAsLong();
    }

    long bytes() {
        return usedBytes.get();
    }

    /** Fits the cache to its capacity, which falls as the registry grows, and to the bytes that other caches leave. */
    void trim(long room) {
        entries.policy().eviction().orElseThrow().setMaximum(Math.max(0, Math.min(capacity(), room)));
    }
}
