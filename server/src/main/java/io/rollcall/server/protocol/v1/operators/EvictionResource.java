package io.rollcall.server.protocol.v1.operators;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.Expiry;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.api.DocumentCodec;
import io.rollcall.server.api.Documents;
import io.rollcall.server.api.EvictionDocument;
import io.rollcall.server.api.EvictionDocument.Application;
import io.rollcall.server.api.EvictionDocument.SilentNodes;
import io.rollcall.server.api.http.JsonResponse;
import io.rollcall.server.api.http.Parameters;
import io.rollcall.server.cluster.PeerQuestion;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.platform.access.Role;
import io.rollcall.server.platform.http.guard.Admission;
import io.rollcall.server.platform.http.route.RoutePolicy;
import io.rollcall.server.platform.http.workers.WorkerPool;
import io.rollcall.server.registry.holds.Holds;
import io.rollcall.server.registry.holds.Liveness;
import io.rollcall.server.registry.pods.Roster;
import io.rollcall.server.registry.read.OwnInstances;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.glassfish.grizzly.http.server.Request;
import org.jspecify.annotations.Nullable;

/** Evicts held instances at this node and its peers. A GET previews what the POST does. */
@Path("api/v1/eviction")
public record EvictionResource(NodeContext node) {
    private static final String ALL = "all-namespaces";

    /** The sender has checked the operator's rights. A peer confirms the request by sending it back. */
    private static final PeerQuestion<Release, Release> QUESTION =
            new PeerQuestion<>("evict-held", new DocumentCodec<>(Release.class), new DocumentCodec<>(Release.class));

    record Release(List<String> namespaces, boolean silentNodes) {}

    public void answerPeers() {
        node.peers().questions().answer(QUESTION, release -> {
            apply(release);
            return Optional.of(release);
        });
    }

    @GET
    @RoutePolicy(role = Role.OPERATE, pool = WorkerPool.READS, needsSync = true)
    public Response preview(
            @Context Namespace namespace, @Context Request request, @QueryParam(ALL) @Nullable String all) {
        return response(plan(namespace, request, all));
    }

    @POST
    @RoutePolicy(role = Role.OPERATE, pool = WorkerPool.CHANGES, needsSync = true)
    public CompletionStage<Response> evict(
            @Context Namespace namespace, @Context Request request, @QueryParam(ALL) @Nullable String all) {
        EvictionDocument plan = plan(namespace, request, all);
        plan.applications()
                .forEach(app -> Admission.audit(
                        request.getRequest(),
                        () -> app.held().size() + " held of " + app.name() + " in " + app.namespace()));
        // A peer may hold instances for a silent node. Its release must not take last instances that the plan omits.
        boolean isReleasePlanned = node.registry().holdsForSilence()
                || applications(any -> true, node.reader().holds(), true).stream()
                        .noneMatch(app -> app.losesLast() && app.living() > 0);
        Release release = new Release(
                plan.applications().stream()
                        .map(Application::namespace)
                        .distinct()
                        .toList(),
                plan.silentNodes() == SilentNodes.INCLUDED && isReleasePlanned);
        apply(release);
        return node.peers()
                .questions()
                .ask(QUESTION, release, node.http().workers().executor(WorkerPool.RESPONSES))
                .thenApply(answers -> response(plan.withNotReached(answers.missing())));
    }

    private static Response response(EvictionDocument document) {
        return JsonResponse.streamed(out -> Documents.write(out, document));
    }

    private void apply(Release release) {
        if (release.silentNodes) {
            node.registry().releaseHeldForSilence();
        }
        for (String name : release.namespaces) {
            node.registry().releaseHeld(new Namespace(name));
            node.holds().evictFound(new Namespace(name));
        }
    }

    private EvictionDocument plan(Namespace namespace, Request request, @Nullable String all) {
        Identity sender = Admission.identity(request.getRequest());
        Predicate<Namespace> isIncluded = Parameters.flag(ALL, all).orElse(false)
                ? each -> sender == null || sender.has(Role.OPERATE, each)
                : namespace::equals;
        Holds holds = node.reader().holds();
        SilentNodes silentNodes = silentNodes(sender, isIncluded, holds);
        return new EvictionDocument(
                applications(
                        isIncluded,
                        holds,
                        silentNodes == SilentNodes.INCLUDED && node.registry().holdsForSilence()),
                silentNodes,
                holds.byApplication().keySet().stream()
                        .map(StoredName::namespace)
                        .filter(each -> !isIncluded.test(each) && (sender == null || sender.mayRead(each)))
                        .map(Namespace::name)
                        .distinct()
                        .sorted()
                        .toList(),
                List.of(),
                node.standing().mayBeCutOff());
    }

    /** @param releasesSilent whether the instances of silent and stopped nodes go too, when their leases end */
    private List<Application> applications(Predicate<Namespace> isIncluded, Holds holds, boolean releasesSilent) {
        return storedNames(isIncluded)
                .map(name -> application(name, holds, releasesSilent))
                .filter(app -> !app.held().isEmpty() || app.losesLast())
                .sorted(Comparator.comparing(Application::namespace).thenComparing(Application::name))
                .toList();
    }

    private Stream<StoredName> storedNames(Predicate<Namespace> isWanted) {
        OwnInstances own = node.reader().own();
        return own.namespaces().keySet().stream().filter(isWanted).flatMap(each -> own.applications(each).stream()
                .map(app -> StoredName.of(each, app)));
    }

    private boolean hasLostHome(InstanceKey key) {
        return node.core().replica().expiry().untilHeldForSilence(key).isPresent();
    }

    private Application application(StoredName name, Holds holds, boolean releasesSilent) {
        List<LiveInstance> instances = node.reader().own().instances(name);
        Roster roster = node.core().pods().roster(name);
        List<InstanceKey> living = roster.registered().stream()
                .filter(instance -> holds.liveness(instance).isLiving())
                .map(LiveInstance::key)
                .toList();
        boolean keepsOne =
                roster.readyPods() > 0 || living.stream().anyMatch(key -> !releasesSilent || !hasLostHome(key));
        return new Application(
                name.namespace().name(),
                name.shown(),
                instances.stream()
                        .map(LiveInstance::key)
                        .filter(holds::contains)
                        .map(InstanceKey::id)
                        .sorted()
                        .toList(),
                roster.readyPods() + living.size(),
                !keepsOne
                        && (!living.isEmpty()
                                || instances.stream().map(holds::liveness).anyMatch(Liveness::isHeld)));
    }

    /** A silent node can be released only as a whole, so no other namespace may depend on its silence. */
    private SilentNodes silentNodes(@Nullable Identity sender, Predicate<Namespace> isIncluded, Holds holds) {
        Expiry expiry = node.core().replica().expiry();
        if (!expiry.hasSilentNode() && expiry.protection().silentHomes().isEmpty()) {
            return SilentNodes.NONE;
        }
        if (sender != null && !sender.operatesWholeNode()) {
            return SilentNodes.FORBIDDEN;
        }
        boolean concernsOthers = storedNames(isIncluded.negate())
                .flatMap(app -> node.reader().own().instances(app).stream())
                .map(LiveInstance::key)
                .anyMatch(key -> holds.contains(key) || hasLostHome(key));
        return concernsOthers ? SilentNodes.NEEDS_ALL_NAMESPACES : SilentNodes.INCLUDED;
    }
}
