package io.rollcall.client.internal.net;

import io.rollcall.client.model.internal.HostAndPort;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** One connection for HTTP/1.1. One thread uses it at a time, and an interrupt of that thread closes it. */
final class ServerConnection {
    /**
     * Writes are split into pieces of this size, because the JDK keeps an off-heap buffer for each thread that is as
     * large as the thread's largest write.
     */
    private static final int MAX_WRITE_BYTES = 16 << 10;

    private final ServerRoute route;
    private final Optional<SSLContext> tls;
    private final KnownHosts hosts;
    private final InetAddress address;
    private final SocketChannel channel;
    private final InputStream in;
    private final OutputStream out;

    /** The server closed the connection before the first byte of an answer. */
    static final class UnansweredException extends ProtocolException {
        private static final long serialVersionUID = 1L;

        UnansweredException() {
            super("no response before it closed the connection: did it stop, or is it a port for https?");
        }
    }

    private ServerConnection(
            ServerRoute route, Optional<SSLContext> tls, KnownHosts hosts, SocketChannel channel, Socket socket)
            throws IOException {
        this.route = route;
        this.tls = tls;
        this.hosts = hosts;
        this.address = channel.socket().getInetAddress();
        this.channel = channel;
        this.in = new BufferedInputStream(socket.getInputStream());
        this.out = new BufferedOutputStream(socket.getOutputStream(), 2_048);
    }

    static ServerConnection open(ServerRoute route, Optional<SSLContext> tls, KnownHosts hosts, Duration timeout)
            throws IOException {
        SocketChannel channel = hosts.connect(route.firstHost(), route.firstPort(), timeout);
        InetAddress address = channel.socket().getInetAddress();
        try {
            return new ServerConnection(
                    route,
                    tls,
                    hosts,
                    channel,
                    route.isSecure() ? secure(route, tls, channel.socket(), timeout) : channel.socket());
        } catch (IOException | RuntimeException | Error failed) {
            channel.close();
            hosts.demote(route.firstHost(), address, route.firstPort());
            if (failed instanceof SocketTimeoutException) {
                throw new HttpTimeoutException(
                        "it accepts the connection, but does not complete the TLS handshake in time; its process may hang");
            }
            throw failed;
        }
    }

    private static Socket secure(ServerRoute route, Optional<SSLContext> tls, Socket plain, Duration timeout)
            throws IOException {
        plain.setSoTimeout((int) Math.min(timeout.toMillis(), Integer.MAX_VALUE));
        if (route.proxy() != null) {
            openTunnel(route, plain);
        }
        SSLSocketFactory factory =
                tls.map(SSLContext::getSocketFactory).orElseGet(() -> (SSLSocketFactory) SSLSocketFactory.getDefault());
        String name = route.certifiedName();
        SSLSocket socket = (SSLSocket) factory.createSocket(plain, name, route.port(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(checksNames() ? "HTTPS" : null);
        if (HostAndPort.ipAddress(name).isEmpty()) {
            // By default, the JDK sends SNI only for host names that contain a dot.
            parameters.setServerNames(List.of(new SNIHostName(name)));
        }
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        plain.setSoTimeout(0);
        return socket;
    }

    /**
     * Whether to verify host names. Earlier releases used the JDK's HTTP client, so its system property for turning the
     * check off still applies.
     */
    private static boolean checksNames() {
        String off = System.getProperty("jdk.internal.httpclient.disableHostnameVerification", "false");
        return !off.isEmpty() && !Boolean.parseBoolean(off);
    }

    private static void openTunnel(ServerRoute route, Socket proxy) throws IOException {
        String target = route.host() + ":" + route.port();
        proxy.getOutputStream()
                .write(("CONNECT " + target + " HTTP/1.1\r\nHost: " + target + "\r\n\r\n")
                        .getBytes(StandardCharsets.ISO_8859_1));
        int status;
        try {
            status = AnswerHead.read(proxy.getInputStream()).status();
        } catch (SocketTimeoutException late) {
            throw new HttpTimeoutException("the proxy " + route.firstHost()
                    + " does not open the connection in time; http.nonProxyHosts bypasses it");
        }
        if (status / 100 != 2) {
            throw new ProtocolException("the proxy " + route.firstHost() + " rejects the connection with " + status
                    + "; http.nonProxyHosts bypasses it");
        }
    }

    ServerRoute route() {
        return route;
    }

    Optional<SSLContext> tls() {
        return tls;
    }

    InetAddress address() {
        return address;
    }

    /** Sends later requests to another address of the host, if it has one. */
    void demote() {
        hosts.demote(route.firstHost(), address, route.firstPort());
    }

    InputStream input() {
        return in;
    }

    /** Sends a request, and reads the head of its answer. */
    AnswerHead exchange(OutgoingRequest request) throws IOException {
        if (!request.isRead()) {
            resetOnClose(true);
        }
        try {
            write(request);
        } catch (IOException closed) {
            // A server may refuse a large body and close the connection. The read below then either finds the server's
            // answer or fails too.
        }
        if (!answerBegins()) {
            throw new UnansweredException();
        }
        if (!request.isRead()) {
            resetOnClose(false);
        }
        return AnswerHead.read(in);
    }

    /**
     * After an ordinary close, the kernel goes on sending a lost request, which can then undo a newer write. A reset
     * discards it. The option must be set beforehand, because an interrupt or the end of the process closes the socket.
     */
    private void resetOnClose(boolean resets) {
        try {
            channel.setOption(StandardSocketOptions.SO_LINGER, resets ? 0 : -1);
        } catch (IOException closed) {
            // The next read reports the failure, or still finds the server's answer.
        }
    }

    private void write(OutgoingRequest request) throws IOException {
        out.write(request.head(route).getBytes(StandardCharsets.ISO_8859_1));
        byte[] body = request.body();
        for (int offset = 0; offset < body.length; offset += MAX_WRITE_BYTES) {
            out.write(body, offset, Math.min(MAX_WRITE_BYTES, body.length - offset));
        }
        out.flush();
    }

    private boolean answerBegins() throws IOException {
        try {
            in.mark(1);
            int first = in.read();
            in.reset();
            return first >= 0;
        } catch (SocketException reset) {
            return false;
        }
    }

    /** Whether the server has neither closed the connection nor sent anything since its last answer. Never blocks. */
    boolean isUsable() {
        try {
            channel.configureBlocking(false);
            int read = channel.read(ByteBuffer.allocate(1));
            channel.configureBlocking(true);
            return read == 0 && in.available() == 0;
        } catch (IOException broken) {
            return false;
        }
    }

    /** Closes the socket without a TLS close_notify, because sending it could block. */
    void close() {
        try {
            channel.close();
        } catch (IOException broken) {
            // The socket is released in any case.
        }
    }
}
