package io.rollcall.client;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.Instance;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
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
    private final Loop loop;
    private final AtomicReference<@Nullable Registrar> current = new AtomicReference<>();
    /** The end of the previous registration. Confined to the loop. */
    private CompletableFuture<Void> cancelled = CompletableFuture.completedFuture(null);

    private volatile boolean stopped;

    OwnInstance(Function<Instance, Registrar> registrars, Loop loop) {
        this.registrars = registrars;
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
                    "this client already has the instance " + other.key() + "; deregister it first");
        }
        return onLoop(() -> cancelled.thenCompose(nothing -> created.start()));
    }

    CompletableFuture<Void> deregister() {
        return release(Registrar::stop);
    }

    /** Leaves the entry to the registry, which removes it when its lease ends. */
    CompletableFuture<Void> stopRenewing() {
        return release(Registrar::stopRenewing);
    }

    private CompletableFuture<Void> release(Function<Registrar, CompletableFuture<Void>> how) {
        Registrar released = required(current.getAndSet(null));
        return onLoop(() -> end(how.apply(released)));
    }

    /** Runs {@code action} on the loop. */
    <T> CompletableFuture<T> call(Function<Registrar, CompletableFuture<T>> action) {
        Registrar registrar = required(current.get());
        return onLoop(() -> action.apply(registrar));
    }

    private static Registrar required(@Nullable Registrar registrar) {
        if (registrar == null) {
            throw new IllegalStateException("this client has no instance; register one");
        }
        return registrar;
    }

    private <T> CompletableFuture<T> onLoop(Supplier<CompletableFuture<T>> call) {
        return stopped
                ? CompletableFuture.failedFuture(RegistryUnavailableException.closed())
                : CompletableFuture.completedFuture(call).thenComposeAsync(Supplier::get, loop::execute);
    }

    private CompletableFuture<Void> end(CompletableFuture<Void> registration) {
        cancelled = CompletableFuture.allOf(cancelled, registration);
        return cancelled;
    }

    /** Confined to the loop. */
    void serversChanged() {
        Registrar registrar = current.get();
        // A registration that still waits for the cancellation of the previous one goes to the new servers anyway.
        if (registrar != null && cancelled.isDone()) {
            registrar.serversChanged();
        }
    }

    /** Cancels the lease. Confined to the loop. */
    CompletableFuture<Void> stop() {
        stopped = true;
        Registrar last = current.get();
        return last == null ? cancelled : end(last.stop());
    }
}
