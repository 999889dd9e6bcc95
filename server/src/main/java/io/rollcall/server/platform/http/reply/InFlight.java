package io.rollcall.server.platform.http.reply;

import java.util.concurrent.atomic.AtomicInteger;
import org.glassfish.grizzly.CompletionHandler;
import org.glassfish.grizzly.EmptyCompletionHandler;
import org.glassfish.grizzly.http.server.Response;

/** Counts accepted requests until they are answered. Grizzly's own count never falls for clients that disconnect. */
public final class InFlight extends EmptyCompletionHandler<Response> {
    private final AtomicInteger count = new AtomicInteger();

    /** Counts a request until the returned handler is notified of its end. */
    public CompletionHandler<Response> one() {
        count.incrementAndGet();
        return this;
    }

    public int count() {
        return count.get();
    }

    public void ended() {
        count.decrementAndGet();
    }

    @Override
    public void completed(Response response) {
        ended();
    }

    @Override
    public void cancelled() {
        ended();
    }
}
