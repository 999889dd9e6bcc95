package io.rollcall.server.registry.compose;

import io.rollcall.client.model.internal.StatusCounts;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.compose.Duplicates.Member;
import io.rollcall.server.registry.view.ApplicationChange;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.RegistryView.Part;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The instances of one application from several sources, without {@link Duplicates}. An update replaces only the changed instances
 * and their duplicates, in the list and in the deltas. Not thread-safe.
 */
final class Union {
    /** An instance's places in the blocks of the list and the deltas, and the fingerprint of its address. */
    private static final int LISTED_BYTES = 24;

    private static final int DELTA_ENTRY_BYTES = 80;

    private final boolean hidesOwn;

    /**
     * When an instance at the address of each id last changed, oldest first. The deltas include these ids, because such a change
     * can cover or uncover a duplicate. They also include the winner, because the npm client removes instances by address.
     */
    private final Map<String, Long> contestedNanos = new LinkedHashMap<>(2, 0.75f, true);

    private List<Part> sources = List.of();
    private Part part = Part.NONE;

    /** @param hidesOwn whether the own instances only cover their duplicates, and are not listed themselves */
    Union(boolean hidesOwn) {
        this.hidesOwn = hidesOwn;
    }

    /**
     * Returns the union of the current sources.
     *
     * @param now the namespace's own part, and then those of the joined sources in the order of the rule
     * @param oldestNanos the deltas no longer include changes before this time
     */
    Part update(List<Part> now, long nanos, long oldestNanos) {
        int largest = IntStream.range(hidesOwn ? Duplicates.OWN + 1 : Duplicates.OWN, now.size())
                .boxed()
                .max(Comparator.comparingInt(source -> size(now.get(source).listed())))
                .orElseThrow();
        if (IntStream.range(0, now.size())
                .allMatch(source -> source == largest || now.get(source).isEmpty())) {
            contestedNanos.clear();
            sources = now;
            part = now.get(largest);
            return part;
        }
        if (sources.isEmpty()) {
            // The union then shares most blocks with that source.
            part = new Part(now.get(largest).listed(), null, now.get(largest).changed());
            sources = new ArrayList<>(Collections.nCopies(now.size(), Part.NONE));
            sources.set(largest, part);
        }
        List<Part> before = sources;
        sources = now;

        Duplicates duplicates = new Duplicates(now, hidesOwn);
        List<Member> changed = changedSince(before, duplicates);
        SortedSet<String> ids = new TreeSet<>(duplicates.sharingAnAddress(changed));
        ids.forEach(id -> contestedNanos.put(id, nanos));
        changed.forEach(each -> ids.add(each.id()));
        ApplicationView listed = list(ids, duplicates.winners(ids));

        ids.addAll(expire(oldestNanos));
        for (int source = 0; source < now.size(); source++) {
            ids.addAll(ApplicationChange.ids(
                    before.get(source).gone(), now.get(source).gone()));
            ids.addAll(ApplicationChange.ids(
                    before.get(source).changed(), now.get(source).changed()));
        }
        ids.stream().filter(id -> any(Part::listed, id) == null).forEach(contestedNanos::remove);
        part = new Part(
                listed,
                ApplicationView.updated(
                        part.gone(), ids, id -> find(listed, id) == null && isRecent(id) ? removal(id) : null),
                ApplicationView.updated(part.changed(), ids, id -> isRecent(id) ? find(listed, id) : null));
        return part;
    }

    /** Returns both versions of each changed instance, because their addresses may differ. */
    private List<Member> changedSince(List<Part> before, Duplicates duplicates) {
        List<Member> changed = new ArrayList<>();
        for (int source = 0; source < sources.size(); source++) {
            int position = source;
            Part was = before.get(source);
            Part is = sources.get(source);
            Stream.concat(
                            ApplicationChange.ids(was.listed(), is.listed()).stream()
                                    .flatMap(id -> Stream.of(find(was.listed(), id), find(is.listed(), id))),
                            ApplicationChange.ids(was.gone(), is.gone()).stream()
                                    .map(id -> find(is.gone(), id)))
                    .filter(Objects::nonNull)
                    .forEach(each -> changed.add(duplicates.member(position, each)));
        }
        return changed;
    }

    private @Nullable ApplicationView list(SortedSet<String> ids, Map<String, LiveInstance> winners) {
        ApplicationView before = part.listed();
        ApplicationView next = ApplicationView.updated(before, ids, winners::get);
        if (next == null || next.equals(before)) {
            return next;
        }
        Map<String, StatusCounts> counts = new LinkedHashMap<>();
        sources.stream()
                .flatMap(source -> Stream.ofNullable(source.listed()))
                .forEach(source -> counts.put(source.name(), StatusCounts.ZERO));
        counts.putAll(before == null ? Map.of() : before.sources());
        for (String id : ids) {
            count(find(before, id), -1, counts);
            count(winners.get(id), 1, counts);
        }
        counts.values().removeIf(each -> each.total() == 0);
        return next.withSources(counts);
    }

    private static void count(@Nullable LiveInstance instance, int sign, Map<String, StatusCounts> counts) {
        if (instance != null) {
            counts.computeIfPresent(instance.key().app(), (name, sum) -> sum.plus(instance.status(), sign));
        }
    }

    /** No further update follows once the deltas of all sources are empty, so all ids then expire. */
    private List<String> expire(long oldestNanos) {
        boolean isQuiet = sources.stream().allMatch(source -> source.gone() == null && source.changed() == null);
        List<String> expired = contestedNanos.entrySet().stream()
                .takeWhile(contested -> isQuiet || contested.getValue() - oldestNanos < 0)
                .map(Map.Entry::getKey)
                .toList();
        expired.forEach(contestedNanos::remove);
        return expired;
    }

    private boolean isRecent(String id) {
        return contestedNanos.containsKey(id) || any(Part::changed, id) != null || any(Part::gone, id) != null;
    }

    private @Nullable LiveInstance removal(String id) {
        LiveInstance unlisted = any(Part::listed, id);
        return unlisted == null ? any(Part::gone, id) : unlisted.deleted(unlisted.lastUpdatedMillis());
    }

    private @Nullable LiveInstance any(Function<Part, @Nullable ApplicationView> component, String id) {
        for (Part source : sources) {
            LiveInstance found = find(component.apply(source), id);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    /** The heap that the union needs in addition to its sources. */
    long bytes() {
        return sources.contains(part)
                ? 0
                : (long) LISTED_BYTES * size(part.listed())
                        + (long) DELTA_ENTRY_BYTES * (contestedNanos.size() + size(part.gone()));
    }

    static @Nullable LiveInstance find(@Nullable ApplicationView application, String id) {
        return application == null ? null : application.get(id);
    }

    private static int size(@Nullable ApplicationView application) {
        return application == null ? 0 : application.counts().total();
    }
}
