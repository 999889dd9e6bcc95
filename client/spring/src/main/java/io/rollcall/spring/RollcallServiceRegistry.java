package io.rollcall.spring;

import io.rollcall.client.Drained;
import io.rollcall.client.Freshness;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.log.SafeLog;
import io.rollcall.client.loop.ThreadLoop;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;

/**
 * Registers and removes the instance of this application. No public method waits for a server: what failed is repeated.
 * Thread-safe.
 */
public final class RollcallServiceRegistry implements ServiceRegistry<OwnRegistration>, DisposableBean {
    private static final SafeLog log = SafeLog.of(RollcallServiceRegistry.class);

    /** Metadata of an instance that this starter has taken out of service, and not an operator. */
    private static final String DRAIN_MARK = "rollcall.stopping";
    /** How long Spring's load balancer keeps a list that its registry client has replaced. */
    private static final Duration SPRINGS_CACHE = Duration.ofSeconds(35);
    /** Removes an override, as with Eureka's starter. */
    private static final String CANCEL_OVERRIDE = "CANCEL_OVERRIDE";

    /** Longest wait for a server that does not answer. The client goes on until it is closed. */
    private static final Duration DEREGISTER_TIMEOUT = Duration.ofSeconds(2);
    /** With {@link #DEREGISTER_TIMEOUT}, it must stay below the 5 s that the shutdown phase has beyond the stop's waits. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(2);

    /** Time until a failed change of the override is requested again. */
    private static final Duration OVERRIDE_RETRY = Duration.ofSeconds(2);

    private final RegistryClient client;
    /** The timers of CompletableFuture use the common pool, which the application may occupy. */
    private final ThreadLoop timers = new ThreadLoop("rollcall-registration");
    /** Calls that change the current registration. They wait until the state left by the previous run is known. */
    private DeferredCalls calls = new DeferredCalls();

    private @Nullable Instance registered;
    private OwnStatus status = OwnStatus.AT_START;
    private volatile CompletableFuture<Void> accepted = CompletableFuture.completedFuture(null);

    // The following fields are volatile or atomic, because deferred calls use them and must not take the lock.
    /** The override that this application has set, either in this run or in a run that was killed during its drain. */
    private volatile InstanceStatus ownOverride = InstanceStatus.UNKNOWN;
    /** Whether calls that have not ended yet may fail without a reason to worry. */
    private volatile boolean leaving;
    /** The number of changes of the override that were requested so far. */
    private final AtomicInteger overrides = new AtomicInteger();

    RollcallServiceRegistry(RegistryClient client) {
        this.client = client;
    }

    /** Registers the instance, or sends its changes if it is registered. */
    @Override
    public synchronized void register(OwnRegistration registration) {
        Instance configured = registration.instance();
        configured.key().requireAddressable();
        status = status.withInitial(configured.status());
        Instance next = configured.withStatus(status.reported());
        Instance before = registered;
        if (before != null && before.key().equals(next.key())) {
            calls.run(() -> logFailure("change", client.changeInstanceAsync(sent -> changed(sent, before, next))));
        } else {
            deregister(registration);
            log.info("registering {} {} at {}", next.app(), next.id(), registration.getUri());
            begin(next);
        }
        registered = next;
    }

    /** Keeps the metadata that the application has set at the client itself. */
    private static Instance changed(Instance sent, Instance before, Instance next) {
        Map<String, String> metadata = new LinkedHashMap<>(sent.metadata());
        metadata.keySet()
                .removeIf(key ->
                        before.metadata().containsKey(key) && !next.metadata().containsKey(key));
        metadata.putAll(next.metadata());
        return next.withMetadata(metadata);
    }

    /** Waits for the first list: the registration would replace the mark of a drain. */
    private void begin(Instance instance) {
        leaving = false;
        ownOverride = InstanceStatus.UNKNOWN;
        int number = overrides.incrementAndGet();
        CompletableFuture<Void> answered = new CompletableFuture<>();
        accepted = answered;
        DeferredCalls next = new DeferredCalls();
        calls = next;
        next.run(() -> {
            boolean killedWhileDraining = known(instance.key())
                    .map(before -> before.instance().metadata().containsKey(DRAIN_MARK))
                    .orElse(false);
            CompletionStage<Void> sent = client.registerAsync(instance);
            logFailure("register", sent);
            var unused = sent.whenComplete((nothing, failure) -> answered.complete(null));
            if (killedWhileDraining) {
                ownOverride = InstanceStatus.OUT_OF_SERVICE;
                changeOverride(number, InstanceStatus.UNKNOWN);
            }
        });
        // A refresh may have given the instance another application than the one that the client has loaded.
        CompletionStage<Void> loaded = client.followAsync(instance.app());
        if (client.freshness().source() == Freshness.Source.NONE) {
            loaded = loaded.thenCompose(followed -> client.readyAsync());
        }
        var unused = loaded.thenRun(next::release);
    }

