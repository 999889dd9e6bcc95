package io.rollcall.server.platform.http;

import io.rollcall.client.internal.http.HttpTransport;
import io.rollcall.server.platform.Pauses;
import io.rollcall.server.platform.http.connections.HangUps;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.route.Route;
import io.rollcall.server.platform.http.wire.QueueTime;
import java.util.OptionalLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.Method;
import org.glassfish.grizzly.nio.NIOConnection;
import org.jspecify.annotations.Nullable;

/**
 * Drops a write whose caller has hung up, because the caller may have made newer writes at another node. This applies
 * only to a write that may have waited for {@link Pauses#LONG_WAIT}: some clients close their sending side after each
 * request, and a stopping client may not wait for the answer to its cancel. Thread-safe.
 */
public final class AbandonedWrites {
    public static final String WHY =
            "this write may have waited for seconds, and its caller seems to have hung up; nothing was changed, so send it again";

    private final Pauses pauses;
    private final LongSupplier nanos;
    private final LongAdder dropped = new LongAdder();

    public AbandonedWrites(Pauses pauses, LongSupplier nanos) {
        this.pauses = pauses;
        this.nanos = nanos;
    }

    /** Notes that a request begins to wait for the check of its login, or for a worker. The first wait counts. */
    void queued(HttpRequestPacket request) {
        QueueTime.note(request, nanos.getAsLong());
    }

    /** Returns the answer to a dropped request; null if it may run. The whole body must have been read. */
    @Nullable
    Reply refusal(Route route, HttpRequestPacket request) {
        return route.isWrite() && mayHaveWaited(request) && !route.isFromPeer(request) && drops(request)
                ? Problem.notReady(WHY).reply()
                : null;
    }

    /** Whether to drop a write whose whole body has been read. The answer must then be 503, which ends the connection. */
    public boolean drops(HttpRequestPacket write) {
        boolean drops = mayHaveWaited(write)
                && !namesItsRegistration(write)
                && HangUps.hasHungUp((NIOConnection) write.getConnection());
        if (drops) {
            countDropped();
        }
        return drops;
    }

    private boolean mayHaveWaited(HttpRequestPacket request) {
        OptionalLong queuedAt = QueueTime.nanos(request);
        return pauses.isRecovering()
                || (queuedAt.isPresent() && nanos.getAsLong() - queuedAt.getAsLong() >= Pauses.LONG_WAIT.toNanos());
    }

    /** The registry refuses such a cancel if the instance has registered since, so it can run at any time. */
    private static boolean namesItsRegistration(HttpRequestPacket write) {
        return write.getMethod() == Method.DELETE && write.containsHeader(HttpTransport.REGISTRATION_HEADER);
    }

    public Pauses pauses() {
        return pauses;
    }

    public void countDropped() {
        dropped.increment();
    }

    public long dropped() {
        return dropped.sum();
    }
}
