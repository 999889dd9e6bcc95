package io.rollcall.server.protocol.v1.page;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.status.InstanceState;
import io.rollcall.replication.replica.status.StatusRules;
import io.rollcall.replication.replica.values.Overlay;
import io.rollcall.replication.replica.values.ValueEdit;
import io.rollcall.server.api.Documents;
import io.rollcall.server.api.EntryDocument;
import io.rollcall.server.api.http.Parameters;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.liveness.Survivors;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.config.checks.CheckMetadata;
import io.rollcall.server.platform.config.checks.CheckSpec;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.registry.ReservedMetadata;
import io.rollcall.server.registry.ValueRules;
import io.rollcall.server.registry.holds.Liveness;
import io.rollcall.server.registry.persistent.StoredEntry;
import io.rollcall.server.registry.selectors.InstanceSelector;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Tells the dialogs what callers would get after an action, and what a persistent entry has registered. */
@Path("/")
public record PreviewResource(NodeContext node) {
    private static final int MOST_ROWS = 100;

    /**
     * The effect of an action. The first three fields are those of a maintenance preview.
     *
     * @param instances the first of the {@code matches}
     * @param values the distinct values that operators have set on them
     * @param up how many instances of the application callers get now, including those of other sources
     */
    record Preview(List<Row> instances, int matches, List<String> lastOf, List<Value> values, long up) {}

    /** @param problem why the instance would receive no traffic; null if it would receive traffic */
    record Row(Name instance, @Nullable String problem) {}

    record Name(String namespace, String app, String id) {}

    record Value(String name, String value) {}

    record Entry(long version, EntryDocument registered) {}