    private Optional<RegisteredInstance> known(InstanceKey key) {
        return client.directory().instance(key);
    }

    /** Waits until a server has answered the registration, unless none has answered the look-ups. */
    void awaitAccepted(Duration limit) {
        if (reachesServer()) {
            atMost(limit, accepted).join();
        }
    }

    /**
     * Whether the client reaches a server. A watch counts even if its data is stale, because a lagging server still
     * accepts registrations and drains.
     */
    private boolean reachesServer() {
        return client.isWatching() || !client.freshness().stale();
    }

    /** Sends the changes of the instance if it is registered. */
    synchronized void update(OwnRegistration registration) {
        if (registered != null) {
            register(registration);
        }
    }

    /** Sends the resulting status if the instance is registered, and keeps it for a later registration. */
    synchronized void changeStatus(UnaryOperator<OwnStatus> change) {
        InstanceStatus before = status.reported();
        status = change.apply(status);
        InstanceStatus now = status.reported();
        if (registered != null && now != before) {
            calls.run(() -> logFailure("set the status " + now + " of", client.changeStatusAsync(now)));
        }
    }

    /**
     * Repeats a failed request, because nothing else would, until another change is requested.
     *
     * @param override UNKNOWN removes it
     */
    private void changeOverride(int number, InstanceStatus override) {
        boolean remove = override == InstanceStatus.UNKNOWN;
        if (!remove) {
            ownOverride = override;
        }
        CompletionStage<Void> changed = remove ? client.removeOverrideAsync() : client.overrideStatusAsync(override);
        logFailure("change the override of", changed);
        var unused = changed.thenRun(() -> ownOverride = override)
                .exceptionallyCompose(failure -> after(OVERRIDE_RETRY).thenRun(() -> {
                    if (overrides.get() == number) {
                        changeOverride(number, override);
                    }
                }));
    }

    /** Removes the instance at once. Does nothing if it is not registered. */
    @Override
    public synchronized void deregister(OwnRegistration registration) {
        if (abandon()) {
            logFailure("deregister", client.deregisterAsync());
        }
    }

    /** Ends the registration here, and stops what is still to be requested. Returns whether the client has it. */
    private boolean abandon() {
        if (registered == null) {
            return false;
        }
        registered = null;
        leaving = true;
        overrides.incrementAndGet();
        return !calls.drop();
    }

    /** Whether an operator has taken the instance out of service, and not this application. */
    private boolean isTakenOut(Optional<RegisteredInstance> entry) {
        return entry.map(known -> known.registration().overriddenStatus())
                .filter(override -> override == InstanceStatus.OUT_OF_SERVICE || override == InstanceStatus.DOWN)
                .filter(override -> override != ownOverride)
                .isPresent();
    }

    /**
     * Takes the instance out of service, waits until callers know, and removes it. Never fails. An entry that an operator
     * has taken out of service stays until its lease ends, so that this outlasts a restart.
     *
     * @return completes within about {@code stop.drainTimeout()} and {@code stop.waitForPollers()}
     */
    synchronized CompletionStage<?> leave(RollcallProperties properties) {
        RollcallProperties.Stop stop = properties.stop();
        boolean keepEntry = registered != null && isTakenOut(known(registered.key()));
        CompletionStage<?> told = CompletableFuture.completedFuture(null);
        if (!abandon()) {
            return told;
        }
        if (!properties.lookUp()) {
            // No drain: after a kill, the next run could not read its mark, and would stay out of service.
            logFailure("take out", client.changeStatusAsync(InstanceStatus.OUT_OF_SERVICE));
            return release(after(stop.waitForPollers()).thenCompose(waited -> readIsTakenOut()));
        }
        // Without a server, callers cannot be notified.
        if (!stop.drainTimeout().isZero() && reachesServer()) {
            told = drain(stop, keepEntry);
        }
        return release(told.handle((nothing, failure) -> keepEntry));
    }

