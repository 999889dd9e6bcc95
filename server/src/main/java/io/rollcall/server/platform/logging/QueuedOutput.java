package io.rollcall.server.platform.logging;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * A stream that never waits for its reader. A full queue drops its oldest writes, so that the last lines before an exit
 * stay. Each write is kept or dropped as a whole, and Logback makes one write for each event. Thread-safe.
 */
final class QueuedOutput extends OutputStream {
    static final int MAX_BYTES = 1 << 20;

    static final Duration BLOCKED_AFTER = Duration.ofSeconds(5);

    /** The heap that a queued write takes beside its content. */
    private static final int OVERHEAD_BYTES = 32;

    /** Writes to a pipe are atomic up to this size. */
    private static final int BATCH_BYTES = 4_096;

    private final PrintStream target;
    private final Executor writer;
    private final LongSupplier nanos;
    private final LongConsumer report;

    // Guarded by this.
    private final Queue<byte[]> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private long droppedLines;
    private long reportedLines;
    private boolean isWriting;
    private long progressAtNanos;

    /**
     * Creates a queue in front of {@code target}.
     *
     * @param writer runs the writes, which may block indefinitely
     * @param report receives the number of newly dropped lines when the queue is empty again. It may write to this
     *     stream
     */
    QueuedOutput(PrintStream target, Executor writer, LongSupplier nanos, LongConsumer report) {
        this.target = target;
        this.writer = writer;
        this.nanos = nanos;
        this.report = report;
    }

    @Override
    public void write(int one) {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        byte[] copy = Arrays.copyOfRange(bytes, offset, offset + length);
        if (length > MAX_BYTES - OVERHEAD_BYTES) {
            drop(copy);
        } else {
            waiting.add(copy);
            waitingBytes += length + OVERHEAD_BYTES;
        }
        while (waitingBytes > MAX_BYTES) {
            drop(removeOldest());
        }
        startWriter();
    }

    private void drop(byte[] bytes) {
        for (byte one : bytes) {
            droppedLines += one == '\n' ? 1 : 0;
        }
    }

    private byte[] removeOldest() {
        byte[] oldest = waiting.remove();
        waitingBytes -= oldest.length + OVERHEAD_BYTES;
        return oldest;
    }

    private void startWriter() {
        if (!isWriting && (!waiting.isEmpty() || droppedLines > reportedLines)) {
            writer.execute(this::writeAll);
            isWriting = true;
            progressAtNanos = nanos.getAsLong();
        }
    }

    private void writeAll() {
        try {
            for (byte[] batch = takeBatch(); batch.length > 0; batch = takeBatch()) {
                target.write(batch, 0, batch.length);
                target.flush();
            }
            long dropped = takeUnreported();
            if (dropped > 0) {
                report.accept(dropped);
            }
        } finally {
            writerEnded();
        }
    }

    private synchronized byte[] takeBatch() {
        progressAtNanos = nanos.getAsLong();
        ByteArrayOutputStream batch = new ByteArrayOutputStream();
        while (!waiting.isEmpty() && (batch.size() == 0 || batch.size() + waiting.element().length <= BATCH_BYTES)) {
            batch.writeBytes(removeOldest());
        }
        return batch.toByteArray();
    }

    private synchronized long takeUnreported() {
        long lines = droppedLines - reportedLines;
        reportedLines = droppedLines;
        return lines;
    }

    private synchronized void writerEnded() {
        isWriting = false;
        notifyAll();
        startWriter();
    }

    /** Waits until all is written, or until the deadline. */
    synchronized void awaitWritten(long deadlineNanos) throws InterruptedException {
        while (isWriting && deadlineNanos - nanos.getAsLong() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - nanos.getAsLong());
        }
    }

    synchronized LogState state() {
        return new LogState(isWriting && nanos.getAsLong() - progressAtNanos >= BLOCKED_AFTER.toNanos(), droppedLines);
    }
}