    /**
     * Changes nothing. Without an action, it describes the present state.
     *
     * @param held whether to select only held instances
     * @param override a status, {@code none} or {@code undrain}
     * @param weight a number, or {@code none}
     */
    @GET
    @Path("page/preview")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true, worksWithoutEntries = true)
    public Response preview(
            @Context Namespace namespace,
            @QueryParam("app") @DefaultValue("") String app,
            @QueryParam("id") @Nullable String id,
            @QueryParam("where") List<String> where,
            @QueryParam("held") boolean held,
            @QueryParam("override") @Nullable String override,
            @QueryParam("weight") @Nullable String weight,
            @QueryParam("remove") boolean remove) {
        StoredName name = StoredName.of(namespace, InstanceKey.appName(app));
        ValueEdit edit = weight == null ? ValueEdit.NONE : ValueRules.parseWeight(weight);
        List<LiveInstance> matches = node.reader().own().instances(name).stream()
                .filter(each -> id == null || each.key().id().equals(id))
                .filter(each -> !held || node.reader().holds().contains(each.key()))
                .map(each -> node.registry().own(each.key()))
                .filter(Objects::nonNull)
                .filter(InstanceSelector.parse(where))
                .toList();
        List<Row> rows = new ArrayList<>();
        List<LiveInstance> taken = new ArrayList<>();
        boolean mayTake = remove || override != null || Overlay.hasWeightZero(edit.set());
        for (LiveInstance each :
                matches.stream().limit(mayTake ? matches.size() : MOST_ROWS).toList()) {
            InstanceState state = remove ? null : stateAfter(each.key(), override, edit);
            String problem = state == null ? "is removed" : problem(each, state);
            if (mayTake && problem != null && receivesTraffic(each)) {
                taken.add(each);
            }
            rows.add(new Row(new Name(namespace.name(), name.shown(), each.key().id()), problem));
        }
        Set<InstanceKey> keys = taken.stream().map(LiveInstance::key).collect(Collectors.toSet());
        Survivors survivors = new Survivors(
                node.core(),
                other -> !keys.contains(other.key()),
                node.config().fallbacks().joined(namespace));
        return Documents.response(new Preview(
                rows.stream().limit(MOST_ROWS).toList(),
                matches.size(),
                survivors.lossBy(name, taken).stream()
                        .map(loss -> loss.describe(name.shown()))
                        .toList(),
                matches.stream()
                        .flatMap(each -> node.registry().values(each.key()).stream())
                        .map(value -> new Value(value.name(), value.text()))
                        .distinct()
                        .limit(MOST_ROWS)
                        .toList(),
                node.reader().list(namespace).instances(name.shown()).stream()
                        .filter(this::receivesTraffic)
                        .count()));
    }

    private boolean receivesTraffic(LiveInstance instance) {
        Liveness liveness = node.reader().holds().liveness(instance);
        return liveness.isLiving() || liveness == Liveness.HELD;
    }

    /** Applies the same steps as a write does. Returns null if the instance has gone. */
    private @Nullable InstanceState stateAfter(InstanceKey key, @Nullable String override, ValueEdit edit) {
        PersistentEntry entry = node.registry().entry(key);
        InstanceState state = entry == null
                ? node.core().replica().entryKeys().stateOf(key)
                : StoredEntry.of(entry).state();
        if (state != null && override != null) {
            boolean promotes = override.equals("undrain") && isPromotedStandby(key);
            state = state.with(
                    !promotes && override.matches("none|undrain")
                            ? state.status().cleared()
                            : state.status().overridden(Parameters.status("override", promotes ? "UP" : override)));
        }
        return state == null ? null : state.with(edit.applyTo(state.values(), "", 0));
    }

    private boolean isPromotedStandby(InstanceKey key) {
        LiveInstance registered = node.registry().registered(key);
        return registered != null && node.registry().history().isPromotedStandby(registered);
    }

    /** Names all causes, because the removal of only one would bring no traffic. */
    private @Nullable String problem(LiveInstance instance, InstanceState state) {
        List<String> causes = new ArrayList<>();
        InstanceStatus override = state.status().override();
        boolean isPromoted = override == InstanceStatus.UP;
        if (!node.maintenance().rulesCovering(instance).isEmpty()) {
            causes.add("is in maintenance");
        }
        if (override != null && !isPromoted) {
            causes.add("has the override " + override);
        }
        if (Overlay.hasWeightZero(state.shown().metadata())) {
            causes.add("has the weight 0");
        }
        Instance weighted = StatusRules.withValues(
                isPromoted ? state.stated() : state.registered(), ValueRules.withWeight(ValueEdit.NONE, 1));
        InstanceStatus own = StatusRules.shown(
                EncodedInstance.of(weighted),
                isPromoted ? override : null,
                node.registry().health(instance.key()));
        if (own != InstanceStatus.UP) {
            causes.add(weighted.status() == InstanceStatus.UP ? "fails its health check" : "reports " + own);
        }
        if (node.reader().holds().liveness(instance) == Liveness.SKIPPED) {
            causes.add("seems to have crashed");
        }
        if (node.reader().overruledBy(instance.key()).isPresent()) {
            causes.add("has a pod that is not ready");
        }
        return causes.isEmpty() ? null : String.join(" and ", causes);
    }

    /** Returns what an edit can change. The headers of the check have empty values, because they may be passwords. */
    @GET
    @Path("page/entry")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true)
    public Response entry(
            @Context Namespace namespace,
            @QueryParam("app") @DefaultValue("") String app,
            @QueryParam("id") @DefaultValue("") String id) {
        PersistentEntry entry = node.registry().entry(namespace.key(app, id));
        if (entry == null) {
            throw new ProblemException(ProblemCode.NO_SUCH_INSTANCE, "this persistent entry has been removed");
        }
        Instance registered = StoredEntry.of(entry).state().registered();
        Map<String, @Nullable String> metadata = new LinkedHashMap<>(registered.metadata());
        metadata.keySet().removeIf(name -> ReservedMetadata.isReserved(name) && !CheckSpec.isSetting(name));
        metadata.replaceAll((name, value) -> CheckMetadata.isHeader(name) ? "" : value);
        Integer port = registered.port().enabled() ? registered.port().number() : null;
        return Documents.response(new Entry(
                entry.version(), new EntryDocument(registered.hostName(), registered.ipAddr(), port, metadata)));
    }
}
