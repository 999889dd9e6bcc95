package io.rollcall.server.registry.view;

import io.rollcall.server.registry.format.Pieces;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Renders answers into memory, with one limit in bytes for all that are being rendered. Thread-safe. */
final class AnswerCollector {
    /** An answer of this size is collected even if others have used up the limit. */
    private static final int SMALL_BYTES = 256 << 10;

    private final AtomicLong inProgress = new AtomicLong();

    /** Why an answer was not collected. It must be streamed. */
    static final class NoRoomException extends IOException {
        private static final long serialVersionUID = 1L;

        /** Whether the answer exceeds the limit by itself, so that another attempt would fail too. */
        final boolean isTooLarge;

        NoRoomException(boolean isTooLarge) {
            this.isTooLarge = isTooLarge;
        }
    }

    Answer.Whole collect(Content content, long maxBytes) throws NoRoomException {
        List<byte[]> pieces = new ArrayList<>();
        AtomicLong own = new AtomicLong();
        try {
            content.writeTo(piece -> {
                long length = own.addAndGet(piece.length);
                if (inProgress.addAndGet(piece.length) > maxBytes && length > SMALL_BYTES) {
                    throw new NoRoomException(length > maxBytes);
                }
                pieces.add(piece);
            });
            return Answer.Whole.of(Pieces.join(pieces));
        } catch (NoRoomException noRoom) {
            throw noRoom;
        } catch (IOException impossible) {
            throw new UncheckedIOException("writing to memory failed", impossible);
        } finally {
            inProgress.addAndGet(-own.get());
        }
    }
}
