package io.rollcall.server.registry.compose;

import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.compose.Borrowing.Choice;
import io.rollcall.server.registry.view.ApplicationIndex;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.RecentChanges;
import io.rollcall.server.registry.view.RegistryView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The choices for some applications, laid over those of a base, and the view that results. It compares each choice with
 * that of the previous layer, so the deltas report a <i>switch</i> whatever has caused it. Immutable.
 */
@SuppressWarnings("ReferenceEquality") // views are immutable, so a change has a new identity
final class Layer {
    static final Layer EMPTY = new Layer();

    /** A removal that a switch causes. It shares its statement with the instance that is no longer chosen. */
    private static final int REMOVAL_BYTES = 64;

    private static final int ENTRY_BYTES = 250;

    /** @param exceptions patterns of the applications that are never borrowed */
    record Inputs(RegistryView own, List<RegistryView> lent, Doubts doubts, List<String> exceptions) {}

    /** @param switchedNanos null unless the deltas still include a switch */
    record Entry(Borrowing borrowing, Choice choice, @Nullable Long switchedNanos) {}

    /**
     * The circumstances of a new layer.
     *
     * @param oldestNanos deltas no longer include earlier switches
     * @param room bytes for the removals of switches. Without them, a client holds more instances than the delta's hash code
     *     says, and reads the full list
     * @param chosen gets the previous and the new entry of each application that was chosen again
     */
    record Update(long nanos, long oldestNanos, long room, BiConsumer<@Nullable Entry, Entry> chosen) {}

    final Inputs inputs;
    final Layer base;
    final RegistryView view;
    final long removalBytes;

    /** By the name without the namespace. */
    private final Map<String, Entry> entries = new HashMap<>();

    /** The applications that have another virtual address than their name in a fallback. */
    private final List<String> aliased = new ArrayList<>();

    private Layer() {
        inputs = new Inputs(RegistryView.EMPTY, List.of(), Doubts.NONE, List.of());
        base = this;
        view = RegistryView.EMPTY;
        removalBytes = 0;
    }

    /**
     * @param base {@link #EMPTY} for a layer without own instances; otherwise such a layer of the same fallbacks
     * @param previous what callers got so far; {@code base} for the first layer
     */
    Layer(Inputs inputs, Layer base, Layer previous, Update update) {
        this.inputs = inputs;
        this.base = base;
        chooseAll(previous, update);
        ApplicationIndex chosen = over(base.view.applications(), entry -> entry.choice.shown());
        Map<String, ApplicationView> removals = new HashMap<>();
        removalBytes = findRemovals(removals, update.room);
        RecentChanges below = base.view.recent();
        view = new RegistryView(
                Math.max(previous.view.version() + 1, inputs.own.version() + base.view.version()),
                // Cached lists stay valid if only an application changed that is not shown.
                previous.view.applications().hasSame(chosen) ? previous.view.applications() : chosen,
                new RecentChanges(
                        over(
                                below.gone(),
                                entry -> entry.switchedNanos == null
                                        ? recent(entry, RecentChanges::gone)
                                        : removals.get(entry.borrowing.name())),
                        over(
                                below.shown(),
                                entry -> entry.switchedNanos == null
                                        ? recent(entry, RecentChanges::shown)
                                        : entry.choice.shown())));
    }

    private void chooseAll(Layer previous, Update update) {
        AllSources allSources = new AllSources(inputs);
        Set<String> concerned = concerned(allSources);
        Set<String> names = new HashSet<>(concerned);
        if (previous != base) {
            names.addAll(previous.entries.keySet());
        }
        for (String name : names) {
            Entry before = previous.entries.getOrDefault(name, previous.base.entries.get(name));
            Entry now = next(before, allSources.of(name), update);
            if (now != before || previous == base || !previous.entries.containsKey(name)) {
                update.chosen.accept(before, now);
            }
            if (now.switchedNanos != null || concerned.contains(name)) {
                entries.put(name, now);
            }
            if (base == EMPTY && now.borrowing.fallbacks().stream().anyMatch(Source::hasAliases)) {
                aliased.add(name);
            }
        }
    }

