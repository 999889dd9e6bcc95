package io.rollcall.server.registry.verdict;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.routing.Services;
import io.rollcall.server.registry.view.ApplicationView;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Keeps the {@link Incidents} up to date. It records and logs when outages begin and end, and checks whether clients
 * still ask for the absent applications.
 *
 * <p>Each update examines the applications that have changed. Once per {@link Verdicts#REVIEW_INTERVAL}, it also
 * examines all applications that have an incident.
 *
 * <p>Only one thread may call {@link #update}. Any thread may call the other methods.
 */
public final class VerdictUpdates {
    /** Peers get a cancel while it is this fresh, and at three reviews, because news may overtake a tombstone. */
    private static final Duration FRESH = Duration.ofSeconds(2);

    /**
     * While clients read the whole list, the node extends the time for which an application counts as crashed. It does
     * so once less than this time remains. That is early, so there are several more attempts if a peer misses the
     * message.
     */
    private static final Duration PROLONGED_BELOW = Incident.CRASH_KEPT.minusMinutes(10);

    private final Verdicts verdicts;
    private final Incidents incidents;
    private final WaitingCallers waitingCallers;
    private final InstantSource wall;
    private final LongSupplier nanos;
    private final OutageLog log = new OutageLog();

    private volatile boolean hasSeenAll;
    private volatile boolean isWaiting;
    private volatile long reviewedAt;

    VerdictUpdates(
            Verdicts verdicts,
            Incidents incidents,
            WaitingCallers waitingCallers,
            InstantSource wall,
            LongSupplier nanos) {
        this.verdicts = verdicts;
        this.incidents = incidents;
        this.waitingCallers = waitingCallers;
        this.wall = wall;
        this.nanos = nanos;
        reviewedAt = nanos.getAsLong();
    }

    /** Whether {@link #update} must run even if no instance has changed. */
    public boolean isDue() {
        return !hasSeenAll || isWaiting || incidents.hasChanged() || isReviewDue();
    }

    private boolean isReviewDue() {
        return !incidents.isEmpty() && nanos.getAsLong() - reviewedAt >= Verdicts.REVIEW_INTERVAL.toNanos();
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
        boolean isReview = isReviewDue();
        Set<StoredName> due = new TreeSet<>(Comparator.comparing(StoredName::text));
        due.addAll(hasSeenAll ? changed : verdicts.listed().toList());
        due.addAll(incidents.takeChanged());
        due.addAll(log.waiting());
        if (isReview) {
            reviewedAt = now;
            due.addAll(incidents.applications());
        }
        due.forEach(application -> examine(application, now));
        log.flush(incidents::has);

        List<Absence> searched = absences(due, now).stream()
                .filter(absence -> isReview || absence.length().isZero())
                .toList();
        Set<Absence> told = new LinkedHashSet<>(absences(findCallers(searched, now), now));
        for (Absence absence : searched) {
            incidents
                    .read(absence.application(), incident -> incident.announcement(now))
                    .ifPresent(told::add);
        }
        hasSeenAll = true;
        isWaiting = !log.waiting().isEmpty();
        long since = now - (isReview ? Verdicts.REVIEW_INTERVAL.multipliedBy(3) : FRESH).toNanos();
        List<InstanceKey> cancels = new ArrayList<>();
        for (StoredName each : due) {
            incidents
                    .read(each, incident -> Optional.of(incident.failures.cancelledByEureka(since)))
                    .ifPresent(ids -> ids.forEach(id -> cancels.add(new InstanceKey(each.text(), id))));
        }
        return new OutageNews(List.copyOf(told), cancels);
    }

    /**
     * Finds the absent applications that a client of this node may still call, extends their outages, and returns them.
     */
    private Set<StoredName> findCallers(List<Absence> absences, long now) {
        Set<StoredName> found = new LinkedHashSet<>(waitingCallers.among(absences));
        found.forEach(application -> incidents.ifOpen(application, incident -> incident.asked(now)));
        List<Absence> aging = absences.stream()
                .filter(each -> !each.crashedFor().isZero() && each.crashedFor().compareTo(PROLONGED_BELOW) < 0)
                .toList();
        for (StoredName application : waitingCallers.inWholeLists(aging)) {
            incidents.ifOpen(application, incident -> incident.prolongCrash(now));
            found.add(application);
        }
        return found;
    }

    private void examine(StoredName application, long now) {
        if (!verdicts.isOwn(application)) {
            return;
        }
        Facts facts = verdicts.facts(application);
        VerdictKind verdict = facts.verdict().orElse(null);
        if (verdict != VerdictKind.HEALTHY || incidents.has(application)) {
            List<String> aliases = facts.census().living() == 0 ? aliases(application) : List.of();
            incidents.update(application, now, incident -> {
                incident.addAliases(aliases);
                incident.counted(facts.census(), wall.instant(), now);
                incident.judged(verdict, wall.instant());
                incident.failures.forgetOld(now);
            });
        }
        log.note(application, facts, now);
    }

    private List<String> aliases(StoredName application) {
        ApplicationView own = verdicts.own(application);
        return own == null ? List.of() : Services.aliasesOf(application.shown(), String.join(",", own.otherVips()));
    }

    private List<Absence> absences(Collection<StoredName> applications, long now) {
        return applications.stream()
                .flatMap(each -> incidents.read(each, incident -> incident.absence(now)).stream())
                .toList();
    }

    /**
     * Returns all absent applications, for a peer that is starting. Those that have crashed or are still asked for come
     * first.
     */
    public OutageNews known() {
        return new OutageNews(
                absences(incidents.applications(), nanos.getAsLong()).stream()
                        .sorted(Comparator.comparing(each ->
                                each.crashedFor().isZero() && each.askedFor().isZero()))
                        .toList(),
                List.of());
    }

    /** Merges the news from a peer. */
    public void hear(OutageNews news) {
        if (!verdicts.isReady()) {
            return;
        }
        long now = nanos.getAsLong();
        for (Absence absence : news.absences()) {
            if (verdicts.census(verdicts.own(absence.application())).living() == 0) {
                incidents.open(absence.application(), now, incident -> incident.adopt(absence, now));
            }
        }
        news.cancels().forEach(key -> incidents.ifOpen(StoredName.of(key), incident -> incident.excuse(key.id(), now)));
    }

    /** Whether the node has loaded the registry, so that {@link #hear} can process the news of its peers. */
    public boolean isReady() {
        return verdicts.isReady();
    }
}
