package io.rollcall.server.registry.holds;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.view.RegistryView;
import io.rollcall.server.registry.view.ViewPublisher;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Owns the node's {@link Holds}, and applies the {@link SkipRule} to each namespace. A namespace without a skipped
 * instance gets the publisher's view itself.
 *
 * <p>Thread-safe. A read takes the monitor only after a change in a namespace with skipped instances.
 */
public final class SkippingViews {
    private final ViewPublisher publisher;
    private final Function<Namespace, RegistryView> lent;

    /** Only for applications with held instances. Guarded by this. */
    private final Map<StoredName, SkipRule> rules = new HashMap<>();

    private final Map<Namespace, Both> views = new ConcurrentHashMap<>();
    private volatile Holds holds = Holds.NONE;

    private record Both(SkippingView own, SkippingView lent) {}

    /** @param lent the instances of a namespace as its borrowers get them */
    public SkippingViews(ViewPublisher publisher, Function<Namespace, RegistryView> lent) {
        this.publisher = publisher;
        this.lent = lent;
    }

    public Holds holds() {
        return holds;
    }

    /** The longest time for which a group has been able to do without one of its held instances. */
    public synchronized Duration longestWait() {
        long now = publisher.nanos();
        return Duration.ofNanos(rules.values().stream()
                .mapToLong(rule -> rule.longestWaitNanos(now))
                .max()
                .orElse(0));
    }

    public RegistryView own(Namespace namespace) {
        RegistryView source = publisher.own(namespace);
        Both both = current(namespace);
        return both == null ? source : both.own.view();
    }

    public RegistryView lent(Namespace namespace) {
        RegistryView source = lent.apply(namespace);
        Both both = current(namespace);
        return both == null ? source : both.lent.view();
    }

    /** The views that differ from their sources. */
    public Stream<RegistryView> all() {
        return views.values().stream().flatMap(both -> Stream.of(both.own.view(), both.lent.view()));
    }

    private @Nullable Both current(Namespace namespace) {
        Both both = views.isEmpty() ? null : views.get(namespace);
        return both == null
                        || (both.own.source().equals(publisher.own(namespace))
                                && both.lent.source().equals(lent.apply(namespace)))
                ? both
                : rebuild(namespace, Set.of());
    }

    /** @param advanced the applications whose holds have changed, without the namespace */
    private synchronized @Nullable Both rebuild(Namespace namespace, Set<String> advanced) {
        RegistryView nowLent = lent.apply(namespace);
        RegistryView own = publisher.own(namespace);
        Both before = views.getOrDefault(namespace, new Both(SkippingView.of(own), SkippingView.of(nowLent)));
        Set<String> names = own.partsChangedSince(before.own.source());
        names.addAll(advanced);
        Map<String, Set<String>> skips = new HashMap<>();
        for (String name : names) {
            SkipRule rule = rules.get(StoredName.of(namespace, name));
            if (rule != null) {
                rule.recheck(own.applications().get(name));
            }
            skips.put(name, rule == null ? Set.of() : rule.skipped());
        }
        Both next = new Both(before.own.next(own, skips), before.lent.next(nowLent, skips));
        return views.compute(namespace, (same, old) -> next.own.skipped().isEmpty() ? null : next);
    }

    /**
     * Replaces the holds, and tells readers of each skip that begins or ends. One thread must call this once a second while
     * any instance is held, without a lock of the publisher.
     */
    public void update(Map<StoredName, HoldEvidence> evidence, Skipping skipping) {
        Holds before = holds;
        Map<StoredName, HeldIds> next = new HashMap<>();
        synchronized (this) {
            rules.keySet().removeIf(name -> !skipping.isOn() || !evidence.containsKey(name));
        }
        evidence.forEach((name, known) -> next.put(
                name, new HeldIds(known.held(), skipping.isOn() ? advance(name, known, skipping.waited()) : Set.of())));
        Holds now = next.equals(before.byApplication()) ? before : new Holds(next);
        List<StoredName> changed = now.changedSince(before)
                .sorted(Comparator.comparing(StoredName::text))
                .toList();
        Map<Namespace, Set<String>> advanced = new HashMap<>();
        changed.forEach(name -> advanced.computeIfAbsent(name.namespace(), first -> new HashSet<>())
                .add(name.shown()));
        // An outdated view keeps replaced instances in memory.
        views.keySet().forEach(namespace -> advanced.putIfAbsent(namespace, Set.of()));
        advanced.forEach(this::rebuild);
        holds = now;
        changed.forEach(name -> publisher.republish(
                name, IdSets.differing(before.of(name).skipped(), now.of(name).skipped())));
    }

    /** Takes the monitor for one application only, because a new rule decodes all instances. */
    private synchronized Set<String> advance(StoredName name, HoldEvidence known, Duration waited) {
        SkipRule rule = rules.computeIfAbsent(name, first -> new SkipRule());
        rule.advance(publisher.own(name.namespace()).applications().get(name.text()), known, publisher.nanos(), waited);
        return rule.skipped();
    }
}