    /** The applications whose choice can differ from that of the base. */
    private Set<String> concerned(AllSources allSources) {
        Set<String> names = new HashSet<>(inputs.own.applications().names());
        names.addAll(inputs.own.recent().gone().names());
        if (base == EMPTY) {
            inputs.lent.forEach(lent -> names.addAll(lent.applications().names()));
        }
        allSources.served().stream().filter(base.entries::containsKey).forEach(names::add);
        for (String name : base.aliased) {
            if (!names.contains(name) && !allSources.of(name).served().isEmpty()) {
                names.add(name);
            }
        }
        return names;
    }

    private static Entry next(@Nullable Entry before, Borrowing borrowing, Update update) {
        Long switched = before == null || isExpired(before, update.oldestNanos) ? null : before.switchedNanos;
        if (before != null && before.borrowing.equals(borrowing)) {
            return Objects.equals(switched, before.switchedNanos) ? before : new Entry(borrowing, before.choice, null);
        }
        Choice choice = borrowing.choose();
        if (choice.isSwitchFrom(before == null ? Choice.NOTHING : before.choice)) {
            switched = update.nanos;
        }
        return new Entry(borrowing, choice, switched);
    }

    private static boolean isExpired(Entry entry, long oldestNanos) {
        return entry.switchedNanos != null && entry.switchedNanos - oldestNanos < 0;
    }

    private ApplicationIndex over(ApplicationIndex below, Function<Entry, @Nullable ApplicationView> part) {
        return below.replaced(
                entries.keySet(), (name, hidden) -> part.apply(Objects.requireNonNull(entries.get(name))));
    }

    /** The changes of the chosen source. */
    private @Nullable ApplicationView recent(Entry entry, Function<RecentChanges, ApplicationIndex> kind) {
        Choice choice = entry.choice;
        for (RegistryView source : choice.rank() == Rank.OWN ? List.of(inputs.own) : sources(entry)) {
            ApplicationView changed = kind.apply(source.recent()).get(entry.borrowing.name());
            if (changed != null
                    && (choice.shown() == null
                            ? source == inputs.own
                            : changed.name().equals(choice.storedName()))) {
                return choice.leftOut().isEmpty() ? changed : changed.without(choice.leftOut());
            }
        }
        return null;
    }

    private List<RegistryView> sources(Entry entry) {
        List<RegistryView> sources = new ArrayList<>(entry.borrowing.isExcepted() ? List.of() : inputs.lent);
        sources.add(0, inputs.own);
        return sources;
    }

    /** Returns their bytes. */
    private long findRemovals(Map<String, ApplicationView> removals, long room) {
        long bytes = 0;
        for (Entry entry : entries.values()) {
            List<LiveInstance> gone = entry.switchedNanos == null ? List.of() : displaced(entry);
            long more = (long) REMOVAL_BYTES * gone.size();
            if (more > 0 && bytes + more <= room) {
                removals.put(entry.borrowing.name(), ApplicationView.of(gone));
                bytes += more;
            }
        }
        return bytes;
    }

    /** The removals of all instances that a client may hold from before a switch, and that are not chosen now. */
    private List<LiveInstance> displaced(Entry entry) {
        ApplicationView chosen = entry.choice.shown();
        Map<String, LiveInstance> gone = new TreeMap<>();
        sources(entry).stream()
                .flatMap(source -> Stream.of(source.recent().gone(), source.applications()))
                .flatMap(index -> Stream.ofNullable(index.get(entry.borrowing.name())))
                .filter(application -> application != chosen)
                .flatMap(application -> application.instances().stream())
                .filter(shown -> chosen == null || chosen.get(shown.key().id()) == null)
                .forEach(shown -> gone.put(shown.key().id(), shown.deleted(shown.lastUpdatedMillis())));
        return List.copyOf(gone.values());
    }

    boolean hasSwitchBefore(long oldestNanos) {
        return entries.values().stream().anyMatch(entry -> isExpired(entry, oldestNanos));
    }

    long entryBytes() {
        return (long) ENTRY_BYTES * entries.size();
    }
}
