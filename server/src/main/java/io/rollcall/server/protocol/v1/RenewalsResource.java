package io.rollcall.server.protocol.v1;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.replica.request.RequestOutcome;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.server.platform.access.AuditedChange;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.guard.BodyAccess;
import io.rollcall.server.platform.http.route.BodyLimit;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.protocol.JsonResponse;
import io.rollcall.server.protocol.RequestBodies;
import io.rollcall.server.registry.Registry;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Set;
import org.glassfish.grizzly.http.server.Request;

/** Renews many instances, each with a status of its own. A malformed request renews none. */
@Path(NativeApi.BASE + "/renewals")
public record RenewalsResource(Registry registry) {
    @POST
    @RoutePolicy(role = Role.REGISTER, pool = WorkerPool.RENEWALS, body = BodyLimit.BATCH)
    public Response renew(@Context Request request, byte[] body) {
        RequestBodies.requireJson(request);
        List<Renewal> renewals = Renewal.readAll(RequestBodies.document(request, body));
        Set<InstanceKey> refused =
                BodyAccess.refused(request.getRequest(), renewals.stream().map(Renewal::key));
        AuditedChange audited = BodyAccess.audited(request.getRequest());
        return JsonResponse.of(json -> JsonResponse.writeObjects(json, "results", renewals, renewal -> {
            int status = refused.contains(renewal.key()) ? 403 : renew(renewal);
            json.writeNumberField("status", status);
            if (audited != null) {
                audited.concerns(renewal.key() + " " + status);
            }
        }));
    }

    private int renew(Renewal renewal) {
        RequestOutcome outcome = registry.renew(renewal.key(), renewal.dirty(), null, RequestOrigin.CLIENT);
        if (outcome instanceof RequestOutcome.Done) {
            return 200;
        }
        return outcome instanceof RequestOutcome.NotReady ? 503 : 404;
    }
}
