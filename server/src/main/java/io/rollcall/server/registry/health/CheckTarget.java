package io.rollcall.server.registry.health;

import io.rollcall.server.platform.config.checks.CheckSpec;
import io.rollcall.server.platform.config.checks.HttpCheckRequest;
import io.rollcall.server.platform.network.IpLiteral;
import java.net.InetAddress;
import java.time.Duration;

/** A check for a {@link Dialer}, which resolves no name: the host is only compared with the certificate. */
public record CheckTarget(
        CheckSpec.Kind kind, InetAddress address, int port, String host, HttpCheckRequest request, Duration timeout) {

    public String where() {
        return IpLiteral.withPort(address, port);
    }
}
