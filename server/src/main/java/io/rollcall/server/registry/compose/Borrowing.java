package io.rollcall.server.registry.compose;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.ProcessAddress;
import io.rollcall.server.registry.view.RegistryView.Part;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses between the own instances of one application and those of the fallbacks, by their {@link Rank}. No other class
 * makes this choice. It depends only on the components, so equal records give the same choice on every node.
 *
 * @param name without the namespace
 * @param joined takes the place of {@code own}; null if no joined source has the application
 * @param fallbacks those that have the application and are not joined, in the order of the rule
 * @param served the names and virtual addresses of these fallbacks that an instance of rank 1 serves, or an own
 *     persistent entry with {@code fallback-except-persistent}
 * @param inMaintenance their instances that the {@link HostRules} match
 */
record Borrowing(
        String name,
        @Nullable Source own,
        Join.@Nullable Result joined,
        List<Source> fallbacks,
        Set<String> served,
        Set<InstanceKey> inMaintenance,
        boolean isExcepted) {
    /**
     * The instances that callers get.
     *
     * @param source names the source whose deltas callers get; empty if they get no instance
     * @param leftOut the ids that the chosen fallback has in addition
     * @param filtered see {@link ReadinessFilter#effects}
     */
    record Choice(
            Rank rank,
            String source,
            @Nullable ApplicationView shown,
            Set<String> leftOut,
            Set<ReadinessFilter.Effect> filtered) {
        static final Choice NOTHING = new Choice(Rank.NONE, null, Set.of());

        Choice(Rank rank, @Nullable ApplicationView shown, Set<String> leftOut) {
            this(rank, shown == null ? "" : shown.name(), shown, leftOut, Set.of());
        }

        /** Whether callers of the other choice need more than the changes of one source to get this one. */
        boolean isSwitchFrom(Choice other) {
            return !source.equals(other.source) || !leftOut.equals(other.leftOut) || !filtered.equals(other.filtered);
        }

        @Nullable
        ApplicationView restOf(@Nullable ApplicationView some) {
            return some == null || leftOut.isEmpty() ? some : some.without(leftOut);
        }
    }

    Choice choose() {
        Choice best = first();
        for (Source fallback : fallbacks) {
            if (isExcepted || best.rank.compareTo(Rank.CURRENT_FALLBACK) <= 0) {
                break;
            }
            Choice offered = offer(fallback);
            best = offered.rank.compareTo(best.rank) < 0 ? offered : best;
        }
        return best;
    }

    private Choice first() {
        if (joined != null && joined.part().listed() != null) {
            return new Choice(joined.rank(), joined.source(), joined.part().listed(), Set.of(), joined.filtered());
        }
        return own == null ? Choice.NOTHING : new Choice(own.ownRank(), own.application(), Set.of());
    }

    /** Returns the list and the deltas of a choice, if that is the one with the joined sources. */
    Optional<Part> joinedPart(Choice choice) {
        return Optional.ofNullable(joined)
                .filter(result -> result.source().equals(choice.source))
                .map(Join.Result::part);
    }

    private Choice offer(Source fallback) {
        Set<String> leftOut = Stream.concat(servedHere(fallback), drainedHere(fallback))
                .map(shown -> shown.key().id())
                .collect(Collectors.toUnmodifiableSet());
        ApplicationView rest = leftOut.isEmpty()
                ? fallback.application()
                : fallback.application().without(leftOut);
        if (rest == null || !rest.hasUp()) {
            return Choice.NOTHING;
        }
        boolean isCurrent = !fallback.isStale() && new Source(rest, fallback.held(), false).hasLiving();
        return new Choice(isCurrent ? Rank.CURRENT_FALLBACK : Rank.STALE_FALLBACK, rest, leftOut);
    }

    private Stream<LiveInstance> servedHere(Source fallback) {
        return served.isEmpty()
                ? Stream.empty()
                : fallback.application().instances().stream()
                        .filter(shown -> served.contains(name)
                                || fallback.aliasesOf(shown).anyMatch(served::contains));
    }

    /** A process can be in two registries, as after an import. Its drain must hold although the other one lists it as UP. */
    private Stream<LiveInstance> drainedHere(Source fallback) {
        Set<ProcessAddress> drained = Stream.ofNullable(own)
                .flatMap(source -> source.application().instances().stream())
                .filter(LiveInstance::isDrained)
                .map(ProcessAddress::of)
                .collect(Collectors.toSet());
        return Stream.concat(
                        ProcessAddress.search(fallback.application(), drained).values().stream()
                                .flatMap(List::stream),
                        inMaintenance.stream()
                                .filter(key ->
                                        key.app().equals(fallback.application().name()))
                                .flatMap(key ->
                                        Stream.ofNullable(fallback.application().get(key.id()))))
                .distinct();
    }

    Ranking explain(boolean persistentExcepted) {
        Choice choice = choose();
        List<Source> considered = isExcepted || choice.rank == Rank.OWN ? List.of() : fallbacks;
        return new Ranking(
                choice.rank.name(),
                choice.shown == null
                        ? null
                        : Namespace.ofStored(choice.shown.name()).name(),
                isExcepted,
                persistentExcepted,
                own == null ? 0 : own.held().all().size(),
                (int) considered.stream().flatMap(this::drainedHere).count(),
                (int) considered.stream().flatMap(this::servedHere).count(),
                joinedCounts(choice));
    }

    private Map<String, Integer> joinedCounts(Choice choice) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        joinedPart(choice)
                .map(Part::listed)
                .map(ApplicationView::sources)
                .orElse(Map.of())
                .forEach((source, listed) -> {
                    if (own == null || !own.application().name().equals(source)) {
                        counts.put(Namespace.ofStored(source).name(), listed.total());
                    }
                });
        return counts;
    }
}
