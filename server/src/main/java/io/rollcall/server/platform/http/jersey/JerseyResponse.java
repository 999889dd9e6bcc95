package io.rollcall.server.platform.http.jersey;

import io.rollcall.server.platform.http.reply.AsyncResponses;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.reply.ReplySender;
import io.rollcall.server.platform.http.reply.ResponseTimeout;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.OutputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.glassfish.grizzly.http.Method;
import org.glassfish.grizzly.http.server.Request;
import org.glassfish.grizzly.http.server.Response;
import org.glassfish.grizzly.http.server.TimeoutHandler;
import org.glassfish.grizzly.nio.NIOConnection;
import org.glassfish.jersey.server.ContainerException;
import org.glassfish.jersey.server.ContainerResponse;
import org.glassfish.jersey.server.spi.ContainerResponseWriter;
import org.jspecify.annotations.Nullable;

/**
 * Writes the answer of a resource, at most once. Until the resource suspends the request, only the request's thread
 * uses this object. Afterwards the answer or a time-out can come from any thread, and the first one is written.
 */
final class JerseyResponse implements ContainerResponseWriter {
    /** Time limit for resources that set none. The longest operation, a drain, takes up to 60 s. */
    private static final long LATEST_SECONDS = 90;

    private final Request request;
    private final Response response;
    private final byte[] body;
    private final AsyncResponses later;
    private final ReplySender sender;
    private final NIOConnection connection;
    private final AtomicReference<@Nullable Thread> writer = new AtomicReference<>();
    private boolean suspended;
    private boolean abandoned;
    private boolean ended;

    /** The answer, if the {@link ReplySender} sends it in place of Jersey. */
    private @Nullable Reply instead;

    JerseyResponse(Request request, Response response, byte[] body, AsyncResponses later, ReplySender sender) {
        this.request = request;
        this.response = response;
        this.body = body;
        this.later = later;
        this.sender = sender;
        this.connection = (NIOConnection) request.getRequest().getConnection();
    }

    Request request() {
        return request;
    }

    byte[] body() {
        return body;
    }

    @Override
    public boolean suspend(long time, TimeUnit unit, @Nullable TimeoutHandler handler) {
        if (suspended) {
            return false;
        }
        suspended = true;
        long seconds = time > 0 ? Math.max(1, unit.toSeconds(time)) : LATEST_SECONDS;
        ResponseTimeout.start(
                connection,
                response,
                seconds,
                tooLate -> {
                    if (handler != null) {
                        later.execute(() -> handler.onTimeout(this));
                    }
                    return false;
                },
                sender.inFlight());
        return true;
    }

    @Override
    public void setSuspendTimeout(long time, TimeUnit unit) {
        if (!suspended) {
            throw new IllegalStateException("nothing waits for this response yet");
        }
        response.getSuspendContext().setTimeout(time, unit);
    }

    /** Takes a {@link Reply} or a large body from Jersey, whose streams copy it and block on slow clients. */
    void takeOver(ContainerResponse answer) {
        Object entity = answer.getEntity();
        if (entity instanceof byte[] bytes
                && (bytes.length > ReplySender.USUAL_BYTES || sender.extendsRefusal(request, answer.getStatus()))) {
            instead = Reply.of(answer.getStatus(), headers(answer), bytes);
        } else if (entity instanceof StreamingOutput streamed
                && request.getMethod() == Method.GET
                && answer.getStatus() == 200) {
            // Only reads, because a streamed reply can be refused.
            instead = new Reply.Streamed(headers(answer), streamed);
        } else if (entity instanceof Reply reply) {
            instead = reply;
        } else {
            return;
        }
        answer.setEntity(null);
    }

    private static Map<String, String> headers(ContainerResponse answer) {
        Map<String, String> headers = new LinkedHashMap<>();
        answer.getStringHeaders().forEach((name, values) -> headers.put(name, String.join(", ", values)));
        return headers;
    }

    @Override
    public OutputStream writeResponseStatusAndHeaders(long length, ContainerResponse answer) {
        if (suspended && !begin()) {
            return OutputStream.nullOutputStream();
        }
        if (instead != null) {
            ended = true;
            sender.send(request, response, instead);
            return OutputStream.nullOutputStream();
        }
        if (!connection.isOpen()) {
            return OutputStream.nullOutputStream();
        }
        // The answer is small, or as large as its request. With a limit on the queue, Grizzly would block this thread
        // on a slow client.
        connection.setMaxAsyncWriteQueueSize(Integer.MAX_VALUE);
        var status = answer.getStatusInfo();
        response.setStatus(status.getStatusCode(), status.getReasonPhrase());
        response.setContentLengthLong(length);
        for (Map.Entry<String, List<String>> header : answer.getStringHeaders().entrySet()) {
            for (String value : header.getValue()) {
                response.addHeader(header.getKey(), value);
            }
        }
        return new ClientStream(response.getOutputStream(), connection);
    }

    /** Claims the answer for this thread. Returns false if the request has ended or the client is gone. */
    private boolean begin() {
        if (!writer.compareAndSet(null, Thread.currentThread()) && !isWriter()) {
            throw new IllegalStateException("this request already has a response");
        }
        abandoned = !connection.isOpen() || !response.isSuspended();
        return !abandoned;
    }

    private boolean isWriter() {
        return Thread.currentThread().equals(writer.get());
    }

    @Override
    public void commit() {
        if (!ended && (!suspended || isWriter())) {
            end();
        }
    }

    /** Ends the request. Afterwards Grizzly may use the response object for another request. */
    private void end() {
        ended = true;
        connection.setMaxAsyncWriteQueueSize(ReplySender.USUAL_BYTES);
        if (!abandoned && response.isSuspended()) {
            response.resume();
        }
    }

    /** Before the request is suspended, the caller gets the exception and answers. Afterwards this method does. */
    @Override
    public void failure(Throwable failure) {
        if (suspended) {
            if (writer.compareAndSet(null, Thread.currentThread()) || (isWriter() && !ended)) {
                ended = true;
                if (response.isSuspended()) {
                    sender.fail(request, response, failure);
                }
            }
            return;
        }
        ended = true;
        if (failure instanceof RuntimeException unchecked) {
            throw unchecked;
        }
        throw new ContainerException(failure);
    }

    @Override
    public boolean enableResponseBuffering() {
        return true;
    }
}
