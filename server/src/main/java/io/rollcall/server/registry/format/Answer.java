package io.rollcall.server.registry.format;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.List;

/** A rendered answer that can be sent any number of times. One that is too large for the cache is rendered each time. */
@FunctionalInterface
public interface Answer {
    void writeTo(OutputStream out) throws IOException;

    /** An answer that is rendered already. */
    sealed interface InMemory extends Answer {
        int length();
    }

    /** An answer in arrays that other versions of the answer share. */
    record InPieces(List<byte[]> pieces, int length) implements InMemory {

        @Override
        public void writeTo(OutputStream out) throws IOException {
            for (byte[] piece : pieces) {
                out.write(piece);
            }
        }
    }

    /** An answer in one buffer. */
    final class Whole implements InMemory {
        private final ByteBuffer bytes;

        public Whole(ByteBuffer bytes) {
            this.bytes = bytes;
        }

        public static Whole of(byte[] bytes) {
            return new Whole(ByteBuffer.wrap(bytes));
        }

        @Override
        public int length() {
            return bytes.limit();
        }

        /** The answer with its own position. Callers must not write to it. */
        public ByteBuffer bytes() {
            return bytes.duplicate();
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            if (bytes.hasArray()) {
                out.write(bytes.array(), bytes.arrayOffset(), bytes.limit());
            } else {
                Channels.newChannel(out).write(bytes.duplicate());
            }
        }
    }
}
