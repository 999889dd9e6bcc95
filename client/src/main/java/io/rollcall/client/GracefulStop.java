package io.rollcall.client;

import io.rollcall.client.log.SafeLog;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.settings.Durations;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Takes the client's instance away from its callers: a drain, the cancellation, and then the wait for callers that poll.
 *
 * <p>It sets no override, so a process that is killed meanwhile leaves nothing that keeps its successor out of service.
 * Confined to the loop.
 */
final class GracefulStop {
    private static final SafeLog log = SafeLog.of(GracefulStop.class);
    private static final Duration LONGEST_READ = Duration.ofSeconds(2);

    /** With the read, this is less than the 10 s after which Docker kills a process. */
    private static final Duration LONGEST_DRAIN = Duration.ofSeconds(5);

    private final OwnInstance own;
    private final Loop loop;
    private final Duration limit;
    private final Duration pollInterval;

    /** The cause for the log, if the stop ends incomplete now. */
    private volatile String cause = "no server has confirmed the drain and the deregistration";

    /** @param pollInterval the wait at a server without drains */
    GracefulStop(OwnInstance own, Loop loop, Duration limit, Duration pollInterval) {
        Durations.requirePositive("limit", limit);
        this.own = own;
        this.loop = loop;
        this.limit = limit;
        this.pollInterval = pollInterval;
    }

    /** Returns its argument, and logs the cause if that is false. Thread-safe. */
    boolean logged(boolean hasLeft) {
        if (!hasLeft) {
            log.warn(
                    "callers may still use this instance after drainAndClose with a limit of {} ms: {}",
                    limit.toMillis(),
                    cause);
        }
        return hasLeft;
    }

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
                        cause = "the drain has failed with " + Objects.requireNonNullElse(failure.getCause(), failure);
                        done.complete(false);
                    } else if (drained.complete() || drained.watchers() == Drained.UNKNOWN) {
                        cause = "callers poll and need " + drained.slowestPoll().toSeconds()
                                + " s; give a longer limit";
                        loop.after(drained.slowestPoll(), () -> done.complete(true));
                    } else {
                        cause = "a node or a watching caller has not confirmed the drain";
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
        return registrar
                .leave(wait, pollInterval)
                .thenCompose(result -> own.deregister().thenApply(cancelled -> result));
    }
}
