package io.rollcall.server.protocol.nacos.http;

import com.fasterxml.jackson.core.JsonGenerator;
import io.rollcall.client.model.internal.HostAndPort;
import io.rollcall.client.wire.Json;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import io.rollcall.server.protocol.nacos.naming.Service;
import io.rollcall.server.protocol.nacos.naming.ServiceListings;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.glassfish.grizzly.http.server.Request;

/** Lists instances of every status as targets for Prometheus's {@code http_sd_configs}. */
@Path("nacos/prometheus")
public record PrometheusResource(NamingCalls calls, ServiceListings listings) {
    /** One invalid label name makes Prometheus reject the whole answer. */
    private static final Pattern INVALID_IN_LABEL = Pattern.compile("[^a-zA-Z0-9_]|^(?=[0-9]|$)");

    /** Lists the namespaces that the client may read. */
    @GET
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS, needsSync = true)
    public CompletionStage<Response> all(@Context Request request) {
        return calls.withBasicLogin(request, caller -> {
            Identity identity = caller.identity();
            return targets(
                    listings.namespaces(all -> all.stream()
                            .filter(namespace -> identity == null || identity.mayRead(namespace))
                            .toList()),
                    service -> true);
        });
    }

    @GET
    @Path("namespaceId/{namespace}")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS, needsSync = true)
    public CompletionStage<Response> ofNamespace(@Context Request request, @PathParam("namespace") String namespace) {
        return ofNamespace(request, namespace, service -> true);
    }

    /** The service may be in any group. */
    @GET
    @Path("namespaceId/{namespace}/service/{name}")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS, needsSync = true)
    public CompletionStage<Response> ofService(
            @Context Request request, @PathParam("namespace") String namespace, @PathParam("name") String name) {
        return ofNamespace(request, namespace, service -> service.name().equalsIgnoreCase(name));
    }

    private CompletionStage<Response> ofNamespace(Request request, String id, Predicate<ServiceName> filter) {
        return calls.withBasicLogin(request, caller -> {
            Namespace namespace = Service.namespace(id);
            calls.naming().requireRightToRead(caller, namespace);
            return targets(List.of(namespace), filter);
        });
    }

    private Response targets(List<Namespace> namespaces, Predicate<ServiceName> filter) {
        return HttpRequests.json(listings.<byte[]>instances(
                namespaces,
                filter,
                instances -> Json.write(json -> {
                    json.writeStartArray();
                    for (NacosInstance instance : instances) {
                        write(json, instance);
                    }
                    json.writeEndArray();
                })));
    }

    private static void write(JsonGenerator json, NacosInstance instance) throws IOException {
        Map<String, String> labels = new TreeMap<>();
        instance.metadata()
                .forEach((name, value) ->
                        labels.put(INVALID_IN_LABEL.matcher(name).replaceAll("_"), value));
        labels.put("__meta_clusterName", instance.cluster());
        json.writeStartObject();
        json.writeArrayFieldStart("targets");
        json.writeString(HostAndPort.join(instance.ip(), instance.port()));
        json.writeEndArray();
        json.writeObjectFieldStart("labels");
        for (Map.Entry<String, String> label : labels.entrySet()) {
            json.writeStringField(label.getKey(), label.getValue());
        }
        json.writeEndObject();
        json.writeEndObject();
    }
}
