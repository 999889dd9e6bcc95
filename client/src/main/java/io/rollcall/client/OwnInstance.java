package io.rollcall.client;

import io.rollcall.client.internal.Supervisor;
import io.rollcall.client.internal.servers.Failover;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The instance that a client registers: at most one at a time. Thread-safe: requests are sent by the loop.
 *
 * <p>Except for {@link #register}, methods throw an {@link IllegalStateException} if there is no instance. After {@link
 * #stop}, every result is a failure.
 */
final class OwnInstance {
    private final Function<Instance, Registrar> registrars;
    private final Failover failover;
    private final Supervisor loop;
    private final AtomicReference<@Nullable Registrar> current = new AtomicReference<>();
    /** Registrars whose last request is under way. Confined to the loop. */
    private final List<Registrar> ending = new ArrayList<>();
    /** The end of the previous registration. Confined to the loop. */
    private CompletableFuture<Void> cancelled = CompletableFuture.completedFuture(null);

    private volatile boolean stopped;

    OwnInstance(Function<Instance, Registrar> registrars, Failover failover, Supervisor loop) {
        this.registrars = registrars;
        this.failover = failover;
        this.loop = loop;
    }

    /**
     * Registers an instance once the previous one is cancelled, because both may have the same id.
     *
     * @throws IllegalStateException if there is an instance already
     */
    CompletableFuture<Void> register(Instance instance) {
        instance.key().requireAddressable();
        Registrar created = registrars.apply(instance);
        Registrar other = current.compareAndExchange(null, created);
        if (other != null) {
            throw new IllegalStateException(
                    "this client already has the instance " + other.key + "; deregister it first");
        }
        return onLoop(() -> cancelled.thenCompose(nothing -> created.start()));
    }

    /** Completes when a server has accepted the current instance for the first time. */
    CompletableFuture<Void> registered() {
        return required(current.get()).registered();
    }

    /** Names each server, and why it failed last. Needs no instance. */
    String causes() {
        return failover.causes();
    }

    CompletableFuture<Void> deregister() {
        return release(Registrar::stop);
    }

    /** Leaves the entry to the registry, which removes it when its lease ends. */
    CompletableFuture<Void> stopRenewing() {
        return release(Registrar::stopRenewing);
    }

    private CompletableFuture<Void> release(Consumer<Registrar> how) {
        Registrar released = required(current.getAndSet(null));
        return onLoop(() -> end(released, how));
    }

    /** Runs {@code action} on the loop. */
    <T> CompletableFuture<T> call(Function<Registrar, CompletableFuture<T>> action) {
        Registrar registrar = required(current.get());
        return onLoop(() -> action.apply(registrar));
    }

    /** Same as {@link #call}, with a result for a client that has no instance. */
    <T> CompletableFuture<T> callOrElse(Function<Registrar, CompletableFuture<T>> action, T otherwise) {
        Registrar registrar = current.get();
        return registrar == null ? CompletableFuture.completedFuture(otherwise) : onLoop(() -> action.apply(registrar));
    }

    /** Sets the result of a health check, which does not end OUT_OF_SERVICE. Confined to the loop. */
    CompletableFuture<Void> reportHealth(InstanceStatus status) {
        Registrar registrar = current.get();
        if (registrar == null || !cancelled.isDone() || registrar.status() == status || registrar.isOutOfService()) {
            return CompletableFuture.completedFuture(null);
        }
        return registrar.update(instance -> instance.withStatus(status));
    }

    private static Registrar required(@Nullable Registrar registrar) {
        if (registrar == null) {
            throw new IllegalStateException("this client has no instance; register one");
        }
        return registrar;
    }

    private <T> CompletableFuture<T> onLoop(Supplier<CompletableFuture<T>> call) {
        return stopped ? CompletableFuture.failedFuture(RegistryUnavailableException.closed()) : loop.call(call);
    }

    private CompletableFuture<Void> end(Registrar registrar, Consumer<Registrar> how) {
        ending.add(registrar);
        cancelled = CompletableFuture.allOf(cancelled, registrar.ended.thenRun(() -> ending.remove(registrar)));
        how.accept(registrar);
        return cancelled;
    }

    /** Confined to the loop. */
    void serversChanged() {
        ifStarted(Registrar::serversChanged);
    }

    /** Confined to the loop. */
    void renewNow() {
        ifStarted(Registrar::renewNow);
    }

    /** Goes on after a task threw. Confined to the loop. */
    void restart() {
        failover.abandon();
        ifStarted(Registrar::restart);
        List.copyOf(ending).forEach(Registrar::restart);
    }

    /** Skips a registration that still waits for the cancellation of the previous one. */
    private void ifStarted(Consumer<Registrar> action) {
        Registrar registrar = current.get();
        if (registrar != null && cancelled.isDone()) {
            action.accept(registrar);
        }
    }

    /** Cancels the lease, and tries every server within {@code limit}. Needs no instance. */
    CompletableFuture<Void> stop(Duration limit) {
        stopped = true;
        loop.execute(() -> failover.hurry(limit));
        loop.execute(() -> {
            Registrar last = current.get();
            if (last != null) {
                var unused = end(last, Registrar::stop);
            }
        });
        // A task of its own: if the one above throws, the result waits for the restart.
        return loop.call(() -> cancelled);
    }
}
