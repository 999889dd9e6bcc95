package io.rollcall.server.registry.compose;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.config.Fallbacks;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.RegistryView;
import io.rollcall.server.registry.view.ViewPublisher;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The current {@link Layer} of each namespace with fallbacks.
 *
 * <p>The <i>offer</i> of a rule is what a namespace without instances shows. All namespaces with that rule share it, and
 * replace only the applications that their own instances concern. A borrowed instance therefore keeps the stored key of its
 * origin, which no answer shows.
 *
 * <p>Thread-safe. Only the first read after a change takes the monitor, under which it reads the publisher's views.
 */
@SuppressWarnings("ReferenceEquality") // views are immutable, so a change has a new identity
final class BorrowedViews {
    private final ViewPublisher publisher;
    private final Fallbacks fallbacks;
    private final Function<Namespace, RegistryView> lent;
    private final Outages outages;
    private final AtomicLong removalBytes = new AtomicLong();
    private final Map<Rule, Layer> offers = new ConcurrentHashMap<>();
    private final Map<Namespace, Layer> borrowers = new ConcurrentHashMap<>();

    /** An instance of each application that has switched without a change of its instances. Guarded by this. */
    private final Set<InstanceKey> unreported = new TreeSet<>();

    private volatile Doubts doubts = Doubts.NONE;

    /** Deltas no longer include earlier switches. Guarded by this. */
    private long oldestNanos;

    private record Rule(List<Namespace> lenders, List<String> exceptions) {}

    /** @param lent the current instances of a fallback, marked with their origin */
    BorrowedViews(
            ViewPublisher publisher, Fallbacks fallbacks, Function<Namespace, RegistryView> lent, Outages outages) {
        this.publisher = publisher;
        this.fallbacks = fallbacks;
        this.lent = lent;
        this.outages = outages;
        this.oldestNanos = publisher.nanos();
        publisher.budget().report(Share.DELTAS, removalBytes::get);
    }

    Layer current(Namespace borrower, List<Namespace> lenders) {
        RegistryView own = publisher.own(borrower);
        Layer known = own == RegistryView.EMPTY ? offers.get(rule(borrower)) : borrowers.get(borrower);
        return known != null && known.inputs.own() == own && hasCurrent(known, lenders) ? known : update(borrower);
    }

    private Rule rule(Namespace borrower) {
        return new Rule(fallbacks.of(borrower), fallbacks.exceptions(borrower));
    }

    private boolean hasCurrent(Layer layer, List<Namespace> lenders) {
        for (int i = 0; i < lenders.size(); i++) {
            if (layer.inputs.lent().get(i) != lent.apply(lenders.get(i))) {
                return false;
            }
        }
        return layer.inputs.doubts() == doubts;
    }

    private synchronized Layer offer(Rule rule) {
        Layer known = offers.get(rule);
        if (known != null && hasCurrent(known, rule.lenders)) {
            return known;
        }
        return newOffer(rule);
    }

    private Layer newOffer(Rule rule) {
        var inputs = new Layer.Inputs(
                RegistryView.EMPTY, rule.lenders.stream().map(lent).toList(), doubts, rule.exceptions);
        return replace(offers, rule, inputs, Layer.EMPTY, this::noteSwitch);
    }

    private synchronized Layer update(Namespace borrower) {
        Layer offer = offer(rule(borrower));
        RegistryView own = publisher.own(borrower);
        if (own == RegistryView.EMPTY) {
            count(borrowers.remove(borrower), -1);
            return offer;
        }
        Layer known = borrowers.get(borrower);
        if (known != null && known.base == offer && known.inputs.own() == own && !known.hasSwitchBefore(oldestNanos)) {
            return known;
        }
        var inputs = new Layer.Inputs(own, offer.inputs.lent(), doubts, offer.inputs.exceptions());
        return replace(borrowers, borrower, inputs, offer, (before, now) -> {
            noteSwitch(before, now);
            String name = now.borrowing().name();
            if (now.borrowing().own() != null || own.recent().gone().get(name) != null) {
                outages.note(borrower.stored(name), now.choice().rank() == Rank.OWN, publisher.nanos());
            }
        });
    }

    private <K> Layer replace(
            Map<K, Layer> layers,
            K key,
            Layer.Inputs inputs,
            Layer base,
            BiConsumer<Layer.@Nullable Entry, Layer.Entry> chosen) {
        Layer known = layers.get(key);
        long room = publisher.budget().room(Share.DELTAS) + (known == null ? 0 : known.removalBytes);
        Layer next = new Layer(
                inputs,
                base,
                known == null ? base : known,
                new Layer.Update(publisher.nanos(), oldestNanos, room, chosen));
        count(layers.put(key, next), -1);
        count(next, 1);
        return next;
    }

    private void count(@Nullable Layer layer, int sign) {
        if (layer != null) {
            removalBytes.addAndGet(sign * layer.removalBytes);
            publisher.budget().take(Share.REGISTRY, sign * layer.entryBytes());
        }
    }

    /** If an instance of the application has changed too, the feed reports that change, and its readers get the switch. */
    private void noteSwitch(Layer.@Nullable Entry before, Layer.Entry now) {
        if (before != null && now.choice().isSwitchFrom(before.choice())) {
            List<ApplicationView> sources = now.borrowing().applications();
            if (sources.equals(before.borrowing().applications())) {
                unreported.add(sources.get(sources.size() - 1)
                        .blocks()
                        .get(0)
                        .instances()
                        .get(0)
                        .key());
            }
        }
    }

    /** Changes the doubts, and reports the switches that follow. The caller must hold no lock of the publisher. */
    void doubt(UnaryOperator<Doubts> change) {
        synchronized (this) {
            Doubts next = change.apply(doubts);
            if (next.equals(doubts)) {
                return;
            }
            doubts = next;
        }
        updateAll();
    }

    /** Must be called regularly, also because an outdated layer keeps replaced instances in memory. */
    void expire(long oldest) {
        synchronized (this) {
            oldestNanos = oldest;
            offers.forEach((rule, offer) -> {
                if (offer.hasSwitchBefore(oldest)) {
                    newOffer(rule);
                }
            });
        }
        updateAll();
    }

    /** Makes all choices without waiting for a read, and tells the feed of the switches that it lacks. */
    void updateAll() {
        if (fallbacks.isEmpty()) {
            return;
        }
        offers.keySet().forEach(this::offer);
        Set<Namespace> namespaces = new TreeSet<>(borrowers.keySet());
        namespaces.addAll(publisher.all().keySet());
        namespaces.stream().filter(each -> !fallbacks.of(each).isEmpty()).forEach(this::update);
        List<InstanceKey> switched;
        synchronized (this) {
            switched = List.copyOf(unreported);
            unreported.clear();
        }
        switched.forEach(key -> publisher.locked(() -> publisher.changes().publish(key)));
    }
}
