package io.rollcall.server.registry.view;

import io.rollcall.server.registry.format.Deflated;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the compressed forms that {@link Block}s keep. A block does not notice when it leaves the view, so the total
 * also contains replaced blocks until {@link #trim} counts again. Thread-safe.
 */
final class CompressedBlocks {
    /** A form's objects, apart from its bytes. */
    static final int OVERHEAD_BYTES = 120;

    /** Calls of {@link #trim} after which it counts again, although the limit is far. */
    private static final int COUNT_INTERVAL = 30;

    private final AtomicLong bytes = new AtomicLong();
    private volatile long maxBytes;
    private int trims;

    CompressedBlocks(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Whether a block may keep a new form. */
    boolean admit(Deflated form) {
        if (bytes.get() >= maxBytes) {
            return false;
        }
        bytes.addAndGet(OVERHEAD_BYTES + form.bytes().length);
        return true;
    }

    long bytes() {
        return bytes.get();
    }

    /** Sets the limit, and discards the forms of the view that exceed it. Those of the full list stay longest. */
    synchronized void trim(RegistryView view, long newMaxBytes) {
        maxBytes = newMaxBytes;
        long before = bytes.get();
        if (++trims % COUNT_INTERVAL != 0 && before <= newMaxBytes / 4 * 3) {
            return;
        }
        Set<Block> counted = Collections.newSetFromMap(new IdentityHashMap<>());
        long kept = 0;
        for (ApplicationIndex index : List.of(
                view.applications(), view.recent().shown(), view.recent().gone())) {
            for (ApplicationView application : index.all()) {
                for (Block block : application.blocks()) {
                    long size = block.compressedBytes();
                    if (size == 0 || !counted.add(block)) {
                        continue;
                    }
                    if (kept + size <= newMaxBytes) {
                        kept += size;
                    } else {
                        block.discardCompressed();
                    }
                }
            }
        }
        bytes.addAndGet(kept - before);
    }
}
