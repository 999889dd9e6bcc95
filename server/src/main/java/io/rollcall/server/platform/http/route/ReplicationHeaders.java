package io.rollcall.server.platform.http.route;

import io.rollcall.replication.PeerReplicator;
import org.glassfish.grizzly.http.HttpRequestPacket;

/** The headers by which a Eureka server marks a replicated request, which the receiver must not replicate again. */
public final class ReplicationHeaders {
    public static final String EUREKA = "x-netflix-discovery-replication";
    public static final String SHORT = PeerReplicator.REPLICATION_HEADER;

    private ReplicationHeaders() {}

    /** Whether a request has such a header, with exactly the value {@code true}. */
    public static boolean mark(HttpRequestPacket request) {
        return "true".equals(request.getHeader(EUREKA)) || "true".equals(request.getHeader(SHORT));
    }
}
