package io.rollcall.server.liveness.crashes;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.internal.HostAndPort;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.server.platform.network.IpLiteral;
import io.rollcall.server.platform.network.PortConnector;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The IP address and port that an instance has registered. */
record InstancePort(InetAddress address, int port) {
    /** A statement begins with its id, host name, application, IP address and ports. */
    private static final int HEAD_BYTES = 400;

    private static final String BEFORE_ADDRESS = "\"ipAddr\":\"";
    private static final String BEFORE_PORT = "\"port\":{\"$\":";
    private static final String ENABLED = ",\"@enabled\":\"true\"";

    /** Returns null if either is missing. Decodes only an unusual statement, because each registration passes here. */
    static @Nullable InstancePort of(EncodedInstance statement) {
        byte[] members = statement.members();
        String head = new String(members, 0, Math.min(members.length, HEAD_BYTES), StandardCharsets.ISO_8859_1);
        int address = head.indexOf(BEFORE_ADDRESS);
        int port = head.indexOf(BEFORE_PORT, address);
        int portEnd = head.indexOf(',', port);
        if (address < 0 || port < 0 || !head.startsWith(ENABLED, portEnd)) {
            Destination destination = Destination.of(statement.instance());
            return of(destination.ipAddr(), destination.port());
        }
        address += BEFORE_ADDRESS.length();
        return of(
                head.substring(address, head.indexOf('"', address)),
                Integer.parseInt(head, port + BEFORE_PORT.length(), portEnd, 10));
    }

    static @Nullable InstancePort of(String ipAddr, int port) {
        InetAddress address = HostAndPort.ipAddress(ipAddr).orElse(null);
        return address == null || port < 1 || port > 65_535 ? null : new InstancePort(address, port);
    }

    /** Whether a request from {@code source} came from this host, and not through a proxy or NAT. */
    boolean isAt(@Nullable InetAddress source) {
        return source != null
                && (address.equals(source) || (address.isLoopbackAddress() && source.isLoopbackAddress()));
    }

    /** Says what a connect has found, as the end of a sentence about the instance. */
    String describe(PortConnector.Result result) {
        return "a probe of " + this
                + switch (result) {
                    case ACCEPTED -> " succeeded";
                    case REFUSED -> " was refused";
                    case UNANSWERED -> " got no response";
                    case LOCAL_FAILURE -> " failed within this node";
                };
    }

    @Override
    public String toString() {
        return IpLiteral.withPort(address, port);
    }
}
