package io.rollcall.server.liveness.crashes;

import io.rollcall.client.model.LeaseTerms;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.server.platform.network.PortConnector;
import org.jspecify.annotations.Nullable;

/**
 * What a node knows about the process of one instance, and the rules that follow from it. It has no clock and does no
 * I/O. Times are nanoseconds since the node's start. Guarded by its {@link TrackedInstance}.
 */
final class Evidence {
    static final long NEVER = Long.MAX_VALUE;
    static final long SECOND = 1_000_000_000L;

    /** The wait between two first connects doubles this often, to 256 s. */
    private static final int MOST_DOUBLINGS = 8;

    /** The history names this failed first connect, which comes after about a minute. */
    private static final int REPORTED_FAILURE = 7;

    /** A crashed instance gets this many further connects, after 2, 4 and 8 s. */
    private static final int RECHECKS = 3;

    private PortCoverage coverage = PortCoverage.PENDING;
    private @Nullable HoldReason hold;
    private long connectAt;
    private int failures;

    /** Whether the port has accepted after a close, so that this process's closes mean nothing by themselves. */
    private boolean closesWhileAlive;

    /** These counters tell whether the result of a connect is outdated. */
    private int processes;

    private int requests;

    private long heardAt;
    private long lastGap;

    /** The shorter one of the last two times between requests. */
    private long usualGap;

    // The doubts since the last request.
    private long closedAt = NEVER;
    private boolean isLate;
    private boolean isCloseChecked;
    private boolean isLatenessChecked;
    private int rechecksLeft;
    private boolean hasReopened;

    /** The state at the start of a connect. */
    record Attempt(int process, int request, boolean isFirst, boolean isClosed, boolean isLate) {}

    Evidence(long now) {
        heardAt = now;
        connectAt = now + SECOND;
    }

    /** Notes a renewal or registration, and returns whether it has ended a doubt. */
    boolean heard(long now) {
        boolean wasDoubted = isLate || closedAt != NEVER || hold != null;
        usualGap = Math.min(lastGap, now - heardAt);
        lastGap = now - heardAt;
        heardAt = now;
        requests++;
        closedAt = NEVER;
        isLate = false;
        isCloseChecked = false;
        isLatenessChecked = false;
        endRechecks();
        if (hold != null) {
            // The process lives although its port has failed. Further failures mean nothing until the port accepts.
            hold = null;
            awaitFirstConnect(now);
        }
        return wasDoubted;
    }

    /** Forgets everything, because the process, its port or its home is new. */
    void reset(long now) {
        heard(now);
        processes++;
        lastGap = 0;
        usualGap = 0;
        closesWhileAlive = false;
        awaitFirstConnect(now);
    }

    void awaitFirstConnect(long now) {
        coverage = PortCoverage.PENDING;
        failures = 0;
        connectAt = now + SECOND;
    }

    void notAllowed() {
        coverage = PortCoverage.NOT_ALLOWED;
    }

    void closed(long now) {
        closedAt = Math.min(closedAt, now);
    }

    /** A client that always renews more slowly than it has declared must not get a connect before each renewal. */
    long renewalDueAt(LeaseTerms terms) {
        long declared = terms.renewalSeconds() * SECOND;
        boolean isSlow = usualGap > declared + SECOND && usualGap < terms.durationSeconds() * SECOND;
        return heardAt + (isSlow ? usualGap : declared);
    }

    void forgetCloses() {
        closesWhileAlive = false;
    }

    void late() {
        isLate = true;
    }

    /** Whether a process that seems crashed may only have closed its port for a moment. */
    boolean mayHaveSurvived() {
        return rechecksLeft > 0 || hasReopened;
    }

    void endRechecks() {
        rechecksLeft = 0;
        hasReopened = false;
    }

    void addressReused() {
        hold = HoldReason.ADDRESS_REUSED;
    }

    /** When the next connect should start; {@link #NEVER} if none is needed. */
    long nextConnectAt() {
        if (coverage == PortCoverage.NOT_ALLOWED) {
            return NEVER;
        }
        if (isConcluded()) {
            return rechecksLeft > 0 ? connectAt : NEVER;
        }
        if (coverage != PortCoverage.COVERED || (isLate && !isLatenessChecked)) {
            return connectAt;
        }
        boolean doubtsClose = closedAt != NEVER && !isCloseChecked && (isLate || !closesWhileAlive);
        return doubtsClose ? Math.max(connectAt, closedAt + SECOND) : NEVER;
    }

    ConnectQueue.Priority priority() {
        return switch (coverage) {
            case COVERED -> isConcluded() ? ConnectQueue.Priority.FIRST : ConnectQueue.Priority.DOUBT;
            case PENDING -> ConnectQueue.Priority.FIRST;
            default -> ConnectQueue.Priority.RETRY;
        };
    }

    Attempt attempt() {
        return new Attempt(processes, requests, coverage != PortCoverage.COVERED, closedAt != NEVER, isLate);
    }

    /** Applies the result of a connect. Returns its occasion if the history should name it, else null. */
    @Nullable
    String connected(Attempt attempt, PortConnector.Result result, long now) {
        if (attempt.process != processes || (isConcluded() && rechecksLeft == 0)) {
            return null;
        }
        boolean accepts = result == PortConnector.Result.ACCEPTED;
        if (isConcluded()) {
            hasReopened = accepts;
            rechecksLeft = accepts ? 0 : rechecksLeft - 1;
            connectAt = now + ((2 * SECOND) << (RECHECKS - rechecksLeft));
            return accepts ? "has opened its port again" : null;
        }
        closesWhileAlive |= accepts && attempt.isClosed;
        if (attempt.isFirst) {
            coverage = accepts ? PortCoverage.COVERED : PortCoverage.UNREACHED;
            connectAt = accepts ? now : now + (SECOND << Math.min(failures++, MOST_DOUBLINGS));
            return !accepts && failures == REPORTED_FAILURE ? "has no fast crash detection yet" : null;
        }
        if (attempt.request != requests) {
            return null;
        }
        if (result == PortConnector.Result.LOCAL_FAILURE) {
            connectAt = now + 2 * SECOND;
            return null;
        }
        isCloseChecked |= attempt.isClosed;
        isLatenessChecked |= attempt.isLate;
        if (!accepts) {
            hold = attempt.isClosed && result == PortConnector.Result.REFUSED
                    ? HoldReason.CRASHED
                    : HoldReason.UNREACHABLE;
        }
        if (isConcluded()) {
            rechecksLeft = RECHECKS;
            connectAt = now + 2 * SECOND;
        }
        if (!attempt.isLate) {
            return "closed its connection";
        }
        return attempt.isClosed ? "closed its connection and missed a renewal" : "missed a renewal";
    }

    /** Whether the instance has crashed, or has lost its address. */
    boolean isConcluded() {
        return hold != null && hold.isConclusive();
    }

    boolean isLate() {
        return isLate;
    }

    long heardAt() {
        return heardAt;
    }

    PortCoverage coverage() {
        return coverage;
    }

    @Nullable
    HoldReason hold() {
        return hasReopened ? HoldReason.REOPENED : hold;
    }
}
