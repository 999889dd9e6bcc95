package io.rollcall.server.registry.view;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.lang.ref.WeakReference;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;

/**
 * Caches what a protocol derives from the view. A value is valid as long as its source is the same object, so it is
 * never stale. Thread-safe.
 */
public final class DerivedCache<K, V> {

    private static final int ENTRY_BYTES = 200;

    private final LongSupplier capacity;
    private final AtomicLong usedBytes = new AtomicLong();
    private final ToLongBiFunction<K, V> bytes;
    private final Cache<K, Entry<V>> entries;

    /** The source is weak, so that a rarely used value does not keep an old view in memory. */
    private record Entry<V>(WeakReference<Object> source, V value, int bytes) {}

    DerivedCache(LongSupplier capacity, ToLongBiFunction<K, V> bytes) {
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
     * @param source from {@link RegistryReader#source}
     */
    public V get(K key, Object source, Supplier<V> derive) {
        Entry<V> known = entries.getIfPresent(key);
        if (known != null && known.source.refersTo(source)) {
            return known.value;
        }
        Entry<V> made = entries.asMap()
                .compute(
                        key,
                        (unused, other) -> other != null && other.source.refersTo(source)
                                ? other
                                : entry(key, source, derive.get()));
        return Objects.requireNonNull(made).value;
    }

    private Entry<V> entry(K key, Object source, V value) {
        int size = (int) Math.min(Integer.MAX_VALUE, ENTRY_BYTES + bytes.applyAsLong(key, value));
        usedBytes.addAndGet(size);
        return new Entry<>(new WeakReference<>(source), value, size);
    }

    /** The bytes that this cache may hold now. */
    public long capacity() {
        return capacity.getAsLong();
    }

    long bytes() {
        return usedBytes.get();
    }

    /** Fits the cache to its capacity, which falls as the registry grows. */
    void trim() {
        entries.policy().eviction().orElseThrow().setMaximum(capacity());
    }
}
