package io.rollcall.server.liveness.crashes;

import io.rollcall.client.model.LeaseTerms;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.server.platform.network.ClientConnection;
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

    /** Up to this many failures, a held instance gets two connects at once, so that lost packets rarely cause a skip. */
    private static final int DOUBLED_UNTIL = 6;

    private PortCoverage coverage = PortCoverage.PENDING;
    private @Nullable HoldReason hold;

    /** No connect starts before this time. */
    private long connectAt;

    /** When the last accepted connect began. */
    private long acceptedAt;

    private int failedFirstConnects;

    /** Whether the kernel or the node watches a kept connection, so that the instance needs no regular probe. */
    private boolean isWatched;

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
    private boolean isCloseChecked;
    private boolean hasOutlivedClose;
    private boolean hasBroken;

    /** Whether a renewal is missing, and whether other instances have renewed since. */
    private boolean isOverdue;

    private boolean isLate;
    private boolean hasExpired;

    /** The failures in a row, and the start of the first one. A broken connection counts as one. */
    private int failures;

    private long failingSince;
    private boolean hasFailedConnect;
    private boolean wasUnreachable;
    private int rechecksLeft;
    private boolean hasReopened;

    /** The state at the start of a connect. */
    record Attempt(
            int process,
            int request,
            boolean isFirst,
            boolean isClosed,
            boolean isLate,
            boolean needsWitness,
            boolean isDoubled,
            long startedAt) {}

    Evidence(long now) {
        heardAt = now;
        connectAt = now + SECOND;
    }

    /** For a port that has accepted the connect of another node. */
    static Evidence ofCoveredPort(long now) {
        Evidence evidence = new Evidence(now);
        evidence.coverage = PortCoverage.COVERED;
        evidence.connectAt = now;
        evidence.acceptedAt = Long.MIN_VALUE;
        return evidence;
    }

    /** Notes a renewal or registration, and returns whether it has ended a doubt. */
    boolean heard(long now) {
        boolean wasDoubted = isOverdue
                || wasUnreachable
                || hasExpired
                || closedAt != NEVER
                || hasBroken
                || failures > 0
                || hold != null;
        boolean isPortLost = hold != null || (failures > 0 && hasFailedConnect);
        usualGap = Math.min(lastGap, now - heardAt);
        lastGap = now - heardAt;
        heardAt = now;
        requests++;
        closedAt = NEVER;
        isLate = false;
        isCloseChecked = false;
        hasOutlivedClose = false;
        hasBroken = false;
        isOverdue = false;
        hasExpired = false;
        failures = 0;
        hasFailedConnect = false;
        wasUnreachable = false;
        endRechecks();
        if (isPortLost) {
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
        failedFirstConnects = 0;
        connectAt = now + SECOND;
    }

    void notAllowed() {
        coverage = PortCoverage.NOT_ALLOWED;
    }

    /** Notes the state of the last request's connection; null if that connection did not come from the instance's host. */
    void follow(@Nullable ClientConnection connection, long now) {
        isWatched = connection != null && coverage == PortCoverage.COVERED && connection.keepAlive();
        ClientConnection.State state = connection == null ? null : connection.state();
        if (state == ClientConnection.State.CLOSED_BY_CLIENT) {
            closedAt = Math.min(closedAt, now);
        } else if (state == ClientConnection.State.BROKEN && !hasBroken) {
            hasBroken = true;
            fail(now);
        }
    }

    private void fail(long startedAt) {
        failingSince = failures++ == 0 ? startedAt : failingSince;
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

    /** @param haveOthersRenewed whether another instance has renewed at this node after the renewal was due */
    void overdue(boolean haveOthersRenewed, boolean isExpired) {
        isOverdue = true;
        isLate |= haveOthersRenewed;
        hasExpired = isExpired;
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
    long nextConnectAt(long interval) {
        if (coverage == PortCoverage.NOT_ALLOWED) {
            return NEVER;
        }
        if (isConcluded()) {
            return rechecksLeft > 0 ? connectAt : NEVER;
        }
        if (coverage != PortCoverage.COVERED) {
            return connectAt;
        }
        if (hasUncheckedClose()) {
            return Math.max(connectAt, closedAt + SECOND);
        }
        // An accepting port cannot end the hold of an expired lease.
        if (hasExpired || (isWatched && !isOverdue && failures == 0)) {
            return NEVER;
        }
        return failures > 0 ? connectAt : Math.max(connectAt, acceptedAt + interval);
    }

    private boolean hasUncheckedClose() {
        return isCloseTelling() && !isCloseChecked;
    }

    /** Whether the client has closed its connection, and that may mean the end of its process. */
    private boolean isCloseTelling() {
        return closedAt != NEVER && !closesWhileAlive && !hasOutlivedClose;
    }

    ConnectQueue.Priority priority() {
        if (coverage != PortCoverage.COVERED) {
            return coverage == PortCoverage.PENDING ? ConnectQueue.Priority.FIRST : ConnectQueue.Priority.RETRY;
        }
        if (hold != null || failures > 2) {
            return ConnectQueue.Priority.FIRST;
        }
        return failures > 0 || hasUncheckedClose() || isWatched
                ? ConnectQueue.Priority.DOUBT
                : ConnectQueue.Priority.REGULAR;
    }

    Attempt attempt(long now) {
        boolean isFirst = coverage != PortCoverage.COVERED;
        return new Attempt(
                processes,
                requests,
                isFirst,
                closedAt != NEVER,
                isLate,
                !isFirst && failures > 0 && hold == null,
                hold == HoldReason.UNREACHABLE && failures < DOUBLED_UNTIL,
                now);
    }

    /** Applies the result of a connect. Returns its occasion if the history should name it, else null. */
    @Nullable
    String connected(Attempt attempt, PortConnector.Result result, Witnesses witnesses, long now) {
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
        if (accepts) {
            boolean wasHeld = hold != null;
            coverage = PortCoverage.COVERED;
            closesWhileAlive |= attempt.isClosed && !hasOutlivedClose;
            hasOutlivedClose |= attempt.isClosed && attempt.request == requests;
            acceptedAt = attempt.startedAt;
            connectAt = now;
            failures = 0;
            hold = null;
            return wasHeld ? "can be reached again" : null;
        }
        if (attempt.isFirst) {
            coverage = PortCoverage.UNREACHED;
            connectAt = now + (SECOND << Math.min(failedFirstConnects++, MOST_DOUBLINGS));
            return failedFirstConnects == REPORTED_FAILURE ? "has no fast crash detection yet" : null;
        }
        if (result == PortConnector.Result.LOCAL_FAILURE) {
            connectAt = now + 2 * SECOND;
            return null;
        }
        connectAt = attempt.startedAt + SECOND;
        return attempt.request == requests ? failed(attempt, result, witnesses, now) : null;
    }

    private @Nullable String failed(Attempt attempt, PortConnector.Result result, Witnesses witnesses, long now) {
        fail(attempt.startedAt);
        hasFailedConnect = true;
        isCloseChecked |= attempt.isClosed;
        // A FIN has come from that host, or renewals from others, so the network works.
        boolean isCloseOrLate = attempt.isLate || (attempt.isClosed && isCloseTelling());
        if (isCloseOrLate && attempt.isClosed && result == PortConnector.Result.REFUSED) {
            hold = HoldReason.CRASHED;
            rechecksLeft = RECHECKS;
            connectAt = now + 2 * SECOND;
            return occasion(attempt);
        }
        // A fault of all clients may need a second to reach each of them. Keepalive's time-out has already taken
        // longer.
        boolean hasTimedOut = hasBroken && result == PortConnector.Result.UNANSWERED;
        if (hold == null
                && failures >= 2
                && (isCloseOrLate || witnesses.confirm(failingSince + (hasTimedOut ? 0 : SECOND), attempt.startedAt))) {
            hold = HoldReason.UNREACHABLE;
            wasUnreachable = true;
            return occasion(attempt);
        }
        return null;
    }

    private String occasion(Attempt attempt) {
        if (attempt.isClosed && (attempt.isLate || isCloseTelling())) {
            return attempt.isLate ? "closed its connection and missed a heartbeat" : "closed its connection";
        }
        return attempt.isLate ? "missed a heartbeat" : hasBroken ? "lost its connection" : "failed two probes";
    }

    /** Whether its port should accept, so that it can be a witness. */
    boolean seemsWell() {
        return coverage == PortCoverage.COVERED && failures == 0 && hold == null;
    }

    /** Whether the process seems to have ended since its last request, so that another one may have got its address. */
    boolean mayHaveEnded() {
        return isLate || hasExpired || wasUnreachable;
    }

    /** Whether the instance has crashed, or has lost its address. */
    boolean isConcluded() {
        return hold != null && hold.isConclusive();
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
