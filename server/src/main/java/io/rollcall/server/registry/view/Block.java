package io.rollcall.server.registry.view;

import io.rollcall.client.model.internal.StatusCounts;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Up to {@value #CAPACITY} instances of one application, sorted by id. A change among ten thousand instances replaces only
 * one block. Immutable; the parsed form is created on first use, and kept as far as {@link BlockCache} allows.
 */
public final class Block {
    /** Maximum number of instances. Compressing 64 takes about a millisecond. */
    public static final int CAPACITY = 64;

    /** Maximum size of the statements, unless there is only one. A block is rendered in memory. */
    public static final int MAX_BYTES = 256 << 10;

    /** The fields that the registry adds to a statement. */
    private static final int ADDED_BYTES = 400;

    private final LiveInstance[] sorted;
    private final StatusCounts counts;
    /** The size of all statements. */
    private final long bytes;

    private final Object identity;

    private volatile @Nullable List<String> otherVips;

    private volatile @Nullable Parsed parsed;

    private volatile long @Nullable [] addressFingerprints;

    /** Computed on first use; 0 before that. */
    private volatile long digest;

    private record Parsed(List<Endpoint> endpoints, long bytes) {}

    private Block(LiveInstance[] sorted, StatusCounts counts, long bytes) {
        this(sorted, counts, bytes, new Object());
    }

    private Block(LiveInstance[] sorted, StatusCounts counts, long bytes, Object identity) {
        this.identity = identity;
        this.bytes = bytes;
        this.sorted = sorted;
        this.counts = counts;
    }

    Block(LiveInstance... sorted) {
        this(
                sorted,
                StatusCounts.of(Stream.of(sorted).map(LiveInstance::status)),
                Stream.of(sorted).mapToLong(Block::bytes).sum());
    }

    private static int bytes(LiveInstance shown) {
        return shown.encoded().members().length;
    }

    /** The approximate size of this block in full JSON. */
    public long jsonBytes() {
        return bytes + (long) ADDED_BYTES * sorted.length;
    }

    /** Identifies this block, without keeping it in memory. */
    public Object identity() {
        return identity;
    }

    /** This block's part of {@link ApplicationView#otherVips()}. */
    List<String> otherVips(ApplicationView application) {
        List<String> found = otherVips;
        if (found == null) {
            found = application.otherVips(instances());
            otherVips = found;
        }
        return found;
    }

    public StatusCounts counts() {
        return counts;
    }

    public int size() {
        return sorted.length;
    }

    public String application() {
        return Namespace.shown(sorted[0].key().app());
    }

    String firstId() {
        return sorted[0].key().id();
    }

    public List<LiveInstance> instances() {
        return Arrays.asList(sorted);
    }

    @Nullable
    LiveInstance get(String id) {
        int at = find(id);
        return at < 0 ? null : sorted[at];
    }

    private int find(String id) {
        return find(id, sorted.length, at -> sorted[at].key().id());
    }

    /** Like {@link java.util.Arrays#binarySearch(Object[], Object)}, among {@code size} ids. */
    static int find(String id, int size, IntFunction<String> ids) {
        int low = 0;
        int high = size - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = ids.apply(middle).compareTo(id);
            if (order == 0) {
                return middle;
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -(low + 1);
    }

    /**
     * Returns a copy with instances added or replaced, split into several blocks if it exceeds the capacity.
     *
     * @param changed sorted by id
     */
    List<Block> with(List<LiveInstance> changed) {
        LiveInstance[] next = new LiveInstance[sorted.length + changed.size()];
        StatusCounts nextCounts = counts;
        long nextBytes = bytes;
        int size = 0;
        int copied = 0;
        for (LiveInstance shown : changed) {
            int at = find(shown.key().id());
            int place = at >= 0 ? at : -(at + 1);
            System.arraycopy(sorted, copied, next, size, place - copied);
            size += place - copied;
            next[size++] = shown;
            nextCounts = nextCounts.plus(shown.status(), 1);
            nextBytes += bytes(shown);
            if (at >= 0) {
                nextBytes -= bytes(sorted[at]);
                nextCounts = nextCounts.plus(sorted[at].status(), -1);
            }
            copied = at >= 0 ? place + 1 : place;
        }
        System.arraycopy(sorted, copied, next, size, sorted.length - copied);
        size += sorted.length - copied;
        return size <= CAPACITY
                ? new Block(Arrays.copyOf(next, size), nextCounts, nextBytes)
                        .replacing(this)
                        .halvedToFit()
                : split(next, size);
    }

    /** Creates the smallest number of blocks, of about the same size. */
    private static List<Block> split(LiveInstance[] instances, int size) {
        int parts = (size + CAPACITY - 1) / CAPACITY;
        return IntStream.range(0, parts)
                .mapToObj(part ->
                        new Block(Arrays.copyOfRange(instances, size * part / parts, size * (part + 1) / parts)))
                .flatMap(block -> block.halvedToFit().stream())
                .toList();
    }

    private List<Block> halvedToFit() {
        if (bytes <= MAX_BYTES || size() == 1) {
            return List.of(this);
        }
        return Stream.of(Arrays.copyOf(sorted, size() / 2), Arrays.copyOfRange(sorted, size() / 2, size()))
                .flatMap(half -> new Block(half).halvedToFit().stream())
                .toList();
    }

    /** Returns a block of the instances that {@code wanted} accepts, or null if there are none. */
    @Nullable
    Block only(Predicate<LiveInstance> wanted) {
        LiveInstance[] kept = Stream.of(sorted).filter(wanted).toArray(LiveInstance[]::new);
        if (kept.length == sorted.length) {
            return this;
        }
        return kept.length == 0 ? null : new Block(kept).replacing(this);
    }

    /**
     * Like {@link #only}, but the result has this block's {@link #identity}. Compare it only with selections by the same
     * condition.
     */
    public @Nullable Block selection(Predicate<LiveInstance> wanted) {
        Block kept = only(wanted);
        return kept == null || kept.size() == size() ? kept : new Block(kept.sorted, kept.counts, kept.bytes, identity);
    }

    /** Whether this block and a neighbour should merge. The result is at most half full, so it does not soon split. */
    boolean joins(Block neighbour) {
        return size() + neighbour.size() <= CAPACITY / 2 && bytes + neighbour.bytes <= MAX_BYTES / 2;
    }

    Block joined(Block next) {
        LiveInstance[] both = Arrays.copyOf(sorted, size() + next.size());
        System.arraycopy(next.sorted, 0, both, size(), next.size());
        return new Block(both, counts.replaced(StatusCounts.ZERO, next.counts), bytes + next.bytes);
    }

    public List<Endpoint> endpoints(BlockCache kept) {
        Parsed made = parsed;
        if (made == null) {
            List<Endpoint> endpoints = Stream.of(sorted).map(Endpoint::of).toList();
            made = new Parsed(
                    endpoints, endpoints.stream().mapToLong(Endpoint::bytes).sum());
            parsed = kept.admit(made.bytes) ? made : null;
        }
        return made.endpoints;
    }

    /** This block's part of {@link ApplicationView#digest}. */
    long digest() {
        long sum = digest;
        if (sum == 0) {
            for (LiveInstance shown : sorted) {
                sum += ApplicationView.hash(shown);
            }
            digest = sum;
        }
        return sum;
    }

    /** The {@link ProcessAddress#fingerprint} of each instance. The caller must not change the array. */
    long[] addressFingerprints() {
        long[] made = addressFingerprints;
        if (made == null) {
            made = Stream.of(sorted)
                    .mapToLong(shown -> ProcessAddress.of(shown).fingerprint())
                    .toArray();
            addressFingerprints = made;
        }
        return made;
    }

    /** Reuses the fingerprints of an earlier block, so that a change decodes only the changed instances. Returns this block. */
    @SuppressWarnings("ReferenceEquality") // instances are immutable, so a change has a new identity
    private Block replacing(Block earlier) {
        long[] known = earlier.addressFingerprints;
        if (known != null) {
            addressFingerprints = Stream.of(sorted)
                    .mapToLong(shown -> {
                        int at = earlier.find(shown.key().id());
                        return at >= 0 && earlier.sorted[at] == shown
                                ? known[at]
                                : ProcessAddress.of(shown).fingerprint();
                    })
                    .toArray();
        }
        return this;
    }

    /** The heap of the parsed form, if this block keeps it. */
    long cachedBytes() {
        Parsed endpoints = parsed;
        return endpoints == null ? 0 : BlockCache.OVERHEAD_BYTES + endpoints.bytes;
    }

    /** The heap of this block and its parsed form. */
    public long bytesWithoutInstances() {
        return BlockCache.OVERHEAD_BYTES + 4L * sorted.length + cachedBytes();
    }

    void discardCached() {
        parsed = null;
    }
}
