package io.rollcall.server.protocol.consul;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.settings.Durations;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.ContextPath;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.glassfish.grizzly.http.server.Request;
import org.glassfish.jersey.uri.UriComponent;

/**
 * The parameters of a request. A parameter that would narrow the answer and is not supported gets 400: ignoring it would
 * send calls to instances that the client has excluded. Those for consistency, such as {@code stale}, change nothing.
 */
record CatalogRequest(Request request) {

    /** Shorter than the time after which idle connections are closed. */
    static final Duration LONGEST_WAIT = Duration.ofSeconds(60);

    /** Parameters with the one value that they may have, apart from an empty one. */
    private static final Map<String, String> FIXED = Map.of(
            "filter", "",
            "node-meta", "",
            "peer", "",
            "sameness-group", "",
            "partition", "default",
            "dc", CatalogJson.DATACENTER);

    CatalogRequest {
        FIXED.forEach((name, allowed) -> {
            if (values(request, name).anyMatch(value -> !value.equals(allowed))) {
                throw ProblemException.badRequest(
                        allowed.isEmpty()
                                ? name + " is not supported; select instances by tag, passing and ns"
                                : name + " must be " + allowed + ", the only one of this catalog");
            }
        });
    }

    private static Stream<String> values(Request request, String name) {
        String[] values = request.getParameterValues(name);
        return values == null ? Stream.empty() : Stream.of(values).filter(value -> !value.isEmpty());
    }

    private String value(String name) {
        return Objects.requireNonNullElse(request.getParameter(name), "");
    }

    Namespace namespace() {
        String name = value("ns");
        if (!name.isEmpty() && !Namespace.isName(name)) {
            throw ProblemException.badRequest("ns: '" + Excerpt.of(name) + "' is not the name of one namespace");
        }
        Namespace inPath = ContextPath.namespace(request.getRequest());
        Namespace asked = name.isEmpty() ? inPath : new Namespace(name);
        if (!inPath.isPublic() && !asked.equals(inPath)) {
            throw ProblemException.badRequest("ns is " + asked + ", but the path names the namespace " + inPath);
        }
        return asked;
    }

    CatalogQuery.Instances instances() {
        String path = request.getRequestURI().replaceFirst("/$", "");
        String name = UriComponent.decode(path.substring(path.lastIndexOf('/') + 1), UriComponent.Type.PATH_SEGMENT);
        if (name.isBlank()) {
            throw ProblemException.badRequest("the path must end with the name of a service");
        }
        List<String> tags = values(request, "tag").distinct().sorted().toList();
        return new CatalogQuery.Instances(namespace(), InstanceKey.appName(name), tags, onlyPassing());
    }

    private boolean onlyPassing() {
        String value = request.getParameter("passing");
        return value != null
                && switch (value.toLowerCase(Locale.ROOT)) {
                    case "", "1", "t", "true" -> true;
                    case "0", "f", "false" -> false;
                    default -> throw ProblemException.badRequest("passing must be true or false");
                };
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
            Duration asked = value("wait").isEmpty() ? Duration.ZERO : Durations.parse(value("wait"));
            return asked.isZero() || asked.compareTo(LONGEST_WAIT) > 0 ? LONGEST_WAIT : asked;
        } catch (IllegalArgumentException wrong) {
            throw ProblemException.badRequest("wait must be a time such as 500ms, 30s or 5m");
        }
    }
}
