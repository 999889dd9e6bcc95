package io.rollcall.server.protocol.v1;

import io.rollcall.server.api.http.JsonResponse;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.route.ContextPath;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.glassfish.grizzly.http.server.Request;

/** Serves the OpenAPI description of the native API. A test compares the description with the answers of the server. */
@Path("openapi.json")
public final class OpenApiResource {
    private static final String SERVERS = "\"servers\": [{ \"url\": \"";

    private final String description = read();

    private static String read() {
        try (InputStream in = OpenApiResource.class.getResourceAsStream("openapi.json")) {
            return new String(
                    Objects.requireNonNull(in, "openapi.json is missing in this build")
                            .readAllBytes(),
                    StandardCharsets.UTF_8);
        } catch (IOException broken) {
            throw new UncheckedIOException("openapi.json cannot be read from this build", broken);
        }
    }

    /** The server's URL in the description is the root below which the caller asked for it. */
    @GET
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
    public Response description(@Context Request request) {
        String root = ContextPath.root(request.getRequest());
        // Tools append paths that start with a slash.
        String here = description.replace(SERVERS + "/", SERVERS + root.replaceFirst("(?<=.)/$", ""));
        return JsonResponse.of(here.getBytes(StandardCharsets.UTF_8));
    }
}