    /** False if no server answers, because an entry that stays might still be UP. */
    private CompletionStage<Boolean> readIsTakenOut() {
        CompletionStage<Boolean> read = client.readInstanceAsync(READ_TIMEOUT).thenApply(this::isTakenOut);
        // The application can block the client's callback thread, so the read needs a timer here too.
        return atMost(READ_TIMEOUT, read).handle((isOut, failure) -> Boolean.TRUE.equals(isOut));
    }

    private CompletionStage<?> release(CompletionStage<Boolean> keepEntry) {
        return keepEntry
                .thenCompose(keep -> {
                    if (keep) {
                        log.info(
                                "an operator has taken this instance out of service, so its entry stays until it expires");
                    }
                    return atMost(DEREGISTER_TIMEOUT, keep ? client.stopRenewingAsync() : client.deregisterAsync());
                })
                .exceptionally(failure -> null);
    }

    /** The mark goes first: without it, the drain of a process that is killed now would never end. */
    private CompletionStage<?> drain(RollcallProperties.Stop stop, boolean keepEntry) {
        Duration limit = stop.drainTimeout().plus(stop.waitForPollers()).plusSeconds(1);
        CompletionStage<?> told = client.changeMetadataAsync(keepEntry ? Map.of() : Map.of(DRAIN_MARK, "true"))
                .thenCompose(marked -> client.drainAsync(stop.drainTimeout()))
                .thenCompose(drained -> after(untilCachesExpire(drained, stop.waitForPollers())));
        return atMost(limit, told);
    }

    /**
     * Returns how long callers may still use their old lists, but at most the limit. The cache also counts without a
     * poller, because Spring Cloud Alibaba confirms a push while its load balancer keeps the old list.
     */
    static Duration untilCachesExpire(Drained drained, Duration limit) {
        Duration wait = drained.slowestPoll().plus(SPRINGS_CACHE);
        return wait.compareTo(limit) < 0 ? wait : limit;
    }

    private CompletableFuture<Void> after(Duration delay) {
        CompletableFuture<Void> due = new CompletableFuture<>();
        timers.after(delay, () -> due.complete(null));
        return due;
    }

    private CompletableFuture<?> atMost(Duration limit, CompletionStage<?> outcome) {
        return CompletableFuture.anyOf(outcome.toCompletableFuture(), after(limit));
    }

    @Override
    public void destroy() {
        timers.close();
    }

    /** Does nothing: the client is closed with the application. */
    @Override
    public void close() {}

    /**
     * Overrides the status at the registry until this application stops. UP sets no override, which would hide a loss
     * of readiness: it removes any, and ends the initial status. CANCEL_OVERRIDE only removes the override.
     *
     * @throws IllegalArgumentException if there is no such status
     * @throws IllegalStateException if the instance is not registered
     */
    @Override
    public synchronized void setStatus(OwnRegistration registration, String name) {
        InstanceStatus wanted = name.equalsIgnoreCase(CANCEL_OVERRIDE)
                ? InstanceStatus.UNKNOWN
                : InstanceStatus.valueOf(name.toUpperCase(Locale.ROOT));
        if (registered == null) {
            throw new IllegalStateException("this application is not registered, so it has no status to set");
        }
        if (wanted == InstanceStatus.UP) {
            changeStatus(OwnStatus::release);
        }
        int number = overrides.incrementAndGet();
        calls.run(() -> changeOverride(number, wanted == InstanceStatus.UP ? InstanceStatus.UNKNOWN : wanted));
    }

    /** Returns the status that callers see, and the override of an operator. */
    @Override
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public <T> T getStatus(OwnRegistration registration) {
        return (T) known(new InstanceKey(registration.getServiceId(), registration.getInstanceId()))
                .map(known -> Map.of(
                        "status", known.instance().status().name(),
                        "overriddenStatus",
                                known.registration().overriddenStatus().name()))
                .orElse(Map.of("status", InstanceStatus.UNKNOWN.name()));
    }

    private void logFailure(String what, CompletionStage<?> outcome) {
        var unused = outcome.whenComplete((nothing, failure) -> {
            if (failure != null && !leaving) {
                log.warn("could not {} this instance: {}", what, failure.getMessage());
            }
        });
    }
}
