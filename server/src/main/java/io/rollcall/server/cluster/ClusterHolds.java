package io.rollcall.server.cluster;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.lease.Protection;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.state.InstanceKind;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.Environment;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.registry.RegistryCore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells its followers once a second which instances are held, at any node. Without a follower, it does nothing. Confined to
 * its loop after {@link #start}, except for {@link #mayBeRead}.
 */
public final class ClusterHolds {
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration SYNC_POLL = Duration.ofMillis(50);

    /** A starting node asks for all that its peers know, because the home may have been its own last run. */
    private static final PeerQuestion<PeerQuestion.None, HeldReport> QUESTION =
            PeerQuestion.withoutParameters("held-anywhere", HeldReport.CODEC);

    /**
     * The ids of held instances, by application. Followers must not change them.
     *
     * @param byHomes those whose home has missed their renewals
     * @param all also those that are listed only because their home is silent
     * @param isComplete false if a home holds more instances than it can report
     */
    public record Held(Map<StoredName, Set<String>> byHomes, Map<StoredName, Set<String>> all, boolean isComplete) {}

    private final RegistryCore core;
    private final boolean hasFallbacks;
    private final boolean hasPeers;
    private final List<Consumer<Held>> followers = new ArrayList<>();
    private volatile List<InstanceKey> heldByHomes = List.of();
    private volatile boolean isKnown;

    public ClusterHolds(RegistryCore core, Config config) {
        this.core = core;
        hasPeers = !config.get(Keys.PEERS).isEmpty();
        hasFallbacks = !config.get(Keys.FALLBACK).isEmpty();
        if (hasFallbacks) {
            follow(held -> core.reader().setHeld(held.all()));
        }
    }

    /** Must precede {@link #start}. */
    public void follow(Consumer<Held> follower) {
        followers.add(follower);
    }

    public void start(Peers peers, Environment environment) {
        if (followers.isEmpty()) {
            return;
        }

        Loop loop = environment.loop("held-instances");
        HeldReports reports = new HeldReports(peers, loop);
        peers.questions().answer(HeldReports.QUESTION, reports::answer);
        peers.questions().answer(QUESTION, none -> Optional.of(heldByHomes)
                .filter(held -> !held.isEmpty())
                .map(held -> HeldReport.of("", held, any -> false)));
        isKnown = !hasPeers;
        loop.execute(() -> askWhenSynced(peers, reports, loop));
    }

    private void askWhenSynced(Peers peers, HeldReports reports, Loop loop) {
        if (isKnown) {
            tick(reports, loop);
        } else if (!core.replica().isSynced()) {
            loop.after(SYNC_POLL, () -> askWhenSynced(peers, reports, loop));
        } else {
            peers.questions().ask(QUESTION, PeerQuestion.None.NONE, loop::execute, answers -> {
                Map<NodeId, Set<InstanceKey>> byHome = new HashMap<>();
                answers.byNode().values().stream()
                        .flatMap(report -> report.keys().stream())
                        .forEach(key -> home(key)
                                .ifPresent(home -> byHome.computeIfAbsent(home, first -> new HashSet<>())
                                        .add(key)));
                byHome.forEach(reports::assume);
                tick(reports, loop);
            });
        }
    }

    /** False while a starting node would rank instances as living that its peers know to be held. */
    public boolean mayBeRead() {
        return isKnown || !hasFallbacks;
    }

    private void tick(HeldReports reports, Loop loop) {
        loop.after(TICK, () -> tick(reports, loop));
        Protection protection = core.registry().protection();
        Set<InstanceKey> here = Set.copyOf(protection.held());
        Map<NodeId, HeldReport> byHome = reports.update(
                here,
                application -> upInstances(application)
                        .filter(key -> isAt(key, core.replica().self()))
                        .allMatch(here::contains),
                (home, report) -> listed(home, report).findAny().isPresent());
        List<InstanceKey> held = new ArrayList<>();
        byHome.forEach((home, report) -> listed(home, report).forEach(held::add));
        heldByHomes = held;
        Stream<InstanceKey> ofSilent = protection.silentHomes().stream().flatMap(home -> home.held().stream());
        Held now = new Held(
                ids(held.stream()),
                ids(Stream.concat(held.stream(), ofSilent)),
                byHome.values().stream().noneMatch(HeldReport::isTooLong));
        followers.forEach(follower -> follower.accept(now));
        isKnown = true;
    }

    /** A report counts only while its node is the home, because an instance may have moved. */
    private Stream<InstanceKey> listed(NodeId home, HeldReport report) {
        return Stream.concat(
                        report.keys().stream(), report.applications().stream().flatMap(this::upInstances))
                .filter(key -> isAt(key, home));
    }

    private Stream<InstanceKey> upInstances(StoredName application) {
        return core.reader().own().instances(application).stream()
                .filter(instance -> instance.status() == InstanceStatus.UP)
                .map(LiveInstance::key);
    }

    private boolean isAt(InstanceKey key, NodeId node) {
        return home(key).equals(Optional.of(node));
    }

    /** Empty for an instance that is persistent, remembered or gone. */
    private Optional<NodeId> home(InstanceKey key) {
        return Optional.ofNullable(core.registry().registered(key))
                .filter(instance -> instance.kind() == InstanceKind.EPHEMERAL)
                .map(LiveInstance::lease)
                .flatMap(lease -> lease.isHome()
                        ? Optional.of(core.replica().self())
                        : core.registry().leases().otherHome(lease));
    }

    private static Map<StoredName, Set<String>> ids(Stream<InstanceKey> keys) {
        return keys.collect(
                Collectors.groupingBy(StoredName::of, Collectors.mapping(InstanceKey::id, Collectors.toSet())));
    }
}
