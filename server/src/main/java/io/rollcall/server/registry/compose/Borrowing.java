package io.rollcall.server.registry.compose;

import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.view.ApplicationIndex;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.RecentChanges;
import io.rollcall.server.registry.view.RegistryView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Chooses for each application between a namespace's own instances and those of its fallbacks.
 *
 * <p>The <i>offer</i> of a list of fallbacks has each application from the first one that has it UP. All namespaces with
 * that list share the offer, and one without instances shows it as it is. Another one replaces only its own applications
 * in it. A borrowed instance therefore keeps the stored key of its origin, which no answer shows.
 *
 * <p>A view is composed when it is read, from immutable views. Thread-safe: two threads may compose the same one.
 */
@SuppressWarnings("ReferenceEquality") // views are immutable, so a change has a new identity
final class Borrowing {
    /** A removal that a switch causes. It shares its statement with the instance that is no longer chosen. */
    private static final int REMOVAL_BYTES = 64;

    private final Function<Namespace, RegistryView> lent;
    private final HeapBudget budget;

    /** The heap of such removals in all kept views. */
    private final AtomicLong removalBytes = new AtomicLong();

    private final Map<List<Namespace>, Composed> offers = new ConcurrentHashMap<>();
    private final Map<Namespace, Composed> borrowers = new ConcurrentHashMap<>();

    private record Composed(RegistryView first, RegistryView second, RegistryView view, long bytes) {
        boolean isOf(RegistryView nowFirst, RegistryView nowSecond) {
            return first == nowFirst && second == nowSecond;
        }
    }

    /** @param lent the current instances of a fallback, marked with their origin */
    Borrowing(Function<Namespace, RegistryView> lent, HeapBudget budget) {
        this.lent = lent;
        this.budget = budget;
        budget.report(Share.DELTAS, removalBytes::get);
    }

    RegistryView view(Namespace borrower, RegistryView own, List<Namespace> fallbacks) {
        RegistryView offer = offer(fallbacks);
        return own == RegistryView.EMPTY ? offer : composed(borrowers, borrower, own, offer, true);
    }

    private RegistryView offer(List<Namespace> fallbacks) {
        if (fallbacks.isEmpty()) {
            return RegistryView.EMPTY;
        }
        RegistryView later = offer(fallbacks.subList(1, fallbacks.size()));
        return composed(offers, fallbacks, lent.apply(fallbacks.get(0)), later, false);
    }

    private <K> RegistryView composed(
            Map<K, Composed> cache, K key, RegistryView first, RegistryView second, boolean isOwn) {
        Composed known = cache.get(key);
        if (known == null || !known.isOf(first, second)) {
            long room = budget.room(Share.DELTAS) + (known == null ? 0 : known.bytes);
            known = compose(first, second, isOwn, known == null ? null : known.view, room);
            Composed replaced = cache.put(key, known);
            removalBytes.addAndGet(known.bytes - (replaced == null ? 0 : replaced.bytes));
        }
        return known.view;
    }

    /** Drops outdated views, which keep replaced instances in memory. Must be called regularly. */
    void trim(Function<Namespace, RegistryView> own, Function<Namespace, List<Namespace>> fallbacks) {
        List.copyOf(offers.keySet()).forEach(this::offer);
        borrowers.forEach((borrower, kept) -> {
            if (!kept.isOf(own.apply(borrower), offer(fallbacks.apply(borrower))) && borrowers.remove(borrower, kept)) {
                removalBytes.addAndGet(-kept.bytes);
            }
        });
    }

    /**
     * Lays {@code first} over an offer.
     *
     * @param isOwn whether an application of {@code first} without an instance that is UP stays if the offer lacks it
     * @param room bytes for the removals of switches. Without them, a client holds more instances than the delta's hash
     *     code says, and reads the full list
     */
    private static Composed compose(
            RegistryView first, RegistryView offer, boolean isOwn, @Nullable RegistryView previous, long room) {
        Function<String, Boolean> isFirst = name -> {
            ApplicationView application = first.applications().get(name);
            return (application != null && application.hasUp())
                    || (isOwn && offer.applications().get(name) == null);
        };
        Set<String> names = new HashSet<>(first.applications().names());
        names.addAll(first.recent().gone().names());
        ApplicationIndex chosen = offer.applications()
                .replaced(
                        names,
                        (name, offered) ->
                                isFirst.apply(name) ? first.applications().get(name) : offered);
        // Cached lists stay valid if only an application changed that is not shown.
        ApplicationIndex applications =
                previous != null && previous.applications().hasSame(chosen) ? previous.applications() : chosen;

        Set<String> switched = new HashSet<>(first.flipped());
        for (String name : offer.flipped()) {
            ApplicationView application = first.applications().get(name);
            if (application == null || !application.hasUp()) {
                switched.add(name);
            }
        }
        names.addAll(switched);
        ApplicationIndex shown = offer.recent().shown().replaced(names, (name, offered) -> {
            if (switched.contains(name)) {
                return applications.get(name);
            }
            return isFirst.apply(name) ? first.recent().shown().get(name) : offered;
        });
        Map<String, ApplicationView> removals = new HashMap<>();
        long bytes = 0;
        for (String name : switched) {
            ApplicationView displaced = displaced(name, applications.get(name), first, offer);
            long more = displaced == null
                    ? 0
                    : (long) REMOVAL_BYTES * displaced.counts().total();
            if (displaced != null && bytes + more <= room) {
                removals.put(name, displaced);
                bytes += more;
            }
        }
        ApplicationIndex gone = offer.recent().gone().replaced(names, (name, offered) -> {
            if (switched.contains(name)) {
                return removals.get(name);
            }
            return isFirst.apply(name) ? first.recent().gone().get(name) : offered;
        });
        RegistryView view = new RegistryView(
                first.version() + offer.version(), applications, new RecentChanges(gone, shown), switched);
        return new Composed(first, offer, view, bytes);
    }

    /** The removals of all instances that a client may hold from before a switch, and that are not chosen now. */
    private static @Nullable ApplicationView displaced(
            String name, @Nullable ApplicationView chosen, RegistryView first, RegistryView offer) {
        List<ApplicationView> sources = new ArrayList<>();
        for (RegistryView view : List.of(first, offer)) {
            for (ApplicationIndex index : List.of(view.recent().gone(), view.applications())) {
                ApplicationView application = index.get(name);
                if (application != null && application != chosen) {
                    sources.add(application);
                }
            }
        }
        Map<String, LiveInstance> gone = new TreeMap<>();
        for (ApplicationView source : sources) {
            for (LiveInstance instance : source.instances()) {
                if (chosen == null || chosen.get(instance.key().id()) == null) {
                    gone.put(instance.key().id(), instance.deleted(instance.lastUpdatedMillis()));
                }
            }
        }
        return gone.isEmpty() ? null : ApplicationView.of(List.copyOf(gone.values()));
    }
}
