package io.rollcall.raft.transport.link;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * TLS 1.3 with certificates on both sides. The caller names the protocol in its first message (ALPN), from which the
 * called member recognizes older members.
 */
public record TlsWire(KeyManager keys, TrustManager trusted, Wire.Timing timing) implements Wire {
    private static final String PROTOCOL = "rollcall-raft";
    private static final String OLDER_PROTOCOL = "h2";

    /** A new context for each connection, so that no session outlives the certificates that began it. */
    private SSLSocketFactory sockets() throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(new KeyManager[] {keys}, new TrustManager[] {trusted}, null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException missing) {
            throw new IOException("TLS 1.3 cannot be used: " + missing.getMessage(), missing);
        }
    }

    @Override
    public Socket call(Socket connected, String host, int port) throws IOException {
        SSLSocket socket = (SSLSocket) sockets().createSocket(connected, host, port, true);
        SSLParameters parameters = parameters(socket, PROTOCOL, OLDER_PROTOCOL);
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        if (!PROTOCOL.equals(socket.getApplicationProtocol())) {
            socket.close();
            throw new OlderMemberException();
        }
        return socket;
    }

    @Override
    public Socket accept(Socket accepted) throws IOException {
        ClientHello hello = ClientHello.read(accepted.getInputStream());
        // A member of the first release offers only HTTP/2 in ALPN. Web browsers and scanners offer other protocols
        // too.
        if (hello.protocols().equals(List.of(OLDER_PROTOCOL))) {
            throw new OlderMemberException();
        }
        if (!hello.protocols().contains(PROTOCOL)) {
            throw new IOException("a connection that is not from a member");
        }
        SSLSocket socket = (SSLSocket) sockets().createSocket(accepted, new ByteArrayInputStream(hello.bytes()), true);
        SSLParameters parameters = parameters(socket, PROTOCOL);
        parameters.setNeedClientAuth(true);
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    private static SSLParameters parameters(SSLSocket socket, String... protocols) {
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setProtocols(new String[] {"TLSv1.3"});
        parameters.setApplicationProtocols(protocols);
        return parameters;
    }
}
