package io.rollcall.server.registry.holds;

import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.view.ApplicationChange;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.RegistryView;
import io.rollcall.server.registry.view.RegistryView.Part;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A view in which the skipped instances are UNKNOWN, in the list and in the deltas. Immutable.
 *
 * @param skipped ids, by application name without the namespace
 */
record SkippingView(RegistryView source, Map<String, Set<String>> skipped, RegistryView view) {
    static SkippingView of(RegistryView source) {
        return new SkippingView(source, Map.of(), source);
    }

    /**
     * Keeps the unchanged blocks, so that they are not rendered again.
     *
     * @param changedSkips the new ids of the applications whose skips may have changed
     */
    SkippingView next(RegistryView now, Map<String, Set<String>> changedSkips) {
        Set<String> names = now.partsChangedSince(source);
        Map<String, Set<String>> all = skipped;
        if (!changedSkips.entrySet().stream().allMatch(each -> each.getValue().equals(idsOf(each.getKey())))) {
            all = new HashMap<>(skipped);
            all.putAll(changedSkips);
            all.values().removeIf(Set::isEmpty);
            names.addAll(changedSkips.keySet());
        } else if (now.equals(source)) {
            return this;
        }
        Map<String, Part> parts = new HashMap<>();
        for (String name : names) {
            parts.put(name, part(name, now.part(name), all.getOrDefault(name, Set.of())));
        }
        return new SkippingView(now, all, view.withParts(parts, now.version(), now));
    }

    private Set<String> idsOf(String name) {
        return skipped.getOrDefault(name, Set.of());
    }

    private Part part(String name, Part now, Set<String> ids) {
        if (ids.isEmpty()) {
            return now;
        }
        Part before = source.part(name);
        Part shown = view.part(name);
        return new Part(
                apply(new ApplicationChange(name, before.listed(), now.listed()), shown.listed(), ids),
                now.gone(),
                apply(new ApplicationChange(name, before.changed(), now.changed()), shown.changed(), ids));
    }

    private @Nullable ApplicationView apply(
            ApplicationChange change, @Nullable ApplicationView shown, Set<String> ids) {
        ApplicationView now = change.now();
        if (now == null) {
            return null;
        }
        SortedSet<String> changed = new TreeSet<>(change.ids());
        changed.addAll(IdSets.differing(idsOf(change.name()), ids));
        return ApplicationView.updated(shown, changed, id -> {
            LiveInstance instance = now.get(id);
            return instance != null && ids.contains(id) ? instance.skipped() : instance;
        });
    }
}
