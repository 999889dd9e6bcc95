package io.rollcall.server.platform.http.route;

import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.http.reply.Reply;
import io.rollcall.server.platform.http.workers.WorkerPool;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.LongAdder;
import org.glassfish.grizzly.http.server.Request;
import org.glassfish.grizzly.http.server.Response;
import org.jspecify.annotations.Nullable;

/** Builds the {@link RouteTable} from the annotations of the resources, and fails if a declaration is wrong. */
public record RouteReader(
        Config config, RouteHandler jersey, List<?> endpoints, boolean withFastPaths, RequestTimes times) {
    public RouteTable table() {
        RouteTable table = new RouteTable(BodyLimit.DOCUMENT.bytes(config), times);
        for (Object endpoint : endpoints) {
            for (Method method : endpoint.getClass().getMethods()) {
                Set<String> verbs = verbs(method);
                if (!verbs.isEmpty()) {
                    addRoutes(table, endpoint, method, verbs);
                } else if (method.isAnnotationPresent(Path.class)) {
                    throw new IllegalStateException(name(method) + " has a @Path and no HTTP method");
                }
            }
        }
        return table;
    }

    private static String name(Method method) {
        return method.getDeclaringClass().getSimpleName() + "." + method.getName();
    }

    private static Set<String> verbs(Method method) {
        Set<String> verbs = new TreeSet<>();
        for (Annotation annotation : method.getAnnotations()) {
            HttpMethod verb = annotation.annotationType().getAnnotation(HttpMethod.class);
            if (verb != null) {
                verbs.add(verb.value());
            }
        }
        return verbs;
    }

    private void addRoutes(RouteTable table, Object endpoint, Method method, Set<String> verbs) {
        RoutePolicy policy = method.getAnnotation(RoutePolicy.class);
        if (policy == null) {
            throw new IllegalStateException(name(method)
                    + " has no @RoutePolicy, which says how its requests are treated and who may send them");
        }
        boolean isDirect = endpoint instanceof DirectResource;
        if (!isDirect && verbs.contains("GET")) {
            // Jersey answers HEAD by the method for GET.
            verbs.add("HEAD");
        }
        RouteHandler handler = isDirect ? new DirectHandler((DirectResource) endpoint, method) : jersey;
        String template = path(method.getDeclaringClass()) + path(method);
        for (String verb : verbs) {
            String label = verb + " " + PathTemplate.label(template);
            Route route = new Route(
                    label,
                    policy.role(),
                    policy.scope(),
                    policy.replicated(),
                    policy.pool(),
                    policy.immediate(),
                    isWrite(verb, policy),
                    policy.renewal() || policy.registration(),
                    policy.body().bytes(config),
                    policy.needsSync(),
                    policy.worksWithoutEntries(),
                    policy.eurekaList(),
                    policy.tokenHeader(),
                    handler,
                    verb.equals("HEAD") ? null : fastPath(policy, method),
                    PathTemplate.segmentsAfterApp(template),
                    new LongAdder(),
                    times.of(label, policy.body()));
            table.add(verb, template, route);
        }
    }

    private static boolean isWrite(String verb, RoutePolicy policy) {
        return !verb.equals("GET") && !verb.equals("HEAD") && policy.pool() != WorkerPool.READS && !policy.renewal();
    }

    /** The path of a class or method with a slash in front; empty if it has none. */
    private static String path(AnnotatedElement element) {
        Path path = element.getAnnotation(Path.class);
        return path == null || path.value().equals("/")
                ? ""
                : "/" + path.value().replaceFirst("^/", "");
    }

    private @Nullable FastPath fastPath(RoutePolicy policy, Method method) {
        if (!withFastPaths || policy.fastPath() == FastPath.class) {
            return null;
        }
        return endpoints.stream()
                .filter(policy.fastPath()::isInstance)
                .map(policy.fastPath()::cast)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(name(method) + " names "
                        + policy.fastPath().getSimpleName() + ", which the server does not have"));
    }

    private record DirectHandler(DirectResource resource, Method method) implements RouteHandler {
        @Override
        public @Nullable Reply answer(Request request, Response response, byte[] body) throws Exception {
            try {
                return (Reply) method.invoke(resource, request, body);
            } catch (InvocationTargetException failed) {
                throw failed.getCause() instanceof Exception cause ? cause : failed;
            }
        }

        @Override
        public @Nullable Reply refusal(Request request) {
            return resource.refusal(request);
        }
    }
}
