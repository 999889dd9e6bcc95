package io.rollcall.server.registry.read;

import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.read.AnswerSegment.Ending;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The segments of one {@link AnswerContent.Row} in a cached answer. The next answer to the same query takes over all segments
 * that no change has touched. The versions are weak, so that a seldom read answer keeps no old instance in memory.
 * Immutable.
 *
 * @param heapBytes that of this row with its segments
 */
record RenderedRow(
        @Nullable WeakReference<Object> version,
        @Nullable WeakReference<Object> removedVersion,
        List<AnswerSegment> segments,
        long heapBytes) {

    static final RenderedRow EMPTY = new RenderedRow(null, null, List.of(), 0);

    private static final int OVERHEAD_BYTES = 160;

    /** Adds the current state of this row to an answer, and returns it. */
    RenderedRow addTo(AnswerRenderer answer, AnswerContent.Row now, AnswerCollector room) throws IOException {
        if (isOf(version, now.version())
                && isOf(removedVersion, now.removedVersion())
                && (segments.isEmpty() || answer.fits(segments.get(0)))) {
            for (AnswerSegment segment : segments) {
                answer.add(segment);
            }
            return this;
        }
        Map<List<Object>, AnswerSegment> byContent = new HashMap<>();
        IdentityHashMap<@Nullable LiveInstance, Ending> endings = new IdentityHashMap<>();
        for (AnswerSegment segment : segments) {
            byContent.put(segment.content(), segment);
            endings.put(segment.ending().instance().get(), segment.ending());
        }
        BlockRun run = BlockRun.of(now.applications().get());
        List<AnswerSegment> next = new ArrayList<>();
        long bytes = OVERHEAD_BYTES;
        for (int from = 0, to; from < run.blocks().size(); from = to) {
            to = run.endOfSegment(from);
            AnswerSegment segment = byContent.get(run.content(from, to));
            if (segment == null || !answer.fits(segment)) {
                segment = answer.render(run, from, to, endings.get(run.lastBefore(to)));
                room.take(segment.heapBytes());
            }
            answer.add(segment);
            next.add(segment);
            bytes += segment.heapBytes();
        }
        return new RenderedRow(weak(now.version()), weak(now.removedVersion()), List.copyOf(next), bytes);
    }

    private static boolean isOf(@Nullable WeakReference<Object> known, @Nullable Object current) {
        return current == null ? known == null : known != null && known.refersTo(current);
    }

    private static @Nullable WeakReference<Object> weak(@Nullable Object version) {
        return version == null ? null : new WeakReference<>(version);
    }
}
