package io.rollcall.server.protocol.v1;

import io.rollcall.server.api.Documents;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.route.Scope;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.platform.release.Commit;
import io.rollcall.server.platform.release.Release;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.jspecify.annotations.Nullable;

/** The name of this node, its version and commit of Rollcall, and its version of Java. */
@Path(NativeApiFeature.BASE + "/version")
public record VersionResource(String node) {

    record VersionDocument(
            String version,
            String java,
            String node,
            @Nullable String commit,
            @Nullable String commitDate) {}

    @GET
    @RoutePolicy(role = Role.READ, scope = Scope.ANY, pool = WorkerPool.READS)
    public Response version() {
        return Documents.response(new VersionDocument(
                Release.VERSION,
                Runtime.version().toString(),
                node,
                Commit.OF_THIS_BUILD.map(Commit::id).orElse(null),
                Commit.OF_THIS_BUILD.map(Commit::date).orElse(null)));
    }
}
