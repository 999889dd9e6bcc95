package io.rollcall.server.protocol.nacos.http;

import static io.rollcall.server.protocol.nacos.http.HttpRequests.NO_BODY;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.fasterxml.jackson.core.JsonGenerator;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.http.JsonResponse;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.platform.memory.MappedList;
import io.rollcall.server.protocol.nacos.mapping.Fields;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import io.rollcall.server.protocol.nacos.naming.NacosException;
import io.rollcall.server.protocol.nacos.naming.NacosException.Code;
import io.rollcall.server.protocol.nacos.naming.PageRange;
import io.rollcall.server.protocol.nacos.naming.Service;
import io.rollcall.server.protocol.nacos.naming.ServiceListings;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.glassfish.grizzly.http.server.Request;

/** Lists the services and the namespaces that have instances. */
@Path("nacos")
public record ServiceListResource(NamingCalls calls, ServiceListings listings) {
    /** The default sizes of a page, as in Nacos. */
    private static final int PAGE_OF_VERSION_2 = 20;

    private static final int PAGE_OF_VERSION_3 = 100;

    /** Characters that suggest a regular expression. The dot is not one of them, because many names have it. */
    private static final Pattern EXPRESSION = Pattern.compile("[*+?|^$\\[(\\\\]");

    @GET
    @Path("v1/ns/service/list")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS, needsSync = true)
    public CompletionStage<Response> names(@Context Request request) {
        return calls.read(request, call -> names(call, "doms", Integer.MAX_VALUE));
    }

    @GET
    @Path("v2/ns/service/list")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS, needsSync = true)
    public CompletionStage<Response> namesOfVersion2(@Context Request request) {
        return calls.read(request, call -> names(call, "services", PAGE_OF_VERSION_2));
    }

    private Response names(NamingCalls.Call call, String field, int pageSize) {
        return listings.servicesOfGroup(
                namespace(call),
                call.fields(),
                pageSize,
                page -> call.version().object(json -> {
                    json.writeNumberField("count", page.count());
                    JsonResponse.writeStrings(json, field, new MappedList<>(page.services(), ServiceName::name));
                }));
    }

    @GET
    @Path("v1/ns/catalog/services")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS, needsSync = true)
    public CompletionStage<Response> catalog(@Context Request request) {
        return calls.read(request, call -> {
            PageRange range = PageRange.read(call.fields(), Integer.MAX_VALUE);
            return listings.services(
                    namespace(call),
                    filter(call.fields()),
                    range,
                    page -> call.version().object(json -> {
                        json.writeNumberField("count", page.count());
                        writeCatalog(json, "serviceList", namespace(call), page);
                    }));
        });
    }

    @GET
    @Path("v3/admin/ns/service/list")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS, needsSync = true)
    public CompletionStage<Response> catalogOfVersion3(@Context Request request) {
        return calls.read(request, call -> {
            PageRange range = PageRange.read(call.fields(), PAGE_OF_VERSION_3);
            return listings.services(
                    namespace(call),
                    filter(call.fields()),
                    range,
                    page -> call.version().object(json -> {
                        json.writeNumberField("totalCount", page.count());
                        json.writeNumberField("pageNumber", range.number());
                        // Nacos counts an empty page after a full last one.
                        json.writeNumberField(
                                "pagesAvailable", page.count() == 0 ? 0 : page.count() / range.size() + 1);
                        writeCatalog(json, "pageItems", namespace(call), page);
                    }));
        });
    }

    private static Namespace namespace(NamingCalls.Call call) {
        return Service.namespace(call.fields().text("namespaceId"));
    }

    private static Predicate<ServiceName> filter(Fields fields) {
        if (fields.flag("withInstances", false)) {
            throw new NacosException(
                    Code.NOT_IMPLEMENTED,
                    "Rollcall does not serve withInstances=true; list the instances of each service");
        }
        Predicate<String> group = containing(fields, "groupNameParam");
        Predicate<String> name = containing(fields, "serviceNameParam");
        return service -> group.test(service.group()) && name.test(service.name());
    }

    /** Nacos takes a regular expression here, with which a caller could keep a thread busy for hours. */
    private static Predicate<String> containing(Fields fields, String parameter) {
        String part = fields.text(parameter).toUpperCase(Locale.ROOT);
        if (EXPRESSION.matcher(part).find()) {
            throw new NacosException(
                    Code.NOT_IMPLEMENTED, parameter + " takes a part of the name, and no regular expression");
        }
        return name -> name.toUpperCase(Locale.ROOT).contains(part);
    }

    private void writeCatalog(JsonGenerator json, String field, Namespace namespace, ServiceListings.ServicePage page)
            throws IOException {
        JsonResponse.writeObjects(json, field, page.services(), service -> {
            ServiceListings.Summary summary = listings.summary(new Service(namespace, service), Function.identity());
            json.writeStringField("name", service.name());
            json.writeStringField("groupName", service.group());
            json.writeNumberField("clusterCount", summary.clusters().size());
            json.writeNumberField("ipCount", summary.instances());
            json.writeNumberField("healthyInstanceCount", summary.healthy());
            // The protection threshold 0 is reached when no instance is healthy.
            json.writeStringField("triggerFlag", String.valueOf(summary.healthy() == 0));
        });
    }

    /** Lists the namespaces that the client may read. Version 1 has a result here too, with the code 200. */
    @GET
    @Path("{list:v1/console/namespaces|v2/console/namespace/list|v3/admin/core/namespace/list}")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS, needsSync = true)
    public CompletionStage<Response> namespaces(@Context Request request) {
        return calls.answer(request, NO_BODY, call -> {
            Identity identity = call.caller().identity();
            return completedFuture(listings.namespaces(all ->
                    ApiVersion.result(call.version() == ApiVersion.V1 ? 200 : 0, "success", json -> {
                        json.writeStartArray();
                        for (Namespace namespace : all) {
                            if (identity == null || identity.mayRead(namespace)) {
                                writeNamespace(json, namespace);
                            }
                        }
                        json.writeEndArray();
                    })));
        });
    }

    private static void writeNamespace(JsonGenerator json, Namespace namespace) throws IOException {
        json.writeStartObject();
        json.writeStringField("namespace", namespace.name());
        json.writeStringField("namespaceShowName", namespace.name());
        json.writeStringField("namespaceDesc", "");
        json.writeNumberField("quota", 0);
        json.writeNumberField("configCount", 0);
        // Nacos's types are 0 for the default namespace, and 2 for one of a user.
        json.writeNumberField("type", namespace.isPublic() ? 0 : 2);
        json.writeEndObject();
    }
}
