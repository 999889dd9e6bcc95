package io.rollcall.server.node;

import io.rollcall.server.cluster.StartSequence;
import io.rollcall.server.feature.Feature;
import io.rollcall.server.platform.http.NotReadyReason;
import io.rollcall.server.platform.http.NotReadyReason.Cause;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds out why clients should use another node than this one, and logs when that changes. Thread-safe. */
final class Readiness {
    private static final Logger log = LoggerFactory.getLogger(Readiness.class);

    private final List<Feature.Part> parts;
    private final Persistence persistence;

    private final Restart restart;
    private final Referral referral;
    private final StartSequence start;
    private final HeapShortage shortage;
    private final InstantSource wall;
    /** When each current cause was noticed. Guarded by this. */
    private final Map<Cause, Instant> noticed = new EnumMap<>(Cause.class);

    /** Since when the persistent entries may be old; null while they are up to date. Guarded by this. */
    private @Nullable Instant staleSince;

    private volatile boolean started;
    private volatile boolean stopping;
    private volatile boolean watched;
    /** Confined to the thread that calls {@link #check}. */
    private boolean wasReady;

    Readiness(
            List<Feature.Part> parts,
            Persistence persistence,
            Restart restart,
            Referral referral,
            StartSequence start,
            HeapShortage shortage,
            InstantSource wall) {
        this.parts = parts;
        this.persistence = persistence;
        this.restart = restart;
        this.referral = referral;
        this.start = start;
        this.shortage = shortage;
        this.wall = wall;
    }

    void started() {
        started = true;
    }

    void stopping() {
        stopping = true;
    }

    /** Logs from now on when clients may use this node, and when and why they no longer should. */
    void watch() {
        watched = true;
    }

    /** One thread must call this once a second. */
    void check(Persistence.Condition entries) {
        if (watched) {
            logChange(reasons(entries));
            reservations(entries); // Notes when the entries became stale.
        }
    }

    private void logChange(List<NotReadyReason> reasons) {
        if (reasons.isEmpty() == wasReady || stopping) {
            return;
        }
        wasReady = !wasReady;
        if (wasReady) {
            log.info("this node is ready for clients");
        } else {
            log.warn(
                    "clients should use another node, because {}",
                    reasons.stream()
                            .map(reason -> reason.detail() + " (look at " + reason.hint() + ")")
                            .collect(Collectors.joining("; ")));
        }
    }

    /** All reasons, the most important first; empty if clients may use this node. */
    synchronized List<NotReadyReason> reasons() {
        return reasons(persistence.condition());
    }

    private synchronized List<NotReadyReason> reasons(Persistence.Condition entries) {
        List<NotReadyReason> reasons = new ArrayList<>();
        if (stopping) {
            add(reasons, Cause.STOPPING, "this node is stopping", "the other nodes; this one ends by itself");
        } else if (!started) {
            add(reasons, Cause.STARTING, "this node is starting", "its log, if that lasts");
        }
        add(reasons, Cause.HEAP, shortage.notReadyBecause(), "-Xmx of this node and of its peers");
        add(reasons, Cause.PERSISTENT_ENTRIES, lackOfEntries(entries), "GET /api/v1/raft: do most members run?");
        parts.forEach(part -> reasons.addAll(part.notReadyBecause()));
        // A load balancer must send clients to a node that waits for them.
        if (reasons.isEmpty()
                && restart.waitsForClientsSince().isEmpty()
                && !(start.hasAnswers() && restart.isSettled())) {
            add(reasons, Cause.STARTING, start.openStep().orElse("this node is starting"), "its log, if that lasts");
        }
        if (reasons.isEmpty()) {
            noticed.clear();
            return reasons;
        }

        reasons.sort(Comparator.comparing(NotReadyReason::cause));
        noticed.keySet().retainAll(reasons.stream().map(NotReadyReason::cause).toList());
        reasons.replaceAll(reason -> reason.since(noticed.computeIfAbsent(reason.cause(), isNew -> now())));
        return reasons;
    }

    private String lackOfEntries(Persistence.Condition entries) {
        String why = entries.notReadyBecause();
        if (!why.isEmpty() || !referral.refusesLists()) {
            return why;
        }
        return referral.hasBetterPeer()
                ? "persistent entries: another node has them, and this one reaches no leader to copy them from"
                : "persistent entries: this node has none and reaches no peer, so a fallback could replace a database";
    }

    /** Defects that leave this node ready. */
    synchronized List<NotReadyReason> reservations() {
        List<NotReadyReason> found = new ArrayList<>(reservations(persistence.condition()));
        restart.waitsForClientsSince()
                .ifPresent(since -> found.add(new NotReadyReason(
                        Cause.FIRST_SYNC,
                        since.truncatedTo(ChronoUnit.SECONDS),
                        "this node has no list and reaches no peer, so it rejects reads while its clients register",
                        "the peers and the setting 'peers'; this node serves reads after proxies.restart-grace",
                        Map.of())));
        return found;
    }

    private synchronized List<NotReadyReason> reservations(Persistence.Condition entries) {
        String stale = entries.staleBecause();
        if (stale.isEmpty()) {
            staleSince = null;
            return List.of();
        }
        if (staleSince == null) {
            staleSince = now();
        }
        return List.of(new NotReadyReason(
                Cause.STALE_PERSISTENT_ENTRIES,
                staleSince,
                "the persistent entries of this node may be old: " + stale,
                "GET /api/v1/raft: is there a leader, and does the lag shrink?",
                Map.of()));
    }

    private Instant now() {
        return wall.instant().truncatedTo(ChronoUnit.SECONDS);
    }

    /** Adds a reason unless its detail is empty. */
    private static void add(List<NotReadyReason> reasons, Cause cause, String detail, String hint) {
        if (!detail.isEmpty()) {
            reasons.add(new NotReadyReason(cause, detail, hint, Map.of()));
        }
    }
}
