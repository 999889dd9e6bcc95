package io.rollcall.server.platform.http.reply;

import io.rollcall.server.platform.Environment.HttpTuning;
import io.rollcall.server.platform.http.connections.ConnectionMemory;
import io.rollcall.server.platform.http.connections.UnreadData;
import io.rollcall.server.platform.http.connections.WhenWritable;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.platform.http.workers.Workers;
import io.rollcall.server.platform.memory.NoRoomException;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.filterchain.FilterChainContext;
import org.glassfish.grizzly.http.HttpContent;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.HttpResponsePacket;
import org.glassfish.grizzly.http.HttpServerFilter;
import org.glassfish.grizzly.http.Method;
import org.glassfish.grizzly.http.io.NIOOutputStream;
import org.glassfish.grizzly.http.server.Request;
import org.glassfish.grizzly.http.server.Response;
import org.glassfish.grizzly.http.util.Header;
import org.glassfish.grizzly.http.util.HttpStatus;
import org.glassfish.grizzly.memory.Buffers;
import org.glassfish.grizzly.memory.MemoryManager;
import org.glassfish.grizzly.nio.NIOConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends replies without blocking on slow clients: the unread part is queued as a reference to its bytes. */
public record ReplySender(
        Workers workers,
        InFlight inFlight,
        HttpTuning tuning,
        DateHeader dates,
        Function<HttpRequestPacket, RefusalForm> refusalForms) {
    private static final Logger log = LoggerFactory.getLogger(ReplySender.class);

    /** Unread bytes of a connection that delay its next request. Smaller answers are never refused. */
    public static final int USUAL_BYTES = 262_144;

    /** Send buffer in bytes. The default costs megabytes for each client that does not read. */
    public static final int SEND_BUFFER = 65_536;

    /** Send buffer in bytes for large replies, which need a third more processor time with the usual one. */
    private static final int LARGE_SEND_BUFFER = 524_288;

    /** Sets the {@code Date} header (RFC 9110). Grizzly sets it too late, and drops it as an invalid trailer. */
    public void date(HttpResponsePacket response) {
        response.getHeaders().setValue(Header.Date).setBytes(dates.now());
    }

    /** Sends a reply on any thread, and ends the request once the client has read enough of it. */
    public void send(Request request, Response response, Reply reply) {
        if (reply instanceof Reply.Streamed streamed) {
            if (request.getMethod() == Method.HEAD) {
                streamed.headers().forEach(response::setHeader);
                finish(response);
            } else {
                new LargeReplies(this, request, response).stream(streamed);
            }
            return;
        }
        if (reply instanceof Reply.InPieces pieces) {
            new LargeReplies(this, request, response).send(pieces);
            return;
        }
        NIOConnection connection = (NIOConnection) request.getRequest().getConnection();
        Reply.Whole whole = (Reply.Whole) reply;
        NIOOutputStream out = response.getNIOOutputStream();
        // Grizzly blocks in write() unless canWrite() was called directly before. A part of the previous answer may
        // still be queued, but not more than canWrite() allows.
        out.canWrite();
        // Refuse only reads: the client must learn the result of a change.
        if (whole.length() > USUAL_BYTES && request.getMethod() == Method.GET) {
            UnreadData unread = ConnectionMemory.of(connection).unread();
            if (!unread.hasRoomFor(whole.array())) {
                whole = Problem.overloaded(unread.refuse()).reply();
            }
        }
        whole = inForm(request.getRequest(), whole);
        response.setStatus(whole.status());
        whole.headers().forEach(response::setHeader);
        if (!whole.status().equals(HttpStatus.NO_CONTENT_204)) {
            response.setContentLength(whole.length());
        }
        if (whole.length() > SEND_BUFFER) {
            enlargeSendBuffer(connection);
        }
        boolean hasBody = whole.length() > 0 && request.getMethod() != Method.HEAD;
        if (hasBody && request.isSecure() && whole.length() > SEND_BUFFER) {
            new LargeReplies(this, request, response).encrypt(whole);
            return;
        }
        try {
            if (hasBody) {
                out.write(Buffers.wrap(
                        MemoryManager.DEFAULT_MEMORY_MANAGER, whole.body().duplicate()));
            }
        } catch (IOException gone) {
            log.debug("a client is gone", gone);
        }
        endOnceRead(connection, response);
    }

    static void enlargeSendBuffer(NIOConnection connection) {
        // Grizzly logs a stack trace if the client has left meanwhile.
        if (connection.isOpen() && connection.getWriteBufferSize() < LARGE_SEND_BUFFER) {
            connection.setWriteBufferSize(LARGE_SEND_BUFFER);
        }
    }

    /** Whether {@link #send} may give a reply with this status another {@link RefusalForm}. */
    public boolean extendsRefusal(Request request, int status) {
        return status >= 400 && refusalForms.apply(request.getRequest()).appliesTo(status);
    }

    private Reply.Whole inForm(HttpRequestPacket request, Reply.Whole reply) {
        return reply.status().getStatusCode() < 400
                ? reply
                : refusalForms.apply(request).of(reply);
    }

    /** Lets a suspended request wait without a thread, and sends its reply from a worker. */
    public void defer(Request request, Response response, Reply.Deferred deferred) {
        Connection<?> connection = request.getRequest().getConnection();
        Runnable answer = () -> {
            try {
                if (connection.isOpen()) {
                    send(request, response, deferred.then().get());
                }
            } catch (RuntimeException failure) {
                fail(request, response, failure);
            }
        };
        CompletableFuture<Void> _ = deferred.until().thenRun(() -> {
            try {
                workers.executor(WorkerPool.LONG_POLLS).execute(answer);
            } catch (RejectedExecutionException full) {
                connection.closeSilently();
            }
        });
    }

    /** Sends a reply from a filter. The codec then reads the rest of the request's body. */
    public void sendFromFilter(FilterChainContext context, HttpRequestPacket request, Reply.Whole given) {
        Reply.Whole reply = inForm(request, given);
        HttpResponsePacket response = request.getResponse();
        response.setStatus(reply.status());
        date(response);
        reply.headers().forEach(response::setHeader);
        if (!reply.status().equals(HttpStatus.NO_CONTENT_204)) {
            response.setContentLength(reply.length());
        }
        Buffer body = reply.length() == 0
                ? Buffers.EMPTY_BUFFER
                : Buffers.wrap(context.getMemoryManager(), reply.body().duplicate());
        context.write(HttpContent.builder(response).content(body).last(true).build());
        context.notifyDownstream(HttpServerFilter.RESPONSE_COMPLETE_EVENT);
    }

    /** Ends a request whose answer is written, once the client has read enough of it. */
    void endOnceRead(NIOConnection connection, Response response) {
        connection.setMaxAsyncWriteQueueSize(USUAL_BYTES);
        NIOOutputStream out = response.getNIOOutputStream();
        if (!out.canWrite()) {
            StalledClientCheck.begin(connection, response, this);
        }
        if (response.isSuspended()) {
            out.notifyCanWrite(new WhenWritable(() -> finish(response)));
        }
    }

    /**
     * Answers a read that was refused, and otherwise logs the failure and answers 500. Closes the connection instead if a
     * part of the answer has been sent.
     */
    public void fail(Request request, Response response, Throwable failure) {
        Problem problem = Problem.internal();
        if (failure instanceof NoRoomException refused) {
            problem = Problem.overloaded(refused.getMessage());
        } else if (failure instanceof ProblemException refused) {
            problem = refused.problem();
        } else if (request.getRequest().getConnection().isOpen()) {
            log.error(
                    "{} {} failed on a fault of this server; please report it",
                    request.getMethod(),
                    request.getRequestURI(),
                    failure);
        } else {
            log.debug("a connection closed before its response was complete: {}", failure.getMessage(), failure);
        }
        if (!response.isCommitted()) {
            response.reset();
            date(response.getResponse());
            send(request, response, problem.reply());
        } else {
            // The client must not take a partial answer for a complete one. A graceful close would wait for the queued
            // data, and so let the last chunk follow them.
            request.getRequest().getConnection().terminateSilently();
            finish(response);
        }
    }

    public static void finish(Response response) {
        if (response.isSuspended()) {
            response.resume();
        }
    }
}
