package io.rollcall.server.protocol.nacos.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rollcall.client.model.Port;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.protocol.nacos.mapping.Fields;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.NacosJson;
import io.rollcall.server.protocol.nacos.naming.ClientKind;
import io.rollcall.server.protocol.nacos.naming.Logins;
import io.rollcall.server.protocol.nacos.naming.NacosException;
import io.rollcall.server.protocol.nacos.naming.NacosException.Code;
import io.rollcall.server.protocol.nacos.naming.Naming;
import io.rollcall.server.protocol.nacos.naming.PageRange;
import io.rollcall.server.protocol.nacos.naming.Service;
import io.rollcall.server.protocol.nacos.naming.ServiceListing;
import io.rollcall.server.protocol.nacos.naming.ServiceListings;
import io.rollcall.server.protocol.nacos.naming.ServiceQuery;
import io.rollcall.server.registry.watch.CallerTable.Claim;
import io.rollcall.server.registry.watch.WatchHub;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;

/** Reads instances. Lists for clients leave out disabled instances; the catalog and the list for operators have them. */
@Path("nacos")
public record InstanceListResource(NamingCalls calls, ServiceListings listings, UdpPush udp, WatchHub watches) {
    /** The interval at which a client without pushes polls. */
    private static final int POLL_MILLIS = 3_000;

    @GET
    @Path("v1/ns/instance/list")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS, needsSync = true)
    public CompletionStage<Response> instances(@Context Request request) {
        Logins.Origin origin = HttpRequests.origin(request);
        ClientKind client = ClientKind.ofPoll(request.getHeader("User-Agent"));
        return calls.read(request, call -> {
            ServiceQuery query = query(call, call.fields().text("clusters")).by(client);
            int udpPort = call.fields().integer("udpPort", 0);
            if (udpPort > Port.GREATEST) {
                throw new NacosException(Code.INVALID, "udpPort " + udpPort + " is above " + Port.GREATEST);
            }
            // A datagram would show in plain text what TLS hides.
            Optional<ServiceListing> subscribed = udpPort > 0 && !origin.isTls()
                    ? udp.subscribe(new InetSocketAddress(origin.address(), udpPort), query, call.login(), claim(call))
                    : Optional.empty();
            return HttpRequests.json(
                    subscribed.isPresent()
                            ? subscribed.get().document(UdpPush.CACHE_MILLIS)
                            : polled(origin, call, query).document(POLL_MILLIS));
        });
    }

    @GET
    @Path("v2/ns/instance/list")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS, needsSync = true)
    public CompletionStage<Response> instancesOfVersion2(@Context Request request) {
        Logins.Origin origin = HttpRequests.origin(request);
        return calls.read(
                request,
                call -> HttpRequests.json(
                        polled(origin, call, query(call, call.fields().text("clusterName")))
                                .document(
                                        POLL_MILLIS,
                                        length -> call.version().start(),
                                        call.version().end())));
    }

    @GET
    @Path("v3/client/ns/instance/list")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS, needsSync = true)
    public CompletionStage<Response> instancesOfVersion3(@Context Request request) {
        Logins.Origin origin = HttpRequests.origin(request);
        return calls.read(
                request, call -> hosts(call, "", polled(origin, call, query(call, clustersOfVersion3(call))), ""));
    }

    /** Without {@code clusterName}, version 3 lists only the default cluster. */
    private static String clustersOfVersion3(NamingCalls.Call call) {
        return call.fields().has("clusterName") ? call.fields().text("clusterName") : NacosInstance.DEFAULT_CLUSTER;
    }

    private ServiceQuery query(NamingCalls.Call call, String clusters) {
        ServiceQuery query =
                new ServiceQuery(call.service(), clusters, call.fields().flag("healthyOnly", false), true);
        listings.requireKnown(query.service());
        return query;
    }

    private static @Nullable Claim claim(NamingCalls.Call call) {
        return ServiceQuery.claim(call.fields().text("app"));
    }

    private ServiceListing polled(Logins.Origin origin, NamingCalls.Call call, ServiceQuery query) {
        watches.pollers().polled(origin.address());
        watches.callers()
                .read(query.interest(origin.address(), call.caller().identity()).by(claim(call)));
        return listings.of(query);
    }

    @GET
    @Path("v3/admin/ns/instance/list")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS, needsSync = true)
    public CompletionStage<Response> instancesForOperators(@Context Request request) {
        return calls.read(
                request, call -> hosts(call, "", listings.withDisabled(query(call, clustersOfVersion3(call))), ""));
    }

    @GET
    @Path("v1/ns/catalog/instances")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS, needsSync = true)
    public CompletionStage<Response> catalog(@Context Request request) {
        return calls.read(
                request,
                call -> page(
                        call,
                        "list",
                        listings.withDisabled(query(call, call.fields().text("clusterName")))));
    }

    /** Here {@code healthyOnly=false} selects the unhealthy instances, and {@code enabledOnly=false} the disabled ones. */
    @GET
    @Path("v2/ns/catalog/instances")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS, needsSync = true)
    public CompletionStage<Response> catalogOfVersion2(@Context Request request) {
        return calls.read(request, call -> {
            Fields fields = call.fields();
            ServiceListing listing = listings.withDisabled(query(call, ""));
            if (fields.has("healthyOnly")) {
                listing = listing.whereHealthyIs(fields.flag("healthyOnly", true));
            }
            if (fields.has("enabledOnly")) {
                listing = listing.whereEnabledIs(fields.flag("enabledOnly", true));
            }
            return page(call, "instances", listing);
        });
    }

    private static Response page(NamingCalls.Call call, String field, ServiceListing listing) {
        ServiceListing page = listing.page(PageRange.read(call.fields(), Integer.MAX_VALUE));
        return hosts(call, "{\"count\":" + listing.count() + ",\"" + field + "\":", page, "}");
    }

    private static Response hosts(NamingCalls.Call call, String before, ServiceListing listing, String after) {
        return HttpRequests.json(listing.hosts(
                new String(call.version().start(), UTF_8) + before,
                after + new String(call.version().end(), UTF_8)));
    }

    @GET
    @Path(InstanceResource.V1)
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS, needsSync = true)
    public CompletionStage<Response> instance(@Context Request request) {
        return calls.read(request, call -> {
            Service service = call.service();
            NacosInstance wanted = call.instance();
            NacosInstance found = listings.find(service, wanted).orElseThrow(() -> Naming.notFound(service, wanted));
            return call.version().object(json -> {
                if (call.version() == ApiVersion.V1) {
                    json.writeStringField("service", service.name().grouped());
                }
                NacosJson.write(json, service.name().grouped(), found);
            });
        });
    }

    @GET
    @Path(InstanceResource.LATER)
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS, needsSync = true)
    public CompletionStage<Response> instanceLater(@Context Request request) {
        return instance(request);
    }
}
