package io.rollcall.raft.transport.link;

import io.rollcall.client.tls.CertificateNames;
import io.rollcall.client.wire.Excerpt;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * TLS 1.3 with certificates on both sides. The caller names the protocol in its first message (ALPN), from which the
 * called member tells members from browsers and scanners.
 *
 * @param memberHosts the hosts of the known members. A caller's certificate must name one, because its CA may sign for
 *     other programs too
 */
public record TlsWire(KeyManager keys, TrustManager trusted, Supplier<List<String>> memberHosts, Wire.Timing timing)
        implements Wire {
    private static final String PROTOCOL = "rollcall-raft";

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
        SSLParameters parameters = parameters(socket);
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.startHandshake();

        return socket;
    }

    @Override
    public Socket accept(Socket accepted) throws IOException {
        SSLSocket socket = (SSLSocket) sockets().createSocket(accepted, null, true);
        SSLParameters parameters = parameters(socket);
        parameters.setNeedClientAuth(true);
        socket.setSSLParameters(parameters);
        AtomicBoolean isMember = new AtomicBoolean();
        socket.setHandshakeApplicationProtocolSelector((same, offered) -> {
            isMember.set(offered.contains(PROTOCOL));
            return isMember.get() ? PROTOCOL : null;
        });
        try {
            socket.startHandshake();
        } catch (IOException failed) {
            throw isMember.get() ? failed : new IOException("a connection that is not from a member", failed);
        }
        CertificateNames names =
                CertificateNames.of((X509Certificate) socket.getSession().getPeerCertificates()[0]);
        if (memberHosts.get().stream().noneMatch(names::include)) {
            throw new SSLHandshakeException(
                    "its certificate names no member's host. It " + Excerpt.of(names.toString(), 300)
                            + ". If that is a member, add it to raft.members here, or issue a certificate for its host");
        }
        return socket;
    }

    private static SSLParameters parameters(SSLSocket socket) {
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setProtocols(new String[] {"TLSv1.3"});
        parameters.setApplicationProtocols(new String[] {PROTOCOL});
        return parameters;
    }
}
