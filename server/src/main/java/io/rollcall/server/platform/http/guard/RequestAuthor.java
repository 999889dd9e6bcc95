package io.rollcall.server.platform.http.guard;

import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.http.route.ReplicationHeaders;
import org.glassfish.grizzly.http.HttpRequestPacket;

/** Names the sender of a request for the history of instances. */
public final class RequestAuthor {
    private RequestAuthor() {}

    /** Returns the address, after the name in the access file if the sender has proven it. */
    public static String of(HttpRequestPacket request) {
        Identity identity = Admission.identity(request);
        String address = ClientAddress.orLoopback(request.getConnection()).getHostAddress();
        String sender = identity == null ? address : identity.name() + " at " + address;
        return ReplicationHeaders.mark(request) ? "the Eureka server " + sender : sender;
    }
}
