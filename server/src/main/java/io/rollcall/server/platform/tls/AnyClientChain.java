package io.rollcall.server.platform.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Lets a handshake succeed with any client certificate. The handshake still proves that the client has the key.
 * {@code ClientCertificates} checks the chain afterwards, so that a client gets a readable refusal, and can use a
 * password whatever certificate it has.
 */
final class AnyClientChain extends X509ExtendedTrustManager {
    private final X509Certificate[] authorities;

    AnyClientChain(X509Certificate[] authorities) {
        this.authorities = authorities;
    }

    /** Whether the handshake asks for a client certificate. */
    boolean isWanted() {
        return authorities.length > 0;
    }

    /** The handshake names these CAs, so that a browser does not ask its user about other certificates. */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.clone();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("this trust manager accepts no server");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkServerTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        checkServerTrusted(chain, type);
    }
}
