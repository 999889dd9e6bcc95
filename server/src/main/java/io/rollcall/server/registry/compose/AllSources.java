package io.rollcall.server.registry.compose;

import io.rollcall.client.settings.ApplicationPattern;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.RegistryView;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The sources of one namespace at one moment. It finds what {@link Borrowing} needs for each application. Immutable. */
final class AllSources {
    private final Layer.Inputs inputs;

    /** The names and virtual addresses of the living own instances. */
    private final Set<String> served = new HashSet<>();

    AllSources(Layer.Inputs inputs) {
        this.inputs = inputs;
        for (ApplicationView application : inputs.own().applications().all()) {
            Source own = inputs.doubts().source(application);
            if (own.hasLiving()) {
                served.add(Namespace.shown(application.name()));
                if (own.hasAliases()) {
                    own.aliasesOfLiving().forEach(served::add);
                }
            }
        }
    }

    Set<String> served() {
        return served;
    }

    Borrowing of(String name) {
        List<Source> fallbacks = new ArrayList<>(inputs.lent().size());
        List<String> taken = new ArrayList<>(served.contains(name) ? List.of(name) : List.of());
        for (RegistryView lent : inputs.lent()) {
            ApplicationView application = lent.applications().get(name);
            if (application != null) {
                Source fallback = inputs.doubts().source(application);
                fallbacks.add(fallback);
                if (!served.isEmpty() && fallback.hasAliases()) {
                    fallback.aliases().filter(served::contains).forEach(taken::add);
                }
            }
        }
        ApplicationView own = inputs.own().applications().get(name);
        return new Borrowing(
                name,
                own == null ? null : inputs.doubts().source(own),
                fallbacks,
                taken.size() == 1 ? Set.of(taken.get(0)) : Set.copyOf(taken),
                !inputs.exceptions().isEmpty()
                        && inputs.exceptions().stream().anyMatch(pattern -> ApplicationPattern.matches(pattern, name)));
    }
}
