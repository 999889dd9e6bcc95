package io.rollcall.server.conformance.readers.sequences;

import io.rollcall.server.conformance.readers.clients.Claim;
import io.rollcall.server.conformance.readers.clients.InstanceWriter;
import io.rollcall.server.conformance.readers.crashes.HomeModel;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Whether the nodes list one address, and when an operator's settings for it end, by docs/internals/status.md. It
 * never asks a node. All times are seconds.
 */
final class InstanceModel implements InstanceWriter.Listener {
    private static final int MINUTE = 60;
    private static final int HALF_HOUR = 1_800;

    /** The default of {@code self-preservation.silent-home}. */
    private static final int SILENT_HOME = 600;

    /** Three intervals of a health check, and the time to hand it to another node. */
    private static final int CHECK_DELAY = 6;

    final StatusModel status = new StatusModel();
    final HomeModel home;

    int registrations;

    private final LongSupplier clock;
    private InstanceWriter.Kind kind = InstanceWriter.Kind.EUREKA;
    private int lease;
    private Presence presence = Presence.ABSENT;

    /** When the lease ends, or when the instance has gone in another way. */
    private Moment gone = Moment.LONG_AGO;

    /** When self-preservation drops a held instance, or when the stay of a remembered one ends. */
    private Moment dropped = Moment.NEVER;

    /** When the hold for a stopped home ends. */
    private Moment holdEnds = Moment.LONG_AGO;

    /** Since when a remembered instance has a hold from before the restart. */
    private Moment savedHold = Moment.NEVER;

    /** Whether that hold may be an ordinary one, which only a failed connect would turn into a skip without a wait. */
    private boolean mayKeepEarlierHold;

    private Moment nacosUpdateEnds = Moment.LONG_AGO;
    private Moment verdict = Moment.LONG_AGO;
    private boolean hasRenewedFirst;

    /** Whether a hold has made the reported status undefined, until {@link #cleared}. */
    private boolean isOpen;

    /** Until when a node that has renewed the lease for an operator may refute the end of a connection. */
    private long refutedUntil;

    /** Only the home records the end of a stay, so a stopped node's last list may bring the instance back at a restart of all. */
    private boolean isRememberedByStoppedNode;

    private boolean mayLackHome;
    private boolean isSplit;
    private boolean areAllStopped;

    enum Presence {
        ABSENT,
        REGISTERED,
        /** Held as soon as its lease ends. */
        PROTECTED,
        REMEMBERED
    }

    InstanceModel(LongSupplier clock) {
        this.clock = clock;
        home = new HomeModel(clock);
    }

    private long now() {
        return clock.getAsLong();
    }

    /**
     * Returns the answers that callers may get now. Near a deadline, both the answer before it and the one after it are
     * allowed. Empty if the docs do not define the answer.
     */
    Set<Answer> answers() {
        if (isOpen && isListed()) {
            return Set.of();
        }
        Set<Answer> answers = new LinkedHashSet<>();
        if (isListed()) {
            answers.add(new Answer(status.shown(), status.isDrained()));
            if (verdict.isNear(now())) {
                answers.add(new Answer(status.shown(!status.failsCheck()), status.isDrained()));
            }
        }
        if (!isListed() || !unlisted().isAhead(now())) {
            answers.add(Answer.ABSENT);
        }
        return Collections.unmodifiableSet(answers);
    }

    /** Whether the model would have a definite answer again after {@link #cleared}. */
    boolean needsClearing() {
        return isOpen;
    }

    /** Records that no node has a status setting any more. The next registration sets the reported status. */
    void cleared() {
        status.endSettings(false);
        status.endSettings(true);
        isOpen = false;
    }

    boolean isListed() {
        return presence != Presence.ABSENT;
    }

    boolean mayBeHeld() {
        return isListed() && !held().isAhead(now());
    }

    /** Whether the instance is held wherever it is still listed. */
    boolean mustBeHeld() {
        return isListed() && (presence == Presence.PROTECTED || mayOutlastHome()) && held().hasPassed(now());
    }

    private Moment held() {
        return isRemembered() ? savedHold.earlier(heldAfterStay()) : gone;
    }

    /** From when on a remembered instance is skipped without a wait. No node connects in these sequences. */
    Moment notReturned() {
        return mayKeepEarlierHold ? Moment.NEVER.or(heldAfterStay().first()) : heldAfterStay();
    }

    private Moment heldAfterStay() {
        return isRemembered() && mayOutlastHome() ? dropped : Moment.NEVER;
    }

    /** Whether the stop of a home may keep the instance listed after its lease or stay. */
    private boolean mayOutlastHome() {
        return !kind.isNacos() && !status.isPersistent && home.mayHold(lease);
    }

    /** Whether the instance is persistent, or its lease certainly runs at a running node. */
    boolean isConfirmed() {
        return !areAllStopped && (status.isPersistent || (!isRemembered() && !mayBeHeld() && !mayLackHome));
    }

    int lease() {
        return lease;
    }

