package io.rollcall.server.protocol.consul;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.http.AcceptedTypes;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.ContextPath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.jersey.uri.UriComponent;
import org.jspecify.annotations.Nullable;

/**
 * The parameters and headers of a request. A parameter that would narrow the answer and is not supported gets 400: ignoring it would
 * send calls to instances that the client has excluded. Those for consistency, such as {@code stale}, change nothing.
 *
 * @param remote the remote that the request names as its data center; null for this one
 */
record CatalogRequest(
        HttpRequestPacket request,
        Map<String, List<String>> parameters,
        @Nullable Namespace remote) {

    private static final String NAMESPACE_HEADER = "X-Consul-Namespace";
    private static final String PARTITION_HEADER = "X-Consul-Partition";

    /** Consul's name for the namespace and the partition of requests that name none. */
    private static final String DEFAULT = "default";

    /** Parameters with the one value that they may have, apart from an empty one. */
    private static final Map<String, String> FIXED = Map.of(
            "filter", "",
            "node-meta", "",
            "peer", "",
            "sameness-group", "",
            "sg", "",
            "partition", DEFAULT);

    /** Reads a request whose query is well encoded. Throws a {@link ProblemException} if it asks for what is not supported. */
    static CatalogRequest of(HttpRequestPacket request, Predicate<Namespace> isRemote) {
        CatalogRequest asked =
                new CatalogRequest(request, UriComponent.decodeQuery(request.getQueryString(), true), null);
        FIXED.forEach((name, allowed) -> require(name, asked.values(name), allowed));
        require(PARTITION_HEADER, asked.headers(PARTITION_HEADER), DEFAULT);
        Namespace remote = asked.remote("datacenter", isRemote, asked.remote("dc", isRemote, null));
        return remote == null ? asked : new CatalogRequest(request, asked.parameters, remote);
    }

    private @Nullable Namespace remote(String parameter, Predicate<Namespace> isRemote, @Nullable Namespace earlier) {
        Namespace named = earlier;
        for (String name : values(parameter)) {
            if (!name.equals(CatalogJson.DATACENTER)) {
                if (!Namespace.isName(name) || !isRemote.test(new Namespace(name))) {
                    throw ProblemException.badRequest(
                            parameter + " must be " + CatalogJson.DATACENTER + ", or the name of a remote");
                }
                named = agreed(parameter, List.of(name), named);
            }
        }
        return named;
    }

    private static void require(String name, List<String> values, String allowed) {
        for (String value : values) {
            if (!value.equals(allowed)) {
                throw ProblemException.badRequest(
                        allowed.isEmpty()
                                ? name + " is not supported; select instances by tag, passing and ns"
                                : name + " must be " + allowed + ", the only one of this catalog");
            }
        }
    }

    private List<String> headers(String name) {
        return request.containsHeader(name) ? notEmpty(request.getHeaders().values(name)) : List.of();
    }

    private List<String> values(String name) {
        List<String> values = parameters.get(name);
        return values == null ? List.of() : notEmpty(values);
    }

    private static List<String> notEmpty(Iterable<String> values) {
        List<String> filled = new ArrayList<>();
        for (String value : values) {
            if (!value.isEmpty()) {
                filled.add(value);
            }
        }
        return filled;
    }

    /** The first value of a parameter; empty if it has none. */
    private String value(String name) {
        List<String> values = parameters.get(name);
        return values == null ? "" : values.get(0);
    }

    /** The namespace that the path, {@code ns} and the header agree on. */
    Namespace namespace() {
        Namespace inPath = ContextPath.namespace(request);
        Namespace inQuery = agreed("ns", values("ns"), inPath.isPublic() ? null : inPath);
        Namespace asked = agreed(NAMESPACE_HEADER, headers(NAMESPACE_HEADER), inQuery);
        if (remote != null) {
            asked = agreed("dc", List.of(remote.name()), Namespace.PUBLIC.equals(asked) ? null : asked);
        }
        return asked == null ? Namespace.PUBLIC : asked;
    }

    private static @Nullable Namespace agreed(String place, List<String> names, @Nullable Namespace earlier) {
        Namespace agreed = earlier;
        for (String name : names) {
            if (!Namespace.isName(name)) {
                throw ProblemException.badRequest(
                        place + ": '" + Excerpt.of(name) + "' is not the name of one namespace");
            }
            Namespace asked = new Namespace(name);
            if (agreed != null && !asked.equals(agreed)) {
                throw ProblemException.badRequest(
                        place + " is " + asked + ", but the request also names the namespace " + agreed);
            }
            agreed = asked;
        }
        return agreed;
    }

    /** Whether the client may mean {@code public} by this namespace. Only a path cannot be a setting for Consul. */
    boolean mayMeanPublic(Namespace asked) {
        return asked.name().equals(DEFAULT) && ContextPath.namespace(request).isPublic();
    }

    CatalogQuery.Instances instances(boolean withChecks) {
        List<String> tags = values("tag").stream()
                .map(tag -> tag.toLowerCase(Locale.ROOT))
                .distinct()
                .sorted()
                .toList();
        return new CatalogQuery.Instances(namespace(), application(), tags, onlyPassing(), withChecks);
    }

    /** The application that ends the path, in upper case. */
    String application() {
        String name = lastSegment();
        if (name.isBlank()) {
            throw ProblemException.badRequest("the path must end with the name of a service");
        }
        return InstanceKey.appName(name);
    }

    String lastSegment() {
        String path = request.getRequestURI();
        int end = path.endsWith("/") ? path.length() - 1 : path.length();
        String segment = path.substring(path.lastIndexOf('/', end - 1) + 1, end);
        return UriComponent.decode(segment, UriComponent.Type.PATH_SEGMENT);
    }

    private boolean onlyPassing() {
        return parameters.containsKey("passing")
                && switch (value("passing").toLowerCase(Locale.ROOT)) {
                    case "", "1", "t", "true" -> true;
                    case "0", "f", "false" -> false;
                    default -> throw ProblemException.badRequest("passing must be true or false");
                };
    }

    boolean acceptsGzip() {
        return AcceptedTypes.acceptsGzip(request);
    }

    /** The index that the client has; 0 if it does not wait. */
    long index() {
        try {
            return value("index").isEmpty() ? 0 : Long.parseUnsignedLong(value("index"));
        } catch (NumberFormatException wrong) {
            throw ProblemException.badRequest("index must be the number from X-Consul-Index");
        }
    }

    Duration waitTime() {
        try {
            return WaitTime.parse(value("wait"));
        } catch (IllegalArgumentException wrong) {
            throw ProblemException.badRequest("wait must be a time such as 500ms, 30s or 5m");
        }
    }
}
