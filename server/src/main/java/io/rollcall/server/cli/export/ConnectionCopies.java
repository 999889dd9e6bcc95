package io.rollcall.server.cli.export;

import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * Maintains the copies on one connection. It compares each service with Nacos after a change, and periodically. Not
 * thread-safe.
 */
final class ConnectionCopies {
    static final Duration PERIOD = Duration.ofSeconds(30);

    /**
     * Replaces {@link #PERIOD} after Nacos has refused access to a service. It also applies while a Nacos client has
     * registered the address of a copy, because the copy is needed as soon as that client leaves, and
     * while Nacos lists an unwanted copy.
     */
    static final Duration SHORT_PERIOD = Duration.ofSeconds(5);

    /** How many services are compared concurrently, so that they share the round trips of a slow link. */
    private static final int IN_FLIGHT = 32;

    /**
     * Why a service is due, most urgent first. Changes come first, so that a drain does not wait until a new connection
     * has registered all copies.
     */
    private enum Reason {
        CHANGED,
        UNFINISHED,
        PERIODIC
    }

    private final class Service {
        private final ServiceName name;
        private final ServiceCopies copies = new ServiceCopies();
        private Reason reason = Reason.UNFINISHED;
        private long dueNanos = nanos.getAsLong();
        private boolean hasFinishedOnce;

        Service(ServiceName name) {
            this.name = name;
        }

        void dueIn(Duration delay, Reason why) {
            reason = why;
            dueNanos = nanos.getAsLong() + delay.toNanos();
            hasFinishedOnce |= why == Reason.PERIODIC;
        }
    }

    private final CopyConnection connection;
    private final LongSupplier nanos;
    private final Map<ServiceName, Service> services = new LinkedHashMap<>();

    ConnectionCopies(CopyConnection connection, Map<ServiceName, List<NacosInstance>> wanted, LongSupplier nanos) {
        this.connection = connection;
        this.nanos = nanos;
        wanted.forEach((name, copies) ->
                services.computeIfAbsent(name, Service::new).copies.want(copies));
    }

    CopyConnection connection() {
        return connection;
    }

    Set<ServiceName> serviceNames() {
        return Set.copyOf(services.keySet());
    }

    /** Also compares these services, because Nacos may still list the copies of an earlier connection. */
    void check(Set<ServiceName> names) {
        names.forEach(name -> services.computeIfAbsent(name, Service::new));
    }

    void want(Map<ServiceName, List<NacosInstance>> wanted) {
        wanted.keySet().forEach(name -> services.computeIfAbsent(name, Service::new));
        for (Service service : services.values()) {
            if (service.copies.want(wanted.getOrDefault(service.name, List.of())) && service.reason != Reason.CHANGED) {
                service.dueIn(Duration.ZERO, Reason.CHANGED);
            }
        }
    }

    /**
     * Compares the most urgent services with Nacos, and repairs them. Returns false if none is due. A failure of the
     * connection propagates to the caller.
     */
    boolean compareDue() {
        long now = nanos.getAsLong();
        List<Service> due = services.values().stream()
                .filter(service -> now - service.dueNanos >= 0)
                .sorted(Comparator.<Service, Reason>comparing(service -> service.reason)
                        .thenComparingLong(service -> service.dueNanos - now))
                .limit(IN_FLIGHT)
                .toList();
        Map<Service, Supplier<List<NacosInstance>>> lists = new LinkedHashMap<>();
        due.forEach(service -> lists.put(service, connection.list(service.name)));
        Map<Service, Runnable> repairs = new LinkedHashMap<>();
        lists.forEach((service, listed) -> attempt(service, () -> repairs.put(service, repair(service, listed.get()))));
        repairs.forEach(this::attempt);
        due.stream().filter(service -> service.copies.isEmpty()).forEach(service -> services.remove(service.name));
        return !due.isEmpty();
    }

    private void attempt(Service service, Runnable step) {
        try {
            step.run();
        } catch (ServerReader.RefusedException refusal) {
            service.copies.failed(refusal);
            // After a failed login, the service stays unfinished, so that the previous connection keeps its copies.
            service.dueIn(SHORT_PERIOD, refusal instanceof FailedLoginException ? Reason.UNFINISHED : Reason.PERIODIC);
        }
    }

    /** Sends a batch if the service needs one. Running the returned task waits for the answer. */
    private Runnable repair(Service service, List<NacosInstance> listed) {
        ServiceCopies.Batch batch = service.copies
                .compare(listed, service.reason == Reason.PERIODIC, nanos.getAsLong())
                .orElse(null);
        if (batch == null) {
            return () -> schedule(service);
        }
        Runnable answer = connection.replace(service.name, batch.copies());
        return () -> {
            try {
                answer.run();
                service.copies.accepted(batch);
                schedule(service);
            } catch (ServerReader.RefusedException refusal) {
                service.copies.refused(batch, refusal);
                service.dueIn(Duration.ZERO, Reason.UNFINISHED);
            }
        };
    }

    private void schedule(Service service) {
        if (service.copies.hasUntried()) {
            service.dueIn(Duration.ZERO, Reason.UNFINISHED);
        } else {
            service.dueIn(service.copies.awaitsChange() ? SHORT_PERIOD : PERIOD, Reason.PERIODIC);
        }
    }

    /** Whether Nacos has accepted or refused the copies of each service. */
    boolean isFilled() {
        return services.values().stream().allMatch(service -> service.hasFinishedOnce);
    }

    int sum(ToIntFunction<ServiceCopies> figure) {
        return services.values().stream()
                .map(service -> service.copies)
                .mapToInt(figure)
                .sum();
    }

    List<String> problems() {
        return services.values().stream()
                .flatMap(service ->
                        service.copies.problem().map(problem -> service.name.vip() + ": " + problem).stream())
                .toList();
    }
}
