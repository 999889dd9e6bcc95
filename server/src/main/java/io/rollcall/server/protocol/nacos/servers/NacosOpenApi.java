package io.rollcall.server.protocol.nacos.servers;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.server.feature.ServerReader;
import io.rollcall.server.platform.logging.Secrets;
import io.rollcall.server.protocol.nacos.mapping.Fields;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.NacosJson;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Reads and writes single instances in one namespace of a Nacos server, by HTTP. A refusal is a
 * {@link ServerReader.RefusedException}. Not thread-safe.
 */
public record NacosOpenApi(NacosHttp http, String namespace) {
    /** Nacos 3 answers with this status at the routes of version 1 that it has moved to its administrators' API. */
    private static final int MOVED = 410;

    /** Nacos 1 answers 404 for an unknown service, and later releases answer 400. */
    private static final Set<Integer> NO_SERVICE = Set.of(400, 404);

    /** Returns the enabled instances of a service. */
    public List<NacosInstance> list(ServiceName service) {
        return http.withValidToken(() -> NacosJson.readValidHosts(http.get("v1/ns/instance/list", naming(service))));
    }

    /**
     * Returns all instances with the given instance's address, in any cluster, including disabled ones. Nacos 2 omits
     * their fields "enabled" and "ephemeral".
     */
    public List<NacosInstance> findAtAddress(ServiceName service, NacosInstance instance) {
        return http.withValidToken(() -> Stream.concat(Stream.of(instance.cluster()), clusters(service).stream())
                .distinct()
                .flatMap(cluster -> find(service, instance, cluster).stream())
                .toList());
    }

    private List<String> clusters(ServiceName service) {
        ServerReader.Answer answer = administer("GET", "service", naming(service));
        if (NO_SERVICE.contains(answer.status())) {
            return List.of();
        }
        Fields found = content(answer);
        // Nacos 3 has a map where earlier releases have a list.
        return found.has("clusterMap")
                ? StreamSupport.stream(found.object("clusterMap").names().spliterator(), false)
                        .toList()
                : found.objects("clusters").stream()
                        .map(cluster -> cluster.text("name"))
                        .toList();
    }

    private Optional<NacosInstance> find(ServiceName service, NacosInstance instance, String cluster) {
        ServerReader.Answer answer = administer("GET", "instance", naming(service, instance, cluster));
        return answer.status() == 404 ? Optional.empty() : Optional.of(NacosJson.read(content(answer)));
    }

    private Fields content(ServerReader.Answer answer) {
        Fields fields = http.fields(answer);
        return fields.has("data") ? fields.object("data") : fields;
    }

    /** Registers a persistent instance. It replaces any persistent instance at its address. */
    public void register(ServiceName service, NacosInstance instance) {
        Map<String, String> form = naming(service, instance, instance.cluster());
        form.put("ephemeral", "false");
        form.put("weight", Double.toString(instance.weight()));
        form.put("healthy", Boolean.toString(instance.healthy()));
        form.put("enabled", Boolean.toString(instance.enabled()));
        ObjectNode metadata = JsonNodeFactory.instance.objectNode();
        instance.metadata().forEach(metadata::put);
        form.put("metadata", metadata.toString());
        http.withValidToken(
                () -> requireSuccess(http.send("POST", "v1/ns/instance", form).get()));
    }

    /** Tries to delete a service, and returns whether Nacos did so. Nacos refuses while the service has an instance. */
    public boolean deleteIfEmpty(ServiceName service) {
        return http.withValidToken(() -> administer("DELETE", "service", naming(service)))
                        .status()
                == 200;
    }

    private ServerReader.Answer administer(String method, String route, Map<String, String> parameters) {
        ServerReader.Answer answer =
                http.send(method, "v1/ns/" + route, parameters).get();
        if (answer.status() != MOVED) {
            return answer;
        }
        answer = http.send(method, "v3/admin/ns/" + route, parameters).get();
        if (NacosHttp.isDenial(answer.status())) {
            throw new ServerReader.RefusedException(
                    answer.status(),
                    "hides disabled instances from this login, and export must not overwrite one: log in as an administrator");
        }
        return answer;
    }

    private static ServerReader.Answer requireSuccess(ServerReader.Answer answer) {
        if (answer.status() != 200) {
            String text = Secrets.hide(new String(answer.body(), StandardCharsets.UTF_8).strip());
            throw new ServerReader.RefusedException(answer.status(), "says: " + Excerpt.of(text, 300));
        }
        return answer;
    }

    private Map<String, String> naming(ServiceName service) {
        return Map.of("namespaceId", namespace, "groupName", service.group(), "serviceName", service.name());
    }

    private Map<String, String> naming(ServiceName service, NacosInstance instance, String cluster) {
        Map<String, String> parameters = new HashMap<>(naming(service));
        parameters.put("ip", instance.ip());
        parameters.put("port", Integer.toString(instance.port()));
        parameters.put("clusterName", cluster);
        return parameters;
    }
}
