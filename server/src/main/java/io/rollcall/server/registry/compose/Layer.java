package io.rollcall.server.registry.compose;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.platform.config.Fallbacks;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.compose.Borrowing.Choice;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.RegistryView;
import io.rollcall.server.registry.view.RegistryView.Part;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Computes the list of a namespace with fallbacks. Each {@link #step} chooses the source again only for the
 * applications that a change affects.
 *
 * <p>Of the namespaces under one fallback rule, all that have no instances of their own share one layer, called the
 * <i>offer</i>. A namespace with instances or {@link HostRules} has its own layer.
 * That layer has entries only for the applications that
 * these affect, and takes the rest from the offer. Because namespaces share it, a borrowed instance keeps the
 * stored key of the namespace that it comes from. No answer shows that key.
 *
 * <p>Any thread may read the {@link #state}. The monitor of {@link BorrowedViews} guards the rest.
 */
final class Layer {
    /** A removal that a switch causes. It shares its statement with the instance that is no longer chosen. */
    private static final int REMOVAL_BYTES = 64;

    private static final int ENTRY_BYTES = 250;

    /**
     * The layer's view, and the inputs from which it was computed.
     *
     * @param below the view of the shared layer (the offer); empty in that layer itself
     */
    record State(AllSources sources, RegistryView below, RegistryView view) {}

    /** Is called if an application has switched its source although none of its instances has changed. */
    interface Listener {
        void switched(InstanceKey anyInstance);
    }

    private record Entry(Borrowing borrowing, @Nullable Join join, Choice choice, long bytes, long removalBytes) {}

    private final @Nullable Layer offer;
    private final HeapBudget budget;
    private final AliasTable served;
    private final AliasTable offered;
    private final AliasTable joined;
    private final Map<String, Entry> entries = new HashMap<>();

    /**
     * When each application last switched its source, oldest first. Only switches that the deltas still include are
     * kept.
     */
    private final Map<String, Long> switchedNanos = new LinkedHashMap<>(16, 0.75f, true);

    private volatile State state;

    /** Creates an empty offer, the layer that the namespaces without instances share. */
    Layer(int fallbacks, HeapBudget budget) {
        this.offer = null;
        this.budget = budget;
        this.served = new AliasTable(budget);
        this.offered = new AliasTable(budget);
        this.joined = new AliasTable(budget);
        RegistryView none = RegistryView.EMPTY;
        this.state = new State(
                new AllSources(
                        none,
                        Collections.nCopies(fallbacks, none),
                        0,
                        Doubts.NONE,
                        Fallbacks.Exceptions.NONE,
                        HostRules.NONE),
                none,
                none);
    }

    Layer(Layer offer) {
        this.offer = offer;
        this.budget = offer.budget;
        this.served = new AliasTable(budget);
        this.offered = offer.offered;
        this.joined = offer.joined;
        this.state = new State(offer.state.sources, offer.state.view, offer.state.view);
    }

    State state() {
        return state;
    }

    Ranking explain(String name, boolean persistentExcepted) {
        return borrowing(name, state.sources, union(name)).explain(persistentExcepted);
    }

    Join.@Nullable Result union(String name) {
        Entry entry = entries.getOrDefault(name, offer == null ? null : offer.entries.get(name));
        return entry == null ? null : entry.borrowing.joined();
    }

    /** Returns a view of the applications that this layer has joined. No other view has all their blocks. */
    RegistryView unions() {
        Map<String, Part> parts = new HashMap<>();
        entries.forEach((name, entry) ->
                entry.borrowing.joinedPart(entry.choice).ifPresent(part -> parts.put(name, state.view.part(name))));
        return RegistryView.EMPTY.withParts(parts, state.view.version(), state.view);
    }

    /** The joined instances of the application itself serve no name here, because own duplicates may cover them. */
    private Borrowing borrowing(String name, AllSources sources, Join.@Nullable Result union) {
        // Many namespaces can share an offer, which has already searched the fallbacks for their common rules.
        Entry shared = offer != null && sources.hostRules().areShared() ? offer.entries.get(name) : null;
        return sources.of(
                name,
                union,
                alias -> served.has(alias)
                        || (sources.joined() > 0 && joined.applications(alias).anyMatch(other -> !other.equals(name))),
                fallbacks ->
                        shared == null ? sources.hostRules().matches(fallbacks) : shared.borrowing.inMaintenance());
    }

    /**
     * Brings the list and its deltas up to date. Before calling this on a namespace's own layer, call it on the
     * {@link #offer} with the same fallbacks and doubts.
     *
     * @param oldestNanos switches of the source before this time are dropped from the deltas
     */
    void step(AllSources unfiltered, long nanos, long oldestNanos, Listener listener) {
        State before = state;
        RegistryView below = offer == null ? RegistryView.EMPTY : offer.state.view;
        Set<String> names = unfiltered.changedSince(before.sources);
        AllSources sources = unfiltered.withReadiness(before.sources, names);
        if (sources.canFailOver()) {
            List.copyOf(names).forEach(name -> updateAliases(name, before.sources, sources, names));
        }
        names.addAll(below.partsChangedSince(before.below));
        List<String> expired = switchedNanos.entrySet().stream()
                .takeWhile(switched -> switched.getValue() - oldestNanos < 0)
                .map(Map.Entry::getKey)
                .toList();
        expired.forEach(switchedNanos::remove);
        names.addAll(expired);

        Map<String, Part> parts = new HashMap<>();
        for (String name : names) {
            parts.put(name, choose(name, sources, nanos, oldestNanos, listener).orElseGet(() -> below.part(name)));
        }
        long version = Math.max(before.view.version() + 1, sources.own().version() + below.version());
        state = new State(sources, below, parts.isEmpty() ? before.view : before.view.withParts(parts, version, below));
    }

    /**
     * Updates the aliases of an application. If own or joined instances start or stop serving a name, adds all
     * fallback applications with that name or alias to {@code concerned}.
     */
    private void updateAliases(String name, AllSources before, AllSources now, Set<String> concerned) {
        Set<String> wereJoined = before.joinedAliases(name);
        Set<String> areJoined = now.joinedAliases(name);
        List<String> turned = new ArrayList<>();
        if (!wereJoined.equals(areJoined)) {
            turned.addAll(wereJoined);
            turned.addAll(areJoined);
        }
        if (offer == null) {
            offered.replace(name, before.offeredAliases(name), now.offeredAliases(name));
            joined.replace(name, wereJoined, areJoined);
        } else {
            turned.addAll(served.replace(name, before.servedAliases(name), now.servedAliases(name)));
            if (before.serves(name) != now.serves(name)) {
                turned.add(name);
            }
        }
        turned.stream()
                .filter((offer == null ? entries : offer.entries)::containsKey)
                .forEach(concerned::add);
        turned.stream().flatMap(offered::applications).forEach(concerned::add);
    }

    /**
     * Chooses the instances that this layer lists for an application. Returns empty if the layer needs no entry of its
     * own for it.
     */
    private Optional<Part> choose(String name, AllSources sources, long nanos, long oldestNanos, Listener listener) {
        Borrowing borrowing = borrowing(name, sources, null);
        boolean isConcerned = !sources.own().part(name).isEmpty()
                || (offer == null && sources.joins(name))
                || (!sources.hostRules().areShared()
                        && !borrowing.inMaintenance().isEmpty())
                || (!borrowing.fallbacks().isEmpty()
                        && (offer == null || !borrowing.served().isEmpty()));
        Entry known = forget(name);
        if (known == null && !isConcerned) {
            return Optional.empty();
        }
        Join join = null;
        if (sources.joins(name)) {
            join = known == null || known.join == null ? new Join() : known.join;
            borrowing = borrowing(name, sources, join.update(name, sources, nanos, oldestNanos));
        }
        Choice choice = known != null && known.borrowing.equals(borrowing)
                ? known.choice
                : chooseAgain(known, borrowing, sources, nanos, listener);
        boolean isSwitched = switchedNanos.containsKey(name);
        if (!isSwitched && !isConcerned) {
            return Optional.empty();
        }
        ApplicationView removals = isSwitched ? sources.displaced(borrowing, choice.shown()) : null;
        long bytes =
                removals == null ? 0 : (long) REMOVAL_BYTES * removals.counts().total();
        // Omitting the removals is safe: the delta's hash code then differs, and the client reads the full list.
        boolean fits = bytes > 0 && budget.tryTake(Share.DELTAS, bytes);
        Entry entry =
                new Entry(borrowing, join, choice, ENTRY_BYTES + (join == null ? 0 : join.bytes()), fits ? bytes : 0);
        entries.put(name, entry);
        budget.take(Share.REGISTRY, entry.bytes);
        return Optional.of(
                isSwitched
                        ? new Part(choice.shown(), fits ? removals : null, choice.shown())
                        : borrowing.joinedPart(choice).orElseGet(() -> sources.part(name, choice)));
    }

    private Choice chooseAgain(
            @Nullable Entry known, Borrowing borrowing, AllSources sources, long nanos, Listener listener) {
        String name = borrowing.name();
        Choice choice = borrowing.choose();
        boolean isSwitch = choice.isSwitchFrom(
                known == null ? new Choice(Rank.NONE, state.view.applications().get(name), Set.of()) : known.choice);
        // A new entry hides the offer's deltas, so this layer must report the offer's recent switch itself.
        if (isSwitch || (known == null && offer != null && offer.switchedNanos.containsKey(name))) {
            switchedNanos.put(name, nanos);
        }
        List<ApplicationView> applications = isSwitch ? sources.applications(name) : List.of();
        if (!applications.isEmpty() && applications.equals(state.sources.applications(name))) {
            listener.switched(applications.getLast().instances().get(0).key());
        }
        return choice;
    }

    private @Nullable Entry forget(String name) {
        Entry known = entries.remove(name);
        if (known != null) {
            budget.giveBack(Share.REGISTRY, known.bytes);
            budget.giveBack(Share.DELTAS, known.removalBytes);
        }
        return known;
    }

    /** Releases this layer's heap budget. Call it after a step in which the namespace had no instances. */
    void close() {
        List.copyOf(entries.keySet()).forEach(this::forget);
    }
}
