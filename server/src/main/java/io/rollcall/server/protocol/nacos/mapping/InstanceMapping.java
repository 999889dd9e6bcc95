package io.rollcall.server.protocol.nacos.mapping;

import io.rollcall.client.model.DataCenter;
import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.Labels;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Links;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.WritableText;
import io.rollcall.replication.replica.status.StatusRules;
import io.rollcall.replication.replica.values.Marks;
import io.rollcall.replication.replica.values.ValueEdit;
import io.rollcall.server.registry.DefaultLinks;
import io.rollcall.server.registry.ReservedMetadata;
import io.rollcall.server.registry.ValueRules;
import io.rollcall.server.registry.view.Endpoint;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Translates instances between Nacos and the registry. docs/nacos.md lists what is lost. */
public final class InstanceMapping {
    /** Metadata that tells operators by which protocol an instance registered. */
    public static final String PROTOCOL = Destination.PROTOCOL;

    private static final String WEIGHT = Destination.NACOS_WEIGHT;
    private static final String CLUSTER = ReservedMetadata.NACOS_CLUSTER.key();

    /** Metadata that keeps a flag that the status OUT_OF_SERVICE hides. The value is {@code false}. */
    private static final String HEALTHY = StatusRules.HEALTHY;

    private static final String ENABLED = StatusRules.ENABLED;

    /** Spring Cloud Alibaba marks the port of HTTPS with this metadata. */
    static final String SECURE = "secure";

    private static final String BEAT_INTERVAL = "preserved.heart.beat.interval";
    private static final String BEAT_TIMEOUT = "preserved.heart.beat.timeout";

    private InstanceMapping() {}

    /**
     * The instance of the registry, without its namespace. It has the lease of a client that sends beats, and the
     * {@code lastDirtyTimestamp} 0.
     *
     * @throws InvalidInstanceException if the registry cannot hold the instance
     */
    public static Instance toRegistry(ServiceName service, NacosInstance from) {
        Map<String, String> metadata = unreserved(from.metadata());
        for (String name : metadata.keySet()) {
            if (name.isBlank()) {
                throw new InvalidInstanceException("metadata has an entry without a name");
            }
        }
        if (from.weight() != 1) {
            metadata.put(WEIGHT, Double.toString(from.weight()));
        }
        if (!from.cluster().equals(NacosInstance.DEFAULT_CLUSTER)) {
            metadata.put(CLUSTER, from.cluster());
        }
        if (!from.healthy() && status(from) == InstanceStatus.OUT_OF_SERVICE) {
            metadata.put(HEALTHY, "false");
        }
        if (from.weight() == 0 && !from.enabled()) {
            metadata.put(ENABLED, "false");
        }
        metadata.put(PROTOCOL, "nacos");
        WritableText.requirePairs("metadata", metadata);
        boolean isSecure = Boolean.parseBoolean(metadata.get(SECURE));
        return DefaultLinks.addTo(new Instance(
                key(service, from),
                true,
                from.ip(),
                from.ip(),
                status(from),
                new Port(from.port(), !isSecure),
                new Port(isSecure ? from.port() : 443, isSecure),
                DataCenter.MY_OWN,
                new LeaseTerms(seconds(metadata, BEAT_INTERVAL, 5), seconds(metadata, BEAT_TIMEOUT, 15)),
                metadata,
                Links.NONE,
                new Vips(service.vip(), service.vip()),
                Labels.NONE,
                0));
    }

    /** The key of an instance, without its namespace. */
    public static InstanceKey key(ServiceName service, NacosInstance instance) {
        return new InstanceKey(service.vip(), instance.id()).requireAddressable();
    }

    /** Eureka clients know no weights, so the weight 0 must take the instance out of service. */
    private static InstanceStatus status(NacosInstance instance) {
        if (!instance.enabled() || instance.weight() == 0) {
            return InstanceStatus.OUT_OF_SERVICE;
        }
        return instance.healthy() ? InstanceStatus.UP : InstanceStatus.DOWN;
    }

    /** Reads metadata in milliseconds, and rounds it up. */
    private static int seconds(Map<String, String> metadata, String name, int fallback) {
        String millis = metadata.get(name);
        if (millis == null) {
            return fallback;
        }
        if (!millis.strip().matches("0*[1-9][0-9]{0,8}")) {
            throw new InvalidInstanceException(
                    "metadata " + name + " is '" + Excerpt.of(millis) + "'; use a number of milliseconds above 0");
        }
        return (Integer.parseInt(millis.strip()) + 999) / 1_000;
    }

