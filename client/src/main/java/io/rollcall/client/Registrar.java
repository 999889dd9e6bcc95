package io.rollcall.client;

import io.rollcall.client.internal.Alarm;
import io.rollcall.client.internal.EventCounter;
import io.rollcall.client.internal.Supervisor;
import io.rollcall.client.internal.servers.Delays;
import io.rollcall.client.internal.servers.Failover;
import io.rollcall.client.internal.servers.Replies;
import io.rollcall.client.internal.transport.ClientEnvironment;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.log.SafeLog;
import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one instance registered, by one request at a time: a registration, a renewal or a change of its override.
 * Confined to the loop.
 */
final class Registrar {
    private static final SafeLog log = SafeLog.of(Registrar.class);

    final InstanceKey key;

    /** Completes after {@link #stop}, when a server has responded or none could be reached. */
    final CompletableFuture<Void> ended = new CompletableFuture<>();

    private final DesiredRegistration registration;
    private final Failover failover;
    private final Supervisor loop;
    private final Backoff retry;
    private final ClientEnvironment environment;
    private final EventCounter events;
    private final Alarm nextStep;
    private final Queue<OverrideChange> overrides = new ArrayDeque<>();
    /** The answers that running reads, drains and undrains wait for. */
    private final List<CompletableFuture<RegistryReply>> awaited = new ArrayList<>();

    private boolean busy;
    private boolean stopping;
    private boolean isLeaving;
    /** Whether a server may hold a lease of this instance. */
    private boolean mayHaveLease;

    private int failuresInARow;

    /** @param status null removes the override */
    private record OverrideChange(@Nullable InstanceStatus status, CompletableFuture<Void> done) {}

    Registrar(
            Instance instance,
            Failover failover,
            Supervisor loop,
            Backoff retry,
            ClientEnvironment environment,
            EventCounter events) {
        this.key = instance.key();
        this.registration = new DesiredRegistration(instance, environment.clock());
        this.failover = failover;
        this.loop = loop;
        this.retry = retry;
        this.environment = environment;
        this.events = events;
        this.nextStep = new Alarm(loop, this::step);
    }

    InstanceStatus status() {
        return registration.instance().status();
    }

    /** Completes when a server accepts the registration. Fails if servers reject it; the registrar keeps trying. */
    CompletableFuture<Void> start() {
        return update(instance -> instance);
    }

    /** Completes when a server has accepted the registration for the first time, also after rejections. */
    CompletableFuture<Void> registered() {
        return registration.registered();
    }

    /** Completes like {@link DesiredRegistration#update}. */
    CompletableFuture<Void> update(UnaryOperator<Instance> change) {
        if (stopping) {
            return CompletableFuture.failedFuture(RegistryUnavailableException.closed());
        }
        CompletableFuture<Void> done = registration.update(change);
        if (!done.isDone()) {
            step();
        }
        return done;
    }

    /**
     * Sets or removes the status override, after a server has accepted the registration. Fails if no server accepts the
     * change: a repetition would delay renewals.
     *
     * @param status null removes the override
     */
    CompletableFuture<Void> changeOverride(@Nullable InstanceStatus status) {
        if (stopping) {
            return CompletableFuture.failedFuture(RegistryUnavailableException.closed());
        }
        OverrideChange change = new OverrideChange(status, new CompletableFuture<>());
        overrides.add(change);
        step();
        return change.done;
    }

    /** Renews at once. If the server lacks the latest registration, the client then registers again. */
    void renewNow() {
        if (!stopping) {
            step();
        }
    }

    /** Registers the instance now, because other servers may not know it. */
    void serversChanged() {
        if (!stopping) {
            registration.lost(0);
            step();
        }
    }

    /** Cancels the lease after a running registration, which could otherwise arrive later and restore it. */
    void stop() {
        if (!stopping) {
            stopping = true;
            registration.close();
            while (!overrides.isEmpty()) {
                overrides.remove().done.completeExceptionally(RegistryUnavailableException.closed());
            }
            step();
        }
    }

    /** Ends like {@link #stop}, but sends no cancellation: the entry stays until its lease ends. */
    void stopRenewing() {
        mayHaveLease = false;
        stop();
    }

    /** Goes on after a task threw. The {@link Failover} has abandoned all requests, which now count as failed. */
    void restart() {
        if (!ended.isDone()) {
            busy = false;
            retryLater("the heartbeat of", Supervisor.TASK_FAILED);
        }
        List.copyOf(awaited).forEach(answer -> answer.complete(new RegistryReply.Unreachable(Supervisor.TASK_FAILED)));
    }

