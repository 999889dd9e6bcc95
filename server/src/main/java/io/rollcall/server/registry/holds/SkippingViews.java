package io.rollcall.server.registry.holds;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.holds.SkipRule.Start;
import io.rollcall.server.registry.view.RegistryView;
import io.rollcall.server.registry.view.ViewPublisher;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Owns the node's {@link Holds}, and applies the {@link SkipRule} to each namespace. A namespace without a skipped
 * instance gets the publisher's view itself.
 *
 * <p>Thread-safe. A read takes the monitor only after a change in a namespace with held instances.
 */
public final class SkippingViews {
    private final ViewPublisher publisher;
    private final Function<Namespace, RegistryView> lent;

    /** Only for applications with held instances. Guarded by this. */
    private final Map<StoredName, SkipRule> rules = new HashMap<>();

    private final Map<Namespace, Both> views = new ConcurrentHashMap<>();
    /** The namespaces of {@link #rules}. There, any change of the list can resume a skip. Guarded by this. */
    private Set<Namespace> withRules = Set.of();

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

    /** Null if the instance is not held, or its wait has not begun. */
    public synchronized @Nullable SkipWait waitOf(InstanceKey key) {
        SkipRule rule = rules.get(StoredName.of(key));
        return rule == null ? null : rule.waitOf(key.id(), publisher.nanos());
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
        return views.values().stream()
                .filter(both -> !both.own.skipped().isEmpty())
                .flatMap(both -> Stream.of(both.own.view(), both.lent.view()));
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
        Both shown = next.own.skipped().isEmpty() ? new Both(SkippingView.of(own), SkippingView.of(nowLent)) : next;
        return views.compute(namespace, (same, old) -> withRules.contains(namespace) ? shown : null);
    }

    /**
     * Replaces the holds, and tells readers of each skip that begins or ends. One thread at a time must call this at least
     * once a second while any instance is held, without a lock of the publisher.
     *
     * @param inherited the waits that began at a peer or before a restart
     * @param isReplaced whether callers get another source's instances in place of an application's own. The held ones then
     *     count as skipped, or the first instance that returns would bring the dead ones back
     * @return whether a hold or a skip has changed
     */
    public boolean update(
            Map<StoredName, HoldEvidence> evidence,
            Skipping skipping,
            Map<StoredName, Map<String, SkipWait>> inherited,
            Predicate<StoredName> isReplaced) {
        Holds before = holds;
        int finishedBefore = finishedWaits();
        Set<StoredName> ruled = skipping == Skipping.NEVER ? Set.of() : evidence.keySet();
        for (StoredName name : ruled) {
            Start usual = isReplaced.test(name) ? Start.AT_ONCE : Start.AFTER_WAIT;
            advance(
                    name,
                    evidence.getOrDefault(name, HoldEvidence.NONE),
                    skipping == Skipping.CUT_OFF ? Start.NEVER : usual,
                    inherited.getOrDefault(name, Map.of()));
        }
        publish(evidence, ruled).forEach(publisher::republish);
        return !holds.equals(before) || finishedWaits() != finishedBefore;
    }

    private synchronized int finishedWaits() {
        return rules.values().stream().mapToInt(SkipRule::finishedWaits).sum();
    }

    /** Takes the monitor for one application only, because a new rule decodes all instances. */
    private synchronized void advance(
            StoredName name, HoldEvidence known, Start start, Map<String, SkipWait> inherited) {
        rules.computeIfAbsent(name, first -> new SkipRule())
                .advance(
                        publisher.own(name.namespace()).applications().get(name.text()),
                        known,
                        start,
                        inherited,
                        publisher.nanos());
    }

    /** Updates the views and the holds from the rules, and returns the ids whose skips have changed. */
    private synchronized Map<StoredName, Set<String>> publish(
            Map<StoredName, HoldEvidence> evidence, Set<StoredName> ruled) {
        Map<StoredName, Set<String>> changed = new TreeMap<>(Comparator.comparing(StoredName::text));
        Map<Namespace, Set<String>> advanced = new HashMap<>();
        rules.forEach((name, rule) -> {
            Set<String> ids = rule.takeChanged();
            ids.addAll(ruled.contains(name) ? Set.of() : rule.skipped());
            // Each view is rebuilt, because an outdated one keeps replaced instances in memory.
            Set<String> names = advanced.computeIfAbsent(name.namespace(), first -> new HashSet<>());
            if (!ids.isEmpty() || !views.containsKey(name.namespace())) {
                changed.put(name, ids);
                names.add(name.shown());
            }
        });
        rules.keySet().retainAll(ruled);
        withRules = ruled.stream().map(StoredName::namespace).collect(Collectors.toSet());
        advanced.forEach(this::rebuild);
        Map<StoredName, HeldIds> next = new HashMap<>();
        evidence.forEach((name, known) -> {
            SkipRule rule = rules.get(name);
            next.put(name, new HeldIds(known.held(), rule == null ? Set.of() : rule.skipped()));
        });
        if (!next.equals(holds.byApplication())) {
            holds = new Holds(next);
        }
        return changed;
    }
}
