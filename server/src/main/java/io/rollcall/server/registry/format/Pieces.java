package io.rollcall.server.registry.format;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Joins parts of an answer without an intermediate copy. */
public final class Pieces {
    private Pieces() {}

    /** Receives the parts of an answer in order. It may keep a part, so the caller must not change one later. */
    @FunctionalInterface
    public interface Sink {
        void add(byte[] piece) throws IOException;
    }

    public static byte[] join(List<byte[]> pieces) {
        int length = 0;
        for (byte[] piece : pieces) {
            length = Math.addExact(length, piece.length);
        }
        ByteBuffer all = ByteBuffer.allocate(length);
        pieces.forEach(all::put);
        return all.array();
    }
}