    /** Actions of stages call this method too, and a stage would hide a failure from the supervisor. */
    private void step() {
        loop.run(this::sendNext);
    }

    private void sendNext() {
        if (busy) {
            return;
        }
        nextStep.cancel();
        if (stopping) {
            cancel();
        } else if (!registration.isAccepted()) {
            register();
        } else if (overrides.isEmpty()) {
            renew();
        } else {
            send(overrides.element());
        }
    }

    private void send(OverrideChange change) {
        RegistryRequest request = change.status == null
                ? new RegistryRequest.RemoveOverride(
                        key, registration.instance().status())
                : new RegistryRequest.SetOverride(key, change.status);
        busy = true;
        failover.sendOwn(request, owner(), reply -> {
            busy = false;
            if (reply instanceof RegistryReply.Accepted) {
                change.done.complete(null);
            } else {
                change.done.completeExceptionally(
                        new RegistryUnavailableException("no server changed the override: " + failover.causes()));
            }
            overrides.remove(change);
            step();
        });
    }

    private Failover.Owner owner() {
        return new Failover.Owner(registration.instance().lastDirtyTimestamp(), ended::isDone);
    }

    private void register() {
        DesiredRegistration.Attempt attempt = registration.next();
        long sentAt = loop.nanos();
        busy = true;
        mayHaveLease = true;
        failover.send(
                new RegistryRequest.Register(attempt.instance(), registration.firstVersion()),
                Replies::refusesContent,
                reply -> {
                    busy = false;
                    if (reply instanceof RegistryReply.Accepted) {
                        events.registrations.increment();
                        log.info("registered {} as {}", key, attempt.instance().status());
                        registration.accepted(attempt);
                        succeeded(sentAt);
                    } else {
                        notAccepted(attempt, reply);
                    }
                });
    }

    private void notAccepted(DesiredRegistration.Attempt attempt, RegistryReply reply) {
        String cause = failover.causes();
        if (Replies.refusesContent(reply)) {
            var why = new RegistrationRefusedException("no server accepts the registration of " + key + ": " + cause);
            if (registration.takeBack(attempt, why)) {
                log.warn("a change of {} was rejected, so its last accepted registration stays: {}", key, cause);
                renewAccepted(this::step);
                return;
            }
            if (Replies.refusalStatus(reply) == 400) {
                registration.refused(attempt, why);
            }
        }
        renewAccepted(() -> retryLater("the registration of", cause));
    }

    /** Keeps the lease alive between two attempts to register. A full node, for example, still takes renewals. */
    private void renewAccepted(Runnable afterwards) {
        Instance accepted = registration.renewable();
        if (stopping || accepted == null) {
            afterwards.run();
        } else {
            sendRenewal(accepted, reply -> afterwards.run());
        }
    }

    private void sendRenewal(Instance instance, Consumer<RegistryReply> afterwards) {
        busy = true;
        failover.send(new RegistryRequest.Renew(key, instance.status(), instance.lastDirtyTimestamp()), reply -> {
            busy = false;
            if (reply instanceof RegistryReply.Accepted) {
                events.renewals.increment();
            }
            afterwards.accept(reply);
        });
    }

    private void renew() {
        long sentAt = loop.nanos();
        sendRenewal(registration.instance(), reply -> {
            if (reply instanceof RegistryReply.Accepted) {
                succeeded(sentAt);
            } else if (reply instanceof RegistryReply.Unknown) {
                registerAgain("the server does not know it", 0);
            } else if (reply instanceof RegistryReply.Newer newer) {
                registerAgain("the server has a newer version", newer.lastDirtyTimestamp());
            } else {
                retryLater("the heartbeat of", failover.causes());
            }
        });
    }

    private void registerAgain(String why, long newestVersion) {
        log.info("registering {} again: {}", key, why);
        events.lostLeases.increment();
        registration.lost(newestVersion);
        step();
    }

    /** Schedules the next renewal one interval after the last request was sent, or sends what has changed since. */
    private void succeeded(long sentAt) {
        failuresInARow = 0;
        if (stopping || !registration.isAccepted() || !overrides.isEmpty()) {
            step();
        } else {
            Duration wait = interval().minusNanos(loop.nanos() - sentAt);
            nextStep.set(wait.isNegative() ? Duration.ZERO : wait);
        }
    }

