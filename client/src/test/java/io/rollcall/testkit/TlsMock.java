package io.rollcall.testkit;

import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.wireMockConfig;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.core.WireMockConfiguration;

/** Starts servers of WireMock that speak HTTP and HTTPS, each at a free port. */
public final class TlsMock {
    private TlsMock() {}

    /** The options of a server on loopback that starts and stops quickly. It renders no templates. */
    public static WireMockConfiguration options() {
        return wireMockConfig()
                .bindAddress("127.0.0.1")
                .dynamicPort()
                .templatingEnabled(false)
                .jettyIdleTimeout(Eventually.PATIENCE.toMillis())
                .jettyStopTimeout(0L);
    }

    /** Starts a server with the key and the certificate of this identity. */
    public static WireMockServer start(TestIdentity identity) {
        WireMockServer server = new WireMockServer(options()
                .dynamicHttpsPort()
                .keystorePath(identity.store().toString())
                .keystorePassword(TestIdentity.PASSWORD)
                .keyManagerPassword(TestIdentity.PASSWORD)
                .keystoreType("PKCS12"));
        server.start();
        return server;
    }
}
