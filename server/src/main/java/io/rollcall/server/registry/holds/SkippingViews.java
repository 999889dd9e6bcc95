package io.rollcall.server.registry.holds;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.view.RegistryView;
import io.rollcall.server.registry.view.ViewPublisher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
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

    private final Set<InstanceKey> arrivals = ConcurrentHashMap.newKeySet();
    private volatile Holds holds = Holds.NONE;
    private volatile Duration probeInterval = Duration.ZERO;

    private record Both(SkippingView own, SkippingView lent) {}

    /** @param lent the instances of a namespace as its borrowers get them */
    public SkippingViews(ViewPublisher publisher, Function<Namespace, RegistryView> lent) {
        this.publisher = publisher;
        this.lent = lent;
    }

    public Holds holds() {
        return holds;
    }

    /** After failed probes, a skip waits until all other instances have had their next probe. */
    public void setProbeInterval(Duration interval) {
        probeInterval = interval;
    }

    /** See {@link SkipRule#waitBeforeSkip}. */
    public Duration waitBeforeSkip(HoldReason reason, LiveInstance instance) {
        return SkipRule.waitBeforeSkip(reason, instance.lease().duration(), probeInterval);
    }

    /**
     * Skips an instance until an update has judged it, so that no reader gets it in between. Call it before the instance is
     * listed. It takes no lock.
     */
    public void skipUntilUpdate(InstanceKey key) {
        arrivals.add(key);
    }

    /** Returns these instances. The caller must take them before the evidence of its update. */
    public Set<InstanceKey> skippedUntilUpdate() {
        return new HashSet<>(arrivals);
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
        // In this order, because an update puts an arrival into the views before it forgets it.
        boolean hasArrivals = !arrivals.isEmpty();
        Both both = views.isEmpty() ? null : views.get(namespace);
        boolean isCurrent = both == null
                ? !hasArrivals
                : both.own.source().equals(publisher.own(namespace))
                        && both.lent.source().equals(lent.apply(namespace));
        return isCurrent ? both : rebuild(namespace, Set.of(), Set.of());
    }

    /**
     * @param advanced the applications whose holds have changed, without the namespace
     * @param judged the arrivals that the rules know
     */
    private synchronized @Nullable Both rebuild(Namespace namespace, Set<String> advanced, Set<InstanceKey> judged) {
        RegistryView nowLent = lent.apply(namespace);
        RegistryView own = publisher.own(namespace);
        Both before = views.getOrDefault(namespace, new Both(SkippingView.of(own), SkippingView.of(nowLent)));
        Set<String> names = own.partsChangedSince(before.own.source());
        Map<String, Set<String>> arrived = arrivals.stream()
                .filter(key -> namespace.contains(key) && !judged.contains(key))
                .collect(Collectors.groupingBy(
                        key -> StoredName.of(key).shown(),
                        Collectors.mapping(InstanceKey::id, Collectors.toCollection(HashSet::new))));
        names.addAll(advanced);
        names.addAll(arrived.keySet());
        Map<String, Set<String>> skips = new HashMap<>();
        for (String name : names) {
            SkipRule rule = rules.get(StoredName.of(namespace, name));
            if (rule != null) {
                rule.recheck(own.applications().get(name));
            }
            Set<String> ids = rule == null ? Set.of() : rule.skipped();
            if (arrived.containsKey(name)) {
                arrived.get(name).addAll(ids);
            }
            skips.put(name, arrived.getOrDefault(name, ids));
        }
        Both next = new Both(before.own.next(own, skips), before.lent.next(nowLent, skips));
        Both shown = next.own.skipped().isEmpty() ? new Both(SkippingView.of(own), SkippingView.of(nowLent)) : next;
        return views.compute(
                namespace, (same, old) -> withRules.contains(namespace) || !arrived.isEmpty() ? shown : null);
    }

    /**
     * Replaces the holds, and tells readers of each skip that begins or ends. One thread at a time must call this at least
     * once a second while any instance is held, without a lock of the publisher.
     *
     * @param judged the result of {@link #skippedUntilUpdate}
     * @param isReplaced whether callers get another source's instances in place of an application's own
     * @return the instances whose wait is over, although their records do not say so
     */
    public List<InstanceKey> update(
            Map<StoredName, HoldEvidence> evidence,
            Skipping skipping,
            Set<InstanceKey> judged,
            Predicate<StoredName> isReplaced) {
        List<InstanceKey> unwritten = new ArrayList<>();
        Set<StoredName> ruled = skipping == Skipping.NEVER ? Set.of() : evidence.keySet();
        for (StoredName name : ruled) {
            Skipping when = skipping == Skipping.ON && isReplaced.test(name) ? Skipping.AT_ONCE : skipping;
            advance(name, evidence.getOrDefault(name, HoldEvidence.NONE), when)
                    .forEach(id -> unwritten.add(new InstanceKey(name.text(), id)));
        }
        publish(evidence, ruled, judged).forEach(publisher::republish);
        return unwritten;
    }

    /** Takes the monitor for one application only, because a new rule decodes all instances. */
    private synchronized Set<String> advance(StoredName name, HoldEvidence known, Skipping when) {
        SkipRule rule = rules.computeIfAbsent(name, first -> new SkipRule());
        rule.advance(
                publisher.own(name.namespace()).applications().get(name.text()),
                known,
                when,
                probeInterval,
                publisher.nanos());
        return rule.unwritten();
    }

    /** Updates the views and the holds from the rules, and returns the ids whose skips have changed. */
    private synchronized Map<StoredName, Set<String>> publish(
            Map<StoredName, HoldEvidence> evidence, Set<StoredName> ruled, Set<InstanceKey> judged) {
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
        for (InstanceKey key : judged) {
            StoredName name = StoredName.of(key);
            advanced.computeIfAbsent(name.namespace(), first -> new HashSet<>()).add(name.shown());
            changed.computeIfAbsent(name, first -> new HashSet<>()).add(key.id());
        }
        advanced.forEach((namespace, names) -> rebuild(namespace, names, judged));
        judged.forEach(arrivals::remove);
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
