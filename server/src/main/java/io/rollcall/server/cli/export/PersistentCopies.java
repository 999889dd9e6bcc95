package io.rollcall.server.cli.export;

import io.rollcall.client.wire.MalformedDocumentException;
import io.rollcall.server.cli.console.CommandFailedException;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import io.rollcall.server.protocol.nacos.servers.NacosOpenApi;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the wanted persistent copies at Nacos, by HTTP. One thread at a time calls {@link #work}, and any thread may call the other
 * methods.
 */
final class PersistentCopies {
    private final class Service {
        private final ServiceName name;
        private final PersistentService copies;
        private long dueNanos = nanos.getAsLong();

        /** When Nacos's list shows the writes of the last comparison. */
        private long settledNanos = dueNanos;

        private boolean hasChanged;

        /** The last refusal or failure; empty after a complete comparison. */
        private Optional<String> failure = Optional.empty();

        /** Selects the Nacos server. It grows after a refusal, because only that member may lack its leader. */
        private int refusals;

        Service(ServiceName name) {
            this.name = name;
            copies = new PersistentService(name);
        }
    }

    private final List<NacosOpenApi> servers;
    private final Supplier<List<ServiceName>> servicesAtNacos;
    private final LongSupplier nanos;
    private final Map<ServiceName, Service> services = new LinkedHashMap<>();
    private final AtomicReference<@Nullable Map<ServiceName, List<NacosInstance>>> update = new AtomicReference<>();

    private volatile boolean isPaused;
    private volatile Set<ServiceName> denied = Set.of();
    private volatile ExportStatus.Target status = ExportStatus.Target.sum(List.of());

    /** The number of requests without an answer. After each, all services use the next server. */
    private int failures;

    private long resumeNanos;
    private long searchNanos;
    private boolean hasSearched;

    PersistentCopies(List<NacosOpenApi> servers, Supplier<List<ServiceName>> servicesAtNacos, LongSupplier nanos) {
        this.servers = servers;
        this.servicesAtNacos = servicesAtNacos;
        this.nanos = nanos;
        resumeNanos = nanos.getAsLong();
        searchNanos = after(ConnectionCopies.PERIOD);
    }

    private long after(Duration time) {
        return nanos.getAsLong() + time.toNanos();
    }

    void want(Map<ServiceName, List<NacosInstance>> entries) {
        update.set(entries);
    }

    /** Stops all writes while the entries may be outdated. They could restore a copy that another export has removed. */
    void pauseIf(boolean isOutdated) {
        isPaused = isOutdated;
    }

    ExportStatus.Target status() {
        return status;
    }

    /** Returns the services whose entries need ephemeral copies. The {@link #status} omits them. */
    Set<ServiceName> denied() {
        return denied;
    }

    /** Compares services with Nacos until none is due. */
    void work() {
        boolean wasDue = true;
        while (wasDue) {
            wasDue = compareMostUrgent();
        }
    }

    private boolean compareMostUrgent() {
        boolean mayAsk = !isPaused && nanos.getAsLong() - resumeNanos >= 0;
        Map<ServiceName, List<NacosInstance>> entries = update.getAndSet(null);
        if (entries != null) {
            apply(entries);
        }
        long now = nanos.getAsLong();
        Optional<Service> due = services.values().stream()
                .filter(service -> mayAsk && now - service.dueNanos >= 0)
                .min(Comparator.<Service, Boolean>comparing(service -> !service.hasChanged)
                        .thenComparing(service -> service.copies.isEmpty())
                        .thenComparingLong(service -> service.dueNanos - now));
        due.ifPresent(this::compare);
        if (entries != null || due.isPresent()) {
            denied = services.values().stream()
                    .filter(service -> service.copies.isDenied())
                    .map(service -> service.name)
                    .collect(Collectors.toUnmodifiableSet());
            status = ExportStatus.Target.sum(services.values().stream()
                    .filter(service -> !service.copies.isDenied())
                    .map(service -> service.copies.status(service.failure))
                    .toList());
        }
        if (mayAsk && !hasSearched && now - searchNanos >= 0) {
            searchForLeftovers();
        }
        return due.isPresent();
    }

    private void apply(Map<ServiceName, List<NacosInstance>> entries) {
        entries.keySet().forEach(name -> services.computeIfAbsent(name, Service::new));
        for (Service service : services.values()) {
            if (service.copies.want(entries.getOrDefault(service.name, List.of()), nanos.getAsLong())) {
                service.hasChanged = true;
                service.dueNanos = service.settledNanos;
            }
        }
    }

    /** Schedules one comparison for each service of Nacos, because entries may have gone while no export ran. */
    private void searchForLeftovers() {
        try {
            servicesAtNacos.get().forEach(name -> services.computeIfAbsent(name, Service::new));
            hasSearched = true;
        } catch (CommandFailedException failed) {
            searchNanos = after(ConnectionCopies.PERIOD);
        }
    }

    private void compare(Service service) {
        Duration pause = ConnectionCopies.SHORT_PERIOD;
        boolean wasAnswered = true;
        try {
            pause = service.copies.compare(
                    servers.get(Math.floorMod(failures + service.refusals, servers.size())), nanos.getAsLong());
            service.failure = Optional.empty();
            if (service.copies.hasRefusedWrite() && pause.equals(PersistentService.LIST_DELAY)) {
                service.refusals++;
            }
        } catch (ServerReader.RefusedException refusal) {
            service.refusals++;
            failed(service, NacosTarget.explain("Nacos", refusal));
        } catch (CommandFailedException | MalformedDocumentException failure) {
            wasAnswered = false;
            failures++;
            failed(service, String.valueOf(failure.getMessage()));
        }
        service.hasChanged &= pause.equals(PersistentService.LIST_DELAY);
        service.dueNanos = after(pause);
        service.settledNanos = after(PersistentService.LIST_DELAY);
        if (wasAnswered && service.copies.isEmpty()) {
            services.remove(service.name);
        }
    }

    /** Pauses all services, because the request after a refusal needs a new login. */
    private void failed(Service service, String why) {
        service.failure = Optional.of(why);
        resumeNanos = after(NacosCopies.RECONNECT);
    }
}
