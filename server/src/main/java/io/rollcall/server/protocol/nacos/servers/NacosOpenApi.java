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
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Reads and writes single instances in one namespace of a Nacos server, by HTTP. A refusal is a
 * {@link ServerReader.RefusedException}. Not thread-safe.
 */
public record NacosOpenApi(NacosHttp http, String namespace) {
    /** Nacos 3 answers with this status at the routes of version 1 that it has moved to its administrators' API. */
    private static final int MOVED = 410;

    /** The answers for an unknown service, at a server without the catalog. */
    private static final Set<Integer> NO_SERVICE = Set.of(400, 404);

    /** Returns the enabled instances of a service. */
    public List<NacosInstance> list(ServiceName service) {
        return http.withValidToken(() -> NacosJson.readValidHosts(http.get("v1/ns/instance/list", naming(service))));
    }

    /**
     * Returns the instances at the addresses of these copies that {@link #list} has omitted, in any cluster. A persistent
     * copy would overwrite them. Nacos 2 does not tell their mode, so they count as persistent.
     */
    public List<NacosInstance> findUnlisted(
            ServiceName service, Collection<NacosInstance> copies, List<NacosInstance> listed) {
        Map<String, NacosInstance> missing = new LinkedHashMap<>();
        copies.forEach(copy -> missing.put(copy.address(), copy));
        listed.forEach(instance -> missing.remove(instance.address()));
        if (missing.isEmpty()) {
            return List.of();
        }
        return http.withValidToken(() -> catalog(service).orElseGet(() -> findEach(service, missing.values()))).stream()
                .filter(found -> missing.containsKey(found.address()))
                .toList();
    }

    /**
     * Returns the addresses of those instances that fail their checks. At a service's protection threshold,
     * {@link #list} shows all as healthy.
     */
    public Set<String> findUnhealthy(ServiceName service, Collection<NacosInstance> instances) {
        return findUnlisted(service, instances, List.of()).stream()
                .filter(found -> !found.healthy())
                .map(NacosInstance::address)
                .collect(Collectors.toSet());
    }

    /**
     * Reads all instances of a service from the catalog, or nothing if the server lacks that of Nacos 2. A look-up cannot
     * show absence there, because Nacos up to 2.4.1 answers "not found" with 500.
     */
    private Optional<List<NacosInstance>> catalog(ServiceName service) {
        Map<String, String> query = new HashMap<>(naming(service));
        query.put("withInstances", "true");
        query.put("groupNameParam", pattern(service.group()));
        query.put("serviceNameParam", pattern(service.name()));
        query.put("pageNo", "1");
        query.put("pageSize", Integer.toString(NacosReader.PAGE_SIZE));
        ServerReader.Answer answer =
                http.send("GET", "v1/ns/catalog/services", query).get();
        if (NacosHttp.NO_ROUTE.contains(answer.status()) || NacosHttp.isDenial(answer.status())) {
            return Optional.empty();
        }
        String body = new String(requireSuccess(answer).body(), StandardCharsets.UTF_8);
        if (!body.startsWith("[")) {
            return Optional.empty();
        }
        List<NacosInstance> instances = new ArrayList<>();
        for (Fields each : Fields.parse(("{\"services\":" + body + "}").getBytes(StandardCharsets.UTF_8))
                .objects("services")) {
            if (each.text("serviceName").equals(service.name())
                    && each.text("groupName").equals(service.group())) {
                Fields clusters = each.object("clusterMap");
                for (String cluster : clusters.names()) {
                    NacosJson.readValidHosts(clusters.object(cluster))
                            .forEach(host -> instances.add(persistent(host, cluster)));
                }
            }
        }
        return Optional.of(instances);
    }

    /** The catalog takes a regular expression, but Nacos 2.5 refuses a backslash in that of a group. */
    private static String pattern(String name) {
        return name.replaceAll("[^\\w:-]", ".");
    }

    private static NacosInstance persistent(NacosInstance host, String cluster) {
        return new NacosInstance(
                host.ip(),
                host.port(),
                NacosInstance.isCluster(cluster) ? cluster : "",
                host.weight(),
                host.healthy(),
                host.enabled(),
                false,
                host.metadata());
    }

    private List<NacosInstance> findEach(ServiceName service, Collection<NacosInstance> copies) {
        List<String> clusters = clusters(service);
        return copies.stream()
                .flatMap(copy -> Stream.concat(Stream.of(copy.cluster()), clusters.stream())
                        .distinct()
                        .flatMap(cluster -> find(service, copy, cluster).stream()))
                .map(found -> persistent(found.disabled(), found.cluster()))
                .toList();
    }

    private List<String> clusters(ServiceName service) {
        ServerReader.Answer answer = administer("service", naming(service));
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
        ServerReader.Answer answer = administer("instance", naming(service, instance, cluster));
        return answer.status() == 404 ? Optional.empty() : Optional.of(NacosJson.read(content(answer)));
    }

    private Fields content(ServerReader.Answer answer) {
        Fields fields = http.fields(answer);
        return fields.has("data") ? fields.object("data") : fields;
    }

    /** Registers a persistent instance. It replaces any persistent instance at its address. */
    public void register(ServiceName service, NacosInstance instance) {
        Map<String, String> form = naming(service, instance, instance.cluster());
        form.put("weight", Double.toString(instance.weight()));
        form.put("healthy", Boolean.toString(instance.healthy()));
        form.put("enabled", Boolean.toString(instance.enabled()));
        ObjectNode metadata = JsonNodeFactory.instance.objectNode();
        instance.metadata().forEach(metadata::put);
        form.put("metadata", metadata.toString());
        write("POST", form);
    }

    /** Removes the persistent instance at an address, even that of another client. */
    public void deregister(ServiceName service, NacosInstance instance) {
        write("DELETE", naming(service, instance, instance.cluster()));
    }

    private void write(String method, Map<String, String> form) {
        form.put("ephemeral", "false");
        // Only a denial may end the token, because each login makes Nacos hash the password.
        requireSuccess(http.withValidToken(() -> {
            ServerReader.Answer answer =
                    http.send(method, "v1/ns/instance", form).get();
            return NacosHttp.isDenial(answer.status()) ? requireSuccess(answer) : answer;
        }));
    }

    private ServerReader.Answer administer(String route, Map<String, String> parameters) {
        ServerReader.Answer answer =
                http.send("GET", "v1/ns/" + route, parameters).get();
        if (answer.status() != MOVED) {
            return answer;
        }
        answer = http.send("GET", "v3/admin/ns/" + route, parameters).get();
        if (NacosHttp.isDenial(answer.status())) {
            throw new ServerReader.RefusedException(
                    answer.status(),
                    "hides disabled instances from this account, and export must not overwrite one: log in as an administrator");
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
