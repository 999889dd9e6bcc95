package io.rollcall.benchmarks.tls;

import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSslContextOption;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSslSessionContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;

/** The TLS settings of the load program's clients. */
public final class ClientContexts {
    private ClientContexts() {}

    /**
     * Builds the context of clients that use TLS 1.3 with X25519, as Java's do, and never resume a session. They use
     * BoringSSL and check no chain, so that the load program is not the bottleneck.
     */
    public static SslContext build(SslContextBuilder builder) throws IOException {
        SslContext context = builder.sslProvider(SslProvider.OPENSSL)
                .protocols("TLSv1.3")
                .option(OpenSslContextOption.GROUPS, new String[] {"x25519"})
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .endpointIdentificationAlgorithm(null)
                .build();
        ((OpenSslSessionContext) context.sessionContext()).setSessionCacheEnabled(false);
        return context;
    }
}
