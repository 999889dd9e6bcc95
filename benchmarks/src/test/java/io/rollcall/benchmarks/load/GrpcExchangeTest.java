package io.rollcall.benchmarks.load;

import static io.rollcall.testkit.Eventually.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Runs against a minimal HTTP/2 server. */
class GrpcExchangeTest {
    private static final LoadRequest PUT =
            LoadRequest.call("put", "/a.Store/Put", "key".getBytes(StandardCharsets.UTF_8), new byte[300]);

    private final BlockingQueue<Frame> seen = new LinkedBlockingQueue<>();

    @AutoClose
    private final ServerSocket door = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());

    @AutoClose
    private final Load load = new Load(List.of(door.getLocalPort()), 1, Protocol.GRPC, () -> PUT).timeout(PATIENCE);

    private volatile boolean refuses;

    /** The error code of a reset after each answer; negative for no reset. */
    private volatile int reset = -1;

    GrpcExchangeTest() throws IOException {
        Thread thread = new Thread(this::serve, "server");
        thread.setDaemon(true);
        thread.start();
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Frame(int kind, int flags, int stream, byte[] content) {
        static Frame read(DataInputStream in) throws IOException {
            int head = in.readInt();
            int flags = in.readUnsignedByte();
            return new Frame(head & 0xff, flags, in.readInt(), in.readNBytes(head >>> 8));
        }
    }

    private void serve() {
        try (Socket socket = door.accept()) {
            socket.setTcpNoDelay(true);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            in.readNBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".length());
            OutputStream out = socket.getOutputStream();
            out.write(GrpcFrames.frame(GrpcFrames.SETTINGS, 0, new byte[0]));
            while (true) {
                Frame frame = Frame.read(in);
                seen.add(frame);
                if (frame.kind == GrpcFrames.DATA) {
                    answer(out, frame.stream);
                }
            }
        } catch (IOException gone) {
            // The client has closed the connection.
        }
    }

    private void answer(OutputStream out, int stream) throws IOException {
        out.write(GrpcFrames.frame(GrpcFrames.PING, 0, new byte[] {1, 2, 3, 4, 5, 6, 7, 8}));
        if (!refuses) {
            out.write(of(stream, GrpcFrames.frame(GrpcFrames.HEADERS, 4, new byte[] {(byte) 0x88})));
            byte[] data = of(stream, GrpcFrames.frame(GrpcFrames.DATA, 0, new byte[5]));
            // In two pieces, like on a network.
            out.write(data, 0, 4);
            out.flush();
            out.write(data, 4, data.length - 4);
        }
        out.write(of(stream, GrpcFrames.frame(GrpcFrames.HEADERS, 5, new byte[0])));
        if (reset >= 0) {
            out.write(of(stream, GrpcFrames.frame(GrpcFrames.RESET, 0, new byte[] {0, 0, 0, (byte) reset})));
        }
    }

    private static byte[] of(int stream, byte[] frame) {
        frame[8] = (byte) stream;
        return frame;
    }

    private Frame next(int kind, int flags) throws InterruptedException {
        Frame frame = Objects.requireNonNull(seen.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS), "no frame " + kind);
        return frame.kind == kind && frame.flags == flags ? frame : next(kind, flags);
    }

    @Test
    void each_call_has_its_own_stream_and_the_complete_message() throws Exception {
        load.some(3);

        for (int stream = 1; stream <= 5; stream += 2) {
            Frame data = next(GrpcFrames.DATA, GrpcFrames.END_STREAM);
            assertThat(data.stream).isEqualTo(stream);
            // A prefix of five bytes, and two fields with their headers.
            assertThat(data.content).hasSize(5 + 2 + 3 + 3 + 300);
            assertThat(data.content).startsWith(0, 0, 0, 308 >> 8, 308 & 0xff, 0x0a, 3, 'k', 'e', 'y', 0x12);
        }
    }

    @Test
    void settings_and_pings_are_acknowledged() throws Exception {
        load.some(2);

        next(GrpcFrames.SETTINGS, GrpcFrames.ACKNOWLEDGED);
        assertThat(next(GrpcFrames.PING, GrpcFrames.ACKNOWLEDGED).content).containsExactly(1, 2, 3, 4, 5, 6, 7, 8);
    }

    @Test
    void an_answer_without_a_message_is_a_failure() {
        refuses = true;

        assertThatThrownBy(() -> load.some(1)).hasMessageContaining("put was answered by an error");
    }

    @Test
    void a_reset_is_a_failure_only_with_an_error_code() throws IOException {
        reset = 0;
        load.some(3);

        reset = 2;
        assertThatThrownBy(() -> load.some(3)).hasMessageContaining("put with the error code 2");
    }

    @Test
    void a_full_flow_control_window_is_an_error() {
        assertThatThrownBy(() -> load.some(1_000)).hasMessageContaining("window is full");
    }
}