    /** Without a connection, the instance of a gRPC client may have the lease of a client that sends beats. */
    int shortestLease() {
        return kind == InstanceWriter.Kind.NACOS_GRPC ? lease / 2 : lease;
    }

    boolean isRemembered() {
        return presence == Presence.REMEMBERED;
    }

    InstanceWriter.Kind kind() {
        return kind;
    }

    private Moment unlisted() {
        Moment usual = presence == Presence.REGISTERED ? gone : dropped;
        if (!mayOutlastHome()) {
            return usual;
        }
        if (presence == Presence.PROTECTED) {
            return usual.or(holdEnds.first());
        }
        return home.mustHold(lease)
                ? usual.later(holdEnds)
                : usual.later(holdEnds).or(usual.first());
    }

    /** Whether the docs leave open what callers see now. */
    boolean isVague() {
        return isOpen || (isListed() && (!unlisted().isAhead(now()) || verdict.isNear(now())));
    }

    private boolean isMinuteEnding(InstanceWriter.Kind client) {
        return (client.isNacos() ? status.hasSettings() : status.hasSettings(true))
                && minuteEnds().isNear(now());
    }

    /** From when on a registration finds nothing of a Nacos update. */
    private Moment minuteEnds() {
        return isRemembered() && kind != InstanceWriter.Kind.NACOS_GRPC && !hasRenewedFirst
                ? gone.plus(MINUTE)
                : nacosUpdateEnds;
    }

    /** Whether the docs leave open what a registration by this client would keep. */
    boolean isAtBorder(InstanceWriter.Kind client) {
        return isVague()
                || isMinuteEnding(client)
                || (isListed() && !kind.isNacos() && gone.isNear(now()))
                || gone.plus(HALF_HOUR).isNear(now());
    }

    /** Runs once a second. */
    void tick() {
        if (isListed() && !isSplit && unlisted().hasPassed(now())) {
            presence = Presence.ABSENT;
            home.clear();
        }
        if (!isListed() && !areAllStopped && nacosUpdateEnds.hasPassed(now())) {
            status.endSettings(true);
        }
        if (!isListed() && gone.plus(HALF_HOUR).hasPassed(now())) {
            status.endSettings(false);
        }
    }

    private void goesAt(Moment moment) {
        gone = status.isPersistent ? Moment.NEVER : moment;
        nacosUpdateEnds = gone.plus(MINUTE);
    }

    void processStarts(InstanceWriter.Kind client, int leaseSeconds, boolean isPersistent) {
        kind = client;
        lease = leaseSeconds;
        status.isPersistent = isPersistent;
    }

    @Override
    public void registered(Claim claim) {
        registrations++;
        boolean isNewProcess =
                kind.isNacos() ? minuteEnds().hasPassed(now()) : gone.hasPassed(now()) && !hasRenewedFirst;
        boolean isNewEntry = status.isPersistent && !isListed();
        if (isNewProcess || isNewEntry) {
            status.endSettings(false);
        }
        if (minuteEnds().hasPassed(now()) || isNewEntry) {
            status.endSettings(true);
        }
        boolean setsReport = status.isPersistent || kind.isNacos() || kind == InstanceWriter.Kind.NATIVE;
        awaitVerdict();
        boolean resists = isListed() && !isRemembered() && !setsReport && status.resists(claim);
        isOpen |= resists && presence == Presence.PROTECTED && mayBeHeld();
        status.register(claim, resists && !isNewProcess);
        leaseBegins();
    }

    private void leaseBegins() {
        presence = Presence.REGISTERED;
        isRememberedByStoppedNode = false;
        goesAt(Moment.at(now() + lease));
        hasRenewedFirst = false;
        mayLackHome = false;
        awaitVerdict();
    }

    @Override
    public void renewed(boolean isAccepted) {
        hasRenewedFirst = !isAccepted;
        if (isAccepted) {
            mayLackHome = false;
            if (isRemembered()) {
                leaseBegins();
            }
            goesAt(Moment.at(now() + lease));
            if (kind == InstanceWriter.Kind.NACOS_HTTP) {
                status.nacosBeat();
            }
        }
    }

    void cancelled() {
        isRememberedByStoppedNode = false;
        status.endSettings(false);
        if (status.isPersistent) {
            status.endSettings(true);
        }
        status.isPersistent = false;
        goesAt(gone.isAhead(now()) ? Moment.at(now()) : new Moment(gone.first(), now()));
        presence = Presence.ABSENT;
        home.clear();
    }

    void connectionClosed(int staysSeconds) {
        if (presence == Presence.REGISTERED) {
            goesAt(new Moment(now(), Math.max(now() + staysSeconds, refutedUntil)));
        }
    }

    void modeChanged() {
        awaitVerdict();
        status.changeMode();
        refutedUntil = now() + lease;
        leaseBegins();
        goesAt(gone.or(now() + shortestLease()));
    }

