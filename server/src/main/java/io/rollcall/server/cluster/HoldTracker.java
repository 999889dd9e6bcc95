package io.rollcall.server.cluster;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.lease.HeldKeys;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.Expiry;
import io.rollcall.replication.replica.state.InstanceKind;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.RegistryCore;
import io.rollcall.server.registry.holds.HoldEvidence;
import io.rollcall.server.registry.read.OwnInstances;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes which instances are held: those that their home reports as held, and those that stay listed only because
 * their home is silent. An update examines only the applications for which something has changed. Confined to the loop
 * of {@link ClusterHolds}, except for {@link #note}, {@link #heldByHomes} and {@link #hasWork}.
 */
final class HoldTracker {
    /** Limits {@link #noted} to a few MiB. If more applications change, the next update examines all applications. */
    private static final int MAX_NOTED = 4_096;

    private final RegistryCore core;
    private final Expiry expiry;
    private final HeldReports reports;

    /** The applications whose instances have changed since the last update. */
    private final Set<StoredName> noted = ConcurrentHashMap.newKeySet();

    private final AtomicBoolean lacksNotes = new AtomicBoolean();

    /** The applications for which this node holds every UP instance whose home it is. */
    private final Set<StoredName> heldWhole = new HashSet<>();

    /** For each application, when its next instance becomes held because of a silent home, by the loop's clock. */
    private final Map<StoredName, Long> dueAt = new HashMap<>();

    private final Map<StoredName, HoldEvidence> evidence = new HashMap<>();
    private HeldKeys here = HeldKeys.NONE;
    private volatile Map<NodeId, HeldReport> byHome = Map.of();
    private Map<NodeId, Long> silences = Map.of();

    HoldTracker(RegistryCore core, HeldReports reports) {
        this.core = core;
        this.expiry = core.replica().expiry();
        this.reports = reports;
    }

    /** Must be called after each change of an instance or of its home. It does not block. */
    void note(InstanceKey key) {
        if (noted.size() < MAX_NOTED) {
            noted.add(StoredName.of(key));
        } else {
            lacksNotes.set(true);
        }
    }

    /** Whether an update could find any change. Another thread may call this while the loop sleeps. */
    boolean hasWork() {
        return !noted.isEmpty()
                || lacksNotes.get()
                || !here.isEmpty()
                || !evidence.isEmpty()
                || !expiry.heldHere().isEmpty()
                || !silences.isEmpty()
                || !expiry.silences().isEmpty()
                || reports.hasWork();
    }

    /** Returns the applications that it has examined. */
    Set<StoredName> update(long nanos) {
        Set<StoredName> changed = new HashSet<>(noted);
        changed.forEach(noted::remove);
        Map<NodeId, Long> silencesBefore = silences;
        silences = expiry.silences();
        if (lacksNotes.getAndSet(false) || !silences.equals(silencesBefore)) {
            addAllApplications(changed);
        }
        dueAt.forEach((application, at) -> {
            if (nanos - at >= 0) {
                changed.add(application);
            }
        });
        updateOwnReport(changed);
        updateReports(changed);

        for (StoredName application : changed) {
            dueAt.remove(application);
            List<LiveInstance> instances =
                    mayBeHeld(application) ? core.reader().own().instances(application) : List.of();
            Set<String> reported = ids(instances, this::isReported);
            Set<String> held = silences.isEmpty() ? reported : withSilentHomes(reported, instances, nanos);
            HoldEvidence now = new HoldEvidence(
                    held, held.isEmpty() ? Set.of() : ids(instances, each -> isUncertain(each.key(), held)));
            // Unchanged sets stay the same objects, so that comparing them is free.
            evidence.compute(application, (same, old) -> held.isEmpty() ? null : now.equals(old) ? old : now);
        }
        return changed;
    }

    /** Has an entry for each application with held instances. The next update changes this map. */
    Map<StoredName, HoldEvidence> evidence() {
        return evidence;
    }

    /** The instances that their present home reports as held. */
    HeldKeys heldByHomes() {
        return HeldKeys.copyOf(byHome.entrySet().stream()
                .flatMap(home -> keysAt(home.getKey(), home.getValue()))
                .toList());
    }

    private boolean isUncertain(InstanceKey key, Set<String> held) {
        return home(key)
                .map(home -> switch (reports.contacts().getOrDefault(home, HeldReports.Contact.SILENT)) {
                    case CURRENT -> false;
                    case UNREPORTED -> true;
                    case SILENT -> !held.contains(key.id());
                })
                .orElse(false);
    }

    private void addAllApplications(Set<StoredName> changed) {
        changed.addAll(evidence.keySet());
        OwnInstances own = core.reader().own();
        for (Namespace namespace : own.namespaces().keySet()) {
            own.applications(namespace).forEach(name -> changed.add(StoredName.of(namespace, name)));
        }
    }

    /** Updates this node's report, and adds the applications whose held instances have changed to {@code changed}. */
    private void updateOwnReport(Set<StoredName> changed) {
        HeldKeys before = here;
        here = expiry.heldHere();
        List<StoredName> differing =
                here.changedSince(before).map(StoredName::new).toList();
        changed.addAll(differing);
        boolean isOutdated = !differing.isEmpty();
        for (StoredName application : changed) {
            isOutdated |= isHeldWhole(application) ? heldWhole.add(application) : heldWhole.remove(application);
        }
        if (isOutdated) {
            reports.report(here, heldWhole::contains);
        }
    }

    private boolean isHeldWhole(StoredName application) {
        return here.applications().contains(application.text())
                && upInstances(application)
                        .filter(key -> isAt(key, core.replica().self()))
                        .allMatch(here::contains);
    }

    /** Refreshes the reports of all homes, and adds each application whose holds have changed to {@code changed}. */
    private void updateReports(Set<StoredName> changed) {
        Map<NodeId, HeldReport> before = byHome;
        Map<NodeId, HeldReports.Contact> contacts = reports.contacts();
        byHome = reports.update((home, report) -> keysAt(home, report).findAny().isPresent());
        if (!contacts.equals(reports.contacts())) {
            changed.addAll(evidence.keySet());
        }
        Stream.concat(before.keySet().stream(), byHome.keySet().stream())
                .distinct()
                .flatMap(home -> byHome.getOrDefault(home, HeldReport.NONE)
                        .changedSince(before.getOrDefault(home, HeldReport.NONE)))
                .forEach(changed::add);
    }

    private Stream<InstanceKey> keysAt(NodeId home, HeldReport report) {
        return Stream.concat(
                        report.keys().stream(), report.applications().stream().flatMap(this::upInstances))
                .filter(key -> isAt(key, home));
    }

    private boolean mayBeHeld(StoredName application) {
        return !silences.isEmpty()
                || byHome.values().stream()
                        .anyMatch(report -> report.applications().contains(application)
                                || report.keys().applications().contains(application.text()));
    }

    /**
     * Whether the instance's current home reports it as held. Reports of other nodes do not count, because the instance
     * may have moved away from them.
     */
    private boolean isReported(LiveInstance instance) {
        return home(instance.key())
                .map(byHome::get)
                .filter(report -> report.holds(instance))
                .isPresent();
    }

    /**
     * Returns the reported ids, plus the ids of the instances that are held because their home is silent. Also records
     * in {@link #dueAt} when the next instance will be held for that reason.
     */
    private Set<String> withSilentHomes(Set<String> reported, List<LiveInstance> instances, long nanos) {
        Set<String> all = new HashSet<>(reported);
        for (LiveInstance instance : instances) {
            expiry.untilHeldForSilence(instance.key()).ifPresent(left -> {
                if (left.isZero()) {
                    all.add(instance.key().id());
                } else {
                    dueAt.merge(StoredName.of(instance.key()), nanos + left.toNanos(), Math::min);
                }
            });
        }
        return all;
    }

    private Stream<InstanceKey> upInstances(StoredName application) {
        return core.reader().own().instances(application).stream()
                .filter(instance -> instance.status() == InstanceStatus.UP)
                .map(LiveInstance::key);
    }

    private boolean isAt(InstanceKey key, NodeId node) {
        return home(key).equals(Optional.of(node));
    }

    /** Returns the node that keeps an instance's lease; empty if the instance is persistent, remembered or gone. */
    Optional<NodeId> home(InstanceKey key) {
        return Optional.ofNullable(core.registry().registered(key))
                .filter(instance -> instance.kind() == InstanceKind.EPHEMERAL)
                .map(LiveInstance::lease)
                .flatMap(lease -> lease.isHome()
                        ? Optional.of(core.replica().self())
                        : core.registry().leases().otherHome(lease));
    }

    private static Set<String> ids(List<LiveInstance> instances, Predicate<LiveInstance> wanted) {
        return instances.stream()
                .filter(wanted)
                .map(instance -> instance.key().id())
                .collect(Collectors.toSet());
    }
}
