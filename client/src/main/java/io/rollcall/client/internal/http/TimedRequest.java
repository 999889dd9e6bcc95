package io.rollcall.client.internal.http;

import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryTransport.Answer;
import io.rollcall.client.loop.Loop;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A blocking request that gets exactly one answer, whatever happens to its thread. The server's timers share no class with it,
 * because each would need an option: this one repeats, and that of the peers has two stages and a queue. Thread-safe.
 */
final class TimedRequest {
    private final Supplier<Answer> request;
    private final Consumer<Answer> whenAnswered;
    private final AtomicBoolean answered = new AtomicBoolean();
    private volatile Loop.Timer timer = () -> {};

    /** @param request is interrupted at the time limit */
    TimedRequest(Supplier<Answer> request, Consumer<Answer> whenAnswered) {
        this.request = request;
        this.whenAnswered = whenAnswered;
    }

    static Answer unreachable(String reason) {
        return new Answer(new RegistryReply.Unreachable(reason), "");
    }

    void start(Executor executor, Loop loop, Duration limit) {
        FutureTask<?> running = new FutureTask<>(() -> answer(send()), null);
        // The timer repeats, because a full heap may have no room for the answer.
        timer = loop.every(limit, () -> {
            answer(unreachable("no complete response within " + limit.toMillis() + " ms"));
            running.cancel(true);
        });
        try {
            executor.execute(running);
        } catch (RejectedExecutionException closed) {
            answer(unreachable("the client is closed"));
        }
    }

    private Answer send() {
        try {
            return request.get();
        } catch (RuntimeException | Error failure) {
            return unreachable(HttpFailure.of(failure).why());
        }
    }

    private void answer(Answer answer) {
        if (answered.compareAndSet(false, true)) {
            whenAnswered.accept(answer);
        }
        timer.cancel();
    }
}
