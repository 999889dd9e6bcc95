package io.rollcall.server.protocol.v1;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.api.http.HttpCallers;
import io.rollcall.server.api.http.JsonResponse;
import io.rollcall.server.api.http.Refusals;
import io.rollcall.server.api.http.RequestBodies;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.route.BodyLimit;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Outcome;
import io.rollcall.server.registry.Registry;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.glassfish.grizzly.http.server.Request;

/** Renews many instances, each with a status of its own. A malformed request renews none. */
@Path(NativeApiFeature.BASE + "/renewals")
public record RenewalsResource(Registry registry) {
    @POST
    @RoutePolicy(role = Role.REGISTER, pool = WorkerPool.RENEWALS, renewal = true, body = BodyLimit.BATCH)
    public Response renew(@Context Namespace namespace, @Context Request request, byte[] body) {
        RequestBodies.requireJson(request);
        List<Renewal> renewals = Renewal.readAll(RequestBodies.document(request, body));
        Caller caller = HttpCallers.client(request.getRequest());
        Set<InstanceKey> refused =
                registry.permissions().refused(caller, renewals.stream().map(renewal -> renewal.key(namespace)));
        return JsonResponse.of(json -> JsonResponse.writeObjects(json, "results", renewals, renewal -> {
            int status = refused.contains(renewal.key(namespace))
                    ? 403
                    : renew(renewal.key(namespace), renewal.dirty(), caller);
            json.writeNumberField("status", status);
            Admission.audit(request.getRequest(), () -> renewal.key() + " " + status);
        }));
    }

    private int renew(InstanceKey key, OptionalLong dirty, Caller caller) {
        Outcome outcome = registry.renew(key, dirty, null, caller);
        if (outcome instanceof Outcome.Refused refused) {
            return Refusals.problem(refused).status();
        }
        return outcome.isSuccess() ? 200 : 404;
    }
}
