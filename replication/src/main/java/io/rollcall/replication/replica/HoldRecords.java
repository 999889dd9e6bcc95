package io.rollcall.replication.replica;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.lease.HeldKeys;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.replication.record.HoldState;
import io.rollcall.replication.record.HoldState.Conclusion;
import io.rollcall.replication.record.HoldState.Port;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.RecordTable;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.replica.state.ReplicaState;
import io.rollcall.replication.wire.Releases;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the {@link HoldState}s of a {@link Replica}. As their owner, this node makes each record agree with its leases and
 * findings, also after another node has written that record.
 *
 * <p>A peer of release 8 drops the end of a hold when it relays a record. So while such a peer is in contact, this node
 * trusts only the holds that it owns, and its digests cover none. Afterwards it writes its holds again. Thread-safe.
 */
public final class HoldRecords {
    /** Limits the time for which one step keeps the replica's lock. */
    private static final int MOST_WRITES = 5_000;

    /** A home whose last vouch is older says nothing about its instances. Leases last 15 s or more by default. */
    private static final long HEARD_NANOS = Duration.ofSeconds(8).toNanos();

    /** Both count from the last contact with release 8. The peers' new writes must arrive before this node trusts them. */
    private static final long REWRITE_NANOS = Duration.ofSeconds(5).toNanos();

    private static final long DISTRUST_NANOS = 2 * REWRITE_NANOS;

    private final Replica replica;
    private final ReplicaParts parts;
    private final ReplicaState state;
    private final RecordTable table;

    /** The keys whose records may disagree with this node's leases or findings. */
    private final TreeSet<InstanceKey> due = new TreeSet<>();

    /** The part of {@link #due} that needs a write in any case. */
    private final Set<InstanceKey> rewritten = new HashSet<>();

    private HeldKeys expired = HeldKeys.NONE;
    private Map<InstanceKey, HoldReason> found = Map.of();
    private Set<InstanceKey> accepting = Set.of();
    private volatile @Nullable Long oldReleaseMetAt;
    private long rewrittenAt = Long.MIN_VALUE;

    HoldRecords(Replica replica, ReplicaParts parts) {
        this.replica = replica;
        this.parts = parts;
        this.state = parts.state;
        this.table = state.table();
        table.observe(this::replaced);
    }

    /** Returns the record of a live instance, or null. Takes no lock. */
    public @Nullable InstanceRecord live(InstanceKey key) {
        return table.live(key);
    }

    /**
     * Reports the record of an instance with a hold, before any reader can find that instance. {@code follower} runs under
     * the replica's lock.
     */
    public void beforeListing(Consumer<InstanceRecord> follower) {
        state.live().beforeListingHeld(follower);
    }

    /** Returns the hold of a record, or none while it may be outdated. Takes no lock. */
    public HoldState trusted(InstanceRecord record) {
        return isOwner(record) || !isBesideOldRelease() ? record.hold() : HoldState.NONE;
    }

    public boolean isBesideOldRelease() {
        Long metAt = oldReleaseMetAt;
        return metAt != null && state.now() - metAt < DISTRUST_NANOS;
    }

    /** Notes the release of a peer's request or answer. Takes no lock. */
    public void met(int release) {
        if (release < Releases.WITH_HOLDS) {
            oldReleaseMetAt = state.now();
        }
    }

    /**
     * Returns this node and the running homes that have lately vouched. A vouch includes the home's writes, so this node knows
     * their holds.
     */
    public Set<NodeId> heardHomes() {
        synchronized (replica) {
            Set<NodeId> heard = new HashSet<>(Set.of(table.self()));
            for (NodeId home : state.vouches().known()) {
                if (state.now() - state.vouches().vouchedAt(home) < HEARD_NANOS
                        && !parts.cluster.isFormerIncarnation(home)) {
                    heard.add(home);
                }
            }
            return heard;
        }
    }

    /**
     * Replaces what crash detection has found. The caller must not change the arguments afterwards.
     *
     * @param held the instances of this node, or of its earlier runs, that seem dead
     * @param open the remembered instances whose port accepts
     */
    public void found(Map<InstanceKey, HoldReason> held, Set<InstanceKey> open) {
        synchronized (replica) {
            Stream.concat(held.keySet().stream(), found.keySet().stream())
                    .filter(key -> held.get(key) != found.get(key))
                    .forEach(due::add);
            open.stream().filter(key -> !accepting.contains(key)).forEach(due::add);
            found = held;
            accepting = open;
            writeDue();
        }
    }

    /** Writes whether the port of this home's instance is covered, unless the record has changed since the caller read it. */
    public void cover(InstanceRecord seen, boolean isCovered) {
        HoldState hold = seen.hold();
        replace(seen, hold.next(hold.reason(), isCovered ? Port.COVERED : Port.UNKNOWN, hold.conclusion()));
    }

