package io.rollcall.server.outages;

import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.lease.Lease;
import io.rollcall.server.outages.Facts.Loss;
import io.rollcall.server.outages.OutagePolicy.Expectation;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.pods.JoinedPods;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a node remembers of an application that has lost an instance. Times are in nanoseconds. Guarded by
 * {@link Incidents}.
 */
final class Incident {
    /** How long an application stays unavailable after its failed instances have gone. */
    private static final Duration FAILURE_KEPT = Duration.ofHours(1);

    /** No cancel or drain ends an outage of this length. A normal shutdown reports DOWN for some seconds. */
    private static final Duration LONG_OUTAGE = Duration.ofMinutes(1);

    /** How long a node keeps announcing an absence to its peers, which can miss messages. */
    private static final Duration ANNOUNCED = Duration.ofMinutes(10);

    private static final Duration ABSENCE_KEPT = Duration.ofDays(1);

    /**
     * The heap of this object with its empty collections and its entries in {@link Incidents}, without the characters.
     */
    private static final int BYTES = 650;

    final StoredName application;
    final InstanceFailures failures = new InstanceFailures();

    /** When the application lost its last living instance; null while it has one. */
    private @Nullable Instant absentSince;

    private long absentAt;
    private long keptUntil;
    private long announcedUntil;
    private long failedUntil;
    private @Nullable Long unavailableAt;
    private @Nullable Long startingAt;

    /** The instance whose expiry has set {@link #failedUntil}; empty if the failure has another cause. */
    private String crashedId = "";

    /** Whether that instance is a pod whose copy this node has dropped. */
    private boolean isDropped;

    /** Whether an instance was UP or has failed. Otherwise the application is new, and has not stopped. */
    private boolean hasRun;

    private boolean isListed;
    private boolean wasOptional;

    /** Wall times. The later one decides whether the application is retired. */
    private long activeAtMillis;

    private long retiredAtMillis = -1;

    /** The verdict of the last {@link #update}. */
    private @Nullable VerdictKind verdict;

    private @Nullable Instant verdictSince;

    Incident(StoredName application, long now) {
        this.application = application;
        announcedUntil = now;
        failedUntil = now;
    }

    void saw(Lease lease) {
        hasRun |= lease.serviceUpAtMillis() > 0;
        activeAtMillis = Math.max(activeAtMillis, lease.registeredAtMillis());
    }

    void ended(EncodedInstance statement) {
        wasOptional = OutagePolicy.isOptional(statement);
    }

    void crashed(String id, long now) {
        crashedId = id;
        isDropped = false;
        hasRun = true;
        failedUntil = now + FAILURE_KEPT.toNanos();
        keptUntil = now + ABSENCE_KEPT.toNanos();
    }

    void droppedPod(String id, long now) {
        crashed(id, now);
        isDropped = true;
    }

    /** Notes that an instance was cancelled or drained after the last failure. */
    void stoppedCleanly(long now) {
        if (!isLongOutage(now)) {
            failedUntil = now;
        }
    }

    /** Keeps the outage from becoming a long one. */
    void restartOutage() {
        unavailableAt = null;
    }

    void endFailure(long now) {
        failedUntil = now;
        unavailableAt = null;
    }

    /** Withdraws the recorded expiry of an instance that turned out to have stopped cleanly. */
    void excuse(String id, long now) {
        failures.excuse(id);
        if (crashedId.equals(id)) {
            stoppedCleanly(now);
        }
    }

    private boolean isLongOutage(long now) {
        return unavailableAt != null && now - unavailableAt >= LONG_OUTAGE.toNanos();
    }

    /** Whether only time must pass for a long outage, so that the next update must not wait for a review. */
    boolean isYoungOutage(long now) {
        return unavailableAt != null && !isLongOutage(now);
    }

    void retire(long atMillis, long now) {
        retiredAtMillis = Math.max(retiredAtMillis, atMillis);
        if (isRetired()) {
            endFailure(now);
        }
    }

    boolean isRetired() {
        return retiredAtMillis >= activeAtMillis;
    }

    Optional<Retirement> retirement() {
        return isRetired() ? Optional.of(new Retirement(application, retiredAtMillis)) : Optional.empty();
    }

    /**
     * Starts announcing the absence after a remembered instance has left. Remembered instances are not replicated, so a
     * peer may not know the application.
     */
    void announce(long now) {
        announcedUntil = now + ANNOUNCED.toNanos();
    }

    Optional<Absence> announcement(long now) {
        return announcedUntil - now > 0 ? absence(now) : Optional.empty();
    }

