package io.rollcall.server.remotes.kubernetes;

import static io.rollcall.server.remotes.kubernetes.MockApiServer.list;
import static io.rollcall.server.remotes.kubernetes.MockApiServer.service;
import static io.rollcall.server.remotes.kubernetes.MockApiServer.slice;

import com.sun.net.httpserver.HttpExchange;
import io.rollcall.testkit.JdkServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Stands in for an API server with several namespaces, without TLS. A namespace without Services answers 403. */
final class NamespacedApiServer implements AutoCloseable {
    private static final Pattern NAMESPACE = Pattern.compile("/namespaces/([^/]+)/");

    /** The endpoints by namespace and Service. */
    private final Map<String, Map<String, String>> namespaces = new ConcurrentSkipListMap<>();

    private final JdkServer server;

    NamespacedApiServer() throws IOException {
        server = new JdkServer(this::answer);
    }

    /** The setting for a remote with the name {@code pods}. */
    String setting(String names) {
        return "remotes=pods=kubernetes http://127.0.0.1:" + server.port() + " namespace=" + names;
    }

    void put(String namespace, String service, String... pods) {
        namespaces
                .computeIfAbsent(namespace, any -> new ConcurrentSkipListMap<>())
                .put(service, String.join(",", pods));
    }

    void forbid(String namespace) {
        namespaces.remove(namespace);
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        Matcher named = NAMESPACE.matcher(path);
        boolean isServices = path.endsWith("/services");
        List<String> items = new ArrayList<>();
        for (String namespace : named.find() ? Set.of(named.group(1)) : namespaces.keySet()) {
            namespaces.getOrDefault(namespace, Map.of()).forEach((name, pods) -> {
                String item = isServices ? service(name, "", "{'port':80}") : slice(name, "{'port':80}", pods);
                items.add(item.replace("'metadata':{", "'metadata':{'namespace':'" + namespace + "',"));
            });
        }
        exchange.sendResponseHeaders(items.isEmpty() ? 403 : 200, 0);
        exchange.getResponseBody()
                .write(list(isServices ? "ServiceList" : "EndpointSliceList", "", String.join(",", items))
                        .getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        server.close();
    }
}
