package io.rollcall.server.registry.view;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.internal.StatusCounts;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One application as clients see it. Immutable. */
public final class ApplicationView implements ListVersion {

    private static final long MIX = 0x9E3779B97F4A7C15L;

    private final String name;
    private final String shownName;
    private final List<Block> blocks;
    private final StatusCounts counts;

    /** Null if all instances have the application's name. */
    private final @Nullable Map<String, StatusCounts> sources;

    private @Nullable Endpoints endpoints;

    /** Computed on first use; 0 before that. */
    private volatile long digest;

    private volatile @Nullable List<String> otherVips;

    private ApplicationView(String name, List<Block> blocks, StatusCounts counts) {
        this(name, blocks, counts, null);
    }

    private ApplicationView(
            String name, List<Block> blocks, StatusCounts counts, @Nullable Map<String, StatusCounts> sources) {
        this.sources = sources;
        this.name = name;
        this.shownName = Namespace.shown(name);
        this.blocks = blocks;
        this.counts = counts;
    }

    /** Creates an application from at least one instance, sorted by id. */
    public static ApplicationView of(List<LiveInstance> instances) {
        Block first = new Block(instances.get(0));
        ApplicationView one = new ApplicationView(instances.get(0).key().app(), List.of(first), first.counts());
        return instances.size() == 1 ? one : one.with(instances);
    }

    /** Creates a view of instances that are keyed by id; null if there are none. */
    public static @Nullable ApplicationView ofAny(SortedMap<String, LiveInstance> instances) {
        return instances.isEmpty() ? null : of(List.copyOf(instances.values()));
    }

    /**
     * Returns a view in which some ids have other instances, or the same view if none differs. Unchanged blocks stay.
     *
     * @param now returns null for an id that must be absent
     */
    @SuppressWarnings("ReferenceEquality") // instances are immutable, so a change has a new identity
    public static @Nullable ApplicationView updated(
            @Nullable ApplicationView before, SortedSet<String> ids, Function<String, @Nullable LiveInstance> now) {
        List<LiveInstance> present = new ArrayList<>();
        Set<String> absent = new HashSet<>();
        for (String id : ids) {
            LiveInstance instance = now.apply(id);
            if (instance == (before == null ? null : before.get(id))) {
                continue;
            }
            if (instance == null) {
                absent.add(id);
            } else {
                present.add(instance);
            }
        }
        if (before == null) {
            return present.isEmpty() ? null : of(present);
        }
        ApplicationView next = present.isEmpty() ? before : before.with(present);
        return absent.isEmpty() ? next : next.without(absent);
    }

    /** Returns the same instances with the given {@link #sources}. */
    public ApplicationView withSources(Map<String, StatusCounts> inOrder) {
        return new ApplicationView(inOrder.keySet().iterator().next(), blocks, counts, inOrder);
    }

    /** The numbers of instances by their stored application name. Only a list with joined sources has several names. */
    public Map<String, StatusCounts> sources() {
        return sources == null ? Map.of(name, counts) : sources;
    }

    /** The stored name, which includes the namespace of the first source. */
    public String name() {
        return name;
    }

    /** The instances, sorted by id; at least one block. */
    public List<Block> blocks() {
        return blocks;
    }

    public StatusCounts counts() {
        return counts;
    }

    /** Always the same object. */
    public synchronized List<Endpoint> endpoints(BlockCache cache) {
        if (endpoints == null) {
            endpoints = new Endpoints(blocks, counts.total(), cache);
        }
        return endpoints;
    }

    public @Nullable LiveInstance get(String id) {
        return blocks.get(place(id)).get(id);
    }

    @SuppressWarnings("ReferenceEquality") // blocks are immutable, so a change has a new identity
    public boolean has(Block block) {
        return blocks.get(place(block.firstId())) == block;
    }

    public List<LiveInstance> instances() {
        List<LiveInstance> all = new ArrayList<>();
        blocks.forEach(block -> all.addAll(block.instances()));
        return all;
    }

