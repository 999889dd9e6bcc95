package io.rollcall.server.registry;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.replication.replica.status.StatusRules;
import io.rollcall.replication.replica.status.StatusState;
import io.rollcall.replication.replica.values.Marks;
import io.rollcall.replication.replica.values.ValueEdit;
import io.rollcall.server.platform.config.checks.CheckSpec;
import io.rollcall.server.registry.compose.Origin;
import io.rollcall.server.registry.persistent.EntryValues;
import io.rollcall.server.registry.view.Endpoint;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The metadata that the registry interprets, and who may write it. An operator's value can have none of these names. */
public enum ReservedMetadata {
    MODE(
            Endpoint.MODE_MARK,
            Writer.REGISTRATION,
            Nacos.HIDDEN,
            "POST /api/v1/instances/{app}/{id}/mode?ephemeral=... changes the mode"),
    REGISTRAR(CheckSpec.REGISTERED_FROM, Writer.REGISTRY, Nacos.HIDDEN, "register the entry from that address"),
    REGISTRAR_ROLE(CheckSpec.REGISTERED_BY, Writer.REGISTRY, Nacos.HIDDEN),
    DEFAULT_CHECK(CheckSpec.DEFAULT_CHECK, Writer.REGISTRY, Nacos.HIDDEN, "register the entry with rollcall.check"),
    OPERATOR_WEIGHT(
            Destination.OPERATOR_WEIGHT,
            Writer.REGISTRY,
            Nacos.HIDDEN,
            "set the weight itself: rollcall set APP ID --weight N"),
    ORIGIN(Origin.KEY, Writer.REGISTRY, Nacos.SHOWN),
    KUBERNETES(Destination.KUBERNETES, Writer.REGISTRY, Nacos.HIDDEN),
    REPORT(StatusState.REPORTED, Writer.REGISTRY, Nacos.HIDDEN),
    VALUES(EntryValues.MARK, Writer.REGISTRY, Nacos.HIDDEN),
    PROTOCOL(Destination.PROTOCOL, Writer.CLIENT, Nacos.HIDDEN),
    NACOS_WEIGHT(Destination.NACOS_WEIGHT, Writer.CLIENT, Nacos.HIDDEN, "set the weight itself"),
    NACOS_CLUSTER("nacos.cluster", Writer.CLIENT, Nacos.HIDDEN),
    NACOS_HEALTHY(StatusRules.HEALTHY, Writer.CLIENT, Nacos.HIDDEN),
    NACOS_ENABLED(StatusRules.ENABLED, Writer.CLIENT, Nacos.HIDDEN),
    /** Eureka's JSON marks empty metadata with it. */
    JAVA_CLASS("@class", Writer.REGISTRATION, Nacos.HIDDEN);

    private enum Writer {
        /** A registration loses the entry and succeeds, so that a client can register a document that it has read. */
        REGISTRY,
        REGISTRATION,
        /** A registration, or Eureka's route for metadata. */
        CLIENT
    }

    /** Whether Nacos clients set and see the entry. */
    private enum Nacos {
        HIDDEN,
        SHOWN
    }

    /** Includes the settings of health checks, and the names of later releases. */
    private static final String PREFIX = "rollcall.";

    private static final Set<String> OF_REGISTRY = keys(row -> row.writer == Writer.REGISTRY);
    public static final Set<String> HIDDEN_FROM_NACOS = keys(row -> row.nacos == Nacos.HIDDEN);

    private final String key;
    private final Writer writer;
    private final Nacos nacos;
    private final String advice;

    ReservedMetadata(String key, Writer writer, Nacos nacos) {
        this(key, writer, nacos, "use another name");
    }

    ReservedMetadata(String key, Writer writer, Nacos nacos, String advice) {
        this.key = key;
        this.writer = writer;
        this.nacos = nacos;
        this.advice = advice;
    }

    public String key() {
        return key;
    }

    private static Set<String> keys(Predicate<ReservedMetadata> which) {
        return Stream.of(values()).filter(which).map(ReservedMetadata::key).collect(Collectors.toUnmodifiableSet());
    }

    private static Optional<ReservedMetadata> find(String name) {
        return Stream.of(values()).filter(row -> row.key.equals(name)).findAny();
    }

    /**
     * Turns the pair {@code rollcall.weight} into an operator's weight, which a Eureka server may not set.
     *
     * @throws InvalidInstanceException if the change tries to write other reserved metadata
     */
    static Change admit(Change change, Caller caller) {
        if (change instanceof Change.Edit edit) {
            edit.metadata().keySet().forEach(ReservedMetadata::requireWritableByClient);
        }
        if (!(change instanceof Change.PutMetadata put)) {
            return change;
        }
        Map<String, String> pairs = new LinkedHashMap<>(put.pairs());
        String weight = caller.isEurekaServer() ? null : pairs.remove(OPERATOR_WEIGHT.key);
        pairs.keySet().forEach(ReservedMetadata::requireWritableByClient);
        if (weight == null) {
            return put;
        }
        ValueEdit edit = ValueRules.ofWeight(weight)
                .orElseThrow(() -> new InvalidInstanceException(OPERATOR_WEIGHT.key + " is '" + Excerpt.of(weight)
                        + "'; use a number that is at least 0, or none"));
        return new Change.PutMetadata(put.key(), pairs, edit);
    }

    /** Removes what only this registry may write, because readers would believe it. */
    public static RegisteredInstance withoutMarks(RegisteredInstance incoming) {
        return new RegisteredInstance(Marks.without(incoming.instance(), OF_REGISTRY), incoming.registration());
    }

    private static void requireWritableByClient(String name) {
        if (name.isBlank() || name.equals(JAVA_CLASS.key)) {
            throw new InvalidInstanceException("'" + name + "' is not a valid metadata name");
        }
        find(name).filter(row -> row.writer != Writer.CLIENT).ifPresent(row -> {
            throw new InvalidInstanceException(
                    "the metadata entry " + name + " cannot be set by itself; " + row.advice);
        });
    }

    public static boolean isReserved(String name) {
        return name.startsWith(PREFIX) || find(name).isPresent();
    }

    static void requireNameOfValue(String name) {
        if (name.isBlank()) {
            throw new InvalidInstanceException("metadata has an entry without a name");
        }
        if (isReserved(name)) {
            throw new InvalidInstanceException("the metadata entry " + Excerpt.of(name)
                    + " belongs to the registry, and cannot be overridden; "
                    + find(name).map(row -> row.advice).orElse("register the instance with it"));
        }
    }
}
