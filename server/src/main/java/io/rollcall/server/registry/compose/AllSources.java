package io.rollcall.server.registry.compose;

import io.rollcall.client.settings.ApplicationPattern;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.compose.Borrowing.Choice;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.RegistryView;
import io.rollcall.server.registry.view.RegistryView.Part;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The namespace's own list and the lists of its fallbacks, at one moment. Application names are given without a
 * namespace. Immutable.
 *
 * @param exceptions patterns of the applications that are never borrowed
 */
record AllSources(RegistryView own, List<RegistryView> lent, Doubts doubts, List<String> exceptions) {
    /**
     * Returns the sorted names of the applications whose instances, deltas or {@link Doubts} have changed in any
     * source.
     */
    Set<String> changedSince(AllSources before) {
        Set<String> names = own.partsChangedSince(before.own);
        for (int i = 0; i < lent.size(); i++) {
            names.addAll(lent.get(i).partsChangedSince(before.lent.get(i)));
            if (!doubts.stale().equals(before.doubts.stale())) {
                names.addAll(lent.get(i).applications().names());
            }
        }
        doubts.holds().changedSince(before.doubts.holds()).forEach(name -> names.add(name.shown()));
        return names;
    }

    Optional<Source> own(String name) {
        return Optional.ofNullable(own.applications().get(name)).map(doubts::source);
    }

    List<Source> fallbacks(String name) {
        return lent.stream()
                .flatMap(view -> Stream.ofNullable(view.applications().get(name)))
                .map(doubts::source)
                .toList();
    }

    /** Returns the virtual addresses of an application's living instances in the namespace itself. */
    Set<String> servedAliases(String name) {
        return own(name).stream().flatMap(Source::aliasesOfLiving).collect(Collectors.toSet());
    }

    Set<String> offeredAliases(String name) {
        return fallbacks(name).stream().flatMap(Source::aliases).collect(Collectors.toSet());
    }

    boolean hasLiving(String name) {
        // A virtual address can contain a slash, which a look-up would take for the end of a namespace.
        return !name.contains("/") && own(name).filter(Source::hasLiving).isPresent();
    }

    /**
     * Collects the facts that decide from which source an application is listed.
     *
     * @param served the {@link #servedAliases} of all applications
     */
    Borrowing of(String name, AliasTable served) {
        List<Source> fallbacks = fallbacks(name);
        return new Borrowing(
                name,
                own(name).orElse(null),
                fallbacks,
                Stream.concat(Stream.of(name), fallbacks.stream().flatMap(Source::aliases))
                        .filter(each -> served.has(each) || hasLiving(each))
                        .collect(Collectors.toUnmodifiableSet()),
                exceptions.stream().anyMatch(pattern -> ApplicationPattern.matches(pattern, name)));
    }

    /** Returns the chosen instances of an application, together with the deltas of the source that they come from. */
    Part part(String name, Choice choice) {
        Part source = lent.stream()
                .map(view -> view.part(name))
                .filter(part -> part.listed() != null && part.listed().name().equals(choice.storedName()))
                .findFirst()
                .orElseGet(() -> own.part(name));
        return new Part(choice.shown(), choice.restOf(source.gone()), choice.restOf(source.changed()));
    }

    /** Returns removals for the instances of the sources that were not chosen, which clients may still have cached. */
    @Nullable
    ApplicationView displaced(Borrowing borrowing, @Nullable ApplicationView chosen) {
        SortedMap<String, LiveInstance> gone = new TreeMap<>();
        Stream.concat(Stream.of(own), borrowing.isExcepted() ? Stream.empty() : lent.stream())
                .flatMap(source -> Stream.of(source.recent().gone(), source.applications()))
                .flatMap(index -> Stream.ofNullable(index.get(borrowing.name())))
                .filter(application -> !application.equals(chosen))
                .flatMap(application -> application.instances().stream())
                .filter(shown -> chosen == null || chosen.get(shown.key().id()) == null)
                .forEach(shown -> gone.put(shown.key().id(), shown.deleted(shown.lastUpdatedMillis())));
        return ApplicationView.ofAny(gone);
    }
}
