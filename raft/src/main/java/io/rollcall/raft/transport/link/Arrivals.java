package io.rollcall.raft.transport.link;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Reports the progress of a message that takes long to arrive. Used by the thread that reads the connection. */
final class Arrivals extends FilterInputStream {
    /** Well below any election timeout. */
    private static final long INTERVAL_NANOS = Duration.ofMillis(40).toNanos();

    private @Nullable Runnable progress;
    private long reportedAt;

    Arrivals(InputStream socket) {
        super(socket);
    }

    /** Calls {@code listener} at intervals while bytes arrive; null ends the calls. */
    void reportTo(@Nullable Runnable listener) {
        progress = listener;
        if (listener != null) {
            reportedAt = LinkThreads.nanos();
        }
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        int read = in.read(into, offset, length);
        Runnable listener = progress;
        if (read > 0 && listener != null && LinkThreads.nanos() - reportedAt >= INTERVAL_NANOS) {
            reportedAt = LinkThreads.nanos();
            listener.run();
        }
        return read;
    }
}
