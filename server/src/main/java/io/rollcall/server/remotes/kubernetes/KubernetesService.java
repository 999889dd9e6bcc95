package io.rollcall.server.remotes.kubernetes;

import static io.rollcall.server.remotes.kubernetes.JsonValues.eachField;
import static io.rollcall.server.remotes.kubernetes.JsonValues.field;

import com.fasterxml.jackson.core.JsonParser;
import io.rollcall.client.wire.Json;
import io.rollcall.server.registry.ReservedMetadata;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The parts of a Kubernetes Service that the mapping needs. Only the constructor writes the fields. */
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

    KubernetesService(JsonParser json) throws IOException {
        eachField(json, part -> {
            switch (part) {
                case "metadata" -> eachField(json, key -> readMetadata(key, json));
                case "spec" -> eachField(json, key -> readSpec(key, json));
                case "status" -> field(json, "loadBalancer", () -> field(json, "ingress", () -> readIngress(json)));
                default -> {}
            }
        });
    }

    private void readMetadata(String key, JsonParser json) throws IOException {
        switch (key) {
            case "namespace" -> namespace = Json.text(json);
            case "name" -> name = Json.text(json);
            case "annotations" -> eachField(json, annotation -> readAnnotation(annotation, json));
            default -> {}
        }
    }

    private void readAnnotation(String key, JsonParser json) throws IOException {
        if (key.equals("rollcall/application")) {
            annotatedApplication = Json.text(json).strip();
        } else if (key.equals("rollcall/port")) {
            annotatedPort = Json.text(json).strip();
        } else if (key.startsWith(METADATA) && isAdmitted(key.substring(METADATA.length()))) {
            metadata.put(key.substring(METADATA.length()), Json.text(json));
        } else if (key.startsWith("rollcall/")) {
            ignoredAnnotation = key;
        }
    }

    private static boolean isAdmitted(String name) {
        return ADMITTED.contains(name) || !ReservedMetadata.isReserved(name);
    }

    private void readSpec(String key, JsonParser json) throws IOException {
        switch (key) {
            case "type" -> type = Json.text(json);
            case "externalTrafficPolicy" -> hasLocalTraffic = Json.text(json).equals("Local");
            case "ipFamilies" -> firstIpFamily = JsonValues.firstText(json);
            case "ports" -> ports = NamedPort.readTcp(json);
            default -> {}
        }
    }

    private void readIngress(JsonParser json) throws IOException {
        loadBalancers = JsonValues.list(json, KubernetesService::readAddress);
        loadBalancers.removeIf(String::isEmpty);
    }

    private static String readAddress(JsonParser json) throws IOException {
        Map<String, String> ingress = new HashMap<>();
        eachField(json, key -> ingress.put(key, json.getValueAsString("")));
        return ingress.getOrDefault("ip", ingress.getOrDefault("hostname", ""));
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
                ? named("http", offered).or(() -> named("https", offered)).or(() -> ownPort()
                        .flatMap(own -> named(own.name, offered)))
                : named(annotatedPort, offered);
        return chosen.or(() -> ownPort().flatMap(any -> renamed(offered)));
    }

    /** Chooses among the ports of this Service. */
    Optional<NamedPort> ownPort() {
        return annotatedPort.isEmpty()
                ? named("http", ports).or(() -> named("https", ports)).or(() -> ports.stream()
                        .findFirst())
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
