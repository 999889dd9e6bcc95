package io.rollcall.server.protocol.nacos;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.protocol.nacos.grpc.Payload;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.JsonText;
import io.rollcall.testkit.Ports;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A gRPC connection whose HTTP/2 frames the test writes. It acknowledges nothing, not even the node's settings. */
final class RawCalls implements AutoCloseable {
    static final int DATA = 0;
    static final int RESET = 3;

    /** A type that HTTP/2 tells a server to ignore. */
    static final int UNKNOWN = 0xf0;

    static final int END = 1;

    private static final int HEADERS = 1;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int WINDOW_UPDATE = 8;
    private static final int END_HEADERS = 4;
    private static final int ACK = 1;

    private final Socket socket = new Socket();
    private final DataInputStream in;
    private int nextStream = 1;

    @SuppressWarnings("ArrayRecordComponent") // Frames are never compared.
    record Frame(int type, int flags, int stream, byte[] payload) {}

    /** @param window the bytes that the node may send in each call */
    RawCalls(int nacosPort, int window) throws IOException {
        socket.connect(Ports.loopback(nacosPort + 1_000));
        socket.setSoTimeout((int) Eventually.PATIENCE.toMillis());
        socket.setTcpNoDelay(true);
        in = new DataInputStream(socket.getInputStream());
        write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII));
        send(
                SETTINGS,
                0,
                0,
                ByteBuffer.allocate(6).putShort((short) 4).putInt(window).array());
        allow(0, 1 << 30);
    }

    void write(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    static byte[] frame(int type, int flags, int stream, byte[] payload) {
        return ByteBuffer.allocate(9 + payload.length)
                .putInt(payload.length << 8 | type)
                .put((byte) flags)
                .putInt(stream)
                .put(payload)
                .array();
    }

    void send(int type, int flags, int stream, byte[] payload) throws IOException {
        write(frame(type, flags, stream, payload));
    }

    /** Widens the window of a call. */
    void allow(int stream, int bytes) throws IOException {
        send(WINDOW_UPDATE, 0, stream, ByteBuffer.allocate(4).putInt(bytes).array());
    }

    /** Begins a unary call, and returns its stream. */
    int open() throws IOException {
        return open(Payload.REQUEST.getFullMethodName());
    }

    int open(String method) throws IOException {
        String headers = ":method POST :scheme http :path /" + method
                + " :authority localhost content-type application/grpc te trailers grpc-encoding gzip";
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        List<String> words = List.of(headers.split(" "));
        for (int i = 0; i < words.size(); i++) {
            if (i % 2 == 0) {
                // HPACK's literal header with a new name.
                block.write(0);
            }
            block.write(words.get(i).length());
            block.writeBytes(words.get(i).getBytes(US_ASCII));
        }
        send(HEADERS, END_HEADERS, nextStream, block.toByteArray());
        nextStream += 2;
        return nextStream - 2;
    }

    /** Opens the stream of the connection, and returns it. */
    int setUp() throws IOException {
        int stream = open(Payload.STREAM.getFullMethodName());
        send(DATA, 0, stream, message("ConnectionSetupRequest", "{}"));
        return stream;
    }

    /** A message with gRPC's prefix. JSON has single quotes. */
    static byte[] message(String type, String json) {
        return prefixed(0, new Payload(type, "", json.replace('\'', '"').getBytes(UTF_8)).encode());
    }

    static byte[] prefixed(int compressed, byte[] message) {
        return ByteBuffer.allocate(5 + message.length)
                .put((byte) compressed)
                .putInt(message.length)
                .put(message)
                .array();
    }

    /** Sends a whole unary call, and returns its stream. */
    int call(byte[] message) throws IOException {
        int stream = open();
        for (int at = 0; at < message.length; at += 16_384) {
            int end = Math.min(message.length, at + 16_384);
            send(DATA, end == message.length ? END : 0, stream, Arrays.copyOfRange(message, at, end));
        }
        return stream;
    }

    Frame next() throws IOException {
        int head = in.readInt();
        return new Frame(head & 0xff, in.readUnsignedByte(), in.readInt(), in.readNBytes(head >>> 8));
    }

    /** Reads the answer of a call, and drops all other frames. */
    JsonNode answer(int stream) throws IOException {
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        Frame frame;
        do {
            frame = next();
            if (frame.stream() == stream && frame.type() == DATA) {
                data.writeBytes(frame.payload());
            }
        } while (frame.stream() != stream || (frame.type() != RESET && (frame.flags() & END) == 0));
        return JsonText.read(Payload.decode(Arrays.copyOfRange(data.toByteArray(), 5, data.size()))
                .body());
    }

    /** Returns once the node has read all earlier frames, with the frames that it has sent until then. */
    List<Frame> ping() throws IOException {
        send(PING, 0, 0, new byte[8]);
        List<Frame> before = new ArrayList<>();
        for (Frame frame = next(); frame.type() != PING || frame.flags() != ACK; frame = next()) {
            before.add(frame);
        }
        return before;
    }

    void endOutput() throws IOException {
        socket.shutdownOutput();
    }

    /** Reads until the node closes the connection. */
    void awaitEnd() throws IOException {
        try {
            in.skipNBytes(Long.MAX_VALUE);
        } catch (EOFException | SocketException ended) {
            close();
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
