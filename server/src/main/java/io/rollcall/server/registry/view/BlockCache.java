package io.rollcall.server.registry.view;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Limits the parsed forms that {@link Block}s keep. A block does not notice when it leaves the view, so the total
 * also contains replaced blocks until {@link #trim} counts again. Thread-safe.
 */
public final class BlockCache {
    /** A form's objects, apart from its bytes. */
    public static final int OVERHEAD_BYTES = 120;

    /** Calls of {@link #trim} after which it counts again, although the limit is far. */
    private static final int COUNT_INTERVAL = 30;

    private final AtomicLong bytes = new AtomicLong();
    private volatile long maxBytes;
    private int trims;

    /** The size that the last count found. The count is repeated only if the sum of the views' versions has changed. */
    private long countedBytes;

    private long countedVersions;

    /** Whether a block may keep a new form. */
    boolean admit(long formBytes) {
        if (bytes.get() >= maxBytes) {
            return false;
        }
        bytes.addAndGet(OVERHEAD_BYTES + formBytes);
        return true;
    }

    public long bytes() {
        return bytes.get();
    }

    /** Sets the limit, and discards the forms of the views that exceed it. Those of the full list stay longest. */
    public synchronized void trim(Supplier<Collection<RegistryView>> views, long newMaxBytes) {
        maxBytes = newMaxBytes;
        long before = bytes.get();
        if (before == 0 || (++trims % COUNT_INTERVAL != 0 && before <= newMaxBytes / 4 * 3)) {
            return;
        }
        Collection<RegistryView> all = views.get();
        long versions = all.stream().mapToLong(RegistryView::version).sum();
        if (versions == countedVersions && before == countedBytes && before <= newMaxBytes) {
            return;
        }
        Set<Block> counted = Collections.newSetFromMap(new IdentityHashMap<>());
        long kept = 0;
        List<ApplicationIndex> indexes = new ArrayList<>();
        all.forEach(view -> indexes.add(view.applications()));
        all.forEach(view ->
                Collections.addAll(indexes, view.recent().shown(), view.recent().gone()));
        for (ApplicationIndex index : indexes) {
            for (ApplicationView application : index.all()) {
                for (Block block : application.blocks()) {
                    long size = block.cachedBytes();
                    if (size == 0 || !counted.add(block)) {
                        continue;
                    }
                    if (kept + size <= newMaxBytes) {
                        kept += size;
                    } else {
                        block.discardCached();
                    }
                }
            }
        }
        bytes.addAndGet(kept - before);
        countedBytes = kept;
        countedVersions = versions;
    }
}
