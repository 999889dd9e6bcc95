package io.rollcall.client.internal.http;

import io.rollcall.client.ServerAddress;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryTransport.Answer;
import io.rollcall.client.internal.transport.WatchSignal;
import io.rollcall.client.loop.Loop;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * Sends the receipts with which a client confirms drains. A proxy may refuse
 * the receipts. Each drain would then time out. After a refusal, new watches at that server therefore declare for a
 * while that they do not confirm drains. Thread-safe.
 */
final class ReceiptSender {
    private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofMinutes(10);

    /** Limits the threads that send receipts. Further receipts are dropped, and the node asks for them again. */
    private static final int MAX_RUNNING = 4;

    /** Sends a receipt, blocks until the answer, and returns its status. */
    interface Post {
        int send(ServerAddress server, String receipt) throws IOException;
    }

    private final Post post;
    private final Executor executor;
    private final Loop loop;
    private final Duration timeout;
    private final Semaphore room = new Semaphore(MAX_RUNNING);
    private final Set<ServerAddress> refusing = ConcurrentHashMap.newKeySet();

    ReceiptSender(Post post, Executor executor, Loop loop, Duration timeout) {
        this.post = post;
        this.executor = executor;
        this.loop = loop;
        this.timeout = timeout;
    }

    boolean confirmsAt(ServerAddress server) {
        return !refusing.contains(server);
    }

    /** Sends a receipt to the server. If the server refuses it for a lasting reason, the watch is ended. */
    void send(ServerAddress server, String receipt, HttpWatch watch) {
        if (!room.tryAcquire()) {
            return;
        }
        Consumer<Answer> whenAnswered = answer -> {
            room.release();
            if (answer.reply() instanceof RegistryReply.Refused refused && isLasting(refused.status())) {
                if (refusing.add(server)) {
                    loop.after(PAUSE_AFTER_REFUSAL, () -> refusing.remove(server));
                }
                watch.end(new WatchSignal.Broken("POST /api/v1/watch/confirm got the status " + refused.status()
                        + ", so the next watch confirms no drains"));
            }
        };
        new TimedRequest(() -> answer(server, receipt), whenAnswered).start(executor, loop, timeout);
    }

    private Answer answer(ServerAddress server, String receipt) {
        try {
            int status = post.send(server, receipt);
            return new Answer(status == 204 ? new RegistryReply.Accepted() : new RegistryReply.Refused(status), "");
        } catch (IOException failure) {
            return TimedRequest.unreachable(HttpFailure.of(failure).why());
        }
    }

    private static boolean isLasting(int status) {
        return status == 501 || (status < 500 && status != 408 && status != 429);
    }
}
