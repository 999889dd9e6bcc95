package io.rollcall.server.registry;

import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.network.ClientConnection;
import java.net.InetAddress;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The sender of a request, as its protocol has verified it.
 *
 * @param identity its name and rights; null for an anonymous client, and on a node without an access file
 * @param address the remote address of its connection; null for {@link #NODE}
 * @param protocol a name for the history, such as {@code Nacos}
 * @param request describes the request for the audit log; called only before {@link Registry#apply} returns
 * @param registration the newest lastDirtyTimestamp of a client that changes its own instance; see {@link LateWriteGuard}
 * @param connection null if the request must not start crash detection
 */
public record Caller(
        RequestOrigin origin,
        @Nullable Identity identity,
        @Nullable InetAddress address,
        String protocol,
        Supplier<String> request,
        OptionalLong registration,
        @Nullable ClientConnection connection) {

    public static final String HTTP = "HTTP";

    /** This process. It has all rights, and the history names no author. */
    public static final Caller NODE =
            new Caller(RequestOrigin.CLIENT, new Identity("node", Role.ADMIN, List.of()), null, "", () -> "");

    public Caller(
            RequestOrigin origin,
            @Nullable Identity identity,
            @Nullable InetAddress address,
            String protocol,
            Supplier<String> request) {
        this(origin, identity, address, protocol, request, OptionalLong.empty(), null);
    }

    public Caller withRegistration(OptionalLong timestamp) {
        return new Caller(origin, identity, address, protocol, request, timestamp, connection);
    }

    public Caller withConnection(@Nullable ClientConnection used) {
        return new Caller(origin, identity, address, protocol, request, registration, used);
    }

    /** A client of a protocol whose requests have no path. */
    public static Caller client(String protocol, @Nullable Identity identity, InetAddress address) {
        return new Caller(RequestOrigin.CLIENT, identity, address, protocol, () -> protocol + " request");
    }

    public boolean hasExpiredToken() {
        return identity != null && identity.hasExpired();
    }

    public boolean isEurekaServer() {
        return origin == RequestOrigin.EUREKA_PEER;
    }

    /** The caller's name in the history of an instance. */
    public String author() {
        if (address == null) {
            return "";
        }
        String sender = (identity == null ? "" : identity.name() + " at ") + address.getHostAddress();
        if (isEurekaServer()) {
            return "the Eureka server " + sender;
        }
        return protocol.equals(HTTP) ? sender : sender + " over " + protocol;
    }
}
