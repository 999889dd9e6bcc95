package io.rollcall.server.platform.http.route;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.RefusalForm;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.wire.HeaderBytes;
import io.rollcall.server.platform.http.workers.WorkerPool;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.LongAdder;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.Method;
import org.glassfish.grizzly.http.util.ByteChunk;
import org.jspecify.annotations.Nullable;

/** All routes of a server, which decide how each request is treated. A look-up allocates nothing. */
public final class RouteTable {
    private static final Attribute<Route> ROUTE = Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute("rollcall.route");

    private static final Method[] METHODS = {Method.GET, Method.HEAD, Method.POST, Method.PUT, Method.DELETE};

    private final PathSegment root = new PathSegment("");
    private final List<Route> routes = new ArrayList<>();
    private final Route unmatched;

    RouteTable(int unmatchedBodyBytes, RequestTimes times) {
        unmatched = new Route(
                RequestTimes.UNMATCHED,
                Role.READ,
                Scope.ANY,
                false,
                WorkerPool.READS,
                true,
                false,
                false,
                unmatchedBodyBytes,
                false,
                false,
                false,
                "",
                (request, response, body) -> explain(request.getRequest()),
                null,
                PathTemplate.ABSENT,
                new LongAdder(),
                times.of(RequestTimes.UNMATCHED, BodyLimit.DOCUMENT));
    }

    void add(String method, String template, Route route) {
        routes.add(route);
        for (List<String> path : PathTemplate.paths(template)) {
            PathSegment segment = root;
            for (String name : path) {
                segment = segment.child(name);
            }
            segment.add(method, route);
        }
    }

    /** The route of a request. It is found once, and kept with the request. */
    public Route of(HttpRequestPacket request) {
        Route known = kept(request);
        return known == null ? keep(request, find(request)) : known;
    }

    public static Route keep(HttpRequestPacket request, Route route) {
        ROUTE.set(request, route);
        return route;
    }

    /** The route of a request that the dispatcher has received. */
    public static @Nullable Route kept(HttpRequestPacket request) {
        return ROUTE.get(request);
    }

    /** The form of the refusals of the route to which the dispatcher has matched a request. */
    public static RefusalForm refusalForm(HttpRequestPacket request) {
        Route route = kept(request);
        if (route != null && route.isReplicated() && route.keepsAlive()) {
            return RefusalForm.EUREKA_KEEP_ALIVE;
        }
        return route != null && route.eurekaList() ? RefusalForm.EUREKA_LIST : RefusalForm.PLAIN;
    }

    public Route find(HttpRequestPacket request) {
        Route found = find(request, request.getMethod());
        return found == null ? unmatched : found;
    }

    private @Nullable Route find(HttpRequestPacket request, Method method) {
        ByteChunk path = HeaderBytes.path(request);
        byte[] bytes = path.getBuffer();
        int start = path.getStart();
        int end = path.getEnd();
        return end > start && bytes[start] == '/' ? root.find(bytes, start, end, method) : null;
    }

    /** Whether a path has a route for any method. */
    public boolean knows(byte[] path, int start, int end) {
        for (Method method : METHODS) {
            if (root.find(path, start, end, method) != null) {
                return true;
            }
        }
        return false;
    }

    /** Answers a request without a route: 404, 405, or the methods of the path. */
    private Reply explain(HttpRequestPacket request) {
        SortedSet<String> allowed = new TreeSet<>();
        for (Method method : METHODS) {
            if (find(request, method) != null) {
                allowed.add(method.getMethodString());
            }
        }
        if (allowed.isEmpty()) {
            String name = ContextPath.namespaceIn(HeaderBytes.path(request));
            return (name == null || Namespace.isName(name)
                            ? Problem.notFound()
                            : Problem.badRequest(Namespace.whyNoName(name)))
                    .reply();
        }
        allowed.add("OPTIONS");
        Map<String, String> allow = Map.of("Allow", String.join(",", allowed));
        return request.getMethod() == Method.OPTIONS
                ? Reply.of(200, allow, new byte[0])
                : Problem.wrongMethod(allowed).reply(allow);
    }

    /** The fixed segments that more fixed segments can follow. */
    public Set<String> leadingSegments() {
        Set<String> leading = new TreeSet<>();
        root.collectLeading(leading);
        return leading;
    }

    public List<Route> routes() {
        return Collections.unmodifiableList(routes);
    }
}
