package io.rollcall.server.conformance.readers.clients;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a caller learns of one instance.
 *
 * @param metadata only the entries that the writers and the operator set, and the registrar
 */
public record Shown(String status, double weight, Map<String, String> metadata) {
    public static final String REGISTRAR = "rollcall.registered-from";

    private static final List<String> NAMES = List.of("version", "owner", REGISTRAR);

    static Shown of(String status, double weight, JsonNode metadata) {
        Map<String, String> known = new TreeMap<>();
        NAMES.stream()
                .filter(metadata::has)
                .forEach(name -> known.put(name, metadata.get(name).asText()));
        return new Shown(status, weight, known);
    }

    static Shown ofEureka(JsonNode instance) {
        JsonNode metadata = instance.path("metadata");
        double weight = Stream.of("rollcall.weight", "nacos.weight", "weight")
                .filter(metadata::has)
                .mapToDouble(name -> metadata.get(name).asDouble())
                .findFirst()
                .orElse(1);
        return of(instance.path("status").asText(), weight, metadata);
    }

    static Shown ofNacos(JsonNode host) {
        String health = host.path("healthy").asBoolean() ? "UP" : "DOWN";
        return of(
                host.path("enabled").asBoolean() ? health : "OUT_OF_SERVICE",
                host.path("weight").asDouble(),
                host.path("metadata"));
    }

    public boolean isUp() {
        return status.equals("UP");
    }

    public Shown withStatus(String other) {
        return new Shown(other, weight, metadata);
    }

    Shown withoutRegistrar() {
        Map<String, String> rest = new TreeMap<>(metadata);
        rest.remove(REGISTRAR);
        return new Shown(status, weight, rest);
    }

    /** Nacos has no words for STARTING and UNKNOWN. */
    Shown inNacosTerms() {
        return (isUp() || status.equals("OUT_OF_SERVICE") ? this : withStatus("DOWN")).withoutRegistrar();
    }

    @Override
    public String toString() {
        return status + ", weight " + weight + ", " + metadata;
    }
}
