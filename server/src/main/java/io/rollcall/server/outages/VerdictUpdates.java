package io.rollcall.server.outages;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.platform.StoredName;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Keeps the {@link Incidents} up to date. It records and logs when outages begin and end.
 *
 * <p>Each update examines the applications that have changed. Once per {@link Verdicts#REVIEW_INTERVAL}, it also
 * examines all applications that have an incident.
 *
 * <p>Only one thread may call {@link #update}. Any thread may call the other methods.
 */
public final class VerdictUpdates {
    /** Peers get a cancel while it is this fresh, and at three reviews, because news may overtake a tombstone. */
    private static final Duration FRESH = Duration.ofSeconds(2);

    private final Verdicts verdicts;
    private final Incidents incidents;
    private final OutagePolicy policy;
    private final BooleanSupplier hasSilentPeer;
    private final InstantSource wall;
    private final LongSupplier nanos;
    private final OutageLog log = new OutageLog();

    private final Set<StoredName> youngOutages = new HashSet<>();
    private long readyAt;

    private volatile boolean hasSeenAll;
    private volatile boolean isWaiting;
    private volatile long reviewedAt;

    VerdictUpdates(
            Verdicts verdicts,
            Incidents incidents,
            OutagePolicy policy,
            BooleanSupplier hasSilentPeer,
            InstantSource wall,
            LongSupplier nanos) {
        this.verdicts = verdicts;
        this.incidents = incidents;
        this.policy = policy;
        this.hasSilentPeer = hasSilentPeer;
        this.wall = wall;
        this.nanos = nanos;
        reviewedAt = nanos.getAsLong();
    }

    /** Whether {@link #update} must run even if no instance has changed. */
    public boolean isDue() {
        return !hasSeenAll || isWaiting || incidents.hasChanged() || isReviewDue();
    }

    /** Whether the node has the registry, without which it ignores news. */
    boolean isReady() {
        return verdicts.isReady();
    }

    private boolean isReviewDue() {
        return !(incidents.isEmpty() && policy.required().isEmpty())
                && nanos.getAsLong() - reviewedAt >= Verdicts.REVIEW_INTERVAL.toNanos();
    }

    /**
     * Updates the incidents, and returns the news to send to the peers.
     * @param changed the applications whose instances or holds have changed
     */
    public OutageNews update(Set<StoredName> changed) {
        if (!verdicts.isReady()) {
            return OutageNews.NONE;
        }
        long now = nanos.getAsLong();
        readyAt = hasSeenAll ? readyAt : now;
        boolean isReview = isReviewDue();
        Set<StoredName> due = new TreeSet<>(Comparator.comparing(StoredName::text));
        due.addAll(hasSeenAll ? changed : verdicts.listed().toList());
        due.addAll(verdicts.joining(changed));
        due.addAll(incidents.takeChanged());
        due.addAll(log.waiting());
        due.addAll(youngOutages);
        youngOutages.clear();
        if (isReview) {
            reviewedAt = now;
            due.addAll(incidents.applications());
            if (!policy.required().isEmpty() && now - readyAt >= policy.grace().toNanos()) {
                due.addAll(verdicts.findMissed());
            }
        }
        due.forEach(application -> examine(application, now));
        log.flush(application -> incidents.has(application) || verdicts.isMissed(application));
        hasSeenAll = true;
        isWaiting = !log.waiting().isEmpty() || !youngOutages.isEmpty();
        return news(due, isReview, now);
    }

    /** Each review repeats the retirements, so that they reach a peer that was cut off. */
    private OutageNews news(Set<StoredName> due, boolean isReview, long now) {
        List<Absence> absences = collect(
                due,
                incident -> incident.announcement(now)
                        .filter(absence -> isReview || absence.length().isZero()));
        long since = now - (isReview ? Verdicts.REVIEW_INTERVAL.multipliedBy(3) : FRESH).toNanos();
        List<InstanceKey> cancels = new ArrayList<>();
        for (StoredName each : due) {
            incidents
                    .read(each, incident -> Optional.of(incident.failures.cancelledByEureka(since)))
                    .ifPresent(ids -> ids.forEach(id -> cancels.add(new InstanceKey(each.text(), id))));
        }
        return new OutageNews(absences, cancels, isReview ? collect(due, Incident::retirement) : List.of());
    }

    private void examine(StoredName application, long now) {
        boolean isOwn = verdicts.isOwn(application);
        if (!isOwn && !incidents.has(application) && !verdicts.isMissed(application)) {
            return;
        }
        Facts facts = verdicts.facts(application);
        if (incidents.has(application) || (isOwn && facts.verdict().orElse(null) != VerdictKind.HEALTHY)) {
            boolean mayLackCancel = facts.census().held() > 0 && hasSilentPeer.getAsBoolean();
            incidents.update(application, now, incident -> {
                if (mayLackCancel) {
                    incident.restartOutage();
                }

                // The facts of a retired application may be those of a fallback's instances, which must not revive it.
                incident.update(isOwn ? facts : Facts.RETIRED, wall.instant(), now);
                if (incident.isYoungOutage(now)) {
                    youngOutages.add(application);
                }
            });
        }
        log.note(application, facts, now);
    }

    private <T> List<T> collect(Collection<StoredName> applications, Function<Incident, Optional<T>> part) {
        return applications.stream()
                .flatMap(each -> incidents.read(each, part).stream())
                .toList();
    }

    /** Returns the absent and the retired applications, for a peer that is starting. Failed ones come first. */
    public OutageNews known() {
        long now = nanos.getAsLong();
        List<StoredName> all = incidents.applications();
        return new OutageNews(
                collect(all, incident -> incident.absence(now)).stream()
                        .sorted(Comparator.comparing(each -> each.failedFor().isZero()))
                        .toList(),
                List.of(),
                collect(all, Incident::retirement));
    }

    /** Merges the news from a peer. */
    public void hear(OutageNews news) {
        if (!verdicts.isReady()) {
            return;
        }
        long now = nanos.getAsLong();
        for (Absence absence : news.absences()) {
            if (verdicts.ownCensus(absence.application()).living() == 0) {
                incidents.open(absence.application(), now, incident -> incident.adopt(absence, now));
            }
        }
        news.retirements().forEach(verdicts::retire);
        news.cancels().forEach(key -> incidents.ifOpen(StoredName.of(key), incident -> incident.excuse(key.id(), now)));
    }
}
