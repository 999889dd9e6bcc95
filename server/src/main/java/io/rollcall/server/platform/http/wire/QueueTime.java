package io.rollcall.server.platform.http.wire;

import java.util.OptionalLong;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.http.HttpRequestPacket;

/** The time at which a request began to wait for the check of its login, or for a worker, by the node's clock. */
public final class QueueTime {

    private static final Attribute<Long> NANOS =
            Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("rollcall.queued-at");

    private QueueTime() {}

    /** The first wait counts. */
    public static void note(HttpRequestPacket request, long nanos) {
        if (NANOS.peek(request) == null) {
            NANOS.set(request, nanos);
        }
    }

    /** Empty if the request has not waited. */
    public static OptionalLong nanos(HttpRequestPacket request) {
        Long nanos = NANOS.peek(request);
        return nanos == null ? OptionalLong.empty() : OptionalLong.of(nanos);
    }
}
