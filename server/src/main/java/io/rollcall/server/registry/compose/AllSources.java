package io.rollcall.server.registry.compose;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.internal.StatusCounts;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.config.Fallbacks;
import io.rollcall.server.registry.compose.Borrowing.Choice;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.RegistryView;
import io.rollcall.server.registry.view.RegistryView.Part;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The namespace's own list and the lists of its fallbacks, at one moment. Application names are given without a
 * namespace. Immutable.
 *
 * @param joined how many views at the start of {@code lent} are joined
 * @param filtered the applications that the readiness of their pods changes
 */
record AllSources(
        RegistryView own,
        List<RegistryView> lent,
        int joined,
        Doubts doubts,
        Fallbacks.Exceptions exceptions,
        HostRules hostRules,
        Map<String, ReadinessFilter> filtered) {

    AllSources(
            RegistryView own,
            List<RegistryView> lent,
            int joined,
            Doubts doubts,
            Fallbacks.Exceptions exceptions,
            HostRules hostRules) {
        this(own, lent, joined, doubts, exceptions, hostRules, Map.of());
    }

    /** Applies the {@link ReadinessFilter} to the changed applications, and keeps its earlier results for the others. */
    AllSources withReadiness(AllSources before, Set<String> changed) {
        if (doubts.pods().isEmpty()) {
            return this;
        }
        Map<String, ReadinessFilter> next = new HashMap<>(before.filtered);
        for (String name : changed) {
            next.compute(
                    name, (same, earlier) -> joins(name) ? ReadinessFilter.apply(ownAndJoined(name), doubts) : null);
        }
        return new AllSources(own, lent, joined, doubts, exceptions, hostRules, next);
    }

    /** See {@link ReadinessFilter#effects}. */
    Set<ReadinessFilter.Effect> effectsOfReadiness(String name) {
        ReadinessFilter filter = filtered.get(name);
        return filter == null ? Set.of() : filter.effects();
    }
    /**
     * Returns the sorted names of the applications whose instances, deltas or {@link Doubts} have changed in any
     * source.
     */
    Set<String> changedSince(AllSources before) {
        Set<String> names = own.partsChangedSince(before.own);
        for (int i = 0; i < lent.size(); i++) {
            names.addAll(lent.get(i).partsChangedSince(before.lent.get(i)));
            if (!doubts.agreesOnRemotes(before.doubts) || (i >= joined && !hostRules.equals(before.hostRules))) {
                names.addAll(lent.get(i).applications().names());
            }
        }
        doubts.holds().changedSince(before.doubts.holds()).forEach(name -> names.add(name.shown()));
        return names;
    }

    Optional<Source> own(String name) {
        ReadinessFilter filter = filtered.get(name);
        return Optional.ofNullable(
                        filter == null
                                ? own.applications().get(name)
                                : filter.parts().get(Duplicates.OWN).listed())
                .map(doubts::source);
    }

    /** Whether there is a fallback that is not joined. */
    boolean canFailOver() {
        return joined < lent.size();
    }

    /** Whether a joined source adds to the list or the deltas of an application. */
    boolean joins(String name) {
        return joined > 0
                && !exceptions.matches(name)
                && lent.subList(0, joined).stream()
                        .anyMatch(view -> !view.part(name).isEmpty());
    }

    List<Part> ownAndJoined(String name) {
        ReadinessFilter filter = filtered.get(name);
        if (filter != null) {
            return filter.parts();
        }
        return Stream.concat(Stream.of(own), lent.subList(0, joined).stream())
                .map(view -> view.part(name))
                .toList();
    }

    /** The instances of all sources, the own ones first. */
    List<ApplicationView> applications(String name) {
        return Stream.concat(Stream.of(own), lent.stream())
                .flatMap(view -> Stream.ofNullable(view.applications().get(name)))
                .toList();
    }

    private List<Source> fallbacks(String name) {
        return lent.subList(joined, lent.size()).stream()
                .flatMap(view -> Stream.ofNullable(view.applications().get(name)))
                .map(doubts::source)
                .toList();
    }

    /** Returns the virtual addresses for which an application of the namespace itself leaves no room to a fallback. */
    Set<String> servedAliases(String name) {
        return own(name).stream()
                .flatMap(source -> !source.application().otherVips().isEmpty() && staysHome(source)
                        ? source.aliases()
                        : source.aliasesOfLiving())
                .collect(Collectors.toSet());
    }

    /** The other region may have the same database as an ephemeral instance, which {@link LentViews} does not omit. */
    private boolean staysHome(Source own) {
        return exceptions.persistent() && own.application().hasPersistent();
    }

    /** Returns the name and the virtual addresses of an application's living instances in the joined sources. */
    Set<String> joinedAliases(String name) {
        if (!joins(name)) {
            return Set.of();
        }
        return ownAndJoined(name).stream()
                .skip(1)
                .flatMap(part -> Stream.ofNullable(part.listed()))
                .map(doubts::source)
                .filter(source -> !source.isStale() && source.hasLiving())
                .flatMap(source -> Stream.concat(Stream.of(name), source.aliasesOfLiving()))
                .collect(Collectors.toSet());
    }

    Set<String> offeredAliases(String name) {
        return fallbacks(name).stream().flatMap(Source::aliases).collect(Collectors.toSet());
    }

    /** Whether the namespace's own application of this name leaves no room to a fallback. */
    boolean serves(String name) {
        // A virtual address can contain a slash, which a look-up would take for the end of a namespace.
        return !name.contains("/")
                && own(name)
                        .filter(source -> source.hasLiving() || staysHome(source))
                        .isPresent();
    }

    /**
     * Collects the facts that decide from which source an application is listed.
     *
     * @param served tests the {@link #servedAliases} of all applications, and the {@link #joinedAliases} of the others
     */
    Borrowing of(
            String name,
            Join.@Nullable Result union,
            Predicate<String> served,
            Function<List<Source>, Set<InstanceKey>> inMaintenance) {
        List<Source> fallbacks = fallbacks(name);
        return new Borrowing(
                name,
                own(name).orElse(null),
                union,
                fallbacks,
                Stream.concat(Stream.of(name), fallbacks.stream().flatMap(Source::aliases))
                        .filter(each -> served.test(each) || serves(each))
                        .collect(Collectors.toUnmodifiableSet()),
                fallbacks.isEmpty() || serves(name) ? Set.of() : inMaintenance.apply(fallbacks),
                exceptions.matches(name));
    }

    /** Returns the chosen instances of an application, together with the deltas of the source that they come from. */
    Part part(String name, Choice choice) {
        Part source = lent.stream()
                .map(view -> view.part(name))
                .filter(part -> part.listed() != null && part.listed().name().equals(choice.source()))
                .findFirst()
                .orElseGet(() -> own.part(name));
        return new Part(choice.shown(), choice.restOf(source.gone()), choice.restOf(source.changed()));
    }

    /** Returns removals for the instances of the sources that were not chosen, which clients may still have cached. */
    @Nullable
    ApplicationView displaced(Borrowing borrowing, @Nullable ApplicationView chosen) {
        SortedMap<String, LiveInstance> gone = new TreeMap<>();
        Stream.concat(Stream.of(own), borrowing.isExcepted() ? Stream.empty() : lent.stream())
                .map(source -> source.part(borrowing.name()))
                .flatMap(part -> Stream.concat(
                        Stream.ofNullable(part.gone()),
                        Stream.ofNullable(part.listed()).filter(listed -> !hasAll(chosen, listed))))
                .flatMap(application -> application.instances().stream())
                .filter(shown -> chosen == null || chosen.get(shown.key().id()) == null)
                .forEach(shown -> gone.put(shown.key().id(), shown.deleted(shown.lastUpdatedMillis())));
        return ApplicationView.ofAny(gone);
    }

    private static boolean hasAll(@Nullable ApplicationView chosen, ApplicationView source) {
        return chosen != null
                && chosen.sources()
                                .getOrDefault(source.name(), StatusCounts.ZERO)
                                .total()
                        == source.counts().total();
    }
}
