package io.rollcall.server.registry.read;

import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.format.Deflated;
import java.lang.ref.WeakReference;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Some consecutive blocks of an answer as they are sent, with the text that joins them to the preceding segment. It
 * keeps no instance in memory. Immutable.
 *
 * @param content see {@link BlockRun#content}
 * @param before the ending of the preceding segment, whose text is the dictionary; null at the start of an answer
 * @param deflated null if the answer is not compressed
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or changed
record AnswerSegment(
        List<Object> content,
        @Nullable Ending before,
        Ending ending,
        byte[] bytes,
        @Nullable Deflated deflated) {

    /** The heap of this record, its ending and their objects, without the elements of the array and the list. */
    private static final int OVERHEAD_BYTES = 200;

    /** An element of {@link #content}, which may outlive its block. */
    private static final int BLOCK_BYTES = 24;

    /**
     * The last instance of a segment. Its text depends only on these two values, so equal endings have the same text.
     * References are equal only to themselves.
     */
    record Ending(WeakReference<LiveInstance> instance, long renewedAtMillis) {}

    long heapBytes() {
        return OVERHEAD_BYTES + (long) BLOCK_BYTES * content.size() + bytes.length;
    }
}
