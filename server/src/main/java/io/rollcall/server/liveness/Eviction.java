package io.rollcall.server.liveness;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.Expiry;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.api.DocumentCodec;
import io.rollcall.server.api.EvictionDocument;
import io.rollcall.server.api.EvictionDocument.Application;
import io.rollcall.server.api.EvictionDocument.SilentNodes;
import io.rollcall.server.cluster.OwnStanding;
import io.rollcall.server.cluster.PeerQuestion;
import io.rollcall.server.cluster.Peers;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.registry.RegistryCore;
import io.rollcall.server.registry.holds.Holds;
import io.rollcall.server.registry.pods.Roster;
import io.rollcall.server.registry.read.OwnInstances;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Evicts held instances at this node and its peers, on an operator's request. Thread-safe. */
public record Eviction(RegistryCore core, ClusterHolds clusterHolds, OwnStanding standing, Supplier<Peers> peers) {
    /** The sender has checked the operator's rights. A peer confirms the request by sending it back. */
    private static final PeerQuestion<Release, Release> QUESTION =
            new PeerQuestion<>("evict-held", new DocumentCodec<>(Release.class), new DocumentCodec<>(Release.class));

    record Release(List<String> namespaces, boolean silentNodes) {}

    void answerPeers() {
        peers.get().questions().answer(QUESTION, release -> {
            apply(release);
            return Optional.of(release);
        });
    }

    /** Carries out a plan. Completes on the executor, with the plan and the nodes that have not confirmed it. */
    public CompletionStage<EvictionDocument> evict(EvictionDocument plan, Executor executor) {
        // A peer may hold instances for a silent node. Its release must not take last instances that the plan omits.
        boolean isReleasePlanned = core.registry().holdsForSilence()
                || applications(any -> true, core.reader().holds(), true).stream()
                        .noneMatch(app -> app.losesLast() && app.living() > 0);
        Release release = new Release(
                plan.applications().stream()
                        .map(Application::namespace)
                        .distinct()
                        .toList(),
                plan.silentNodes() == SilentNodes.INCLUDED && isReleasePlanned);
        apply(release);
        return peers.get()
                .questions()
                .ask(QUESTION, release, executor)
                .thenApply(answers -> plan.withNotReached(answers.missing()));
    }

    private void apply(Release release) {
        if (release.silentNodes) {
            core.registry().releaseHeldForSilence();
        }
        for (String name : release.namespaces) {
            core.registry().releaseHeld(new Namespace(name));
            clusterHolds.evictFound(new Namespace(name));
        }
        Holds holds = core.reader().holds();
        storedNames(each -> release.namespaces.contains(each.name()))
                .filter(holds.byApplication()::containsKey)
                .flatMap(app -> core.reader().own().instances(app).stream())
                .map(LiveInstance::key)
                .filter(holds::contains)
                .forEach(core.replica().expiry()::evictRemembered);
    }

    /**
     * Says what an eviction would do now.
     *
     * @param sender null on a node without logins
     */
    public EvictionDocument plan(Predicate<Namespace> isIncluded, @Nullable Identity sender) {
        Holds holds = core.reader().holds();
        SilentNodes silentNodes = silentNodes(sender, isIncluded, holds);
        return new EvictionDocument(
                applications(
                        isIncluded,
                        holds,
                        silentNodes == SilentNodes.INCLUDED && core.registry().holdsForSilence()),
                silentNodes,
                holds.byApplication().keySet().stream()
                        .map(StoredName::namespace)
                        .filter(each -> !isIncluded.test(each) && (sender == null || sender.mayRead(each)))
                        .map(Namespace::name)
                        .distinct()
                        .sorted()
                        .toList(),
                List.of(),
                standing.mayBeCutOff());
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
        OwnInstances own = core.reader().own();
        return own.namespaces().keySet().stream()
                .filter(isWanted)
                .flatMap(each -> own.applications(each).stream().map(app -> StoredName.of(each, app)));
    }

    private boolean hasLostHome(InstanceKey key) {
        return core.replica().expiry().untilHeldForSilence(key).isPresent();
    }

    private Application application(StoredName name, Holds holds, boolean releasesSilent) {
        List<LiveInstance> instances = core.reader().own().instances(name);
        Roster roster = core.pods().roster(name);
        List<LiveInstance> living = roster.registered().stream()
                .filter(instance -> holds.liveness(instance).isLiving())
                .toList();
        List<LiveInstance> taken = Stream.concat(
                        instances.stream().filter(each -> holds.liveness(each).isHeld()),
                        living.stream().filter(each -> releasesSilent && hasLostHome(each.key())))
                .toList();
        // A joined instance is no survivor here, because this cluster would lose its own last one unasked.
        Survivors survivors = new Survivors(core, each -> !releasesSilent || !hasLostHome(each.key()), List.of());
        return new Application(
                name.namespace().name(),
                name.shown(),
                instances.stream()
                        .map(LiveInstance::key)
                        .filter(holds::contains)
                        .map(InstanceKey::id)
                        .sorted()
                        .toList(),
                roster.ready().size() + living.size(),
                survivors.lossBy(name, taken).isPresent());
    }

    /** A silent node can be released only as a whole, so no other namespace may depend on its silence. */
    private SilentNodes silentNodes(@Nullable Identity sender, Predicate<Namespace> isIncluded, Holds holds) {
        Expiry expiry = core.replica().expiry();
        if (!expiry.hasSilentNode() && expiry.protection().silentHomes().isEmpty()) {
            return SilentNodes.NONE;
        }
        if (sender != null && !sender.operatesWholeNode()) {
            return SilentNodes.FORBIDDEN;
        }
        boolean concernsOthers = storedNames(isIncluded.negate())
                .flatMap(app -> core.reader().own().instances(app).stream())
                .map(LiveInstance::key)
                .anyMatch(key -> holds.contains(key) || hasLostHome(key));
        return concernsOthers ? SilentNodes.NEEDS_ALL_NAMESPACES : SilentNodes.INCLUDED;
    }
}