    /** Returns the records of these homes whose port is covered. Takes no lock. */
    public Stream<InstanceRecord> coveredAt(Set<NodeId> homes) {
        return homes.isEmpty()
                ? Stream.empty()
                : table.allLive()
                        .filter(record -> trusted(record).port() == Port.COVERED
                                && homes.contains(record.version().home()));
    }

    /** Writes a conclusion, unless the record has changed since the caller read it, or already has a stronger one. */
    public void conclude(InstanceRecord seen, Conclusion conclusion) {
        if (conclusion.compareTo(seen.hold().conclusion()) > 0) {
            replace(seen, seen.hold().with(conclusion));
        }
    }

    /** Writes a hold that release 8 has saved beside the last list, unless the owner has written one. */
    public void restore(InstanceRecord seen, HoldReason reason, boolean hasWaited) {
        if (seen.hold().number() == 0) {
            replace(seen, seen.hold().next(reason, Port.UNKNOWN, hasWaited ? Conclusion.WAITED : Conclusion.NONE));
        }
    }

    private void replace(InstanceRecord seen, HoldState hold) {
        synchronized (replica) {
            if (seen.equals(table.live(seen.key())) && parts.identity.fenced() == null) {
                parts.writer.writeHold(seen, hold);
                if (table.isHome(seen) && !hold.isClear()) {
                    due.add(seen.key());
                }
            }
        }
    }

    private boolean isOwner(InstanceRecord record) {
        return record.version().home().name().equals(table.self().name());
    }

    private void replaced(@Nullable RegistryRecord before, @Nullable RegistryRecord now) {
        if (now instanceof InstanceRecord record
                && isOwner(record)
                && !record.dot().writer().equals(table.self())
                && (!record.hold().isClear()
                        || found.containsKey(record.key())
                        || accepting.contains(record.key())
                        || expired.contains(record.key()))) {
            due.add(record.key());
        }
    }

    boolean hasWork() {
        return !due.isEmpty();
    }

    /** Must follow each tick of the evictor, under the replica's lock. */
    void tick() {
        HeldKeys before = expired;
        expired = parts.preservation.heldHere();
        expired.differing(before).forEach(due::add);
        Long metAt = oldReleaseMetAt;
        if (metAt != null && metAt > rewrittenAt && state.now() - metAt >= REWRITE_NANOS) {
            rewrittenAt = state.now();
            table.allLive()
                    .filter(record -> !record.hold().equals(HoldState.NONE)
                            && (isOwner(record) || record.dot().writer().equals(table.self())))
                    .forEach(record -> rewritten.add(record.key()));
            due.addAll(rewritten);
        }
        state.digest().coverHolds(!isBesideOldRelease(), table);
        writeDue();
    }

    private void writeDue() {
        for (int i = 0; i < MOST_WRITES && !due.isEmpty() && parts.identity.fenced() == null; i++) {
            InstanceKey key = due.first();
            due.remove(key);
            boolean isRewritten = rewritten.remove(key);
            InstanceRecord record = table.live(key);
            if (record == null) {
                continue;
            }
            HoldState hold = record.hold();
            HoldState next = table.isHome(record) ? asHome(key, hold) : asSuccessor(key, hold);
            if (isOwner(record) && (isRewritten || !next.saysTheSameAs(hold))) {
                parts.writer.writeHold(record, next);
            } else if (isRewritten) {
                parts.writer.writeHold(record, hold);
            }
        }
    }

    private HoldState asHome(InstanceKey key, HoldState hold) {
        HoldReason reason = found.getOrDefault(key, expired.contains(key) ? HoldReason.EXPIRED : null);
        return hold.next(reason, hold.port(), reason == null ? Conclusion.NONE : hold.conclusion());
    }

    /** A later run of the home gets no renewals, so it ends no hold. An open port only withdraws NOT_RETURNED. */
    private HoldState asSuccessor(InstanceKey key, HoldState hold) {
        HoldReason reason = hold.reason();
        if (found.containsKey(key) && (reason == null || !reason.isProof())) {
            return hold.next(found.get(key), Port.UNKNOWN, hold.conclusion());
        }
        if (!accepting.contains(key)) {
            return hold.next(reason, hold.port(), hold.conclusion());
        }
        return hold.next(
                reason == HoldReason.NOT_RETURNED ? HoldReason.EXPIRED : reason,
                Port.OPEN_AFTER_RESTART,
                hold.conclusion() == Conclusion.NOT_RETURNED ? Conclusion.MAY_RUN : hold.conclusion());
    }
}
