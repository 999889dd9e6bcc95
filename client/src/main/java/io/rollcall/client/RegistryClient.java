package io.rollcall.client;

import io.rollcall.client.internal.Closing;
import io.rollcall.client.internal.EventCounter;
import io.rollcall.client.internal.Supervisor;
import io.rollcall.client.internal.balancing.Balancer;
import io.rollcall.client.internal.http.RealEnvironment;
import io.rollcall.client.internal.servers.Failover;
import io.rollcall.client.internal.servers.ServerList;
import io.rollcall.client.internal.settings.CallSettings;
import io.rollcall.client.internal.settings.HealthSettings;
import io.rollcall.client.internal.transport.ClientEnvironment;
import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.settings.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A client of a service registry. It registers one instance, renews its lease, and looks up other instances, even while
 * no server answers. It works with Rollcall and Eureka.
 *
 * <pre>{@code
 * ClientSettings settings = ClientSettings.builder()
 *         .server("http://localhost:8761/eureka/")
 *         .instance("shop", 8080)
 *         .build();
 * try (RegistryClient client = RegistryClient.start(settings)) {
 *     client.awaitReady(Duration.ofSeconds(10));
 *     Optional<Instance> orders = client.choose("ORDERS");
 * }
 * }</pre>
 *
 * <p>All methods are thread-safe. Look-ups only read memory: they never block, lock or copy. The exception is the
 * first look-up of a name {@linkplain ClientSettings.Builder#onDemand on demand}. Each blocking method has
 * an asynchronous variant whose name ends in {@code Async}. Actions attached to its stage run on the client's callback
 * thread, together with listeners, and can delay only each other. Once the client is closed, they run on the thread that
 * closes it or attaches them. The stages of look-ups, such as {@link #followAsync}, do not use the callback thread.
 *
 * <p>Only {@link #close} ends renewals and updates. They go on whatever a task, a listener or the logger throws.
 */
public final class RegistryClient implements AutoCloseable {
    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    final Balancer balancer;

    private final ClientSettings settings;
    private final ClientEnvironment environment;
    private final EventCounter events = new EventCounter();
    private final ServerList servers;
    private final LocalRegistry registry;
    private final OwnInstance own;
    private final @Nullable HealthMonitor health;
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final Stages stages;
    private final Closing closing;
    // Two supervisors, so that a list that does not fit into the heap disturbs no renewal.
    private final Supervisor renewals;
    private final Supervisor updates;

    private RegistryClient(ClientSettings settings, ClientEnvironment environment) {
        this.settings = settings;
        this.environment = environment;
        CallSettings calls = settings.calls();
        this.servers = new ServerList(settings.servers(), settings.zone(), calls.quarantine(), environment.random());
        this.renewals = new Supervisor(environment.loop());
        this.updates = new Supervisor(environment.loop());
        this.registry = new LocalRegistry(servers, updates, settings, environment, events, this::watchMoved);
        Failover failover = new Failover(servers, environment.transport(), renewals, events, registry::serverAnswers);
        this.own = new OwnInstance(
                instance -> new Registrar(withHealth(instance), failover, renewals, calls.retry(), environment, events),
                failover,
                renewals);
        HealthSettings checks = settings.health();
        this.health = checks == null
                ? null
                : new HealthMonitor(checks, renewals, environment.background(), own::reportHealth);
        this.balancer = new Balancer(settings.zone(), environment.loop()::nanos, environment.randomOfCaller());
        this.stages = new Stages(environment.callbacks(), environment.background());
        this.closing = new Closing(environment.loop(), calls.closeTimeout(), this::stop, this::release);
    }

    /**
     * Starts a client with its own daemon threads; it uses no pool of the application or the JVM. Returns at once, after
     * reading the snapshot file if one is configured; use {@link #awaitReady} to wait for the servers.
     *
     * @throws IllegalStateException if the application's jackson-core is too old
     */
    public static RegistryClient start(ClientSettings settings) {
        return start(settings, RealEnvironment.open(settings));
    }

    /** Starts a client with the given clock, random numbers, threads and network. Only for Rollcall's own modules. */
    public static RegistryClient start(ClientSettings settings, ClientEnvironment environment) {
        RegistryClient client = new RegistryClient(settings, environment);
        client.begin();
        return client;
    }

    private Instance withHealth(Instance instance) {
        return health == null ? instance : health.appliedTo(instance);
    }

    private void watchMoved() {
        renewals.execute(own::renewNow);
    }

    private void begin() {
        if (settings.lookUp().enabled()) {
            registry.restore();
        }
        renewals.start(own::restart);
        updates.start(registry::restart);
        Instance instance = settings.instance();
        if (instance != null) {
            var unused = own.register(instance);
        }
        CompletableFuture<Void> registered = instance == null ? DONE : own.registered();
        CompletableFuture<Void> loaded = settings.lookUp().enabled() ? registry.start() : DONE;
        CompletableFuture<Void> checked = health == null ? DONE : health.start();
        // Waits for the loop's next task: the current one may still have to mark the watch as live.
        var unused = CompletableFuture.allOf(registered, loaded, checked)
                .thenRunAsync(() -> {}, environment.loop()::execute)
                .whenComplete((nothing, failure) -> ready.complete(null));
    }

    // Look-ups

    /** All followed applications as one immutable object, for several look-ups that must be consistent. */
    public Directory directory() {
        return registry.known().directory();
    }

    /**
     * Loads a name on demand, for callers that must not block. The stage completes as soon as a look-up of the name
     * would no longer block. It never fails. Attached actions run on a background thread, so no listener delays them.
     */
    public CompletionStage<Void> followAsync(String name) {
        return stages.ofLookUp(registry.follow(name));
    }

    /**
     * The sorted names of all applications with an instance that is UP, also of those that this client does not follow. In that case the
     * first call waits, like a first look-up on demand.
     */
    public NavigableSet<String> applicationNames() {
        return registry.names();
    }

    /** Same as {@link #applicationNames}, without blocking. Completes like {@link #followAsync}. */
    public CompletionStage<NavigableSet<String>> applicationNamesAsync() {
        return stages.ofLookUp(registry.namesLater());
    }

    /** The source and age of the directory. */
    public Freshness freshness() {
        return registry.known().freshness(environment.loop().nanos());
    }

    /** Whether a server pushes each change to this client. If not, the client polls. */
    public boolean isWatching() {
        return registry.isWatching();
    }

    /** Same as {@link Directory#application(String)} of the current directory. */
    public List<Instance> application(String name) {
        return registry.having(name).application(name);
    }

    /** Same as {@link Directory#vip(String)} of the current directory. */
    public List<Instance> vip(String vip) {
        return registry.having(vip).vip(vip);
    }

    /** Same as {@link Directory#secureVip(String)} of the current directory. */
    public List<Instance> secureVip(String vip) {
        return registry.having(vip).secureVip(vip);
    }

    /**
     * Chooses one instance of an application: from this client's zone while that has one, and at random by weight.
     * {@link Destination} has the rules for zone and weight. An instance that has {@linkplain #reportFailure failed} is
     * chosen only if no other one is left.
     *
     * @param application name in any letter case
     * @return empty if the application has no instance to show
     */
    public Optional<Instance> choose(String application) {
        return choose(application, any -> true);
    }

    /** Same as {@link #choose(String)}, among the instances that pass a filter. The filter runs on the calling thread. */
    public Optional<Instance> choose(String application, Predicate<? super Instance> filter) {
        return balancer.choose(registry.having(application).ofApplication(application), filter);
    }

    /** Same as {@link #choose(String)}, for the instances of a virtual address. */
    public Optional<Instance> chooseByVip(String vip) {
        return balancer.choose(registry.having(vip).ofVip(vip), any -> true);
    }

    /** Same as {@link #choose(String)}, for the instances of a secure virtual address. */
    public Optional<Instance> chooseBySecureVip(String vip) {
        return balancer.choose(registry.having(vip).ofSecureVip(vip), any -> true);
    }

    /**
     * Reports that a call to an instance has failed. This client's choices avoid the instance for 10 s, or until its
     * entry changes. Lists still contain it, and the registry is not notified.
     */
    public void reportFailure(Instance instance) {
        balancer.avoided(instance).avoid(instance, directory().application(instance.app()));
    }

    /** The zone whose servers and instances this client prefers; empty for none. */
    public String zone() {
        return settings.zone();
    }

    /**
     * Calls {@code listener} with the instances of an application, as {@link #application} returns them: soon after
     * this call, and then after each change. Calls never overlap. Changes in quick succession may be reported by one
     * call. A drain of an instance waits until the listener has returned.
     *
     * @param listener receives an immutable list; its exceptions are logged
     */
    public Subscription listen(String application, Consumer<List<Instance>> listener) {
        return registry.listen(application, listener);
    }

    /**
     * Publishes each change of the registry as this client knows it. A subscriber first receives all known instances as
     * additions, then the changes. A slow subscriber receives only the newest pending change of each instance, so its
     * buffer never has more than one change per instance. Subscribers are called on the callback thread. A subscriber
     * that throws receives nothing more. {@link #close} completes all subscriptions.
     */
    public Flow.Publisher<RegistryChange> changes() {
        return registry.changes;
    }

    // The own instance

    /**
     * Registers an instance after the start of this client, for example when its port is known. The client renews its
     * lease from then on. Waits until a server has accepted it. Only an invalid instance (status 400) counts as rejected.
     * After any other error, such as a missing permission, the client retries.
     *
     * @param limit longest wait, more than zero
     * @throws RegistryUnavailableException if no server accepted it in time; the client keeps trying
     * @throws RegistrationRefusedException if servers reject the registration
     * @throws IllegalStateException if this client has an instance already; {@link #deregister} it before
     */
    public void register(Instance instance, Duration limit) {
        stages.await(own.register(instance), limit, own::causes);
    }

    /** Same as {@link #register}, without a time limit. */
    public CompletionStage<Void> registerAsync(Instance instance) {
        return stages.of(own.register(instance));
    }

    /**
     * Cancels the lease of this client's instance, while look-ups go on. Waits until a server has answered, or none can
     * be reached. Afterwards, {@link #register} accepts an instance again.
     *
     * @param limit longest wait, more than zero
     * @throws RegistryUnavailableException if it takes longer; the lease may then last until it expires
     * @throws IllegalStateException if this client has no instance
     */
    public void deregister(Duration limit) {
        stages.await(own.deregister(), limit, own::causes);
    }

    /** Same as {@link #deregister}, without a time limit. */
    public CompletionStage<Void> deregisterAsync() {
        return stages.of(own.deregister());
    }

    /**
     * Stops renewing this client's instance, whose entry stays until its lease ends. A status override therefore outlasts
     * a restart, while {@link #deregister} would end it. Afterwards, {@link #register} accepts an instance again.
     *
     * @return completes once no request about the instance is under way
     * @throws IllegalStateException if this client has no instance
     */
    public CompletionStage<Void> stopRenewingAsync() {
        return stages.of(own.stopRenewing());
    }

    /**
     * Reads this client's instance and its status override from a server, also if look-ups are off.
     *
     * @param limit longest wait for all servers together, more than zero
     * @return empty if the server lacks the instance; fails with a {@link RegistryUnavailableException} after the limit
     * @throws IllegalStateException if this client has no instance
     */
    public CompletionStage<Optional<RegisteredInstance>> readInstanceAsync(Duration limit) {
        Durations.requirePositive("limit", limit);
        return stages.of(own.call(registrar -> registrar.read(limit)));
    }

    /**
     * Changes the status of this client's instance, and waits until a server has accepted this or a later change.
     *
     * @param limit longest wait, more than zero
     * @throws RegistryUnavailableException if no server accepted it in time; the client keeps trying
     * @throws RegistrationRefusedException if servers reject the registration
     * @throws IllegalStateException if this client has no instance
     */
    public void changeStatus(InstanceStatus status, Duration limit) {
        stages.await(startChange(status), limit, own::causes);
    }

    /** Same as {@link #changeStatus}, without a time limit. */
    public CompletionStage<Void> changeStatusAsync(InstanceStatus status) {
        return stages.of(startChange(status));
    }

    /**
     * Sets metadata entries of this client's instance and keeps the others. Waits until a server has accepted this or a
     * later change, and fails like {@link #changeStatus}. The client takes back a change that servers reject.
     *
     * @param limit longest wait, more than zero
     */
    public void changeMetadata(Map<String, String> entries, Duration limit) {
        stages.await(startChange(entries), limit, own::causes);
    }

    /** Same as {@link #changeMetadata}, without a time limit. */
    public CompletionStage<Void> changeMetadataAsync(Map<String, String> entries) {
        return stages.of(startChange(entries));
    }

    private CompletableFuture<Void> startChange(Map<String, String> entries) {
        Map<String, String> copy = Map.copyOf(entries);
        return own.call(registrar -> registrar.update(instance -> instance.withMoreMetadata(copy)));
    }

    /**
     * Changes any field of this client's instance but its key. Completes and fails like {@link #changeStatusAsync}.
     *
     * @param change receives the current instance on the client's thread, and must not block; it is called again if
     *     servers refuse an earlier change
     */
    public CompletionStage<Void> changeInstanceAsync(UnaryOperator<Instance> change) {
        return stages.of(own.call(registrar -> registrar.update(instance -> {
            Instance changed = change.apply(instance);
            if (!changed.key().equals(instance.key())) {
                throw new IllegalArgumentException(
                        "the key " + instance.key() + " cannot change; deregister the instance, and register another");
            }
            return changed.withLastDirtyTimestamp(instance.lastDirtyTimestamp());
        })));
    }

    /**
     * Overrides the status of this client's instance at the registry, as an operator does. The request follows the
     * registration and all earlier changes.
     *
     * @return fails with a {@link RegistryUnavailableException} if no server accepts it; the client does not repeat it
     * @throws IllegalStateException if this client has no instance
     */
    public CompletionStage<Void> overrideStatusAsync(InstanceStatus status) {
        return stages.of(own.call(registrar -> registrar.changeOverride(status)));
    }

    /** Removes any override, so that callers see the instance's own status. Otherwise like {@link #overrideStatusAsync}. */
    public CompletionStage<Void> removeOverrideAsync() {
        return stages.of(own.call(registrar -> registrar.changeOverride(null)));
    }

    /**
     * Takes this client's instance out of service and waits until its callers know, to avoid failed calls when it
     * stops. The instance keeps serving and renewing its lease. Afterwards, {@link #close()} the client or {@link
     * #undrain} it.
     *
     * <p>A Rollcall server pushes the change, answers when all watching clients have received it, and reports how many
     * clients only poll. It stores the status as an override, which takes precedence over the instance's own status
     * until one of these calls, or an operator, removes it. With other servers, the status changes to OUT_OF_SERVICE,
     * and callers notice it with their next poll.
     *
     * @param wait longest time to notify all watching clients, more than zero; servers limit it to 1 to 60 s
     * @return which clients were notified, and whether all were
     * @throws RegistryUnavailableException if no server accepted it; the client keeps trying
     * @throws IllegalStateException if this client has no instance
     */
    public Drained drain(Duration wait) {
        Duration calls = settings.calls().requestTimeout();
        return stages.await(startDrain(wait), wait.plus(calls.multipliedBy(2)), own::causes);
    }

    /** Same as {@link #drain}, without a time limit. */
    public CompletionStage<Drained> drainAsync(Duration wait) {
        return stages.of(startDrain(wait));
    }

    private CompletableFuture<Drained> startDrain(Duration wait) {
        Durations.requirePositive("wait", wait);
        return own.call(registrar -> registrar.drain(wait, settings.lookUp().interval()));
    }

    /**
     * Stops without failed calls: drains this client's instance, cancels it, waits until its callers know, and {@linkplain
     * #close closes} the client. Keep serving until this method returns. It closes the client whatever fails.
     *
     * <p>The instance is DOWN for up to 5 s before it is cancelled. If a watching caller has not confirmed by then, this
     * method waits for its whole limit. A Eureka server has no drains, so there it waits for {@code refreshInterval}.
     *
     * <p>If an operator has taken the instance out of service, its entry stays until its lease ends, so that this
     * outlasts a restart.
     *
     * @param limit longest wait for callers, more than zero; closing can add {@code closeTimeout}
     * @return false if some callers may still use the instance; a warning in the log then says why
     */
    public boolean drainAndClose(Duration limit) {
        GracefulStop stop = gracefulStop(limit);
        try {
            return stop.logged(stages.await(own.callOrElse(stop::run, true), limit, own::causes));
        } catch (RegistryUnavailableException incomplete) {
            return stop.logged(false);
        } finally {
            close();
        }
    }

    /** Same as {@link #drainAndClose}, without blocking. */
    public CompletionStage<Boolean> drainAndCloseAsync(Duration limit) {
        GracefulStop stop = gracefulStop(limit);
        return stages.ofLookUp(own.callOrElse(stop::run, true))
                .exceptionally(closed -> false)
                .thenApply(stop::logged)
                .thenCompose(hasLeft -> closeAsync().thenApply(closed -> hasLeft));
    }

    private GracefulStop gracefulStop(Duration limit) {
        return new GracefulStop(own, renewals, limit, settings.lookUp().interval());
    }

    /**
     * Ends a {@link #drain}: this client's instance is UP and receives calls again. Also removes an override that an
     * operator has set.
     *
     * @param limit longest wait, more than zero
     * @throws RegistryUnavailableException if no server accepted it in time; call this method again
     * @throws RegistrationRefusedException if servers reject the registration
     * @throws IllegalStateException if this client has no instance
     */
    public void undrain(Duration limit) {
        stages.await(own.call(Registrar::undrain), limit, own::causes);
    }

    /** Same as {@link #undrain}, without a time limit. */
    public CompletionStage<Void> undrainAsync() {
        return stages.of(own.call(Registrar::undrain));
    }

    private CompletableFuture<Void> startChange(InstanceStatus status) {
        return own.call(registrar -> registrar.update(instance -> instance.withStatus(status)));
    }

    /**
     * Waits until this client's instance is registered and the registry is known, from a server or from disk. Skips
     * what the settings turn off.
     *
     * @param limit longest wait, more than zero
     * @throws RegistryUnavailableException if it takes longer; the client keeps trying
     */
    public void awaitReady(Duration limit) {
        stages.await(ready, limit, this::whyNotReady);
    }

    private String whyNotReady() {
        boolean isRegistered = settings.instance() == null || events.registrations.sum() > 0;
        return isRegistered ? registry.causes() : own.causes();
    }

    /** Same as {@link #awaitReady}, without a time limit. Fails if the client is closed before. */
    public CompletionStage<Void> readyAsync() {
        return stages.of(ready);
    }

    /**
     * Reads the registry now instead of at the next interval. Does nothing while a server is watched, because
     * everything is known then.
     *
     * @param limit longest wait, more than zero
     * @throws RegistryUnavailableException if no server gave an accepted answer in time
     * @throws IllegalStateException if this client does not read the registry
     */
    public void refresh(Duration limit) {
        stages.await(startRefresh(), limit, registry::causes);
    }

    /** Same as {@link #refresh}, without a time limit. */
    public CompletionStage<Void> refreshAsync() {
        return stages.of(startRefresh());
    }

    private CompletableFuture<Void> startRefresh() {
        if (!settings.lookUp().enabled()) {
            throw new IllegalStateException(
                    "this client does not read the registry, because its settings have withoutLookUp()");
        }
        return registry.refresh();
    }

    /**
     * Replaces the servers. The client registers its instance at the new ones, and watches one of them. If they are
     * another cluster, the old entry stays until its lease ends. The namespace of the settings stays.
     * Returns at once.
     *
     * @throws IllegalArgumentException if the list is empty, or has a server twice or in another namespace
     */
    public void changeServers(List<ServerAddress> others) {
        List<ServerAddress> checked = ClientSettings.checked(others, settings.namespace());
        renewals.execute(() -> {
            servers.replace(checked);
            registry.serversChanged();
            own.serversChanged();
        });
    }

    /**
     * Tells why the client cannot read the registry: one line for each server that has failed since the last successful
     * read. The list is empty while a server is watched. The wording may change.
     */
    public List<String> readFailures() {
        return registry.failures();
    }

    /** Counters since the start. */
    public ClientCounts counts() {
        return events.counts();
    }

    /**
     * Cancels the lease, writes the snapshot and ends the threads. Waits at most {@code closeTimeout} for servers, also
     * on an interrupted thread, which stays interrupted. Open and later stages fail with a {@link
     * RegistryUnavailableException}. Look-ups keep returning the last known instances. Idempotent.
     */
    @Override
    public void close() {
        closing.close();
    }

    /** Same as {@link #close()}, asynchronously. */
    public CompletionStage<Void> closeAsync() {
        return closing.closeAsync();
    }

    private CompletableFuture<Void> stop() {
        ready.completeExceptionally(RegistryUnavailableException.closed());
        return CompletableFuture.allOf(
                registry.stop(), own.stop(settings.calls().closeTimeout()));
    }

    private void release() {
        renewals.stop();
        updates.stop();
        stages.close();
        environment.closing().run();
    }
}
