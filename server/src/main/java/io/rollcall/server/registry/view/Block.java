package io.rollcall.server.registry.view;

import io.rollcall.client.model.StatusCounts;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.format.Deflated;
import io.rollcall.server.registry.format.InstanceJson;
import io.rollcall.server.registry.format.JsonBytes;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Up to {@value #CAPACITY} instances of one application, sorted by id. A block is the unit of compression: a change
 * among ten thousand instances compresses only one block again. Immutable; compressed and parsed forms are created on first use,
 * and kept as far as {@link BlockCache} allows.
 */
public final class Block {
    /** Maximum number of instances. Compressing 64 takes about a millisecond. */
    public static final int CAPACITY = 64;

    /** Maximum size of the statements, unless there is only one. A block is rendered in memory. */
    static final int MAX_BYTES = 256 << 10;

    /** The fields that the registry adds to a statement. */
    private static final int ADDED_BYTES = 400;

    /** The JSON after the last instance of an application. */
    public static final byte[] APPLICATION_TAIL = EurekaJson.utf8("]}");

    private final LiveInstance[] sorted;
    private final StatusCounts counts;
    /** The size of all statements. */
    private final long bytes;
    /** The compressed form for the start of an answer. */
    private volatile @Nullable Deflated first;

    /** The compressed form of the last answer in which another block preceded this one. */
    private volatile @Nullable Following following;

    private volatile @Nullable Parsed parsed;

    private volatile long @Nullable [] addressFingerprints;

    /** Computed on first use; 0 before that. */
    private volatile long digest;

    private record Parsed(List<Endpoint> endpoints, long bytes) {}

    /** The compressed form after a block that ends with {@code last}, whose text is the dictionary. */
    private record Following(WeakReference<LiveInstance> last, boolean begins, Deflated piece) {
        /** Instances are immutable, so a change has a new identity. */
        boolean fits(LiveInstance before, boolean nowBegins) {
            return last.refersTo(before) && begins == nowBegins;
        }
    }

    private Block(LiveInstance[] sorted, StatusCounts counts, long bytes) {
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

    /** Whether this block and a neighbour should merge. The result is at most half full, so it does not soon split. */
    boolean joins(Block neighbour) {
        return size() + neighbour.size() <= CAPACITY / 2 && bytes + neighbour.bytes <= MAX_BYTES / 2;
    }

    Block joined(Block next) {
        LiveInstance[] both = Arrays.copyOf(sorted, size() + next.size());
        System.arraycopy(next.sorted, 0, both, size(), next.size());
        return new Block(both, counts.replaced(StatusCounts.ZERO, next.counts), bytes + next.bytes);
    }

    /**
     * Returns the compressed JSON of this block's instances, including the text that joins it to the preceding block.
     * The last instance of that block serves as the dictionary.
     *
     * @param before the preceding block in the same answer, or null for the first
     * @param begins whether this block is the first of its application
     */
    public Deflated deflated(@Nullable Block before, boolean begins, InstanceJson instances, BlockCache kept) {
        if (before == null) {
            Deflated made = first;
            if (made == null) {
                made = deflated(new JsonBytes((int) jsonBytes()), begins, instances);
                first = kept.admit(made.bytes().length) ? made : null;
            }
            return made;
        }
        LiveInstance last = before.sorted[before.sorted.length - 1];
        Following made = following;
        if (made == null || !made.fits(last, begins)) {
            JsonBytes json = new JsonBytes((int) jsonBytes() + bytes(last) + ADDED_BYTES);
            instances.writeUnchanging(json, last);
            made = new Following(new WeakReference<>(last), begins, deflated(json, begins, instances));
            following = kept.admit(made.piece.bytes().length) ? made : null;
        }
        return made.piece;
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

    /** The heap of the forms that this block keeps. */
    long cachedBytes() {
        Parsed endpoints = parsed;
        Deflated atStart = first;
        Following after = following;
        return (endpoints == null ? 0L : BlockCache.OVERHEAD_BYTES + endpoints.bytes)
                + (atStart == null ? 0L : BlockCache.OVERHEAD_BYTES + atStart.bytes().length)
                + (after == null ? 0L : BlockCache.OVERHEAD_BYTES + after.piece.bytes().length);
    }

    /** The heap of this block and its forms. */
    public long bytesWithoutInstances() {
        return BlockCache.OVERHEAD_BYTES + 4L * sorted.length + cachedBytes();
    }

    void discardCached() {
        parsed = null;
        first = null;
        following = null;
    }

    /** Compresses this block with the current contents of {@code json} as the dictionary. */
    private Deflated deflated(JsonBytes json, boolean begins, InstanceJson instances) {
        int from = json.length();
        write(json, from == 0, begins, instances);
        return Deflated.of(json.array(), from, json.length());
    }

    public void write(JsonBytes json, boolean isFirst, boolean begins, InstanceJson instances) {
        if (begins && !isFirst) {
            json.add(APPLICATION_TAIL).add(',');
        }
        if (begins) {
            json.add(EurekaJson.applicationHead(application()));
        }
        String comma = begins ? "" : ",";
        for (LiveInstance shown : sorted) {
            instances.write(json.add(comma), shown);
            comma = ",";
        }
    }
}
