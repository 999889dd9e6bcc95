package io.rollcall.server.node;

import io.rollcall.client.loop.Loop;
import io.rollcall.server.platform.http.NotReadyReason;
import io.rollcall.server.platform.http.NotReadyReason.Cause;
import io.rollcall.server.protocol.eureka.servers.EurekaReplication;
import io.rollcall.server.protocol.peers.Membership;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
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

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Membership membership;
    private final Persistence persistence;
    private final WarmUp warmUp;
    private final EurekaReplication eureka;
    private final HeapShortage shortage;
    private final InstantSource wall;
    /** When each current cause was noticed. Guarded by this. */
    private final Map<Cause, Instant> noticed = new EnumMap<>(Cause.class);

    /** Since when the persistent entries may be old; null while they are up to date. Guarded by this. */
    private @Nullable Instant staleSince;

    private volatile boolean started;
    private volatile boolean stopping;
    /** Belongs to the loop. */
    private boolean wasReady;

    Readiness(
            Membership membership,
            Persistence persistence,
            WarmUp warmUp,
            EurekaReplication eureka,
            HeapShortage shortage,
            InstantSource wall) {
        this.shortage = shortage;
        this.membership = membership;
        this.persistence = persistence;
        this.warmUp = warmUp;
        this.eureka = eureka;
        this.wall = wall;
    }

    void started() {
        started = true;
    }

    void stopping() {
        stopping = true;
    }

    /** Logs from now on when clients may use this node, and when and why they no longer should. */
    void watch(Loop loop) {
        loop.after(INTERVAL, () -> {
            watch(loop);
            logChange();
            reservations(); // So that a time is right also if nobody asks.
        });
    }

    private void logChange() {
        List<NotReadyReason> reasons = reasons();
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
                            .map(reason -> reason.detail() + " (look at " + reason.look() + ")")
                            .collect(Collectors.joining("; ")));
        }
    }

    /** All reasons, the most important first; empty if clients may use this node. */
    synchronized List<NotReadyReason> reasons() {
        List<NotReadyReason> reasons = new ArrayList<>();
        if (stopping) {
            add(reasons, Cause.STOPPING, "this node is stopping", "the other nodes; this one ends by itself", Map.of());
        } else if (!started) {
            add(reasons, Cause.STARTING, "this node is starting", "its log, if that lasts", Map.of());
        }
        String cluster = membership.replicator().notReadyBecause();
        if (!cluster.isEmpty()) {
            addCluster(reasons, cluster);
        }
        String heap = shortage.notReadyBecause();
        if (!heap.isEmpty()) {
            add(reasons, Cause.HEAP, heap, "-Xmx of this node and of its peers", Map.of());
        }
        String persistent = persistence.notReadyBecause();
        if (!persistent.isEmpty()) {
            add(reasons, Cause.PERSISTENT_ENTRIES, persistent, "GET /api/v1/raft: do most members run?", Map.of());
        }
        if (!warmUp.isOver()) {
            add(
                    reasons,
                    Cause.WARM_UP,
                    "this node is warming up; it is about to be ready",
                    "the setting start.warm-up",
                    Map.of());
        }
        if (!eureka.isSynchronized()) {
            add(
                    reasons,
                    Cause.EUREKA_SERVERS,
                    "this node has not read yet what the Eureka servers beside it know",
                    "these servers and eureka-peers; after sync.timeout, this node goes on without them",
                    eureka.missing());
        }
        noticed.keySet().retainAll(reasons.stream().map(NotReadyReason::cause).toList());
        return reasons;
    }

    /** Defects that leave this node ready. */
    synchronized List<NotReadyReason> reservations() {
        String stale = persistence.staleBecause();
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

    private void addCluster(List<NotReadyReason> reasons, String detail) {
        switch (membership.notReadyCause()) {
            case SAME_NAME -> add(reasons, Cause.SAME_NAME, detail, "the setting name of both processes", Map.of());
            case FIRST_SYNC ->
                add(
                        reasons,
                        Cause.FIRST_SYNC,
                        detail,
                        "these peers and the setting peers; after sync.timeout, this node goes on without them",
                        membership.missing());
            default ->
                add(
                        reasons,
                        Cause.UNREACHABLE,
                        detail,
                        "the setting peers of the other nodes, which must lead to this one",
                        membership.missing());
        }
    }

    private void add(
            List<NotReadyReason> reasons, Cause cause, String detail, String look, Map<String, String> waitingFor) {
        Instant since = noticed.computeIfAbsent(cause, isNew -> now());
        reasons.add(new NotReadyReason(cause, since, detail, look, waitingFor));
    }
}
