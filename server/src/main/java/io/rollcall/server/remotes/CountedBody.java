package io.rollcall.server.remotes;

import io.rollcall.client.wire.TooLargeException;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicLong;

/** One of several bodies that arrive at the same time, and share a limit in bytes. */
final class CountedBody implements HttpResponse.BodySubscriber<byte[]> {
    private final HttpResponse.BodySubscriber<byte[]> body;
    private final AtomicLong totalBytes;
    private final long maxBytes;
    private Runnable cancel = () -> {};

    CountedBody(HttpResponse.BodySubscriber<byte[]> body, AtomicLong totalBytes, long maxBytes) {
        this.body = body;
        this.totalBytes = totalBytes;
        this.maxBytes = maxBytes;
    }

    @Override
    public CompletionStage<byte[]> getBody() {
        return body.getBody();
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        cancel = subscription::cancel;
        body.onSubscribe(subscription);
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
        if (totalBytes.addAndGet(
                        buffers.stream().mapToLong(ByteBuffer::remaining).sum())
                > maxBytes) {
            body.onError(new TooLargeException("its list", maxBytes));
            cancel.run();
        } else {
            body.onNext(buffers);
        }
    }

    @Override
    public void onError(Throwable failure) {
        body.onError(failure);
    }

    @Override
    public void onComplete() {
        body.onComplete();
    }
}
