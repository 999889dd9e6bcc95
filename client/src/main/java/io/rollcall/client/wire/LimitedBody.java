package io.rollcall.client.wire;

import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * Collects the body of an HTTP response up to a size limit, and cancels a longer one. It never blocks, so a slow server
 * occupies no thread. Rollcall does not use this class; it stays for programs that do.
 */
public final class LimitedBody implements HttpResponse.BodySubscriber<byte[]> {
    private final HttpResponse.BodySubscriber<byte[]> whole = HttpResponse.BodySubscribers.ofByteArray();
    private final long maxBytes;
    private final long announced;
    private long received;
    private Flow.@Nullable Subscription subscription;

    /** Creates a subscriber for the response with this head; fails at once if Content-Length exceeds the limit. */
    public LimitedBody(HttpResponse.ResponseInfo head, long maxBytes) {
        this.maxBytes = maxBytes;
        this.announced = head.headers().firstValueAsLong("Content-Length").orElse(0);
    }

    @Override
    public CompletionStage<byte[]> getBody() {
        return whole.getBody();
    }

    @Override
    public void onSubscribe(Flow.Subscription given) {
        subscription = given;
        if (announced > maxBytes) {
            refuse();
        } else {
            whole.onSubscribe(given);
        }
    }

    private void refuse() {
        if (subscription != null) {
            subscription.cancel();
        }
        whole.onError(new TooLargeException("the answer", maxBytes));
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
        for (ByteBuffer buffer : buffers) {
            received += buffer.remaining();
        }
        if (received > maxBytes) {
            refuse();
        } else {
            whole.onNext(buffers);
        }
    }

    @Override
    public void onError(Throwable failure) {
        whole.onError(failure);
    }

    @Override
    public void onComplete() {
        whole.onComplete();
    }
}
