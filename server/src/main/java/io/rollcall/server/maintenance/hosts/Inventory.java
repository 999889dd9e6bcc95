package io.rollcall.server.maintenance.hosts;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.internal.HostAndPort;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.api.Documents;
import io.rollcall.server.api.HostsDocument;
import io.rollcall.server.api.SelectionDocument;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.platform.network.Placement;
import io.rollcall.server.registry.holds.Liveness;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.selectors.StatementFields;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Searches each namespace's own instances, and skips borrowed ones. Thread-safe. */
public record Inventory(RegistryReader reader) {
    /** The longest list in an answer. */
    public static final int MAX_LISTED = 1_000;

    /**
     * The length to which an answer cuts the texts that clients have registered. The longest DNS name with a port fits.
     */
    public static final int MAX_TEXT = 260;

    /** The estimated heap size of one host's counts, without its texts. */
    private static final int HOST_BYTES = 200;

    public Stream<LiveInstance> instances(Namespace namespace) {
        return reader.own().applications(namespace).stream().flatMap(app -> instances(StoredName.of(namespace, app)));
    }

    public Stream<LiveInstance> instances(StoredName application) {
        return reader.own().instances(application).stream();
    }

    /**
     * Narrows a search by the indexes of the registry. The result is sorted by application and id.
     *
     * @param app null for any application
     * @param hosts in normalized form; empty for any host
     */
    public Stream<LiveInstance> instances(Namespace namespace, @Nullable String app, Set<String> hosts) {
        if (hosts.isEmpty()) {
            return app == null ? instances(namespace) : instances(StoredName.of(namespace, app));
        }
        return reader.own()
                .onHosts(namespace, hosts)
                .filter(each ->
                        app == null || app.equals(Namespace.shown(each.key().app())));
    }

    static Placement placement(LiveInstance instance) {
        return new StatementFields(instance.encoded()).placement();
    }

    public SelectionDocument.Located describe(LiveInstance shown) {
        Destination destination = Destination.of(shown.encoded().instance());
        Placement placement = Placement.of(destination);
        int port = destination.port();
        return new SelectionDocument.Located(
                Namespace.of(shown.key()).name(),
                Namespace.shown(shown.key().app()),
                shown.key().id(),
                cut(placement.host()),
                Documents.textOrNull(cut(placement.zone())),
                cut(port == 0 ? destination.address() : HostAndPort.join(destination.address(), port)),
                shown.status().name(),
                shown.overriddenStatus() == InstanceStatus.UNKNOWN
                        ? null
                        : shown.overriddenStatus().name(),
                shown.kind().isPersistent() ? "persistent" : "ephemeral",
                reader.holds().contains(shown.key()),
                reader.holds().liveness(shown) == Liveness.SKIPPED,
                shown.isInMaintenance());
    }

    public HostsDocument hosts(Namespace namespace) {
        try (Grant grant = reader.grant()) {
            Map<String, HostsDocument.Host> hosts = new HashMap<>();
            instances(namespace).forEach(instance -> {
                Placement placement = placement(instance);
                String name = cut(placement.host());
                String zone = cut(placement.zone());
                if (!hosts.containsKey(name)) {
                    grant.take(HOST_BYTES + 2L * (name.length() + zone.length()));
                }
                int up = reader.holds().liveness(instance).isLiving() ? 1 : 0;
                int drained = instance.isInMaintenance() || instance.overriddenStatus() == InstanceStatus.OUT_OF_SERVICE
                        ? 1
                        : 0;
                hosts.merge(
                        name, new HostsDocument.Host(name, Documents.textOrNull(zone), 1, up, drained), Inventory::sum);
            });
            Comparator<HostsDocument.Host> troubleFirst = Comparator.comparingInt(host -> host.up() - host.instances());
            return new HostsDocument(
                    hosts.size(),
                    hosts.values().stream()
                            .sorted(troubleFirst.thenComparing(HostsDocument.Host::name))
                            .limit(MAX_LISTED)
                            .toList());
        }
    }

    private static HostsDocument.Host sum(HostsDocument.Host one, HostsDocument.Host other) {
        return new HostsDocument.Host(
                one.name(),
                Objects.equals(one.zone(), other.zone()) ? one.zone() : null,
                one.instances() + other.instances(),
                one.up() + other.up(),
                one.drained() + other.drained());
    }

    private static String cut(String registered) {
        return Excerpt.of(registered, MAX_TEXT);
    }
}
