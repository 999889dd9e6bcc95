package io.rollcall.server.registry.compose;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.ProcessAddress;
import io.rollcall.server.registry.view.RegistryView.Part;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The own and the joined instances of one application, after the readiness of its pods is applied. The filter runs before
 * the {@link Join}, so that ranks and failovers count only the instances that callers can get. It makes no instance UP, so
 * a drain holds. Only {@link #apply} changes an object.
 */
final class ReadinessFilter {
    private final List<Part> parts;
    private final Doubts doubts;
    private final Set<Effect> effects = new HashSet<>();

    /** The filter has given an instance this status, or has removed it if the status is null. */
    record Effect(InstanceKey key, @Nullable InstanceStatus status) {}

    private ReadinessFilter(List<Part> parts, Doubts doubts) {
        this.parts = new ArrayList<>(parts);
        this.doubts = doubts;
    }

    /** Returns null if the filter changes nothing. The namespace's own part comes first. */
    static @Nullable ReadinessFilter apply(List<Part> parts, Doubts doubts) {
        if (parts.stream().filter(part -> part.listed() != null).count() < 2) {
            return null;
        }
        var filter = new ReadinessFilter(parts, doubts);
        filter.reconcile();
        filter = filter.preferringOthersToTerminating();
        return filter.effects.isEmpty() ? null : filter;
    }

    List<Part> parts() {
        return parts;
    }

    /** No delta of a source reports these effects, so their change counts as a switch. */
    Set<Effect> effects() {
        return effects;
    }

    private void reconcile() {
        for (int pods : sources(this::hasPods)) {
            boolean isFresh = isFresh(name(pods));
            for (int registry : sources(name -> !hasPods(name))) {
                if (isFresh) {
                    overruleRegistrations(registry, pods);
                }
                uncoverRegistrations(registry, pods, pod -> !isFresh || LastReading.isMarked(pod));
            }
        }
    }

    /** Compares only addresses, because a machine can have the id of a pod, such as orders-1. */
    private void overruleRegistrations(int registry, int pods) {
        List<LiveInstance> unready = instances(pods, status -> status != InstanceStatus.UP)
                .filter(pod -> !LastReading.isMarked(pod))
                .toList();
        Set<String> down = unready.stream()
                .filter(pod -> pod.status() == InstanceStatus.DOWN)
                .map(pod -> pod.key().id())
                .collect(Collectors.toSet());
        // Spring's health endpoint shows the status that is listed for its id. With DOWN, the pod would never get
        // ready.
        replace(
                registry,
                atAddressesOf(unready, registry).filter(each -> each.status() == InstanceStatus.UP),
                each -> down.contains(each.key().id()) ? InstanceStatus.UNKNOWN : null);
    }

    /** Removes the outdated pods that could win against a registration by the rules of {@link Duplicates}. */
    private void uncoverRegistrations(int registry, int pods, Predicate<LiveInstance> isOutdated) {
        List<LiveInstance> losers = instances(registry, status -> registry > pods || status == InstanceStatus.UNKNOWN)
                .toList();
        if (losers.isEmpty() || instances(pods, any -> true).noneMatch(isOutdated)) {
            return;
        }
        Stream<LiveInstance> withSameId = losers.stream()
                .flatMap(each -> Stream.ofNullable(
                        Union.find(parts.get(pods).listed(), each.key().id())));
        replace(pods, Stream.concat(withSameId, atAddressesOf(losers, pods)).filter(isOutdated), pod -> null);
    }

    /** Takes the terminating pods out of service if callers then still get a living instance. */
    private ReadinessFilter preferringOthersToTerminating() {
        var without = new ReadinessFilter(parts, doubts);
        for (int pods : sources(this::hasPods)) {
            // Either all or none of the UP pods of a reading terminate.
            without.replace(
                    pods,
                    instances(pods, InstanceStatus.UP::equals).takeWhile(Termination::isMarked),
                    pod -> InstanceStatus.OUT_OF_SERVICE);
        }
        if (without.effects.isEmpty()) {
            return this;
        }
        without.reconcile();
        without.effects.addAll(effects);
        ApplicationView left = new Union(false).update(without.parts, 0, 0).listed();
        return doubts.censusOfCurrent(left, any -> true).living() > 0 ? without : this;
    }

    /** Returns the positions of the wanted sources that have instances. */
    private int[] sources(Predicate<StoredName> wanted) {
        return IntStream.range(0, parts.size())
                .filter(source -> parts.get(source).listed() != null && wanted.test(name(source)))
                .toArray();
    }

    private StoredName name(int source) {
        return new StoredName(Objects.requireNonNull(parts.get(source).listed()).name());
    }

    private boolean hasPods(StoredName source) {
        return doubts.trustIn(source) != null;
    }

    private boolean isFresh(StoredName pods) {
        return Objects.requireNonNull(doubts.trustIn(pods)).isFresh()
                && !doubts.stale().contains(pods.namespace());
    }

    private Stream<LiveInstance> instances(int source, Predicate<InstanceStatus> wanted) {
        ApplicationView listed = parts.get(source).listed();
        return listed == null
                ? Stream.empty()
                : listed.blocks().stream()
                        .flatMap(block -> block.instances().stream())
                        .filter(each -> wanted.test(each.status()));
    }

    private Stream<LiveInstance> atAddressesOf(List<LiveInstance> others, int source) {
        Set<ProcessAddress> addresses = others.stream().map(ProcessAddress::of).collect(Collectors.toSet());
        return ProcessAddress.search(parts.get(source).listed(), addresses).values().stream()
                .flatMap(List::stream);
    }

    /** Changes the list and the deltas of a source. {@code newStatus} returns null to remove an instance. */
    private void replace(
            int source, Stream<LiveInstance> instances, Function<LiveInstance, @Nullable InstanceStatus> newStatus) {
        NavigableMap<String, LiveInstance> byId = new TreeMap<>();
        instances.forEach(each -> byId.put(each.key().id(), each));

        Part part = parts.get(source);
        ApplicationView listed = ApplicationView.updated(part.listed(), byId.navigableKeySet(), id -> {
            LiveInstance instance = Objects.requireNonNull(byId.get(id));
            InstanceStatus status = newStatus.apply(instance);
            effects.add(new Effect(instance.key(), status));
            return status == null ? null : withStatus(instance, status);
        });
        ApplicationView changed = ApplicationView.updated(
                part.changed(),
                byId.navigableKeySet(),
                id -> Union.find(part.changed(), id) == null ? null : Union.find(listed, id));
        parts.set(source, new Part(listed, part.gone(), changed));
    }

    private static LiveInstance withStatus(LiveInstance from, InstanceStatus status) {
        return new LiveInstance(
                from.key(),
                from.kind(),
                from.encoded(),
                status,
                from.overriddenStatus(),
                from.lease(),
                from.lastUpdatedMillis(),
                from.action(),
                from.isInMaintenance());
    }
}
