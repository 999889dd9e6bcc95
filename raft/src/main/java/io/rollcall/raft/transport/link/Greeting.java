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

    private static final String CLOSED = "it closed the connection: does only one of both members use TLS?";

    private Greeting() {}

    /**
     * Sends the greeting and waits for the answer.
     *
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
        // A port with TLS answers with an alert, which is shorter than a greeting.
        if (answer.length < LENGTH) {
            throw new EOFException(CLOSED);
        }
        if (!isGreeting(answer)) {
            throw new IOException("another program responds there: is that the member's Raft port?");
        }

        out.write(parts(new byte[0], bytes(wanted), payload));
        DataInputStream from = new DataInputStream(in);
        if (from.readBoolean()) {
            throw new RefusedGreetingException(new Refusal(text(from), text(from), part(from)));
        }
    }

    private static boolean isGreeting(byte[] first) {
        return first.length == LENGTH
                && Arrays.equals(first, 0, MAGIC.length, MAGIC, 0, MAGIC.length)
                && ByteBuffer.wrap(first).getShort(MAGIC.length) >= VERSION;
    }

    /**
     * Reads a greeting, answers, and returns the id of the caller.
     *
     * @throws RefusedGreetingException if the reception refuses the caller
     */
    static String answer(InputStream in, OutputStream out, Reception reception) throws IOException {
        if (!isGreeting(in.readNBytes(LENGTH))) {
            throw new IOException("a connection that is not from a member");
        }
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
