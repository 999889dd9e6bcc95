package io.rollcall.server.registry.read;

import io.rollcall.client.loop.Loop;
import io.rollcall.server.registry.view.ApplicationIndex;
import java.lang.ref.WeakReference;
import java.time.Duration;

/**
 * Compresses the full list again, as a whole and at the best level, once nothing has changed for {@link #QUIET}. A
 * change stops the compression. Runs on its own loop, because a large registry takes seconds.
 */
public final class IdleRecompressor implements AutoCloseable {
    /** Time without a change after which the next change is probably as far away. */
    static final Duration QUIET = Duration.ofSeconds(5);

    private final EurekaLists lists;
    private final Loop loop;
    /** Weak, because an old view could double the memory of a registry that changes completely. */
    private WeakReference<ApplicationIndex> seen = new WeakReference<>(null);

    private long seenSince;
    private volatile boolean isRunning;
    private volatile boolean closed;

    public IdleRecompressor(EurekaLists lists, Loop loop) {
        this.lists = lists;
        this.loop = loop;
    }

    /** Wakes the loop if there is work. One thread must call this once a second. */
    public void check() {
        if (closed || isRunning) {
            return;
        }
        ApplicationIndex shown = lists.applications();
        if (shown != seen.get()) {
            seen = new WeakReference<>(shown);
            seenSince = loop.nanos();
        } else if (loop.nanos() - seenSince >= QUIET.toNanos() && lists.canRecompress()) {
            isRunning = true;
            loop.execute(() -> recompress(shown));
        }
    }

    private void recompress(ApplicationIndex shown) {
        try {
            lists.recompress(() -> !closed && lists.applications() == shown);
        } finally {
            isRunning = false;
        }
    }

    /** Stops the compression. Cached answers stay valid. Any thread may call this. */
    @Override
    public void close() {
        closed = true;
    }
}
