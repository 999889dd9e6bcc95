package io.rollcall.server.cli;

import com.github.tomakehurst.wiremock.WireMockServer;
import io.rollcall.testkit.TlsMock;

/** A running WireMock server on loopback, without Jetty's short limits for an idle connection and for its stop. */
public final class PatientMock extends WireMockServer implements AutoCloseable {
    public PatientMock() {
        super(TlsMock.options());
        start();
    }

    @Override
    public String baseUrl() {
        return "http://127.0.0.1:" + port();
    }

    @Override
    public void close() {
        stop();
    }
}
