package io.rollcall.server.diagnosis.why;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.feature.NodeContext;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.network.Placement;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.history.InstanceAddress;
import io.rollcall.server.registry.history.InstanceHistory.EventOf;
import io.rollcall.server.registry.history.PodHistory;
import io.rollcall.server.registry.holds.Holds;
import io.rollcall.server.registry.pods.Roster;
import io.rollcall.server.registry.read.OwnInstances;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds an application's outage in the lists and the history of this node. Serves one request. */
public final class OutageSearch {
    /**
     * How far back an outage reaches. An instance that was removed earlier belongs to another outage, and has probably
     * been replaced.
     */
    private static final Duration WINDOW = Duration.ofMinutes(10);

    /** Limits the instances of other applications that one request decodes. */
    private static final int MOST_SAMPLED = 500;

    private final Registry registry;
    private final OwnInstances own;
    private final StoredName app;
    private final Instant now;
    private final Holds holds;
    private final List<EventOf> goneInNamespace;
    private final List<LiveInstance> living = new ArrayList<>();
    private final int joinedLiving;
    private final Roster roster;

    public OutageSearch(NodeContext node, StoredName app, Instant now) {
        this.registry = node.registry();
        this.own = node.reader().own();
        this.holds = node.reader().holds();
        this.app = app;
        this.joinedLiving = node.reader().joinedCensus(app).living();
        this.roster = node.core().pods().roster(app);
        this.now = now;
        this.goneInNamespace = registry.history().gone(app.namespace());
    }

    public Outage run() {
        List<LostInstance> lost = lost();
        List<Placement> places = lost.stream()
                .flatMap(each -> Stream.ofNullable(each.address()))
                .map(InstanceAddress::placement)
                .toList();
        if (lost.isEmpty() || places.size() < lost.size()) {
            return new Outage(livingCount(), lost, null, null, List.of());
        }
        Optional<String> host = Placement.sharedHost(places)
                .filter(name -> places.get(0).identifiers().anyMatch(name::equals))
                .filter(name -> living.isEmpty()
                        || living.stream().anyMatch(each -> !placement(each).isOn(name)));
        List<String> neighbors = host.map(name -> neighbors(name, lost)).orElse(List.of());
        boolean isSeveral = lost.size() > 1;
        return new Outage(
                livingCount(),
                lost,
                isSeveral || !neighbors.isEmpty() ? host.orElse(null) : null,
                isSeveral
                        ? Placement.sharedZone(places)
                                .filter(this::hasOtherZone)
                                .orElse(null)
                        : null,
                neighbors);
    }

    private boolean isServed() {
        return livingCount() + roster.unconfirmed() > 0;
    }

    private int livingCount() {
        return living.size() + joinedLiving;
    }

    /** Returns the lost instances, and adds the living ones to {@link #living}. */
    private List<LostInstance> lost() {
        List<LostInstance> lost = new ArrayList<>();
        Set<InstanceKey> listed = new HashSet<>();
        for (LiveInstance each : roster.instances().toList()) {
            listed.add(each.key());
            if (holds.contains(each.key())) {
                lost.add(LostInstance.held(each, holds, registry.history().of(each.key())));
            } else if (holds.liveness(each).isLiving()) {
                living.add(each);
            } else {
                LostInstance.notUp(each, registry.history().withOverride(each.key()))
                        .ifPresent(lost::add);
            }
        }
        goneInNamespace.stream()
                .map(EventOf::key)
                .filter(key -> key.app().equals(app.text()) && !listed.contains(key))
                .forEach(key ->
                        LostInstance.gone(key, registry.history().of(key)).ifPresent(lost::add));
        lost.sort(Comparator.comparing(LostInstance::since, Comparator.nullsLast(Comparator.<Instant>naturalOrder()))
                .thenComparing(each -> each.key().id()));

        // Without a living instance, the outage is still going on, so the window ends at the last loss.
        Instant start = (isServed() ? now : lastLoss(lost)).minus(WINDOW);
        lost.removeIf(each -> each.wentBefore(start));
        return withoutDeployments(lost);
    }

    /**
     * Drops the planned losses: cancelled and drained instances. If no instance is alive, it drops only those before
     * the first failure, and none if all losses were planned.
     */
    private List<LostInstance> withoutDeployments(List<LostInstance> lost) {
        if (isServed()) {
            return lost.stream().filter(LostInstance::isFailure).toList();
        }
        List<LostInstance> fromFirstFailure =
                lost.stream().dropWhile(each -> !each.isFailure()).toList();
        return fromFirstFailure.isEmpty() ? withoutMoves(lost) : fromFirstFailure;
    }

    /** Drops the instances that left before the last pod stopped, because the pods had replaced them. */
    private List<LostInstance> withoutMoves(List<LostInstance> planned) {
        Set<InstanceKey> pods = Stream.concat(
                        roster.pods().stream().map(LiveInstance::key),
                        goneInNamespace.stream()
                                .filter(each -> PodHistory.isOfPod(each.event().says()))
                                .map(EventOf::key))
                .collect(Collectors.toSet());
        Instant lastStop = planned.stream()
                .filter(each -> pods.contains(each.key()))
                .flatMap(each -> Stream.ofNullable(each.since()))
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
        return planned.stream()
                .filter(each -> pods.contains(each.key()) || !each.wentBefore(lastStop))
                .toList();
    }

    private Instant lastLoss(List<LostInstance> lost) {
        return lost.stream()
                .map(each -> Objects.requireNonNullElse(each.changedAt(), now))
                .max(Comparator.naturalOrder())
                .orElse(now);
    }

    /** Returns the other applications whose instances on this host were lost at about the same time, or are held. */
    private List<String> neighbors(String host, List<LostInstance> lost) {
        long around = lastLoss(lost).toEpochMilli();
        Stream<InstanceKey> gone = goneInNamespace.stream()
                .filter(each ->
                        each.event().isFailure() && Math.abs(each.event().atMillis() - around) <= WINDOW.toMillis())
                .filter(each -> Stream.ofNullable(each.event().address())
                        .anyMatch(address -> address.placement().isOn(host)))
                .map(EventOf::key);
        Stream<InstanceKey> held = instancesOfNamespace()
                .filter(each -> holds.contains(each.key()))
                .limit(MOST_SAMPLED)
                .filter(each -> placement(each).isOn(host))
                .map(LiveInstance::key);
        return Stream.concat(gone, held)
                .map(InstanceKey::app)
                .filter(name -> !name.equals(app.text()))
                .map(Namespace::shown)
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Whether other instances run in a different zone. If none does, it means nothing that the lost instances share a
     * zone.
     */
    private boolean hasOtherZone(String zone) {
        Stream<LiveInstance> others = living.isEmpty() ? instancesOfNamespace().limit(MOST_SAMPLED) : living.stream();
        return others.map(each -> placement(each).zone()).anyMatch(other -> !other.isEmpty() && !other.equals(zone));
    }

    private Stream<LiveInstance> instancesOfNamespace() {
        return own.applications(app.namespace()).stream()
                .flatMap(name -> own.instances(StoredName.of(app.namespace(), name)).stream());
    }

    private static Placement placement(LiveInstance listed) {
        return Placement.of(listed.encoded().instance());
    }
}
