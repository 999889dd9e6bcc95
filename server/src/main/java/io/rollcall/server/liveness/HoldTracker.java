package io.rollcall.server.liveness;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.lease.HeldKeys;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.Expiry;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.liveness.HeldReports.Contact;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.RegistryCore;
import io.rollcall.server.registry.holds.HoldEvidence;
import io.rollcall.server.registry.holds.HoldReason;
import io.rollcall.server.registry.holds.PortFindings;
import io.rollcall.server.registry.holds.SkipWait;
import io.rollcall.server.registry.read.OwnInstances;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes which instances are held: those that their home reports as held, and those that stay listed although their
 * home is silent or has stopped. While a home cannot report, its instances keep their holds until they move to another
 * home. An update examines only the applications for which something has changed. Guarded by {@link ClusterHolds}, except
 * for {@link #note} and {@link #hasWork}.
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
    /** Has each instance of {@link #evidence}, by application and id. */
    private final Map<StoredName, Map<String, HeldProcess>> processes = new HashMap<>();

    /** The holds that peers or the file know, and the keys in them that no update has found listed yet. */
    private List<KnownHolds> inherited = List.of();

    private Set<InstanceKey> unlisted = new HashSet<>();
    private Map<StoredName, Map<String, SkipWait>> inheritedWaits = new HashMap<>();
    private HeldKeys expired = HeldKeys.NONE;
    private PortFindings findings = PortFindings.NONE;

    /** The keys of {@link #expired} and {@link #findings}. */
    private HeldKeys here = HeldKeys.NONE;

    private Map<NodeId, HeldReport> byHome = Map.of();
    private Map<NodeId, Long> silences = Map.of();
    private volatile boolean isTracking;

    /** The home and the {@code lastDirtyTimestamp} that an instance had when its hold began. */
    private record HeldProcess(NodeId home, long dirty) {}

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

    /** Whether an update could find any change. */
    boolean hasWork() {
        return isTracking
                || !noted.isEmpty()
                || lacksNotes.get()
                || !expiry.heldHere().isEmpty()
                || !expiry.silences().isEmpty();
    }

    /** Each instance of these sources gets its hold once, at the first update that finds it listed. */
    void inherit(List<KnownHolds> sources) {
        inherited = sources;
        unlisted = sources.stream()
                .flatMap(source -> source.holds().keySet().stream())
                .collect(Collectors.toCollection(HashSet::new));
    }

    Map<StoredName, Map<String, SkipWait>> takeInheritedWaits() {
        var waits = inheritedWaits;
        inheritedWaits = new HashMap<>();
        return waits;
    }

    /** Returns the applications that it has examined. */
    Set<StoredName> update(PortFindings nowFound, long nanos) {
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
        unlisted.forEach(key -> changed.add(StoredName.of(key)));
        updateOwnReport(nowFound, changed);
        updateReports(changed);
        changed.forEach(application -> examine(application, nanos));
        isTracking = !here.isEmpty() || !evidence.isEmpty() || !silences.isEmpty();
        return changed;
    }

    private void examine(StoredName application, long nanos) {
        dueAt.remove(application);
        Map<String, HoldReason> held = new HashMap<>();
        Map<String, HeldProcess> heldAt = new HashMap<>();
        Set<String> uncertain = new HashSet<>();
        List<LiveInstance> instances =
                mayBeHeld(application) ? core.reader().own().instances(application) : List.of();
        for (LiveInstance instance : instances) {
            home(instance.key()).ifPresent(home -> {
                String id = instance.key().id();
                Contact contact = reports.contacts().getOrDefault(home, Contact.SILENT);
                HoldReason reason = reason(instance, home, contact, nanos);
                HeldProcess listed = new HeldProcess(home, instance.encoded().lastDirtyTimestamp());
                if (reason != null) {
                    held.put(id, reason);
                    heldAt.put(id, heldProcess(instance.key(), home).orElse(listed));
                }
                if (!isCertain(contact, reason, listed.equals(heldAt.get(id)))) {
                    uncertain.add(id);
                }
            });
        }
        HoldEvidence now = new HoldEvidence(held, uncertain);
        // Unchanged sets stay the same objects, so that comparing them is free.
        evidence.compute(application, (same, old) -> held.isEmpty() ? null : now.equals(old) ? old : now);
        processes.compute(application, (same, old) -> held.isEmpty() ? null : heldAt);
    }

    /** Whether this node can tell if an instance renews. A home that does not answer still sends new registrations. */
    private static boolean isCertain(Contact contact, @Nullable HoldReason reason, boolean isHeldProcess) {
        return switch (contact) {
            case CURRENT, AWAITED -> true;
            case UNANSWERED -> reason != null && reason.isProof() && isHeldProcess;
            case INCOMPLETE -> false;
            case SILENT -> reason != null;
        };
    }

    /** Empty unless the last update found the instance held at this home. */
    private Optional<HeldProcess> heldProcess(InstanceKey key, NodeId home) {
        return Optional.ofNullable(
                        processes.getOrDefault(StoredName.of(key), Map.of()).get(key.id()))
                .filter(process -> process.home.equals(home));
    }

    /** Returns null if the instance is not held. Only the report of its present home counts, because it may have moved. */
    private @Nullable HoldReason reason(LiveInstance instance, NodeId home, Contact contact, long nanos) {
        HoldReason earlier = earlierReason(instance, home);
        HoldReason known = contact == Contact.CURRENT || contact == Contact.INCOMPLETE
                ? byHome.getOrDefault(home, HeldReport.NONE).reason(instance)
                : earlier;
        boolean hasExpired = !silences.isEmpty() && hasExpiredWithoutHome(instance.key(), nanos);
        if (known != null && known.isProof()) {
            return known;
        }
        if (contact == Contact.SILENT && isFoundAfterRestart(HoldReason.ADDRESS_REUSED, instance.key(), home)) {
            return HoldReason.ADDRESS_REUSED;
        }
        if (known == HoldReason.NOT_RETURNED || (hasExpired && expiry.isOnlyRemembered(instance.key()))) {
            return mayStillRun(instance.key(), home, known) ? HoldReason.EXPIRED : HoldReason.NOT_RETURNED;
        }
        return known == null && hasExpired ? HoldReason.EXPIRED : known;
    }

    /** Once a remembered instance is held with calls, only a failed connect skips it at once. A restart loses the reports. */
    private boolean mayStillRun(InstanceKey key, NodeId home, @Nullable HoldReason known) {
        if (byHome.values().stream()
                .anyMatch(report -> report.findings().accepting().contains(key))) {
            return true;
        }
        return known != HoldReason.NOT_RETURNED
                && !isFoundAfterRestart(HoldReason.NOT_RETURNED, key, home)
                && (known == HoldReason.EXPIRED || lacksReport());
    }

    /** Whether a node may know of accepting ports, or receive renewals, without this node's knowledge. */
    private boolean lacksReport() {
        return expiry.hasSilentNode() || !reports.contacts().values().stream().allMatch(Contact.CURRENT::equals);
    }

    /** A restarted home watches the addresses of its earlier process's instances. */
    private boolean isFoundAfterRestart(HoldReason reason, InstanceKey key, NodeId home) {
        return byHome.entrySet().stream()
                .anyMatch(each -> each.getKey().name().equals(home.name())
                        && each.getValue().findings().held().get(key) == reason);
    }

    /** Returns the reason of the last update, or the inherited one; null if the instance has moved since. */
    private @Nullable HoldReason earlierReason(LiveInstance instance, NodeId home) {
        StoredName application = StoredName.of(instance.key());
        String id = instance.key().id();
        HoldReason last = heldProcess(instance.key(), home).isPresent()
                ? evidence.getOrDefault(application, HoldEvidence.NONE).held().get(id)
                : null;
        if (!unlisted.remove(instance.key())) {
            return last;
        }
        Optional<KnownHolds.Hold> hold = KnownHolds.find(inherited, instance);
        hold.map(KnownHolds.Hold::skipWait).ifPresent(wait -> inheritedWaits
                .computeIfAbsent(application, first -> new HashMap<>())
                .put(id, wait));
        return last != null && last.isConclusive()
                ? last
                : hold.map(KnownHolds.Hold::reason).orElse(last);
    }

    /** If the instance will expire later, this also records that time in {@link #dueAt}. */
    private boolean hasExpiredWithoutHome(InstanceKey key, long nanos) {
        Optional<Duration> left = expiry.untilHeldForSilence(key);
        left.filter(time -> !time.isZero())
                .ifPresent(time -> dueAt.merge(StoredName.of(key), nanos + time.toNanos(), Math::min));
        return left.filter(Duration::isZero).isPresent();
    }

    /** Has an entry for each application with held instances. The next update changes this map. */
    Map<StoredName, HoldEvidence> evidence() {
        return evidence;
    }

    private void addAllApplications(Set<StoredName> changed) {
        changed.addAll(evidence.keySet());
        OwnInstances own = core.reader().own();
        for (Namespace namespace : own.namespaces().keySet()) {
            own.applications(namespace).forEach(name -> changed.add(StoredName.of(namespace, name)));
        }
    }

    /** Updates this node's report, and adds the applications whose held instances have changed to {@code changed}. */
    private void updateOwnReport(PortFindings nowFound, Set<StoredName> changed) {
        HeldKeys nowExpired = expiry.heldHere();
        boolean isOutdated = nowExpired.changedSince(expired).findAny().isPresent() || !nowFound.equals(findings);
        expired = nowExpired;
        findings = nowFound;
        if (isOutdated) {
            HeldKeys before = here;
            here = findings.held().isEmpty()
                    ? expired
                    : HeldKeys.copyOf(Stream.concat(expired.stream(), findings.held().keySet().stream())
                            .toList());
            here.changedSince(before).map(StoredName::new).forEach(changed::add);
        }
        for (StoredName application : changed) {
            isOutdated |= isHeldWhole(application) ? heldWhole.add(application) : heldWhole.remove(application);
        }
        if (isOutdated) {
            reports.report(here, findings, heldWhole::contains);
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
        Map<NodeId, Contact> contacts = reports.contacts();
        byHome = reports.update(!evidence.isEmpty() || !unlisted.isEmpty());
        expiry.announceHoldsOf(reports.reporting(core.replica().self()));
        if (!contacts.equals(reports.contacts())) {
            changed.addAll(evidence.keySet());
        }
        Stream.concat(before.keySet().stream(), byHome.keySet().stream())
                .distinct()
                .flatMap(home -> byHome.getOrDefault(home, HeldReport.NONE)
                        .changedSince(before.getOrDefault(home, HeldReport.NONE)))
                .forEach(changed::add);
    }

    private boolean mayBeHeld(StoredName application) {
        return !silences.isEmpty()
                || !unlisted.isEmpty()
                || evidence.containsKey(application)
                || byHome.values().stream()
                        .anyMatch(report -> report.applications().contains(application)
                                || report.keys().applications().contains(application.text()));
    }

    private Stream<InstanceKey> upInstances(StoredName application) {
        return core.reader().own().instances(application).stream()
                .filter(instance -> instance.status() == InstanceStatus.UP)
                .map(LiveInstance::key);
    }

    private boolean isAt(InstanceKey key, NodeId node) {
        return home(key).equals(Optional.of(node));
    }

    /** Returns the node that keeps or kept an instance's lease; empty if the instance is persistent or gone. */
    private Optional<NodeId> home(InstanceKey key) {
        return Optional.ofNullable(core.registry().registered(key))
                .filter(instance -> instance.kind().expires())
                .map(LiveInstance::lease)
                .flatMap(lease -> lease.isHome()
                        ? Optional.of(core.replica().self())
                        : core.registry().leases().recordedHome(lease));
    }
}
