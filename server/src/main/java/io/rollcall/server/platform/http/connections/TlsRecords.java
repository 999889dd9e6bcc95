package io.rollcall.server.platform.http.connections;

import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.memory.Buffers;
import org.glassfish.grizzly.memory.ByteBufferArray;
import org.glassfish.grizzly.memory.MemoryManager;

/**
 * Encrypts into arrays of the exact size. Grizzly uses 25 KB for each record, and keeps the last one with each
 * connection until the connection closes.
 */
final class TlsRecords {
    /** The engine needs room for the largest record, even to write a small one. */
    private static final ThreadLocal<ByteBuffer> SCRATCH = ThreadLocal.withInitial(() -> ByteBuffer.allocate(0));

    private TlsRecords() {}

    /** Consumes {@code plain}. The caller must send the result before the engine encrypts anything else. */
    static Buffer encrypt(SSLEngine engine, Buffer plain, MemoryManager<?> memory) throws SSLException {
        ByteBuffer scratch = scratch(engine.getSession().getPacketBufferSize());
        ByteBufferArray parts = plain.toByteBufferArray();
        Buffer records = null;
        try {
            for (int left = plain.remaining(); left > 0; ) {
                SSLEngineResult result = engine.wrap(parts.getArray(), 0, parts.size(), scratch.clear());
                if (result.getStatus() != SSLEngineResult.Status.OK || result.bytesProduced() == 0) {
                    throw new SSLException("the connection takes no more data: " + result.getStatus());
                }
                left -= result.bytesConsumed();
                byte[] record = new byte[result.bytesProduced()];
                scratch.get(0, record);
                records = Buffers.appendBuffers(memory, records, Buffers.wrap(memory, record));
            }
        } finally {
            parts.restore();
            parts.recycle();
        }
        plain.position(plain.limit());
        plain.tryDispose();
        return records == null ? Buffers.EMPTY_BUFFER : records;
    }

    private static ByteBuffer scratch(int bytes) {
        if (SCRATCH.get().capacity() < bytes) {
            SCRATCH.set(ByteBuffer.allocate(bytes));
        }
        return SCRATCH.get();
    }
}
