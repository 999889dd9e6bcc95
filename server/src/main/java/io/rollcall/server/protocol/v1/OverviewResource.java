package io.rollcall.server.protocol.v1;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.api.ApplicationDocument;
import io.rollcall.server.api.Documents;
import io.rollcall.server.api.http.JsonResponse;
import io.rollcall.server.api.http.Parameters;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.reply.ProblemCode;
import io.rollcall.server.platform.http.reply.ProblemException;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.platform.memory.PinnedList;
import io.rollcall.server.registry.health.CheckState;
import io.rollcall.server.registry.read.CallerList;
import io.rollcall.server.registry.read.RegistryReader;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;

/** The applications of the registry and the instances of one application, for operators and tools. */
@Path(NativeApiFeature.BASE + "/applications")
public record OverviewResource(NodeContext node, RegistryReader reader, HistoryResource history) {
    @GET
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true)
    public Response applications(@Context Namespace namespace) {
        return JsonResponse.of(reader.summary(namespace));
    }

    @GET
    @Path("{app}")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true)
    public Response application(
            @Context Namespace namespace,
            @PathParam("app") String app,
            @QueryParam("own") @Nullable String own,
            @QueryParam("id") @Nullable String id,
            @QueryParam("brief") @Nullable String brief,
            @Context Request request) {
        boolean onlyOwn = Parameters.flag("own", own).orElse(false);
        boolean isBrief = Parameters.flag("brief", brief).orElse(false);
        String name = InstanceKey.appName(app);
        if (!reader.list(namespace).has(name)) {
            throw new ProblemException(ProblemCode.NO_SUCH_APPLICATION, "no instance of '" + name + "' is here");
        }
        boolean showsAuthors = HistoryResource.showsAuthors(request);
        Predicate<LiveInstance> hasId =
                each -> id == null || id.equals(each.key().id());
        return JsonResponse.streamed(out -> {
            Listed listed = listed(namespace, name, onlyOwn, hasId, isBrief);
            PinnedList<LiveInstance> unlisted =
                    reader.pins().of(onlyOwn ? List.of() : unlisted(namespace, name, hasId), shown -> shown);
            InstanceReport report = new InstanceReport(node, showsAuthors);
            var document =
                    new ApplicationDocument(name, report.of(listed.instances), report.of(unlisted), listed.omitted);
            listed.instances.whilePinned(() -> unlisted.whilePinned(() -> Documents.write(out, document)));
        });
    }

    private record Listed(PinnedList<LiveInstance> instances, int omitted) {}

    private Listed listed(
            Namespace namespace, String app, boolean onlyOwn, Predicate<LiveInstance> isWanted, boolean isBrief) {
        List<LiveInstance> all = (onlyOwn
                        ? reader.own().instances(StoredName.of(namespace, app))
                        : reader.list(namespace).instances(app))
                .stream().filter(isWanted).toList();
        List<LiveInstance> shown = isBrief
                ? Stream.concat(all.stream().limit(1), all.stream().skip(1).filter(this::isNotable))
                        .toList()
                : all;
        return new Listed(reader.pins().of(shown, each -> each), all.size() - shown.size());
    }

    private boolean isNotable(LiveInstance shown) {
        return shown.status() != InstanceStatus.UP
                || shown.isInMaintenance()
                || shown.isRemembered()
                || reader.holds().contains(shown.key())
                || (shown.kind().isPersistent()
                        && node.registry()
                                .check(shown.key())
                                .filter(CheckState::cannotRun)
                                .isPresent());
    }

    private List<LiveInstance> unlisted(Namespace namespace, String app, Predicate<LiveInstance> isWanted) {
        if (reader.origins(namespace).size() == 1) {
            return List.of();
        }
        CallerList list = reader.list(namespace);
        return reader.own().instances(StoredName.of(namespace, app)).stream()
                .filter(isWanted)
                .filter(own -> {
                    LiveInstance listed = list.find(own.key());
                    return listed == null || !listed.key().equals(own.key());
                })
                .toList();
    }

    @GET
    @Path("{app}/ranking")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS, needsSync = true)
    public Response ranking(@Context Namespace namespace, @PathParam("app") String app) {
        return Documents.response(reader.ranking(namespace, app)
                .orElseThrow(() -> new ProblemException(
                        ProblemCode.NO_FALLBACK, "the setting 'fallback' has no rule for namespace " + namespace)));
    }

    /**
     * The instances of an application that came, went or changed status lately, in the form of {@link HistoryResource}.
     */
    @GET
    @Path("{app}/history")
    @RoutePolicy(role = Role.READ, pool = WorkerPool.READS)
    public Response events(@Context Namespace namespace, @PathParam("app") String app, @Context Request request) {
        return history.response(node.registry().history().recentChanges(namespace.stored(app)), request);
    }
}