    void update(Facts facts, Instant wall, long now) {
        judged(facts.verdict().orElse(null), wall);
        failures.forgetOld(now);
        isListed = facts.listed() > 0;
        hasRun |= facts.remaining().wasUp();
        unavailableAt = start(verdict == VerdictKind.UNAVAILABLE, unavailableAt, now);
        startingAt = start(facts.remaining().isStarting(), startingAt, now);
        if (facts.census().living() > 0) {
            lives(now);
            return;
        }
        if (facts.isFailing() && isLongOutage(now)) {
            crashed("", now);
        }
        if (absentSince == null
                || facts.expectation() == Expectation.REQUIRED
                || (isListed && facts.fallback() != null)) {
            keptUntil = now + ABSENCE_KEPT.toNanos();
        }
        if (absentSince == null) {
            absentSince = wall;
            absentAt = now;
        }
    }

    private void lives(long now) {
        absentSince = null;
        activeAtMillis = Math.max(activeAtMillis, retiredAtMillis + 1);
        // A recent crash stays, because the caller may have counted the instances just before it.
        if (crashedId.isEmpty()
                || failedUntil - now
                        < FAILURE_KEPT.minus(Verdicts.REVIEW_INTERVAL).toNanos()) {
            failedUntil = now;
        }
    }

    private static @Nullable Long start(boolean holds, @Nullable Long earlier, long now) {
        return holds ? Objects.requireNonNullElse(earlier, now) : null;
    }

    void judged(@Nullable VerdictKind next, Instant wall) {
        if (next != verdict) {
            verdict = next;
            verdictSince = wall;
        }
    }

    /**
     * Merges a peer's report of the absence. If this node saw the absence begin and does not count it as a failure, the
     * report cannot turn it into one.
     */
    void adopt(Absence told, long now) {
        long toldAt = now - told.length().toNanos();
        boolean hasMissedStart = absentSince == null || absentAt - toldAt > Verdicts.REVIEW_INTERVAL.toNanos();
        hasRun = true;
        if (hasMissedStart) {
            absentSince = told.since();
            absentAt = toldAt;
            keptUntil = now;
            if (!told.failedFor().isZero()) {
                unavailableAt = toldAt;
            }
        }
        if (hasMissedStart || failedUntil - now > 0) {
            failedUntil = later(failedUntil, told.failedFor(), now);
        }
        keptUntil = later(keptUntil, told.keptFor(), now);
    }

    private static long later(long end, Duration other, long now) {
        return now + Math.max(end - now, other.toNanos());
    }

    /** Empty also if a peer must not take the absence for a stop. */
    Optional<Absence> absence(long now) {
        return Optional.ofNullable(absentSince)
                .filter(since -> !isRetired() && (isOutage() || (hasRun && !wasOptional)))
                .map(since -> new Absence(
                        application,
                        since,
                        Duration.ofNanos(now - absentAt),
                        left(failedUntil, now),
                        left(keptUntil, now)));
    }

    private static Duration left(long end, long now) {
        return Duration.ofNanos(Math.max(0, end - now));
    }

    Facts.Past past(long now) {
        boolean isStartOverdue = startingAt != null && now - startingAt >= JoinedPods.LONGEST_START.toNanos();
        return new Facts.Past(
                failures.expired(), failures.flapping(), loss(now), isStartOverdue, wasOptional, isRetired());
    }

    private Loss loss(long now) {
        if (failedUntil - now > 0) {
            if (isDropped) {
                return Loss.DROP;
            }
            return crashedId.isEmpty() ? Loss.OUTAGE : Loss.CRASH;
        }
        return hasRun && (absentSince == null || keptUntil - now > 0) ? Loss.STOP : Loss.NONE;
    }

    /**
     * Returns when the absence began, or else when the given verdict began; null if no update has recorded that verdict
     * yet.
     */
    @Nullable
    Instant since(VerdictKind current) {
        if (absentSince != null) {
            return absentSince;
        }
        return current == verdict ? verdictSince : null;
    }

    boolean isOutage() {
        return verdict == VerdictKind.UNAVAILABLE || verdict == VerdictKind.FAILED_OVER;
    }

    boolean isOver(long now) {
        return absentSince != null
                ? !isListed && now - keptUntil >= 0
                : verdict == VerdictKind.HEALTHY && failures.bytes() == 0 && now - failedUntil >= 0;
    }

    long bytes() {
        return BYTES + 2L * (application.text().length() + crashedId.length()) + failures.bytes();
    }
}
