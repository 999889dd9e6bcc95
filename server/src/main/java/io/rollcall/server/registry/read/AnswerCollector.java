package io.rollcall.server.registry.read;

import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.format.Answer;
import io.rollcall.server.registry.format.Content;
import io.rollcall.server.registry.format.Pieces;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Renders answers into memory, as far as the budget grants it. Thread-safe. */
record AnswerCollector(HeapBudget budget) {

    /** An answer of this size is collected even if the cache has no room. */
    private static final int SMALL_BYTES = 256 << 10;

    /** Why an answer was not collected. It must be streamed. */
    static final class MustStreamException extends IOException {
        private static final long serialVersionUID = 1L;

        /** Whether the answer exceeds the limit by itself, so that another attempt would fail too. */
        final boolean isTooLarge;

        MustStreamException(boolean isTooLarge) {
            this.isTooLarge = isTooLarge;
        }
    }

    Answer.Whole collect(Content content) throws MustStreamException {
        long room = Math.min(budget.capacity(Share.CACHED_ANSWERS), budget.capacity(Share.READS));
        long maxBytes = Math.max(SMALL_BYTES, Math.min(room / 2, budget.heapBytes() / 16));
        List<byte[]> pieces = new ArrayList<>();
        AtomicLong length = new AtomicLong();
        try (Grant grant = new Grant(budget)) {
            content.writeTo(piece -> {
                boolean isTooLarge = length.addAndGet(piece.length) > maxBytes;
                // Joining the pieces takes the same memory again.
                if (isTooLarge || !grant.tryTake(2L * piece.length)) {
                    throw new MustStreamException(isTooLarge);
                }
                pieces.add(piece);
            });
            return Answer.Whole.of(Pieces.join(pieces));
        } catch (MustStreamException noRoom) {
            throw noRoom;
        } catch (IOException impossible) {
            throw new UncheckedIOException("writing to memory failed", impossible);
        }
    }
}
