package io.rollcall.raft.transport.link;

import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The first message of a TLS client (RFC 8446, section 4.1.2).
 *
 * @param bytes the whole message
 * @param protocols that the client offers (ALPN, RFC 7301)
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record ClientHello(byte[] bytes, List<String> protocols) {
    /** Type, version and length. */
    private static final int RECORD_HEADER = 5;

    private static final int MAX_RECORD = 1 << 14;
    private static final int HANDSHAKE = 22;
    private static final int ALPN = 16;

    /** Message type, length, version and random number. */
    private static final int FIXED_PART = 1 + 3 + 2 + 32;

    static ClientHello read(InputStream in) throws IOException {
        byte[] header = in.readNBytes(RECORD_HEADER);
        int length = header.length < RECORD_HEADER ? -1 : ((header[3] & 0xff) << 8) | (header[4] & 0xff);
        if (length < 0 || length > MAX_RECORD || header[0] != HANDSHAKE) {
            throw new IOException("a connection without TLS");
        }
        ByteBuffer record = ByteBuffer.allocate(RECORD_HEADER + length)
                .put(header)
                .put(in.readNBytes(length))
                .flip();
        byte[] bytes = record.array();
        try {
            return new ClientHello(bytes, protocols(record.position(RECORD_HEADER)));
        } catch (BufferUnderflowException | IllegalArgumentException malformed) {
            throw new IOException("a connection that does not begin like TLS", malformed);
        }
    }

    private static List<String> protocols(ByteBuffer hello) {
        hello.position(hello.position() + FIXED_PART);
        part(hello, hello.get() & 0xff); // session id
        part(hello, hello.getShort() & 0xffff); // cipher suites
        part(hello, hello.get() & 0xff); // compression methods
        ByteBuffer extensions = part(hello, hello.getShort() & 0xffff);
        List<String> found = new ArrayList<>();
        while (extensions.hasRemaining()) {
            int type = extensions.getShort();
            ByteBuffer extension = part(extensions, extensions.getShort() & 0xffff);
            if (type == ALPN) {
                ByteBuffer names = part(extension, extension.getShort() & 0xffff);
                while (names.hasRemaining()) {
                    ByteBuffer name = part(names, names.get() & 0xff);
                    found.add(StandardCharsets.US_ASCII.decode(name).toString());
                }
            }
        }
        return found;
    }

    /** Takes the next bytes. */
    private static ByteBuffer part(ByteBuffer from, int length) {
        ByteBuffer part = from.slice().limit(length);
        from.position(from.position() + length);
        return part;
    }
}
