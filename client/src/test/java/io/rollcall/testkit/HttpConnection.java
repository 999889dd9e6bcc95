package io.rollcall.testkit;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import javax.net.ssl.SSLContext;

/**
 * A connection that sends exactly the given bytes and reads whole answers, one after another. For one thread at a time.
 */
public final class HttpConnection implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = (int) Eventually.PATIENCE.toMillis();

    private final Socket socket;
    private final InputStream in;

    public HttpConnection(int port) throws IOException {
        this(port, 0);
    }

    /** @param receiveBuffer size of the kernel's receive buffer in bytes; 0 for the default */
    public HttpConnection(int port, int receiveBuffer) throws IOException {
        this(Ports.loopback(port), receiveBuffer);
    }

    public HttpConnection(InetSocketAddress address, int receiveBuffer) throws IOException {
        this(new Socket(), address, receiveBuffer);
    }

    /** Opens a TLS connection. The handshake begins with the first byte that is sent. */
    public HttpConnection(int port, SSLContext tls) throws IOException {
        this(tls.getSocketFactory().createSocket(), Ports.loopback(port), 0);
    }

    private HttpConnection(Socket socket, InetSocketAddress address, int receiveBuffer) throws IOException {
        this(connect(socket, address, receiveBuffer));
    }

    /** Uses a connected socket, and keeps its options. */
    public HttpConnection(Socket socket) throws IOException {
        this.socket = socket;
        in = new BufferedInputStream(socket.getInputStream(), 65_536);
    }

    private static Socket connect(Socket socket, InetSocketAddress address, int receiveBuffer) throws IOException {
        if (receiveBuffer > 0) {
            socket.setReceiveBufferSize(receiveBuffer);
        }
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.connect(address, TIMEOUT_MILLIS);
        return socket;
    }

    /** Returns the socket, for tests of broken connections. */
    public Socket socket() {
        return socket;
    }

    public static byte[] get(String path) {
        return request("GET " + path, "Accept: application/json\r\n", "");
    }

    public static byte[] put(String path) {
        return request("PUT " + path, "Content-Length: 0\r\n", "");
    }

    /** Returns a request with JSON; {@code headers} are further header lines, each with its end. */
    public static byte[] post(String path, String headers, String json) {
        int length = json.getBytes(StandardCharsets.UTF_8).length;
        return request(
                "POST " + path,
                "Accept: application/json\r\n" + headers + "Content-Type: application/json\r\nContent-Length: " + length
                        + "\r\n",
                json);
    }

    private static byte[] request(String line, String headers, String body) {
        return (line + " HTTP/1.1\r\nHost: localhost\r\n" + headers + "\r\n" + body).getBytes(StandardCharsets.UTF_8);
    }

    /** Sends one request on a new connection. */
    public static HttpAnswer exchange(int port, byte[] request) throws IOException {
        try (HttpConnection connection = new HttpConnection(port)) {
            return connection.ask(request);
        }
    }

    /** Sends text, one byte for each character. */
    public void send(String text) throws IOException {
        send(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    public void send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    /** Sends bytes if the server still reads. A server that rejects a request early may have stopped. */
    public void trySending(byte... bytes) {
        try {
            send(bytes);
        } catch (IOException closed) {
            // The answer tells the reason.
        }
    }

    public HttpAnswer ask(byte[] request) throws IOException {
        trySending(request);
        return read();
    }

    public HttpAnswer ask(String request) throws IOException {
        send(request);
        return read(request.startsWith("HEAD "));
    }

    /** Reads the answer to any request but HEAD. */
    public HttpAnswer read() throws IOException {
        return read(false);
    }

    /** Reads the next answer; {@code toHead} if the request was a HEAD, whose answer has no body. */
    public HttpAnswer read(boolean toHead) throws IOException {
        StringBuilder head = new StringBuilder(256);
        int length = -1;
        boolean chunked = false;
        for (String line = line(); !line.isEmpty(); line = line()) {
            head.append(line).append("\r\n");
            String field = line.toLowerCase(Locale.ROOT);
            if (field.startsWith("content-length:")) {
                length = Integer.parseInt(field.substring(15).strip());
            } else if (field.startsWith("transfer-encoding:")) {
                chunked = field.endsWith("chunked");
            }
        }
        HttpAnswer answer = new HttpAnswer(head.toString(), new byte[0], Duration.ZERO);
        if (toHead || answer.status() < 200 || answer.status() == 204 || answer.status() == 304) {
            return answer;
        }
        byte[] body = chunked ? chunks().readAllBytes() : length < 0 ? in.readAllBytes() : in.readNBytes(length);
        return new HttpAnswer(answer.head(), body, Duration.ZERO);
    }

    /** Returns a body in chunks as a stream. It must be read before the next answer. */
    public InputStream chunks() {
        return new InputStream() {
            private int left = -1;

            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] bytes, int from, int most) throws IOException {
                if (left <= 0 && !next()) {
                    return -1;
                }
                int count = in.read(bytes, from, Math.min(most, left));
                if (count < 0) {
                    throw new EOFException("the connection ended in a chunk");
                }
                left -= count;
                if (left == 0) {
                    line();
                }
                return count;
            }

            // Reads the size of the next chunk, or the trailers after the last one.
            private boolean next() throws IOException {
                if (left == -2) {
                    return false;
                }
                left = Integer.parseInt(line().replaceFirst(";.*", "").strip(), 16);
                if (left == 0) {
                    left = -2;
                    while (!line().isEmpty()) {
                        // Skips a trailer.
                    }
                }
                return left > 0;
            }
        };
    }

    /** Reads a line without its end. */
    public String line() throws IOException {
        StringBuilder line = new StringBuilder(64);
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the connection ended after '" + line + "'");
            }
            if (next != '\r') {
                line.append((char) next);
            }
        }
        return line.toString();
    }

    /** Whether input is available without waiting. */
    public boolean hasInput() throws IOException {
        return in.available() > 0;
    }

    /** Reads until the server closes or resets the connection. */
    public String rest() throws IOException {
        try {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (SocketException reset) {
            return "";
        }
    }

    @Override
    public void close() throws IOException {
        if (!socket.isClosed()) {
            // With a time-out, a TLS socket waits that long for the peer's last byte.
            socket.setSoTimeout(0);
        }
        socket.close();
    }
}
