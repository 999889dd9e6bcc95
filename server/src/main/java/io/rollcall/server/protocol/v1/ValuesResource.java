package io.rollcall.server.protocol.v1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.values.OperatorValue;
import io.rollcall.replication.replica.values.ValueEdit;
import io.rollcall.server.api.Documents;
import io.rollcall.server.api.ValuesDocument;
import io.rollcall.server.api.http.HttpCallers;
import io.rollcall.server.api.http.Refusals;
import io.rollcall.server.api.http.RequestBodies;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.reply.Problem;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.server.registry.Outcome;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.ValueRules;
import io.rollcall.server.registry.compose.Origin;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.selectors.InstanceSelector;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;

/** Sets and removes an operator's weight and metadata, for the present instances of an application that match. */
@Path(NativeApiFeature.BASE + "/applications/{app}/values")
public record ValuesResource(Registry registry, RegistryReader reader) {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SELECTORS = "use id=ID or where=NAME=VALUE, or no parameter to change all instances";
    private static final String EXAMPLE = "send for example {\"weight\": 0.1, \"metadata\": {\"version\": \"2\"}}";

    /**
     * The body is a JSON merge patch with {@code weight} and {@code metadata}: null removes a value.
     *
     * @param where conditions {@code NAME=VALUE}, all of which must hold
     */
    @PATCH
    @RoutePolicy(role = Role.REGISTER, pool = WorkerPool.CHANGES, needsSync = true)
    public CompletionStage<Response> patch(
            @Context Namespace namespace,
            @Context Request request,
            @PathParam("app") String app,
            @QueryParam("id") @Nullable String id,
            @QueryParam("where") List<String> where,
            byte[] body) {
        RequestBodies.requireJson(request);
        requireSelection(Objects.requireNonNullElse(request.getQueryString(), ""), id, where);
        ValueEdit edit = edit(RequestBodies.document(request, body));
        String name = InstanceKey.appName(app);
        Predicate<LiveInstance> matches = InstanceSelector.parse(where);
        Caller caller = HttpCallers.client(request.getRequest());
        Admission.audit(request.getRequest(), () -> "set " + edit.set() + ", remove " + edit.removed());
        List<InstanceKey> keys = candidates(namespace, name, id).stream()
                .filter(matches)
                .map(LiveInstance::key)
                .toList();
        ValuesDocument result = new ValuesDocument(new ArrayList<>(), new ArrayList<>());
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        for (InstanceKey key : keys) {
            Map<String, String> before = valuesOf(key);
            // An instance that has these values is written too, because this node may have missed a change.
            boolean differs = !before.entrySet().containsAll(edit.set().entrySet())
                    || edit.removed().stream().anyMatch(before::containsKey);
            done = done.thenCompose(previous -> registry.apply(new Change.SetValues(key, edit), caller)
                            .settled())
                    .thenAccept(outcome -> {
                        requireAccepted(outcome, result.changed().size());
                        if (outcome.isSuccess()) {
                            (differs ? result.changed() : result.unchanged()).add(key.id());
                        }
                    });
        }
        return done.thenApply(
                all -> result.changed().isEmpty() && result.unchanged().isEmpty()
                        ? new Problem(ProblemCode.NO_SUCH_INSTANCE, whyNone(namespace, name, id, where)).response()
                        : Documents.response(result));
    }

    private Map<String, String> valuesOf(InstanceKey key) {
        return registry.values(key).stream().collect(Collectors.toMap(OperatorValue::name, OperatorValue::text));
    }

    private String whyNone(Namespace namespace, String app, @Nullable String id, List<String> where) {
        return reader.list(namespace).instances(app).stream()
                .filter(each -> id == null || each.key().id().equals(id))
                .filter(InstanceSelector.parse(where))
                .filter(each -> Origin.isPod(each.encoded().instance().metadata()))
                .findFirst()
                .map(pod -> app + " " + pod.key().id() + " " + Origin.POD_ADVICE)
                .orElse("no instance of '" + app + "' matches"
                        + InstanceSelector.metadataNote(InstanceSelector.metadataKeys(where)));
    }

    /** Only a request without parameters means all instances, so that a mistyped selector changes none. */
    private static void requireSelection(String query, @Nullable String id, List<String> where) {
        if (id != null && id.isBlank()) {
            throw ProblemException.badRequest("id is empty; " + SELECTORS);
        }
        if (id == null && where.isEmpty() && !query.isEmpty()) {
            throw ProblemException.badRequest(
                    "the parameter '" + Excerpt.of(query.split("=", 2)[0]) + "' is unknown; " + SELECTORS);
        }
    }

    /** Borrowed instances belong to another namespace, so they are left out. */
    private List<LiveInstance> candidates(Namespace namespace, String app, @Nullable String id) {
        if (id != null) {
            LiveInstance named = registry.own(namespace.key(app, id));
            return named == null ? List.of() : List.of(named);
        }
        return reader.own().instances(StoredName.of(namespace, app)).stream()
                .map(each -> registry.own(each.key()))
                .filter(Objects::nonNull)
                .toList();
    }

    /** A refusal ends the request, and says how far it got. */
    private static void requireAccepted(Outcome outcome, int changed) {
        if (outcome instanceof Outcome.Refused refused) {
            String before = changed == 0 ? "" : "; " + changed + " other instances were changed before";
            throw new ProblemException(Refusals.problem(new Outcome.Refused(refused.reason(), refused.why() + before)));
        }
    }

    private static ValueEdit edit(byte[] body) {
        JsonNode patch = parse(body);
        patch.fieldNames().forEachRemaining(field -> {
            if (!field.equals("weight") && !field.equals("metadata")) {
                throw ProblemException.badRequest(
                        "the body has the unknown field " + Excerpt.of(field) + "; " + EXAMPLE);
            }
        });
        JsonNode metadata = patch.path("metadata");
        if (!metadata.isMissingNode() && !metadata.isObject()) {
            throw ProblemException.badRequest("metadata is no JSON object; " + EXAMPLE);
        }
        if (metadata.isEmpty() && !patch.has("weight")) {
            throw ProblemException.badRequest("the body sets nothing; " + EXAMPLE);
        }
        Map<String, String> set = new LinkedHashMap<>();
        Set<String> removed = new HashSet<>();
        for (Map.Entry<String, JsonNode> pair : metadata.properties()) {
            if (pair.getValue().isNull()) {
                removed.add(pair.getKey());
            } else if (pair.getValue().isValueNode()) {
                set.put(pair.getKey(), pair.getValue().asText());
            } else {
                throw ProblemException.badRequest("the metadata entry " + Excerpt.of(pair.getKey()) + " is no text");
            }
        }
        return withWeight(ValueRules.metadata(set, removed, false), patch.path("weight"));
    }

    private static ValueEdit withWeight(ValueEdit edit, JsonNode weight) {
        if (weight.isMissingNode()) {
            return edit;
        }
        try {
            return weight.isNull()
                    ? ValueRules.withoutWeight(edit)
                    : ValueRules.withWeight(edit, Double.parseDouble(weight.asText()));
        } catch (NumberFormatException noNumber) {
            throw ProblemException.badRequest("weight is " + Excerpt.of(weight.toString()) + "; use a number");
        }
    }

    private static JsonNode parse(byte[] body) {
        try {
            return JSON.readTree(body);
        } catch (IOException malformed) {
            throw ProblemException.badRequest("the body is no JSON; " + EXAMPLE);
        }
    }
}
