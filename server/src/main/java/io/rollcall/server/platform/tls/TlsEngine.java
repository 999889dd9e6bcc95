package io.rollcall.server.platform.tls;

import io.grpc.netty.shaded.io.netty.util.ReferenceCounted;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;

/** The engine of one connection. Its owner must close it exactly once, or give it to Netty's {@code SslHandler}. */
public record TlsEngine(SSLEngine ssl) implements AutoCloseable {
    public boolean isNative() {
        return ssl instanceof ReferenceCounted;
    }

    /** Whether the handshake has succeeded. Valid once the engine has read a record. */
    public boolean isEstablished() {
        return ssl.getHandshakeStatus() == SSLEngineResult.HandshakeStatus.NOT_HANDSHAKING
                && !ssl.isInboundDone()
                && !ssl.isOutboundDone();
    }

    /** Frees the native memory. Other threads may still call the engine, which then reports that it is closed. */
    @Override
    public void close() {
        if (ssl instanceof ReferenceCounted counted) {
            counted.release();
        }
    }
}
