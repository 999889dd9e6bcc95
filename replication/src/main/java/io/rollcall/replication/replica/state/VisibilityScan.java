package io.rollcall.replication.replica.state;

import io.rollcall.replication.lease.Vouches;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.RecordTable;
import io.rollcall.replication.replica.state.InstanceEventListener.Cause;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds instances to hide because they no longer count as alive, and hidden ones to list again. While all homes are
 * alive, it examines no instance. While one is silent, it examines a limited number of the listed instances at each
 * tick, so that a large registry is not blocked.
 */
public final class VisibilityScan {
    private static final int MAX_PER_TICK = 20_000;

    private final ReplicaState state;
    private final RecordTable table;
    private final HomeCounts homes;
    private final LiveInstances live;
    private final Vouches vouches;
    private final SilentHomes silentHomes;
    private final HomeHolds holds;
    /** The earliest time at which an instance of a silent home may have to be held or hidden. */
    private long nextScan = Long.MAX_VALUE;
    /** The same for the next scan, as far as the running scan has determined it. */
    private long nextAfterThis;

    /** The instances that the running scan has not examined yet; null if none is running. */
    private @Nullable Iterator<LiveInstance> scan;
    /** Instances that the running scan found to be held, counted by home. */
    private HomeCounts listedNevertheless = new HomeCounts();
    /** For each home of hidden instances, until when it kept them listed at the last check. */
    private final Map<NodeId, Long> aliveUntil = new HashMap<>();

    public VisibilityScan(ReplicaState state, SilentHomes silentHomes, HomeHolds holds) {
        this.holds = holds;
        this.state = state;
        this.silentHomes = silentHomes;
        this.table = state.table();
        this.homes = state.homes();
        this.live = state.live();
        this.vouches = state.vouches();
    }

    /** Schedules the hiding of an instance unless its home vouches again. Returns false if it must be hidden now. */
    boolean scheduleHiding(NodeId home, LiveInstance instance) {
        vouches.add(home, state.now());
        long until = holds.nextChange(home, instance);
        if (state.now() > until) {
            return false;
        }
        nextScan = Math.min(nextScan, until);
        holds.lists(home);
        return true;
    }

    void hide(LiveInstance instance, NodeId home) {
        if (live.hide(instance, home, state.now(), state.wallMillis())) {
            state.count(instance.isRemembered() ? ReplicationCounter.FORGOTTEN : ReplicationCounter.HIDDEN);
            state.events().departed(instance, Cause.HIDDEN, null, true);
        }
    }

    /** Starts a scan at the next tick, because a home may have been silent for longer than known. */
    void scanSoon() {
        nextScan = Long.MIN_VALUE;
    }

    /** Tells the new stay of a home whether this node had hidden its instances. */
    void stayAdded(NodeId home) {
        if (state.stays().heardBeat(home).isPresent()) {
            state.stays()
                    .missedFor(
                            home,
                            Duration.ofNanos(state.now() - vouches.vouchedAt(home)),
                            silentHomes.isReleased(home));
        }
    }

    /** Makes {@link #revived} examine the hidden instances of a home, although the home has not vouched. */
    void stayChanged(NodeId home) {
        aliveUntil.remove(home);
    }

    /** The earliest time at which a tick may hide an instance, or begin or end a silence. */
    public long dueAt() {
        return scan == null ? Math.min(nextScan, silentHomes.dueAt()) : 0;
    }

    public void tick() {
        boolean hasChanged = silentHomes.tick();
        if (holds.tick() || hasChanged) {
            scanSoon();
        }
        long now = state.now();
        if (scan == null && now > nextScan) {
            nextAfterThis = firstSilence(now);
            scan = anySilent(now) ? live.allListed().iterator() : null;
            nextScan = scan == null ? nextAfterThis : Long.MAX_VALUE;
            listedNevertheless = new HomeCounts();
        }
        for (int examined = 0; scan != null && examined < MAX_PER_TICK; examined++) {
            if (scan.hasNext()) {
                hideIfDue(scan.next(), now);
            } else {
                scan = null;
                nextScan = Math.min(nextScan, nextAfterThis);
                holds.logHeld(listedNevertheless);
            }
        }
    }

    private void hideIfDue(LiveInstance instance, long now) {
        InstanceRecord record = instance.lease().isHome() ? null : table.live(instance.key());
        if (record == null || !isSilent(record.version().home(), now)) {
            return;
        }
        NodeId home = record.version().home();
        long until = holds.nextChange(home, instance);
        if (until < now) {
            hide(instance, home);
            return;
        }
        if (holds.aliveUntil(home, instance) < now) {
            listedNevertheless.add(home);
        }
        nextAfterThis = Math.min(nextAfterThis, until);
    }

    private boolean isSilent(NodeId home, long now) {
        return !home.equals(table.self())
                && (now > vouches.aliveUntil(home) || state.stays().has(home));
    }

    private boolean anySilent(long now) {
        return homes.all().stream().anyMatch(home -> isSilent(home, now) && homes.of(home) > live.hiddenOf(home));
    }

    /** Returns when the first of the live homes would count as silent. */
    private long firstSilence(long now) {
        return homes.all().stream()
                .filter(home -> !home.equals(table.self()) && !isSilent(home, now))
                .mapToLong(vouches::aliveUntil)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns the hidden instances that count as alive again. */
    List<LiveInstance> revived() {
        if (!hasNews()) {
            return List.of();
        }
        long now = state.now();
        return live.allHidden().values().stream()
                .filter(hidden -> now <= holds.nextChange(hidden.home(), hidden.instance()))
                .map(LiveInstances.Hidden::instance)
                .toList();
    }

    /** Whether a home of hidden instances has vouched, or was found silent, since the last check. */
    private boolean hasNews() {
        aliveUntil.keySet().retainAll(live.hiddenHomes());
        boolean news = false;
        for (NodeId home : live.hiddenHomes()) {
            long alive = vouches.aliveUntil(home);
            long until = Math.max(alive, holds.heldUntil(home).orElse(alive));
            Long before = aliveUntil.put(home, until);
            news |= before == null || before != until;
        }
        return news;
    }
}
