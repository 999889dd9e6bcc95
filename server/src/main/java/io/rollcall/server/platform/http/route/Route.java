package io.rollcall.server.platform.http.route;

import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.reply.AsyncResponses;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.wire.HeaderBytes;
import io.rollcall.server.platform.http.workers.WorkerPool;
import java.util.Locale;
import java.util.concurrent.atomic.LongAdder;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.util.ByteChunk;
import org.glassfish.jersey.uri.UriComponent;
import org.jspecify.annotations.Nullable;

/**
 * A row of the {@link RouteTable}, with a label such as {@code PUT /{base}/apps/{app}/{id}}.
 *
 * @param isWrite whether the request may change more than a lease
 * @param keepsAlive whether the request renews or registers, so that the registry decides on an expired token
 * @param segmentsAfterApp how many segments of the path follow the name of the application; {@link PathTemplate#ABSENT}
 *     if it names none
 */
public record Route(
        String label,
        Role role,
        Scope scope,
        boolean isReplicated,
        WorkerPool pool,
        boolean isImmediate,
        boolean isWrite,
        boolean keepsAlive,
        int mostBodyBytes,
        boolean needsSync,
        boolean worksWithoutEntries,
        boolean eurekaList,
        String tokenHeader,
        RouteHandler handler,
        @Nullable FastPath fastPath,
        int segmentsAfterApp,
        LongAdder fastAnswers,
        RouteTimes times) {
    public boolean isForAnyone() {
        return role == Role.ANYONE;
    }

    /** Whether another node or a Eureka server sends this request. */
    public boolean isFromPeer(HttpRequestPacket request) {
        return role == Role.PEER || role == Role.EUREKA || (isReplicated && ReplicationHeaders.mark(request));
    }

    /**
     * Answers a request by the fast path; null if there is none, or if it leaves the request to the resource. A
     * {@link Reply.Later} is for {@link AsyncResponses#start}.
     */
    public @Nullable Reply answerFast(HttpRequestPacket request, byte[] body, int mostBytes) {
        Reply reply = fastPath == null ? null : fastPath.answer(request, body, mostBytes);
        if (reply instanceof Reply.Whole) {
            fastAnswers.increment();
        }
        return reply;
    }

    /** The application that the path of a request names, in upper case; null if this route has none. */
    public @Nullable String application(HttpRequestPacket request) {
        if (segmentsAfterApp == PathTemplate.ABSENT) {
            return null;
        }
        ByteChunk path = HeaderBytes.path(request);
        String name = PathTemplate.segmentFromEnd(path.getBuffer(), path.getStart(), path.getEnd(), segmentsAfterApp);
        try {
            String decoded = name.indexOf('%') < 0 ? name : UriComponent.decode(name, UriComponent.Type.PATH_SEGMENT);
            return decoded.toUpperCase(Locale.ROOT);
        } catch (IllegalArgumentException broken) {
            // The dispatcher will refuse the path.
            return name;
        }
    }

    @Override
    public String toString() {
        return label;
    }
}
