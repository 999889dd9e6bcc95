package io.rollcall.server.registry.read;

import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.registry.format.Answer;
import io.rollcall.server.registry.format.Pieces;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Collects one answer in memory, as far as the heap budget allows. Not thread-safe. */
final class AnswerCollector implements Pieces.Sink {

    /** An answer of this size is collected even if the cache has no room, and is joined into one array. */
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

    private final Grant grant;
    private final long maxBytes;
    private final List<byte[]> pieces = new ArrayList<>();
    private long length;

    AnswerCollector(Grant grant, long maxBytes) {
        this.grant = grant;
        this.maxBytes = Math.max(SMALL_BYTES, Math.min(maxBytes, Integer.MAX_VALUE));
    }

    /** Accepts or refuses the heap of a new segment. */
    void take(long bytes) throws MustStreamException {
        if (!grant.tryTake(bytes)) {
            throw new MustStreamException(false);
        }
    }

    @Override
    public void add(byte[] piece) throws MustStreamException {
        length += piece.length;
        if (length > maxBytes) {
            throw new MustStreamException(true);
        }
        pieces.add(piece);
    }

    /** A large answer stays in pieces, so that its versions share their memory, also while slow clients read them. */
    Answer.InMemory answer() {
        return length <= SMALL_BYTES
                ? Answer.Whole.of(Pieces.join(pieces))
                : new Answer.InPieces(List.copyOf(pieces), Math.toIntExact(length));
    }
}
