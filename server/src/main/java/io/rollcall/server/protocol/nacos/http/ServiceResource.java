package io.rollcall.server.protocol.nacos.http;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.fasterxml.jackson.core.JsonGenerator;
import io.rollcall.server.api.http.JsonResponse;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.protocol.nacos.mapping.Fields;
import io.rollcall.server.protocol.nacos.naming.NacosException;
import io.rollcall.server.protocol.nacos.naming.NacosException.Code;
import io.rollcall.server.protocol.nacos.naming.Naming;
import io.rollcall.server.protocol.nacos.naming.Service;
import io.rollcall.server.protocol.nacos.naming.ServiceListings;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.glassfish.grizzly.http.server.Request;

/**
 * Creates, reads and deletes one service. The registry stores only instances, so every name is a service with the default
 * settings. A change therefore succeeds only if it asks for that state. Hyperf relies on the read: it creates a missing
 * service with metadata, and does not register if that fails.
 */
@Path("nacos")
public record ServiceResource(NamingCalls calls, Naming naming, ServiceListings listings) {
    private static final String SERVICE = "{api:v1/ns|v2/ns|v3/admin/ns}/service";

    @POST
    @Path(SERVICE)
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES, needsSync = true)
    public CompletionStage<Response> create(@Context Request request, byte[] body) {
        return change(request, body, call -> {
            if (listings.hasInstances(call.service())) {
                throw new NacosException(
                        Code.SERVICE_EXISTS,
                        "the service " + call.service().name().grouped() + " already exists");
            }
            requireDefaultSettings(call.fields());
        });
    }

    @PUT
    @Path(SERVICE)
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES)
    public CompletionStage<Response> update(@Context Request request, byte[] body) {
        return change(request, body, call -> requireDefaultSettings(call.fields()));
    }

    @DELETE
    @Path(SERVICE)
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.CHANGES, needsSync = true)
    public CompletionStage<Response> delete(@Context Request request, byte[] body) {
        return change(request, body, call -> {
            listings.requireKnown(call.service());
            if (listings.hasInstances(call.service())) {
                throw new NacosException(
                        Code.SERVICE_NOT_EMPTY,
                        "the service " + call.service().name().grouped() + " has instances; deregister them first");
            }
        });
    }

    private CompletionStage<Response> change(Request request, byte[] body, Consumer<NamingCalls.Call> check) {
        return calls.answer(request, body, call -> {
            naming.requireRightToChange(call.caller(), call.service());
            check.accept(call);
            return completedFuture(call.version().ok());
        });
    }

    private static void requireDefaultSettings(Fields fields) {
        if (fields.number("protectThreshold", 0) != 0) {
            throw unsupported("protectThreshold", "self-preservation holds instances instead");
        }
        if (!fields.pairs("metadata").isEmpty()) {
            throw unsupported("metadata", "put it on the instances");
        }
        if (fields.has("selector") && !fields.object("selector").text("type").equals("none")) {
            throw unsupported("selector", "clients can select by cluster");
        }
    }

    private static NacosException unsupported(String setting, String advice) {
        return new NacosException(Code.NOT_IMPLEMENTED, "Rollcall stores no " + setting + " of a service; " + advice);
    }

    @GET
    @Path(SERVICE)
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS, needsSync = true)
    public CompletionStage<Response> read(@Context Request request) {
        return calls.read(request, call -> {
            Service service = call.service();
            ApiVersion version = call.version();
            return listings.summary(
                    service,
                    summary -> version.object(json -> {
                        json.writeStringField(
                                version == ApiVersion.V2 ? "namespace" : "namespaceId",
                                service.namespace().name());
                        writeSettings(json, version == ApiVersion.V1 ? "name" : "serviceName", service);
                        if (version == ApiVersion.V1) {
                            writeClusters(json, service, summary);
                        } else {
                            json.writeBooleanField("ephemeral", summary.ephemeral());
                            writeClusterMap(json, summary);
                        }
                    }));
        });
    }

    @GET
    @Path("v1/ns/catalog/service")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS, needsSync = true)
    public CompletionStage<Response> catalog(@Context Request request) {
        return calls.read(
                request,
                call -> listings.summary(
                        call.service(),
                        summary -> HttpRequests.json(json -> {
                            json.writeObjectFieldStart("service");
                            writeSettings(json, "name", call.service());
                            json.writeEndObject();
                            writeClusters(json, call.service(), summary);
                        })));
    }

    private static void writeSettings(JsonGenerator json, String nameField, Service service) throws IOException {
        json.writeStringField(nameField, service.name().name());
        json.writeStringField("groupName", service.name().group());
        json.writeNumberField("protectThreshold", 0.0);
        writeRaw(json, "metadata", "{}");
        writeRaw(json, "selector", "{\"type\":\"none\",\"contextType\":\"NONE\"}");
    }

    private static void writeClusters(JsonGenerator json, Service service, ServiceListings.Summary summary)
            throws IOException {
        JsonResponse.writeObjects(json, "clusters", summary.clusters(), cluster -> {
            json.writeStringField("serviceName", service.name().grouped());
            writeCluster(json, "name", cluster);
        });
    }

    private static void writeClusterMap(JsonGenerator json, ServiceListings.Summary summary) throws IOException {
        json.writeObjectFieldStart("clusterMap");
        for (String cluster : summary.clusters()) {
            json.writeObjectFieldStart(cluster);
            writeCluster(json, "clusterName", cluster);
            json.writeEndObject();
        }
        json.writeEndObject();
    }

    private static void writeCluster(JsonGenerator json, String nameField, String cluster) throws IOException {
        json.writeStringField(nameField, cluster);
        writeRaw(json, "healthChecker", "{\"type\":\"NONE\"}");
        writeRaw(json, "metadata", "{}");
    }

    private static void writeRaw(JsonGenerator json, String field, String value) throws IOException {
        json.writeFieldName(field);
        json.writeRawValue(value);
    }
}
