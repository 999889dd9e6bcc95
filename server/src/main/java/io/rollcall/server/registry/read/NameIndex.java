package io.rollcall.server.registry.read;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.registry.view.ApplicationIndex;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.ListVersion;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the applications of a {@link CallerList} by the hashes of their alternative names, such as virtual addresses.
 * An update reads only the changed applications, and shares the rest with the earlier index. The index does not keep
 * instances from being garbage-collected. Immutable.
 *
 * @param <V> the data that the index keeps for each application, besides the hashes
 */
public final class NameIndex<V> {
    private static final int BUCKETS = 256;

    /** The heap size of {@link #rows} and {@link #buckets} without their elements. */
    private static final int TABLE_BYTES = 4_200;

    private static final int PART_BYTES = 160;

    /** The heap of an application, without its name, its hashes and its value. */
    private static final int ENTRY_BYTES = 200;

    private static final int HASH_BYTES = 12;

    private final List<Row<V>> rows;
    private final List<Bucket> buckets;

    /** Like the two tables, this field does not change after {@link #updated} has returned the index. */
    private long bytes;

    /** The names of one application. The hashes must be distinct. */
    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    public record Names<V>(int[] hashes, V value, long valueBytes) {}

    private record Entry<V>(WeakReference<ListVersion> version, Names<V> names) {}

    /** The entries of one row of the {@link ApplicationIndex}. */
    private record Row<V>(@Nullable WeakReference<Object> version, Map<String, Entry<V>> entries, long bytes) {
        boolean isOf(@Nullable Object current) {
            return current == null ? version == null : version != null && version.refersTo(current);
        }

        int[] hashes(String application) {
            Entry<V> entry = entries.get(application);
            return entry == null ? Bucket.EMPTY.hashes : entry.names.hashes;
        }
    }

    /** Parallel lists: {@code hashes[i]} belongs to {@code applications.get(i)}. */
    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    private record Bucket(int[] hashes, List<String> applications) {
        static final Bucket EMPTY = new Bucket(new int[0], List.of());

        long bytes() {
            return hashes.length == 0 ? 0 : PART_BYTES;
        }
    }

    /** Collects the changes of one bucket, so that an update copies it once. */
    private static final class BucketChange {
        final Set<String> outdated = new HashSet<>();
        private final IntStream.Builder hashes = IntStream.builder();
        private final List<String> applications = new ArrayList<>();

        void add(int hash, String application) {
            hashes.add(hash);
            applications.add(application);
        }

        Bucket applyTo(Bucket before) {
            for (int i = 0; i < before.hashes.length; i++) {
                if (!outdated.contains(before.applications.get(i))) {
                    add(before.hashes[i], before.applications.get(i));
                }
            }
            return applications.isEmpty()
                    ? Bucket.EMPTY
                    : new Bucket(hashes.build().toArray(), List.copyOf(applications));
        }
    }

    private NameIndex(List<Row<V>> rows, List<Bucket> buckets, long bytes) {
        this.rows = rows;
        this.buckets = buckets;
        this.bytes = bytes;
    }

    public static <V> NameIndex<V> empty() {
        return new NameIndex<>(
                Collections.nCopies(ApplicationIndex.ROWS, new Row<V>(null, Map.of(), 0)),
                Collections.nCopies(BUCKETS, Bucket.EMPTY),
                TABLE_BYTES);
    }

    /** The applications that have a name with this hash, in no order. Different names can have the same hash. */
    public Stream<String> candidates(int hash) {
        Bucket bucket = buckets.get(bucket(hash));
        return IntStream.range(0, bucket.hashes.length)
                .filter(i -> bucket.hashes[i] == hash)
                .mapToObj(bucket.applications::get);
    }

    public @Nullable V value(String application) {
        Entry<V> entry = rows.get(ApplicationIndex.row(application)).entries.get(application);
        return entry == null ? null : entry.names.value;
    }

    public long bytes() {
        return bytes;
    }

    /**
     * Returns the index of another list, which may be older or newer.
     *
     * @param read returns the names of an application in that list, and reserves the heap for their value from the
     *     grant. If it returns null, the index stores nothing, and calls it again whenever the application's row
     *     changes
     */
    public NameIndex<V> updated(CallerList list, Grant grant, Function<String, @Nullable Names<V>> read) {
        return updated(list.index(), grant, read);
    }

    NameIndex<V> updated(ApplicationIndex applications, Grant grant, Function<String, @Nullable Names<V>> read) {
        NameIndex<V> next = new NameIndex<>(new ArrayList<>(rows), new ArrayList<>(buckets), bytes);
        Map<Integer, BucketChange> changes = new HashMap<>();
        for (int number = 0; number < ApplicationIndex.ROWS; number++) {
            Row<V> before = rows.get(number);
            if (!before.isOf(applications.versionOfRow(number))) {
                Row<V> now = readRow(applications, number, grant, read);
                compare(before, now, changes);
                next.rows.set(number, now);
                next.bytes += now.bytes - before.bytes;
            }
        }
        changes.forEach((number, change) -> {
            Bucket now = change.applyTo(buckets.get(number));
            next.buckets.set(number, now);
            next.bytes += now.bytes() - buckets.get(number).bytes();
        });
        return next;
    }

    private Row<V> readRow(
            ApplicationIndex applications, int number, Grant grant, Function<String, @Nullable Names<V>> read) {
        Object version = applications.versionOfRow(number);
        if (version == null) {
            return new Row<>(null, Map.of(), 0);
        }
        Map<String, Entry<V>> entries = new HashMap<>();
        long rowBytes = PART_BYTES;
        for (ApplicationView application : applications.inRow(number)) {
            String name = Namespace.shown(application.name());
            Entry<V> entry = rows.get(number).entries.get(name);
            if (entry == null || !entry.version.refersTo(application)) {
                Names<V> names = read.apply(name);
                if (names == null) {
                    continue;
                }
                grant.take(entryBytes(name, names));
                entry = new Entry<>(new WeakReference<>(application), names);
            }
            entries.put(name, entry);
            rowBytes += entryBytes(name, entry.names) + entry.names.valueBytes;
        }
        return new Row<>(new WeakReference<>(version), entries, rowBytes);
    }

    private static void compare(Row<?> before, Row<?> now, Map<Integer, BucketChange> changes) {
        IntFunction<BucketChange> change = hash -> changes.computeIfAbsent(bucket(hash), first -> new BucketChange());
        Set<String> applications = new HashSet<>(now.entries.keySet());
        applications.addAll(before.entries.keySet());
        for (String application : applications) {
            if (!Arrays.equals(before.hashes(application), now.hashes(application))) {
                for (int hash : before.hashes(application)) {
                    change.apply(hash).outdated.add(application);
                }
                for (int hash : now.hashes(application)) {
                    change.apply(hash).add(hash, application);
                }
            }
        }
    }

    private static long entryBytes(String application, Names<?> names) {
        return ENTRY_BYTES + 2L * application.length() + (long) HASH_BYTES * names.hashes.length;
    }

    private static int bucket(int hash) {
        return (hash ^ (hash >>> 8) ^ (hash >>> 16)) & (BUCKETS - 1);
    }
}
