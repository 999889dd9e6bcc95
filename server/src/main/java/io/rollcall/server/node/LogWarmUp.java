package io.rollcall.server.node;

import io.rollcall.client.loop.Loop;
import io.rollcall.raft.entry.ProposeResult;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Writes empty entries to the Raft log after a start, until the JVM has compiled the code that commits an entry.
 * Persistent writes are rare, so that code would otherwise be interpreted for hours. The entries change nothing, and the
 * node is ready without them.
 */
final class LogWarmUp {
    /** The JVM compiles a method after 256 calls at the latest. */
    static final int BARRIERS = 300;

    /** Leaves the processors to other nodes that start on the same machine, and to the first clients. */
    static final Duration FIRST_DELAY = Duration.ofSeconds(2);

    static final Duration PAUSE = Duration.ofMillis(20);

    private final Loop loop;
    private final Supplier<CompletableFuture<ProposeResult>> barrier;

    LogWarmUp(Loop loop, Supplier<CompletableFuture<ProposeResult>> barrier) {
        this.loop = loop;
        this.barrier = barrier;
    }

    /** Any thread may call. */
    void start() {
        loop.after(FIRST_DELAY, () -> write(BARRIERS));
    }

    /** Ends at the first failure: a group in trouble needs no further load. */
    private void write(int left) {
        CompletableFuture<?> unused = barrier.get().thenAccept(result -> {
            if (result instanceof ProposeResult.Committed && left > 1) {
                loop.after(PAUSE, () -> write(left - 1));
            }
        });
    }
}
