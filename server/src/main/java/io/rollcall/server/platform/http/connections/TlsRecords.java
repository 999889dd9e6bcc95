package io.rollcall.server.platform.http.connections;

import io.rollcall.server.platform.tls.TlsEngine;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.memory.Buffers;
import org.glassfish.grizzly.memory.MemoryManager;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts and decrypts the records of one connection, into arrays of the exact size. It keeps no buffer between calls.
 * Not thread-safe.
 */
final class TlsRecords {
    /** The type of a handshake record. No HTTP request begins with this byte. */
    static final byte HANDSHAKE = 22;

    private static final int HEADER_BYTES = 5;
    private static final int MAX_PLAIN_BYTES = 16_384;

    /** RFC 5246, 6.2.3. */
    private static final int MAX_RECORD_BYTES = HEADER_BYTES + MAX_PLAIN_BYTES + 2_048;

    /** An engine needs room for the largest record, even to write a small one. */
    private record Scratch(ByteBuffer in, ByteBuffer out) {
        static ThreadLocal<Scratch> of(IntFunction<ByteBuffer> allocate) {
            return ThreadLocal.withInitial(
                    () -> new Scratch(allocate.apply(MAX_RECORD_BYTES), allocate.apply(MAX_RECORD_BYTES)));
        }
    }

    /** Each engine would copy the other kind of buffer. */
    private static final ThreadLocal<Scratch> FOR_JDK = Scratch.of(ByteBuffer::allocate);

    private static final ThreadLocal<Scratch> FOR_NATIVE = Scratch.of(ByteBuffer::allocateDirect);

    private final SSLEngine engine;
    private final ThreadLocal<Scratch> scratch;
    private final MemoryManager<?> memory;
    private @Nullable Buffer unsent;

    TlsRecords(TlsEngine engine, MemoryManager<?> memory) {
        this.engine = engine.ssl();
        this.scratch = engine.isNative() ? FOR_NATIVE : FOR_JDK;
        this.memory = memory;
    }

    /** The length of the next record with its header; 0 if it has not arrived completely. */
    static int nextLength(Buffer input) throws SSLException {
        if (input.remaining() < HEADER_BYTES) {
            return 0;
        }
        int length = HEADER_BYTES + Short.toUnsignedInt(input.getShort(input.position() + 3));
        if (input.get(input.position() + 1) != 3 || length > MAX_RECORD_BYTES) {
            throw new SSLException("it sent something other than a TLS record");
        }
        return input.remaining() < length ? 0 : length;
    }

    /** Consumes one record, and returns its application data, if any. Afterwards, send {@link #takeUnsent}. */
    @Nullable
    Buffer decrypt(Buffer input, int length) throws SSLException {
        Scratch buffers = scratch.get();
        try {
            SSLEngineResult result = engine.unwrap(fill(buffers.in, input, length), buffers.out.clear());
            Buffer plain = copy(buffers.out);
            if (result.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
                answer();
            }
            if (result.getStatus() != SSLEngineResult.Status.CLOSED && result.bytesConsumed() < length) {
                throw new SSLException("it sent a record that this server cannot read");
            }
            return plain;
        } catch (SSLException failed) {
            // An alert tells the client why the connection ends.
            answer();
            throw failed;
        }
    }

    /**
     * Lets the engine write until it has nothing left. The status of the native engine cannot end this loop: only the
     * next call completes a handshake whose last record needs no answer, or throws the failure behind an alert.
     */
    private void answer() throws SSLException {
        do {
            while (engine.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
                engine.getDelegatedTask().run();
            }
        } while (wrap(scratch.get().in.limit(0)).bytesProduced() > 0);
    }

    /** Consumes {@code plain}. Afterwards, send {@link #takeUnsent}. */
    void encrypt(Buffer plain) throws SSLException {
        while (plain.hasRemaining()) {
            ByteBuffer part = fill(scratch.get().in, plain, Math.min(plain.remaining(), MAX_PLAIN_BYTES));
            while (part.hasRemaining()) {
                SSLEngineResult result = wrap(part);
                if (result.getStatus() != SSLEngineResult.Status.OK || result.bytesProduced() == 0) {
                    throw new SSLException("the connection takes no more data: " + result.getStatus());
                }
            }
        }
        plain.tryDispose();
    }

    /** Ends the output, and returns the record with close_notify. It is empty if the engine has written that already. */
    Buffer closeNotify() throws SSLException {
        engine.closeOutbound();
        answer();
        return takeUnsent();
    }

    private SSLEngineResult wrap(ByteBuffer plain) throws SSLException {
        ByteBuffer out = scratch.get().out.clear();
        SSLEngineResult result = engine.wrap(plain, out);
        unsent = Buffers.appendBuffers(memory, unsent, copy(out));
        return result;
    }

    /** The records that the engine has written since the last call. */
    Buffer takeUnsent() {
        Buffer records = unsent == null ? Buffers.EMPTY_BUFFER : unsent;
        unsent = null;
        return records;
    }

    private static ByteBuffer fill(ByteBuffer target, Buffer source, int length) {
        source.get(target.clear(), 0, length);
        return target.position(0).limit(length);
    }

    private @Nullable Buffer copy(ByteBuffer written) {
        if (written.position() == 0) {
            return null;
        }
        byte[] bytes = new byte[written.position()];
        written.get(0, bytes);
        return Buffers.wrap(memory, bytes);
    }
}
