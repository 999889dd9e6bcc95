package io.rollcall.server.platform.http;

import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ResponseTimeout;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.glassfish.grizzly.ReadHandler;
import org.glassfish.grizzly.http.io.NIOInputStream;
import org.glassfish.grizzly.http.server.Request;
import org.glassfish.grizzly.http.server.Response;
import org.glassfish.grizzly.http.server.TimeoutHandler;

/** Reads a request body without blocking, within limits of size and time, and passes the complete body on. */
final class BodyReader implements ReadHandler, TimeoutHandler {
    /** Initial buffer for a body of unknown length, in bytes. */
    private static final int FIRST_BYTES = 1_024;

    private static final byte[] HANDED_OVER = new byte[0];

    private final RequestDispatcher dispatcher;
    private final Request request;
    private final Response response;
    private final int most;
    private final BodyMemory.Share room;
    private final Consumer<byte[]> whenWhole;
    private final NIOInputStream in;
    private final AtomicBoolean done = new AtomicBoolean();
    private byte[] body;
    private int length;
    private long bodyMillis;

    BodyReader(
            RequestDispatcher dispatcher,
            Request request,
            Response response,
            int most,
            BodyMemory.Share room,
            Consumer<byte[]> whenWhole) {
        this.dispatcher = dispatcher;
        this.request = request;
        this.response = response;
        this.most = most;
        this.room = room;
        this.whenWhole = whenWhole;
        this.in = request.getNIOInputStream();
        // Reserve little memory for the announced length: a client may send less.
        int announced = (int) Math.min(request.getContentLengthLong(), BodyMemory.SMALL_BYTES);
        this.body = new byte[announced > 0 ? announced : FIRST_BYTES];
    }

    /** Suspends the request and reads its body, which must be complete within the given time. */
    void begin(long millis) {
        bodyMillis = millis;
        response.suspend(millis, TimeUnit.MILLISECONDS, room, new ResponseTimeout(this));
        in.notifyAvailable(this);
    }

    @Override
    public void onDataAvailable() throws Exception {
        // Do not wait for data after the end of the body: Grizzly would start the next request in parallel.
        if (take() && request.getRequest().isExpectContent()) {
            in.notifyAvailable(this);
        }
    }

    /** Reads the available bytes. Returns false if the memory limit or the size limit ended the request. */
    private boolean take() throws IOException {
        while (in.isReady()) {
            if (length == body.length) {
                int larger = Math.min(body.length * 2, most + 1);
                if (!room.growTo(larger)) {
                    refuseOnce(Problem.overloaded(room.refuse()));
                    return false;
                }
                body = Arrays.copyOf(body, larger);
            }
            int read = in.read(body, length, body.length - length);
            if (read <= 0) {
                return true;
            }
            length += read;
            if (length > most) {
                refuseOnce(Problem.tooLarge(most));
                return false;
            }
        }
        return true;
    }

    @Override
    public void onAllDataRead() throws Exception {
        if (!take() || !done.compareAndSet(false, true)) {
            return;
        }
        ResponseTimeout.stop(response);
        byte[] whole = length == body.length ? body : Arrays.copyOf(body, length);
        // This object lives until the request is answered. Its buffer is no longer needed.
        body = HANDED_OVER;
        whenWhole.accept(whole);
    }

    @Override
    public void onError(Throwable failure) {
        refuseOnce(Problem.badRequest("the body ended early"));
    }

    @Override
    public boolean onTimeout(Response late) {
        refuseOnce(new Problem(ProblemCode.BODY_TOO_SLOW, "the body did not arrive within " + bodyMillis + " ms"));
        // The request has ended here. If this returned true, Grizzly would end it a second time.
        return false;
    }

    private void refuseOnce(Problem problem) {
        if (done.compareAndSet(false, true)) {
            dispatcher.refuse(request, response, problem.reply());
        }
    }
}
