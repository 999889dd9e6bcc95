package io.rollcall.server.protocol.dns;

import io.rollcall.server.platform.measurement.Metric;
import io.rollcall.server.platform.measurement.MetricPage;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts what the listeners do. Thread-safe. */
final class DnsMetrics {

    private final Map<Transport, Counts> counts = new EnumMap<>(Transport.class);
    private final LongAdder truncated = new LongAdder();
    final LongAdder droppedConnections = new LongAdder();
    final LongAdder foundHosts = new LongAdder();
    final LongAdder failedHosts = new LongAdder();
    final LongAdder droppedHostNames = new LongAdder();
    final LongAdder waiting = new LongAdder();
    final LongAdder refusedWaits = new LongAdder();
    volatile int connections;
    volatile int hostNames;

    private record Counts(Map<ResponseCode, LongAdder> answered, LongAdder ignored) {}

    DnsMetrics() {
        for (Transport transport : Transport.values()) {
            Map<ResponseCode, LongAdder> answered = new EnumMap<>(ResponseCode.class);
            for (ResponseCode code : ResponseCode.values()) {
                answered.put(code, new LongAdder());
            }
            counts.put(transport, new Counts(answered, new LongAdder()));
        }
    }

    void answered(Transport transport, ResponseCode code, boolean isTruncated) {
        Objects.requireNonNull(of(transport).answered.get(code)).increment();
        if (isTruncated) {
            truncated.increment();
        }
    }

    void ignored(Transport transport) {
        of(transport).ignored.increment();
    }

    private Counts of(Transport transport) {
        return Objects.requireNonNull(counts.get(transport));
    }

    void read(MetricPage page) {
        Metric queries = page.counter(
                "registry_dns_queries_total",
                "DNS messages by their response code; none if they got no response",
                "transport",
                "code");
        counts.forEach((transport, counted) -> {
            Map<String, Long> byLabel = new TreeMap<>(Map.of("none", counted.ignored.sum()));
            counted.answered.forEach((code, count) -> byLabel.merge(code.label(), count.sum(), Long::sum));
            byLabel.forEach(
                    (label, count) -> queries.add(count, transport.name().toLowerCase(Locale.ROOT), label));
        });
        page.counter("registry_dns_truncated_total", "DNS responses over UDP that lacked room for some records")
                .add(truncated.sum());
        page.gauge("registry_dns_connections", "Open TCP connections of DNS clients")
                .add(connections);
        page.counter("registry_dns_connections_dropped_total", "TCP connections of DNS clients closed for lack of room")
                .add(droppedConnections.sum());
        Metric lookups = page.counter(
                "registry_dns_host_lookups_total", "Lookups of registered host names: found or failed", "result");
        lookups.add(foundHosts.sum(), "found");
        lookups.add(failedHosts.sum(), "failed");
        page.gauge("registry_dns_host_names", "Registered host names in the DNS cache")
                .add(hostNames);
        page.counter("registry_dns_host_names_dropped_total", "Host names that DNS dropped for lack of room")
                .add(droppedHostNames.sum());
        page.gauge("registry_dns_waiting_queries", "DNS queries that wait for a host name lookup")
                .add(waiting.sum());
        page.counter("registry_dns_waits_refused_total", "DNS queries rejected because too many were waiting")
                .add(refusedWaits.sum());
    }
}
