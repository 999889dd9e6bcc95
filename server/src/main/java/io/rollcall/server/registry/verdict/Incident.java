package io.rollcall.server.registry.verdict;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.holds.Census;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What a node remembers of an application that has lost an instance. Times are in nanoseconds. Guarded by
 * {@link Incidents}.
 */
final class Incident {
    /**
     * How long a crashed application counts as unavailable if no caller looks it up. The time is limited, because the
     * application may have been retired.
     */
    static final Duration CRASH_KEPT = Duration.ofHours(1);

    /**
     * How long a look-up keeps an outage open. It spans several reviews, so that one lost message between nodes does
     * not end the outage.
     */
    static final Duration CALLER_KEPT = Verdicts.REVIEW_INTERVAL.multipliedBy(3);

    /** How long a node keeps announcing an absence to its peers, which can miss messages. */
    private static final Duration ANNOUNCED = Duration.ofMinutes(10);

    /** An application without instances counts as removed on purpose after this time. */
    private static final Duration ABSENCE_KEPT = Duration.ofDays(1);

    private static final int MOST_ALIASES = 16;

    /**
     * The heap of this object with its empty collections and its entries in {@link Incidents}, without the characters.
     */
    private static final int BYTES = 650;

    private static final int ALIAS_BYTES = 90;

    final StoredName application;
    final InstanceFailures failures = new InstanceFailures();
    private final Set<String> aliases = new TreeSet<>();
    private long ownBytes;

    /** When the application lost its last living instance; null while it has one. */
    private @Nullable Instant absentSince;

    private long absentAt;
    private long keptUntil;
    private long askedUntil;
    private long announcedUntil;
    private long crashedUntil;
    private String crashedId = "";

    /** The verdict that was last passed to {@link #judged}. */
    private @Nullable VerdictKind verdict;

    private @Nullable Instant verdictSince;

    Incident(StoredName application, long now) {
        this.application = application;
        ownBytes = BYTES + 2L * application.text().length();
        askedUntil = now;
        announcedUntil = now;
        crashedUntil = now;
    }

    void addAliases(List<String> more) {
        for (String alias : more) {
            if (aliases.size() < MOST_ALIASES && alias.length() <= InstanceKey.MAX_LENGTH && aliases.add(alias)) {
                ownBytes += ALIAS_BYTES + 2L * alias.length();
            }
        }
    }

    void crashed(String id, long now) {
        crashedId = id;
        crashedUntil = now + CRASH_KEPT.toNanos();
    }

    /** Stops counting the application as crashed, because an instance has outlived the crash. */
    void survived(long now) {
        crashedUntil = now;
    }

    /** Withdraws the recorded expiry of an instance that turned out to have stopped cleanly. */
    void excuse(String id, long now) {
        failures.excuse(id);
        if (crashedId.equals(id)) {
            crashedUntil = now;
        }
    }

    /**
     * Extends the time for which the application counts as crashed, because clients that read the whole list may still
     * call the application. The total time is limited, because such clients never stop reading.
     */
    void prolongCrash(long now) {
        crashedUntil = later(
                crashedUntil,
                Duration.ofNanos(Math.min(CRASH_KEPT.toNanos(), absentAt + ABSENCE_KEPT.toNanos() - now)),
                now);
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

    void asked(long now) {
        if (absentSince != null) {
            askedUntil = now + CALLER_KEPT.toNanos();
            keptUntil = now + ABSENCE_KEPT.toNanos();
        }
    }

    void counted(Census census, Instant wall, long now) {
        if (census.living() > 0) {
            absentSince = null;
            askedUntil = now;
        } else if (absentSince == null) {
            absentSince = wall;
            absentAt = now;
            keptUntil = now + ABSENCE_KEPT.toNanos();
        } else if (census.total() > 0) {
            keptUntil = now + ABSENCE_KEPT.toNanos();
        }
    }

    void judged(@Nullable VerdictKind next, Instant wall) {
        if (next != verdict) {
            verdict = next;
            verdictSince = wall;
        }
    }

    /**
     * Merges a peer's report of the absence. If this node saw the absence begin and does not count it as a crash, the
     * report cannot turn it into one.
     */
    void adopt(Absence told, long now) {
        addAliases(told.aliases());
        long toldAt = now - told.length().toNanos();
        boolean hasMissedStart = absentSince == null || absentAt - toldAt > Verdicts.REVIEW_INTERVAL.toNanos();
        if (hasMissedStart) {
            absentSince = told.since();
            absentAt = toldAt;
            keptUntil = now;
        }
        if (hasMissedStart || crashedUntil - now > 0) {
            crashedUntil = later(crashedUntil, told.crashedFor(), now);
        }
        askedUntil = later(askedUntil, told.askedFor(), now);
        keptUntil = later(keptUntil, told.keptFor(), now);
    }

    private static long later(long end, Duration other, long now) {
        return now + Math.max(end - now, other.toNanos());
    }

    Optional<Absence> absence(long now) {
        return Optional.ofNullable(absentSince)
                .map(since -> new Absence(
                        application,
                        List.copyOf(aliases),
                        since,
                        Duration.ofNanos(now - absentAt),
                        left(crashedUntil, now),
                        left(askedUntil, now),
                        left(keptUntil, now)));
    }

    private static Duration left(long end, long now) {
        return Duration.ofNanos(Math.max(0, end - now));
    }

    Facts.Past past(long now) {
        return new Facts.Past(failures.expired(), failures.flapping(), crashedUntil - now > 0, askedUntil - now > 0);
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
                ? now - keptUntil >= 0
                : verdict == VerdictKind.HEALTHY && failures.bytes() == 0 && now - crashedUntil >= 0;
    }

    long bytes() {
        return ownBytes + 2L * crashedId.length() + failures.bytes();
    }
}
