package io.rollcall.raft.transport.link;

import io.rollcall.raft.transport.link.Reception.Refusal;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * The first bytes of a connection. The caller sends {@link #MAGIC}, the newest version of the protocol that it speaks,
 * and its member id. The called member answers with the magic and the version that both speak.
 *
 * <p>The caller then sends the id of the member that it wants to reach, and a payload. The called member answers with
 * one byte: 0 to accept, or 1 to refuse. A refusal continues with that member's id, the reason and a payload. Each of
 * these ids, reasons and payloads is preceded by its length in two bytes.
 */
final class Greeting {
    static final byte[] MAGIC = "RCRAFT".getBytes(StandardCharsets.US_ASCII);

    /** {@link LinkConnection} describes the messages after the greeting. */
    private static final short VERSION = 2;

    static final int LENGTH = MAGIC.length + Short.BYTES;
    /** The first bytes that a gRPC client sends. */
    private static final byte[] HTTP2 = bytes("PRI * HT");

    private static final String CLOSED = "it closed the connection: does only one of both members use TLS?";

    private Greeting() {}

    /**
     * Sends the greeting and waits for the answer.
     *
     * @throws OlderMemberException if the answer is in the protocol of an older release
     * @throws RefusedGreetingException if the member refuses
     */
    static void call(InputStream in, OutputStream out, String self, String wanted, byte[] payload) throws IOException {
        byte[] id = bytes(self);
        byte[] answer;
        try {
            out.write(ByteBuffer.allocate(LENGTH + 1 + id.length)
                    .put(MAGIC)
                    .putShort(VERSION)
                    .put((byte) id.length)
                    .put(id)
                    .array());
            answer = in.readNBytes(LENGTH);
        } catch (SocketException reset) {
            throw new IOException(CLOSED, reset);
        }
        if (answer.length == 0) {
            throw new EOFException(CLOSED);
        }
        if (!isGreeting(answer)) {
            throw isHttp2Settings(answer)
                    ? new OlderMemberException()
                    : new IOException("another program answers there: is that the member's Raft port?");
        }
        requireSupported(answer);
        out.write(parts(new byte[0], bytes(wanted), payload));
        DataInputStream from = new DataInputStream(in);
        if (from.readBoolean()) {
            throw new RefusedGreetingException(new Refusal(text(from), text(from), part(from)));
        }
    }

    /** A gRPC server begins with a frame of the type SETTINGS (RFC 9113, section 3.4). */
    private static boolean isHttp2Settings(byte[] first) {
        return first.length == LENGTH && first[0] == 0 && first[3] == 4;
    }

    private static boolean isGreeting(byte[] first) {
        return first.length == LENGTH && Arrays.equals(first, 0, MAGIC.length, MAGIC, 0, MAGIC.length);
    }

    /** Checks the first {@link #LENGTH} bytes of a greeting or its answer. */
    private static void requireSupported(byte[] first) throws IOException {
        if (!isGreeting(first)) {
            throw Arrays.equals(first, HTTP2)
                    ? new OlderMemberException()
                    : new IOException("a connection that is not from a member");
        }
        if (ByteBuffer.wrap(first).getShort(MAGIC.length) < VERSION) {
            throw new OlderMemberException();
        }
    }

    /**
     * Reads a greeting, answers, and returns the id of the caller.
     *
     * @throws OlderMemberException if the caller speaks the protocol of an older release
     * @throws RefusedGreetingException if the reception refuses the caller
     */
    static String answer(InputStream in, OutputStream out, Reception reception) throws IOException {
        requireSupported(in.readNBytes(LENGTH));
        int length = in.read();
        byte[] id = in.readNBytes(Math.max(length, 0));
        if (length < 1 || id.length < length) {
            throw new EOFException("no member id in the greeting");
        }
        String caller = new String(id, StandardCharsets.UTF_8);
        out.write(ByteBuffer.allocate(LENGTH).put(MAGIC).putShort(VERSION).array());
        DataInputStream from = new DataInputStream(in);
        Optional<Refusal> refused = reception.refusal(caller, text(from), part(from));
        if (refused.isPresent()) {
            Refusal refusal = refused.get();
            out.write(parts(new byte[] {1}, bytes(refusal.member()), bytes(refusal.reason()), refusal.payload()));
            throw new RefusedGreetingException(refusal);
        }
        out.write(0);
        return caller;
    }

    private static byte[] parts(byte[] head, byte[]... parts) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream to = new DataOutputStream(bytes);
        to.write(head);
        for (byte[] part : parts) {
            to.writeShort(part.length);
            to.write(part);
        }
        return bytes.toByteArray();
    }

    private static byte[] part(DataInputStream from) throws IOException {
        byte[] part = new byte[from.readUnsignedShort()];
        from.readFully(part);
        return part;
    }

    private static String text(DataInputStream from) throws IOException {
        return new String(part(from), StandardCharsets.UTF_8);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