    /**
     * Returns a copy with instances added or replaced.
     *
     * @param changed sorted by id
     */
    public ApplicationView with(List<LiveInstance> changed) {
        List<Block> next = new ArrayList<>(blocks);
        StatusCounts nextCounts = counts;
        // From the last block to the first, so that a split does not move the blocks that are still to change.
        int end = changed.size();
        while (end > 0) {
            int place = place(changed.get(end - 1).key().id());
            Block before = blocks.get(place);
            int begin = end - 1;
            while (begin > 0 && (place == 0 || changed.get(begin - 1).key().id().compareTo(before.firstId()) >= 0)) {
                begin--;
            }
            List<Block> after = before.with(changed.subList(begin, end));
            next.set(place, after.get(0));
            next.addAll(place + 1, after.subList(1, after.size()));
            nextCounts = nextCounts.replaced(before.counts(), StatusCounts.ZERO);
            for (Block block : after) {
                nextCounts = nextCounts.replaced(StatusCounts.ZERO, block.counts());
            }
            end = begin;
        }
        return new ApplicationView(name, next, nextCounts);
    }

    /** Returns a copy without the given instances, or null if no instance is left. Merges small neighbouring blocks. */
    public @Nullable ApplicationView without(Set<String> ids) {
        boolean[] touched = new boolean[blocks.size()];
        ids.forEach(id -> touched[place(id)] = true);
        List<Block> left = new ArrayList<>(blocks.size());
        StatusCounts leftCounts = counts;
        for (int i = 0; i < touched.length; i++) {
            Block block = blocks.get(i);
            if (touched[i]) {
                Block kept = block.only(shown -> !ids.contains(shown.key().id()));
                leftCounts = leftCounts.replaced(block.counts(), kept == null ? StatusCounts.ZERO : kept.counts());
                if (kept == null) {
                    continue;
                }
                block = kept;
            }
            int last = left.size() - 1;
            if (last >= 0 && block.joins(left.get(last))) {
                left.set(last, left.get(last).joined(block));
            } else {
                left.add(block);
            }
        }
        return left.isEmpty() ? null : new ApplicationView(name, left, leftCounts);
    }

    /** Returns the index of the block that contains an id or would receive it. */
    private int place(String id) {
        int found = Block.find(id, blocks.size(), at -> blocks.get(at).firstId());
        return found >= 0 ? found : Math.max(0, -found - 2);
    }

    /** The name without the namespace. */
    String shownName() {
        return shownName;
    }

    public boolean hasUp() {
        return counts.of(InstanceStatus.UP) > 0;
    }

    /** Whether one of the instances is a persistent entry, or the copy of one. It may visit each instance. */
    public boolean hasPersistent() {
        for (Block block : blocks) {
            for (LiveInstance shown : block.instances()) {
                if (shown.kind().isPersistent()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The distinct lists of virtual addresses, plain and secure, that are not just the application's name. */
    public List<String> otherVips() {
        List<String> found = otherVips;
        if (found == null) {
            found = blocks.stream()
                    .flatMap(block -> block.otherVips(this).stream())
                    .distinct()
                    .toList();
            otherVips = found;
        }
        return found;
    }

    /** The same for some of its instances. */
    public List<String> otherVips(List<LiveInstance> some) {
        Set<String> found = new LinkedHashSet<>();
        for (LiveInstance shown : some) {
            addIfOther(shown.encoded().vips(), found);
            addIfOther(shown.encoded().secureVips(), found);
        }
        return List.copyOf(found);
    }

    private void addIfOther(@Nullable String vips, Set<String> found) {
        if (vips != null
                && (vips.contains(",") || !vips.toUpperCase(Locale.ROOT).equals(shownName))) {
            found.add(vips);
        }
    }

    /** A hash of the skipped instances, which is the same on every node; 0 without any. */
    public long skipDigest() {
        if (counts.of(InstanceStatus.UNKNOWN) == 0) {
            return 0;
        }
        return blocks.stream()
                .flatMap(block -> block.instances().stream())
                .filter(LiveInstance::isSkipped)
                .mapToLong(ApplicationView::hash)
                .sum();
    }

    static long hash(LiveInstance shown) {
        long mixed = shown.encoded().contentHash();
        mixed = (mixed ^ (mixed >>> 29)) * MIX + shown.status().name().hashCode();
        mixed = (mixed ^ (mixed >>> 29)) * MIX + shown.overriddenStatus().name().hashCode();
        return (mixed ^ (mixed >>> 29)) * MIX;
    }

    /** A hash of what watchers see, which is the same on every node. */
    public long digest() {
        long sum = digest;
        if (sum == 0) {
            for (Block block : blocks) {
                sum += block.digest();
            }
            digest = sum;
        }
        return sum;
    }
}
