package io.rollcall.server.remotes;

import io.rollcall.client.wire.TooLargeException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicLong;

/** Reads one of several concurrent response bodies, which together must not exceed {@code maxBytes}. */
record CountedBody(InputStream body, AtomicLong totalBytes, long maxBytes) {
    byte[] read() throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        byte[] piece = new byte[8_192];
        for (int length = body.read(piece); length >= 0; length = body.read(piece)) {
            if (totalBytes.addAndGet(length) > maxBytes) {
                throw new TooLargeException("its list", maxBytes);
            }
            all.write(piece, 0, length);
        }
        return all.toByteArray();
    }
}
