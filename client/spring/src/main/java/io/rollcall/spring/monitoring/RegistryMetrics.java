package io.rollcall.spring.monitoring;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rollcall.client.ClientCounts;
import io.rollcall.client.RegistryClient;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** Metrics of the registry's client, whose names begin with {@code rollcall.client}. */
public record RegistryMetrics(RegistryClient client) implements MeterBinder {
    @Override
    public void bindTo(MeterRegistry meters) {
        gauge(
                meters,
                "age",
                "Time since a server last confirmed the list",
                "seconds",
                own -> own.freshness().age().toMillis() / 1e3);
        gauge(meters, "watching", "1 if a server pushes each change", null, own -> own.isWatching() ? 1 : 0);
        gauge(
                meters,
                "instances",
                "Known instances",
                null,
                own -> own.directory().size());
        counter(meters, "renewals", "Heartbeats that a server accepted", ClientCounts::renewals);
        counter(
                meters,
                "lost.leases",
                "Heartbeats after which the instance had to register again",
                ClientCounts::lostLeases);
        counter(meters, "failovers", "Requests that were repeated at another server", ClientCounts::failovers);
        counter(meters, "failed.refreshes", "Refreshes that failed at every server", ClientCounts::failedRefreshes);
    }

    private void gauge(
            MeterRegistry meters,
            String name,
            String meaning,
            @Nullable String unit,
            ToDoubleFunction<RegistryClient> value) {
        Gauge.builder("rollcall.client." + name, client, value)
                .description(meaning)
                .baseUnit(unit)
                .register(meters);
    }

    private void counter(MeterRegistry meters, String name, String meaning, ToDoubleFunction<ClientCounts> value) {
        FunctionCounter.builder("rollcall.client." + name, client, own -> value.applyAsDouble(own.counts()))
                .description(meaning)
                .register(meters);
    }
}