    private Duration interval() {
        return Duration.ofSeconds(registration.instance().lease().renewalSeconds());
    }

    /** Retries before the interval is over, because the lease is running out. */
    private void retryLater(String what, String cause) {
        if (stopping) {
            step();
            return;
        }
        failuresInARow++;
        Duration wait = Delays.after(Delays.atMost(retry, interval()), failuresInARow, environment.random());
        log.failure(failuresInARow, "{} {} failed, retrying in {} ms: {}", what, key, wait.toMillis(), cause);
        nextStep.set(wait);
    }

    private void cancel() {
        if (!mayHaveLease) {
            ended.complete(null);
            return;
        }
        busy = true;
        failover.sendOwn(new RegistryRequest.Cancel(key), owner(), reply -> {
            // No request may follow, so busy stays set.
            if (reply instanceof RegistryReply.Accepted || reply instanceof RegistryReply.Unknown) {
                log.info("deregistered {}", key);
            } else {
                log.warn("could not deregister {}; its lease expires by itself: {}", key, failover.causes());
            }
            ended.complete(null);
        });
    }

    /** @param pollInterval reported as the longest polling interval if no server supports drains */
    CompletableFuture<Drained> drain(Duration wait, Duration pollInterval) {
        return ask(new RegistryRequest.Drain(key, wait, false)).thenCompose(reply -> {
            if (reply instanceof RegistryReply.Told told) {
                registration.statusSetByDrain(InstanceStatus.OUT_OF_SERVICE);
                return CompletableFuture.completedFuture(told.drained());
            }
            log.info("no server supports drains, setting the status OUT_OF_SERVICE instead: {}", failover.causes());
            return update(instance -> instance.withStatus(InstanceStatus.OUT_OF_SERVICE))
                    .thenApply(nothing -> Drained.unsupported(pollInterval));
        });
    }

    /** Drains by the status DOWN, which the registration of the next process replaces. An override would stay. */
    CompletableFuture<Drained> leave(Duration wait, Duration pollInterval) {
        isLeaving = true;
        return update(instance -> instance.withStatus(InstanceStatus.DOWN))
                .thenCompose(sent -> ask(new RegistryRequest.Drain(key, wait, true)))
                .thenApply(reply ->
                        reply instanceof RegistryReply.Told told ? told.drained() : Drained.unsupported(pollInterval));
    }

    /** Whether the instance has left service on purpose, so that no health check may change its status. */
    boolean isOutOfService() {
        return isLeaving || status() == InstanceStatus.OUT_OF_SERVICE;
    }

    /** Registers UP first: a server that has lost the instance would otherwise use the override's status again. */
    CompletableFuture<Void> undrain() {
        return update(instance -> instance.withStatus(InstanceStatus.UP))
                .thenCompose(nothing -> ask(new RegistryRequest.Undrain(key)))
                .thenAccept(reply -> {
                    if (!(reply instanceof RegistryReply.Accepted)) {
                        throw new RegistryUnavailableException("no server ended the drain: " + failover.causes());
                    }
                });
    }

    /** Reads the instance from a server. It does not wait for a running registration or renewal. */
    CompletableFuture<Optional<RegisteredInstance>> read(Duration limit) {
        CompletableFuture<RegistryReply> answer = new CompletableFuture<>();
        Loop.Timer timeout = loop.after(limit, () -> answer.complete(new RegistryReply.Unreachable("timed out")));
        awaited.add(answer);
        failover.sendWithin(new RegistryRequest.FetchInstance(key), limit, answer::complete);
        return answer.thenApply(reply -> {
            timeout.cancel();
            awaited.removeIf(CompletableFuture::isDone);
            if (reply instanceof RegistryReply.Found found) {
                return Optional.of(found.instance());
            }
            if (reply instanceof RegistryReply.Unknown) {
                return Optional.empty();
            }
            throw new RegistryUnavailableException("no server returned " + key + ": " + failover.causes());
        });
    }

    @SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
    private CompletableFuture<RegistryReply> ask(RegistryRequest request) {
        CompletableFuture<RegistryReply> answer = new CompletableFuture<>();
        awaited.add(answer);
        failover.sendOwn(request, owner(), answer::complete);
        return answer.whenComplete((reply, failure) -> awaited.remove(answer));
    }
}
