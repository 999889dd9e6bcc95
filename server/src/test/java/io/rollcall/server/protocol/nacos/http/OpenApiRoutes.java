package io.rollcall.server.protocol.nacos.http;

import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpTarget;
import java.util.List;
import java.util.stream.Stream;

/** The routes of the Open API, as method and path, for rules that hold on each of them. */
public final class OpenApiRoutes {
    /** The routes that concern one namespace. */
    public static final List<String> ALL = Stream.concat(
                    Stream.of(
                                    "POST instance",
                                    "PUT instance",
                                    "PATCH instance",
                                    "DELETE instance",
                                    "GET instance",
                                    "GET instance/list",
                                    "PUT instance/metadata/batch",
                                    "DELETE instance/metadata/batch",
                                    "PUT health/instance",
                                    "POST service",
                                    "PUT service",
                                    "DELETE service",
                                    "GET service",
                                    "GET service/list")
                            .flatMap(route -> Stream.of(" v1/ns/", " v2/ns/", " v3/admin/ns/")
                                    .map(api -> route.replace(" ", api))),
                    Stream.of(
                            "PUT v1/ns/instance/beat",
                            "PUT v2/ns/instance/beat",
                            "PUT v3/admin/ns/instance/partial",
                            "POST v3/client/ns/instance",
                            "DELETE v3/client/ns/instance",
                            "GET v3/client/ns/instance/list",
                            "GET v1/ns/catalog/services",
                            "GET v1/ns/catalog/service",
                            "GET v1/ns/catalog/instances",
                            "GET v2/ns/catalog/instances"))
            .toList();

    public static final List<String> NAMESPACES =
            List.of("GET v1/console/namespaces", "GET v2/console/namespace/list", "GET v3/admin/core/namespace/list");

    public static final List<String> READINESS = List.of(
            "GET actuator/health",
            "GET v1/console/health/readiness",
            "GET v2/console/health/readiness",
            "GET v3/admin/core/state/readiness");

    private OpenApiRoutes() {}

    public static HttpAnswer send(int nacosPort, String route, String query) {
        String[] parts = route.split(" ", 2);
        return HttpTarget.at(nacosPort).send(parts[0], "/nacos/" + parts[1] + query, "");
    }
}
