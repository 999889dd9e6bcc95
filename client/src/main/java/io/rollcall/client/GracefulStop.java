package io.rollcall.client;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Takes the client's instance away from its callers: a drain, the cancellation, and then the wait for callers that poll.
 *
 * <p>It sets no override, so a process that is killed meanwhile leaves nothing that keeps its successor out of service.
 * Confined to the loop.
 *
 * @param pollInterval the wait at a server without drains
 */
record GracefulStop(OwnInstance own, Loop loop, Duration limit, Duration pollInterval) {
    private static final Duration LONGEST_READ = Duration.ofSeconds(2);

    /** With the read, this is less than the 10 s after which Docker kills a process. */
    private static final Duration LONGEST_DRAIN = Duration.ofSeconds(5);

    /** Completes with true once no caller uses the instance, or with false after the limit. Never fails. */
    CompletableFuture<Boolean> run(Registrar registrar) {
        if (!registrar.registered().isDone()) {
            return CompletableFuture.completedFuture(true);
        }
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        loop.after(limit, () -> done.complete(false));
        var unused = registrar
                .read(Collections.min(List.of(LONGEST_READ, limit.dividedBy(2))))
                .exceptionally(unanswered -> Optional.empty())
                .thenCompose(entry -> drain(registrar, entry))
                .whenComplete((drained, failure) -> {
                    if (failure != null) {
                        done.complete(false);
                    } else if (drained.complete() || drained.watchers() == Drained.UNKNOWN) {
                        loop.after(drained.slowestPoll(), () -> done.complete(true));
                    }
                });
        return done;
    }

    private CompletableFuture<Drained> drain(Registrar registrar, Optional<RegisteredInstance> entry) {
        InstanceStatus override =
                entry.map(known -> known.registration().overriddenStatus()).orElse(InstanceStatus.UNKNOWN);
        boolean isTakenOut = (override == InstanceStatus.OUT_OF_SERVICE || override == InstanceStatus.DOWN)
                && registrar.status() != InstanceStatus.OUT_OF_SERVICE;
        Duration wait = Collections.min(List.of(LONGEST_DRAIN, limit));
        if (isTakenOut) {
            // An operator's override must outlast a restart, so its entry stays until the lease ends.
            CompletableFuture<Drained> drained = registrar.drain(wait, pollInterval);
            return own.stopRenewing().thenCompose(stopped -> drained);
        }
        return registrar.leave(wait, pollInterval).thenCompose(result -> own.deregister()
                .thenApply(cancelled -> result));
    }
}