    /**
     * Records an operator's change. The change renews an unexpired lease if it reaches the node that keeps the lease.
     * It never postpones the end of a held or remembered instance.
     */
    void operatorChanged() {
        if (isRemembered()) {
            long end = Math.min(now() + lease, dropped.last());
            gone = gone.or(end);
            remember(dropped.or(end));
        } else if (!gone.hasPassed(now())) {
            refutedUntil = now() + lease;
            goesAt(gone.or(now() + lease));
        }
    }

    /**
     * Records the start of a partition. If the lease ends meanwhile, the side that cannot reach the node with the lease
     * keeps listing the instance.
     */
    void splitBegins() {
        isSplit = true;
        awaitVerdict();
    }

    void splitEnds() {
        isSplit = false;
        homeMayChange();
    }

    void togglePort() {
        awaitVerdict();
        status.isPortClosed = !status.isPortClosed;
        awaitVerdict();
    }

    void awaitVerdict() {
        if (status.failsCheck()) {
            verdict = new Moment(now(), now() + CHECK_DELAY);
        }
    }

    /** Self-preservation will hold the instance, at least until a new one can have replaced it. */
    void protect(Moment replaced) {
        if (presence == Presence.REGISTERED && !status.isPersistent) {
            presence = Presence.PROTECTED;
            dropped = replaced;
        } else if (presence == Presence.PROTECTED) {
            dropped = dropped.or(replaced.first());
        }
    }

    void protectionEnds() {
        if (mayOutlastHome() && mustBeHeld()) {
            home.clear();
            if (isRemembered()) {
                remember(dropped.or(now()));
            } else {
                goesAt(gone.or(now()));
            }
        } else if (mayOutlastHome()) {
            // The nodes release a whole home if any of its instances is held.
            home.doubtHold();
        }

        if (presence == Presence.PROTECTED) {
            presence = Presence.REGISTERED;
            if (!gone.isAhead(now())) {
                // The home counts from the end of the lease, and the other nodes from the eviction.
                goesAt(gone.or(now()));
            }
        }
    }

    /** Must precede the stop of any node. */
    void nodeStops() {
        if (!unlisted().isAhead(now())) {
            home.doubtHold();
        }
        holdEnds = mayOutlastHome() ? holdEnds.or(now() + SILENT_HOME) : Moment.at(now() + SILENT_HOME);
    }

    void oneNodeStops() {
        isRememberedByStoppedNode = isRemembered();
    }

    void oneNodeStarts() {
        isRememberedByStoppedNode = false;
    }

    /** The other nodes do not know the last renewal, so they count a whole lease. */
    void homeMayChange() {
        mayLackHome = true;
        awaitVerdict();
        if (presence == Presence.REGISTERED && !(mustBeHeld() && home.mustHold(lease))) {
            goesAt(gone.or(now() + lease));
        }
    }

    /**
     * After a kill, a node overestimates its downtime by up to a minute.
     *
     * @param keepsHolds false if a node with outdated files may start alone
     */
    void allNodesStop(long firstStop, boolean isKill, boolean keepsHolds) {
        areAllStopped = true;
        if (isRememberedByStoppedNode && !isListed()) {
            presence = Presence.REMEMBERED;
        }
        isRememberedByStoppedNode = false;
        if (isListed() && !status.isPersistent) {
            Moment stayEnds = unlisted().isAhead(now()) && !mayBeHeld() ? Moment.NEVER : Moment.NEVER.or(now());
            mayKeepEarlierHold = mayBeHeld() && !notReturned().hasPassed(now());
            if (keepsHolds && heldAfterStay().hasPassed(now())) {
                stayEnds = dropped;
            }
            if (keepsHolds && mustBeHeld()) {
                savedHold = held();
            } else {
                savedHold = mayBeHeld() ? Moment.NEVER.or(now()) : Moment.NEVER;
            }
            presence = Presence.REMEMBERED;
            gone = gone.or(now() + lease).or(firstStop + lease - (isKill ? MINUTE : 0));
            holdEnds = holdEnds.or(firstStop + SILENT_HOME);
            remember(stayEnds);
        }
    }

    /** @param hasClient whether a client may have tried to renew at a node that was not ready */
    void allNodesStarted(Moment start, int grace, boolean hasClient) {
        areAllStopped = false;
        holdEnds = holdEnds.or(start.last() + SILENT_HOME);
        Moment forgotten = start.plus(Math.max(lease, grace));
        if (isRemembered()) {
            remember(forgotten.earlier(dropped));
            gone = hasClient ? gone.or(now() + lease) : gone;
        } else if (!isListed()) {
            // The last list does not say since when an instance has been gone, so the minute may end early.
            nacosUpdateEnds = nacosUpdateEnds.hasPassed(start.first())
                    ? nacosUpdateEnds
                    : nacosUpdateEnds.or(start.first()).or(start.last() + MINUTE);
        }
        awaitVerdict();
    }

    private void remember(Moment until) {
        dropped = until;
        nacosUpdateEnds = new Moment(until.first(), until.last() + MINUTE);
    }
}
