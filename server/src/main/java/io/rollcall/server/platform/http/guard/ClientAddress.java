package io.rollcall.server.platform.http.guard;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.glassfish.grizzly.Connection;
import org.jspecify.annotations.Nullable;

/** The address at the other end of a connection. Headers that name another sender are ignored. */
public final class ClientAddress {
    private ClientAddress() {}

    /** Returns the address; null if the connection is closed. */
    public static @Nullable InetAddress of(Connection<?> connection) {
        return connection.getPeerAddress() instanceof InetSocketAddress peer ? peer.getAddress() : null;
    }

    public static InetAddress orLoopback(Connection<?> connection) {
        InetAddress address = of(connection);
        return address == null ? InetAddress.getLoopbackAddress() : address;
    }
}
