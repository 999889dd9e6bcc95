package io.rollcall.server.protocol.v1;

import com.fasterxml.jackson.core.JsonGenerator;
import io.rollcall.server.api.http.JsonResponse;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.NodeState;
import io.rollcall.server.platform.http.NotReadyReason;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Health checks, also at the paths and in the format of Spring Boot's Actuator.
 *
 * @param showsAddresses whether anonymous callers may know the addresses of other servers
 */
@Path("/")
public record HealthResource(NodeState state, boolean showsAddresses) {
    @GET
    @Path("health/live")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS, immediate = true)
    public Response live() {
        return up(json -> {});
    }

    @GET
    @Path("health/ready")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS, immediate = true)
    public Response ready() {
        List<NotReadyReason> reasons = new ArrayList<>(state.notReadyBecause());
        boolean isReady = reasons.isEmpty();
        reasons.addAll(state.reservations());
        if (isReady) {
            return reasons.isEmpty() ? live() : up(json -> writeReasons(json, reasons));
        }
        Problem problem = Problem.notReady(reasons.get(0).detail());
        return unavailable(problem, Problem.CONTENT_TYPE, json -> {
            json.writeStringField("type", Problem.TYPE);
            json.writeStringField("title", problem.title());
            json.writeNumberField("status", problem.status());
            json.writeStringField("code", problem.code().name());
            json.writeStringField("detail", problem.detail());
            writeReasons(json, reasons);
        });
    }

    @GET
    @Path("actuator/health")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS, immediate = true)
    public Response health() {
        return readiness();
    }

    @GET
    @Path("health")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS, immediate = true)
    public Response healthOfSpringBoot1() {
        return readiness();
    }

    @GET
    @Path("actuator/health/liveness")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS, immediate = true)
    public Response liveness() {
        return live();
    }

    @GET
    @Path("actuator/health/readiness")
    @RoutePolicy(role = Role.ANYONE, pool = WorkerPool.READS, immediate = true)
    public Response readiness() {
        List<NotReadyReason> reasons = state.notReadyBecause();
        if (reasons.isEmpty()) {
            return live();
        }
        Problem problem = Problem.notReady(reasons.get(0).detail());
        return unavailable(problem, "application/json", json -> {
            json.writeStringField("status", "OUT_OF_SERVICE");
            json.writeObjectFieldStart("details");
            json.writeStringField("reason", problem.detail());
            writeReasons(json, reasons);
            json.writeEndObject();
        });
    }

    private static Response up(JsonResponse.Writer<JsonGenerator> fields) {
        return JsonResponse.of(json -> {
            json.writeStringField("status", "UP");
            fields.write(json);
        });
    }

    private static Response unavailable(Problem problem, String type, JsonResponse.Writer<JsonGenerator> fields) {
        return Response.fromResponse(JsonResponse.of(fields))
                .status(problem.status())
                .type(type)
                .header("Retry-After", problem.retrySeconds())
                .build();
    }

    private void writeReasons(JsonGenerator json, List<NotReadyReason> reasons) throws IOException {
        JsonResponse.writeObjects(json, "reasons", reasons, reason -> {
            json.writeStringField("cause", reason.cause().name());
            json.writeStringField("since", reason.since().toString());
            json.writeStringField("detail", reason.detail());
            json.writeStringField("look", reason.hint());
            if (showsAddresses) {
                JsonResponse.writeObjects(
                        json, "waitingFor", reason.waitingFor().entrySet(), server -> {
                            json.writeStringField("address", server.getKey());
                            json.writeStringField("why", server.getValue());
                        });
            }
        });
    }
}
