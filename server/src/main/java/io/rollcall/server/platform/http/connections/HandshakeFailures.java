package io.rollcall.server.platform.http.connections;

import io.rollcall.client.tls.CertificateNames;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.glassfish.grizzly.Connection;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs why TLS handshakes with clients fail. Many clients log no cause of their own. */
final class HandshakeFailures {
    private static final Logger log = LoggerFactory.getLogger(HandshakeFailures.class);

    /** The alerts with which clients refuse a certificate (RFC 8446, 6.2). */
    private static final Pattern REFUSAL = Pattern.compile("(?i)(fatal alert: |_alert_)(.*certificate.*|unknown_ca)");

    /**
     * The messages of the JDK and of BoringSSL for any unencrypted TLS alert, as when OpenSSL rejects a certificate or a
     * client times out.
     */
    private static final Pattern UNREADABLE_ALERT =
            Pattern.compile("Insufficient buffer remaining for AEAD|BAD_PACKET_LENGTH");

    /** Netty's message if {@code Sha2Keys} withholds the node's key. */
    private static final String NO_KEY = "Unable to find key material";

    private final Supplier<X509Certificate> own;
    private final LongAdder failures = new LongAdder();

    /** @param own returns the certificate that this node shows now */
    HandshakeFailures(Supplier<X509Certificate> own) {
        this.own = own;
    }

    /** @param why null if the client closed the connection without a word */
    void report(Connection<?> client, @Nullable String why) {
        if (client.getPeerAddress() instanceof InetSocketAddress address) {
            failures.increment();
            log.warn(
                    "the TLS handshake with {} failed: {}", address.getAddress().getHostAddress(), explain(why));
        }
    }

    String explain(@Nullable String message) {
        if (message == null || UNREADABLE_ALERT.matcher(message).find()) {
            return "the client gave up and named no reason. Either the handshake took too long for it, or it rejects the certificate"
                    + certificateHint();
        }
        if (message.startsWith(NO_KEY)) {
            return "it needs a signature with SHA-1, which this node rejects: update its TLS library";
        }
        return REFUSAL.matcher(message).find()
                ? "it rejects the certificate (" + message + ")" + certificateHint()
                : message;
    }

    private String certificateHint() {
        return ". This node's certificate "
                + CertificateNames.of(own.get())
                + ": does the client trust that CA, and use one of these names?";
    }

    long count() {
        return failures.sum();
    }
}
