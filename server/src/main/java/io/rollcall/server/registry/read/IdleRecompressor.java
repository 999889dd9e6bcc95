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

    private static final Duration LOOK = Duration.ofSeconds(1);

    private final EurekaLists lists;
    private final Loop loop;
    /** Weak, because an old view could double the memory of a registry that changes completely. */
    private WeakReference<ApplicationIndex> seen = new WeakReference<>(null);

    private long seenSince;
    private volatile boolean closed;

    public IdleRecompressor(EurekaLists lists, Loop loop) {
        this.lists = lists;
        this.loop = loop;
    }

    public void start() {
        loop.after(LOOK, this::look);
    }

    private void look() {
        if (closed) {
            return;
        }
        ApplicationIndex shown = lists.applications();
        if (shown != seen.get()) {
            seen = new WeakReference<>(shown);
            seenSince = loop.nanos();
        } else if (loop.nanos() - seenSince >= QUIET.toNanos()) {
            lists.recompress(() -> !closed && lists.applications() == shown);
        }
        loop.after(LOOK, this::look);
    }

    /** Stops the compression. Cached answers stay valid. Any thread may call this. */
    @Override
    public void close() {
        closed = true;
    }
}
