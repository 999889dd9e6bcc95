package io.rollcall.server.remotes.kubernetes;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.registry.ReservedMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The parts of a Kubernetes Service that the mapping needs. Only {@link ListPage}'s mapper writes the fields. */
final class KubernetesService {
    private static final String METADATA = "rollcall/metadata.";

    /** The reserved metadata that a Service may set. */
    private static final Set<String> ADMITTED = Set.of(ReservedMetadata.NACOS_CLUSTER.key(), "rollcall.optional");

    String namespace = "";
    String name = "";
    String type = "";
    String firstIpFamily = "IPv4";
    List<NamedPort> ports = List.of();
    List<String> loadBalancers = List.of();
    final Map<String, String> metadata = new TreeMap<>();
    boolean hasLocalTraffic;
    String ignoredAnnotation = "";
    String annotatedPort = "";
    String annotatedApplication = "";

    static final class Spec {
        @JsonProperty
        String type = "";

        @JsonProperty
        String externalTrafficPolicy = "";

        @JsonProperty
        List<String> ipFamilies = List.of();

        @JsonProperty
        List<NamedPort> ports = List.of();
    }

    @JsonProperty
    void setMetadata(ObjectMeta given) {
        namespace = given.namespace;
        name = given.name;
        given.annotations.forEach(this::readAnnotation);
    }

    private void readAnnotation(String key, String value) {
        if (key.equals("rollcall/application")) {
            annotatedApplication = value.strip();
        } else if (key.equals("rollcall/port")) {
            annotatedPort = value.strip();
        } else if (key.startsWith(METADATA) && isAdmitted(key.substring(METADATA.length()))) {
            metadata.put(key.substring(METADATA.length()), value);
        } else if (key.startsWith("rollcall/")) {
            ignoredAnnotation = key;
        }
    }

    private static boolean isAdmitted(String name) {
        return ADMITTED.contains(name) || !ReservedMetadata.isReserved(name);
    }

    @JsonProperty
    void setSpec(Spec spec) {
        type = spec.type;
        hasLocalTraffic = spec.externalTrafficPolicy.equals("Local");
        firstIpFamily = spec.ipFamilies.isEmpty() ? firstIpFamily : spec.ipFamilies.get(0);
        ports = NamedPort.tcp(spec.ports);
    }

    @JsonProperty
    void setStatus(JsonNode status) {
        loadBalancers = status.at("/loadBalancer/ingress")
                .valueStream()
                .map(ingress ->
                        ingress.path("ip").asText(ingress.path("hostname").asText("")))
                .filter(address -> !address.isEmpty())
                .toList();
    }

    String application() {
        return annotatedApplication.isEmpty() ? name : annotatedApplication;
    }

    /**
     * Chooses among the ports of a slice. A pod that lacks this port gets no calls at another one, which may serve
     * only metrics.
     */
    Optional<NamedPort> portOfSlice(List<NamedPort> offered) {
        Optional<NamedPort> chosen = annotatedPort.isEmpty()
                ? named("http", offered)
                        .or(() -> named("https", offered))
                        .or(() -> ownPort().flatMap(own -> named(own.name, offered)))
                : named(annotatedPort, offered);
        return chosen.or(() -> ownPort().flatMap(any -> renamed(offered)));
    }

    /** Chooses among the ports of this Service. */
    Optional<NamedPort> ownPort() {
        return annotatedPort.isEmpty()
                ? named("http", ports)
                        .or(() -> named("https", ports))
                        .or(() -> ports.stream().findFirst())
                : named(annotatedPort, ports);
    }

    /** Returns the {@link #ownPort} if it was chosen only because it is the first of several. */
    Optional<NamedPort> guessedPort() {
        return ownPort()
                .filter(port -> annotatedPort.isEmpty()
                        && ports.size() > 1
                        && !Set.of("http", "https").contains(port.name));
    }

    /** After a port is renamed, a slice has the old name until its controller has run. Its pods must stay listed. */
    private Optional<NamedPort> renamed(List<NamedPort> ofSlice) {
        List<NamedPort> unknown = ofSlice.stream()
                .filter(port -> named(port.name, ports).isEmpty())
                .toList();
        return unknown.size() == 1 ? Optional.of(unknown.get(0)) : Optional.empty();
    }

    private static Optional<NamedPort> named(String name, List<NamedPort> ports) {
        return ports.stream().filter(port -> port.name.equals(name)).findFirst();
    }
}