    /** The instance as Nacos clients see it. Empty if its address is neither an IP address nor a host name. */
    public static Optional<NacosInstance> toNacos(Endpoint from) {
        Map<String, String> metadata = unreserved(from.metadata());
        Destination destination = from.destination();
        if (destination.isSecure()) {
            metadata.put(SECURE, "true");
        }
        if (!destination.zone().isEmpty()) {
            metadata.putIfAbsent(Destination.ZONE, destination.zone());
        }
        String cluster = from.metadata().getOrDefault(CLUSTER, "");
        try {
            return Optional.of(new NacosInstance(
                    destination.address(),
                    destination.port(),
                    NacosInstance.isCluster(cluster) ? cluster : "",
                    destination.weight(),
                    isHealthy(from.status(), from.metadata()),
                    !from.isOutOfService(),
                    from.ephemeral(),
                    metadata));
        } catch (InvalidInstanceException noAddress) {
            return Optional.empty();
        }
    }

    /** Only an instance of a Nacos client can be healthy while it is out of service. */
    private static boolean isHealthy(InstanceStatus status, Map<String, String> metadata) {
        return status == InstanceStatus.UP
                || (status == InstanceStatus.OUT_OF_SERVICE
                        && Marks.isOfNacos(metadata)
                        && !metadata.containsKey(HEALTHY));
    }

    /** The values that a registration states, without an override. Empty as for {@link #toNacos}. */
    public static Optional<NacosInstance> stated(Instance stored, boolean ephemeral) {
        Map<String, String> marks = stored.metadata();
        return toNacos(Endpoint.of(stored, stored.status(), ephemeral))
                .map(seen -> seen.enabled()
                        ? seen
                        : new NacosUpdate(
                                        null,
                                        !marks.containsKey(HEALTHY),
                                        seen.weight() == 0 && !marks.containsKey(ENABLED),
                                        Map.of(),
                                        Set.of())
                                .applyTo(seen));
    }

    /**
     * The stored instance after an update. One of another protocol keeps its host name, ports and URLs.
     *
     * @param before what it has {@linkplain #stated stated}
     */
    public static Instance updated(ServiceName service, Instance stored, NacosInstance before, NacosUpdate update) {
        NacosInstance after = update.applyTo(before);
        Instance mapped = toRegistry(service, after);
        Map<String, String> metadata = new LinkedHashMap<>(mapped.metadata());
        if (!Marks.isOfNacos(stored.metadata())) {
            metadata.remove(PROTOCOL);
            if (Destination.registeredWeight(metadata) != after.weight()) {
                // The metadata "weight" would count in place of the Nacos weight 1.
                metadata.put(WEIGHT, Double.toString(after.weight()));
            }
            return stored.withMetadata(metadata)
                    .withStatus(mapped.status() == status(before) ? stored.status() : mapped.status());
        }
        return mapped.withKey(stored.key())
                .withVips(stored.vips())
                .withLease(stored.lease())
                .withMetadata(metadata)
                .withLastDirtyTimestamp(stored.lastDirtyTimestamp());
    }

    /**
     * The weight and metadata of an update, as values of an operator. Consoles send all metadata with each update. An entry
     * that repeats the registered one becomes no value, because it would hide the next registration.
     *
     * @param mayHaveValue whether the instance may have a value of this name
     */
    public static ValueEdit values(NacosUpdate update, NacosInstance stated, Predicate<String> mayHaveValue) {
        Map<String, String> set = unreserved(update.added());
        Set<String> removed = new HashSet<>(update.removed());
        removed.removeAll(ReservedMetadata.HIDDEN_FROM_NACOS);
        Set<String> restored = new HashSet<>();
        stated.metadata().forEach((name, text) -> {
            if (set.remove(name, text) && mayHaveValue.test(name)) {
                restored.add(name);
            }
        });
        ValueEdit edit = ValueRules.metadata(set, removed, true).removing(restored);
        return update.weight() == null ? edit : ValueRules.withWeight(edit, update.weight());
    }

    private static Map<String, String> unreserved(Map<String, String> metadata) {
        Map<String, String> copy = new LinkedHashMap<>(metadata);
        copy.keySet().removeAll(ReservedMetadata.HIDDEN_FROM_NACOS);
        return copy;
    }
}
