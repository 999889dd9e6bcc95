package io.rollcall.server.registry.compose;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.config.Fallbacks;
import io.rollcall.server.registry.selectors.RuleTarget;
import io.rollcall.server.registry.view.ApplicationView;
import io.rollcall.server.registry.view.Block;
import io.rollcall.server.registry.view.RegistryView;
import io.rollcall.server.registry.view.ViewPublisher;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The current {@link Layer} of each namespace with fallbacks.
 *
 * <p>Thread-safe. Only the first read after a change takes the monitor, under which it reads the publisher's views.
 */
@SuppressWarnings("ReferenceEquality") // views are immutable, so a change has a new identity
final class BorrowedViews {
    private final ViewPublisher publisher;
    private final Fallbacks fallbacks;
    private final Function<Namespace, RegistryView> lent;
    private final Function<Namespace, RegistryView> ownViews;
    private final Map<Rule, Layer> offers = new ConcurrentHashMap<>();
    private final Map<Namespace, Layer> borrowers = new ConcurrentHashMap<>();

    /** An instance of each application that has switched without a change of its instances. Guarded by this. */
    private final Set<InstanceKey> unreported = new TreeSet<>();

    private volatile Doubts doubts = Doubts.NONE;
    private volatile Map<String, HostRules> hostRules = Map.of();

    /** Deltas no longer include earlier switches. Guarded by this. */
    private long oldestNanos;

    private record Rule(List<Namespace> lenders, int joined, Fallbacks.Exceptions exceptions) {}

    /** @param lent the current instances of a fallback, marked with their origin */
    BorrowedViews(
            ViewPublisher publisher,
            Fallbacks fallbacks,
            Function<Namespace, RegistryView> lent,
            Function<Namespace, RegistryView> ownViews) {
        this.publisher = publisher;
        this.fallbacks = fallbacks;
        this.lent = lent;
        this.ownViews = ownViews;
        this.oldestNanos = publisher.nanos();
    }

    RegistryView current(Namespace borrower, List<Namespace> lenders) {
        RegistryView own = ownViews.apply(borrower);
        Layer layer = sharesOffer(borrower, own) ? offers.get(rule(borrower)) : borrowers.get(borrower);
        Layer.State known = layer == null ? null : layer.state();
        return (known != null && isCurrent(known.sources(), own, lenders)
                        ? known
                        : update(borrower).state())
                .view();
    }

    synchronized Ranking explain(Namespace borrower, String application) {
        boolean persistentExcepted = fallbacks.exceptsPersistent()
                && Stream.concat(Stream.of(borrower), fallbacks.of(borrower).stream())
                        .map(source -> publisher.own(source).applications().get(application))
                        .anyMatch(listed -> listed != null && listed.hasPersistent());
        return update(borrower).explain(application, persistentExcepted);
    }

    synchronized @Nullable ApplicationView joined(Namespace borrower, String application) {
        Join.Result union = update(borrower).union(application);
        return union == null ? null : union.part().listed();
    }

    synchronized boolean isFiltered(InstanceKey own) {
        Join.Result union = update(Namespace.of(own)).union(Namespace.shown(own.app()));
        return union != null
                && union.filtered().stream().anyMatch(effect -> effect.key().equals(own));
    }

    private Rule rule(Namespace borrower) {
        return new Rule(fallbacks.of(borrower), fallbacks.joined(borrower).size(), fallbacks.exceptions(borrower));
    }

    private boolean sharesOffer(Namespace borrower, RegistryView own) {
        return own == RegistryView.EMPTY && !hostRules.containsKey(borrower.name());
    }

    private boolean isCurrent(AllSources sources, RegistryView own, List<Namespace> lenders) {
        for (int i = 0; i < lenders.size(); i++) {
            if (sources.lent().get(i) != lent.apply(lenders.get(i))) {
                return false;
            }
        }
        return sources.own() == own && sources.doubts() == doubts;
    }

    private synchronized Layer offer(Rule rule) {
        Layer offer = offers.computeIfAbsent(rule, first -> new Layer(rule.lenders.size(), publisher.budget()));
        var sources = new AllSources(
                RegistryView.EMPTY,
                rule.lenders.stream().map(lent).toList(),
                rule.joined,
                doubts,
                rule.exceptions,
                hostRules.getOrDefault(RuleTarget.ALL, HostRules.NONE));
        offer.step(sources, publisher.nanos(), oldestNanos, unreported::add);
        return offer;
    }

    private synchronized Layer update(Namespace borrower) {
        Layer offer = offer(rule(borrower));
        RegistryView own = ownViews.apply(borrower);
        if (sharesOffer(borrower, own) && !borrowers.containsKey(borrower)) {
            return offer;
        }
        Layer layer = borrowers.computeIfAbsent(borrower, first -> new Layer(offer));
        AllSources offered = offer.state().sources();
        var sources = new AllSources(
                own,
                offered.lent(),
                offered.joined(),
                doubts,
                offered.exceptions(),
                hostRules.getOrDefault(borrower.name(), offered.hostRules()));
        layer.step(sources, publisher.nanos(), oldestNanos, unreported::add);
        if (!sharesOffer(borrower, own)) {
            return layer;
        }
        borrowers.remove(borrower);
        layer.close();
        return offer;
    }

    Doubts doubts() {
        return doubts;
    }

    /** See {@link Layer#unions}. */
    synchronized List<RegistryView> unions() {
        return joiningLayers().map(Layer::unions).toList();
    }

    /** Whether a list with joined sources has this block. Takes no lock. */
    boolean hasJoined(Block block) {
        return joiningLayers()
                .map(layer -> layer.state().view().applications().get(block.application()))
                .anyMatch(application -> application != null && application.has(block));
    }

    private Stream<Layer> joiningLayers() {
        return Stream.concat(offers.values().stream(), borrowers.values().stream())
                .filter(layer -> layer.state().sources().joined() > 0);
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

    /** Replaces the {@link HostRules}, and reports the switches that follow. */
    void leaveOut(Set<RuleTarget> targets) {
        synchronized (this) {
            Map<String, HostRules> next = HostRules.of(targets, hostRules);
            if (next.equals(hostRules)) {
                return;
            }
            hostRules = next;
        }
        updateAll();
    }

    /** Must be called regularly, also because an outdated layer keeps replaced instances in memory. */
    void expire(long oldest) {
        synchronized (this) {
            oldestNanos = oldest;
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
        hostRules.keySet().stream()
                .filter(Namespace::isName)
                .map(Namespace::new)
                .forEach(namespaces::add);
        namespaces.stream().filter(each -> !fallbacks.of(each).isEmpty()).forEach(this::update);
        List<InstanceKey> switched;
        synchronized (this) {
            switched = List.copyOf(unreported);
            unreported.clear();
        }
        switched.forEach(key -> publisher.locked(() -> publisher.changes().publish(key)));
    }
}
