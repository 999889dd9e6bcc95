package io.rollcall.server.registry.history;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.raft.entry.PersistentEntry;
import io.rollcall.replication.record.DirtyCheck;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.InstanceEventListener;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.values.OperatorValue;
import io.rollcall.server.registry.history.EventDetail.Gone;
import io.rollcall.server.registry.history.EventDetail.Status;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Records what happens to the instances of a {@link Replica}: its own writes, those of other nodes, and conflicts.
 * Guarded by the replica's lock.
 */
public final class ReplicaHistory implements InstanceEventListener {
    /** A lease may end this much later than its duration, without self-preservation. */
    private static final Duration USUAL_DELAY = Duration.ofSeconds(5);

    /** The text of the event {@link EventType#CHECKED} that is a loss. */
    public static final String FAILED_CHECK = "was found DOWN by the health check";

    private final InstanceHistory history;
    private final RegistrationSources sources;
    private final LossLog losses;
    private final Replica replica;
    private final Function<InstanceKey, @Nullable PersistentEntry> entries;
    /** The reason for the next takeover, refutation or end of an override, as the replica counted it. */
    private @Nullable ReplicationCounter cause;

    /** The time of the write that is being reported, if it preceded this node's start; otherwise 0. In milliseconds. */
    private long earlierAt;

    public ReplicaHistory(
            InstanceHistory history,
            RegistrationSources sources,
            LossLog losses,
            Replica replica,
            Function<InstanceKey, @Nullable PersistentEntry> entries) {
        this.history = history;
        this.sources = sources;
        this.losses = losses;
        this.replica = replica;
        this.entries = entries;
    }

    @Override
    public void counted(ReplicationCounter event, InstanceKey key) {
        switch (event) {
            case SHOWN -> add(key, EventType.SHOWN, "was listed again, because it or its node is back");
            case OLDER_REGISTRATION ->
                add(
                        key,
                        EventType.CONFLICT,
                        "registered with an older lastDirtyTimestamp than the known one, so only its lease was renewed");
            case ADDRESS_IGNORED ->
                add(
                        key,
                        EventType.CONFLICT,
                        "keeps its old address, because the clock of its new machine is behind. Set that clock");
            case FORWARD_NEWER -> {
                if (replica.get(key) != null) {
                    add(key, EventType.CONFLICT, "had a newer copy at a peer, which replaced the copy at this node");
                }
            }
            case STATUS_IGNORED -> history.statusIgnored(key, replica.author());
            default -> cause = event;
        }
    }

    @Override
    public void replaced(@Nullable RegistryRecord before, @Nullable RegistryRecord now) {
        ReplicationCounter why = cause;
        cause = null;
        if (before instanceof InstanceRecord ended && !(now instanceof InstanceRecord next && next.isLive())) {
            sources.forget(ended.key());
        }
        if (now != null && (replica.isSynced() || isOwn(now))) {
            // A node that starts copies everything, and these copies would displace real events.
            // A peer that returns later also brings old writes.
            long at = requestedAt(now);
            earlierAt = at < history.startedAt() && (before == null || at > requestedAt(before)) ? at : 0;
            if (now instanceof InstanceRecord instance) {
                replaced((InstanceRecord) before, instance, why);
            } else {
                replaced((OverrideRecord) before, (OverrideRecord) now, why);
            }
            earlierAt = 0;
        }
    }

    /** The wall time of the last request that changed a record. Evictions and changes of home keep that time. */
    private static long requestedAt(RegistryRecord record) {
        return record instanceof InstanceRecord instance
                ? instance.version().life()
                : ((OverrideRecord) record).stamp();
    }

    /** Derives the event of an ephemeral instance's override from its record. Any thread may call this. */
    public Optional<InstanceEvent> overrideEvent(InstanceKey key) {
        OverrideRecord record = replica.override(key);
        if (record == null || !record.isLive() || entries.apply(key) != null || replica.get(key) == null) {
            return Optional.empty();
        }
        return Optional.of(new InstanceEvent(
                record.stamp(),
                EventType.STATUS_SET,
                "was set to " + record.status(),
                "",
                record.dot(),
                1,
                new Status(record.status(), address(key))));
    }

    @Override
    public void valueChanged(InstanceKey key, OperatorValue value, boolean counts, RegistryRecord write) {
        // The values of an instance that has gone end without an event, so that its last event says why it went.
        boolean isListed = replica.get(key) != null;
        if (isListed
                && (replica.isSynced() || (isOwn(write) && !replica.author().isEmpty()))) {
            boolean isWeight = value.name().equals(Destination.OPERATOR_WEIGHT);
            String what = isWeight ? "weight" : "metadata " + Excerpt.of(value.name());
            String says = counts
                    ? "got the " + what + (isWeight ? " " : "=") + Excerpt.of(value.text())
                    : "has no set " + what + " any more";
            long at = counts && value.setAtMillis() < history.startedAt() ? value.setAtMillis() : history.now();
            history.add(key, new InstanceEvent(at, EventType.VALUE_SET, says, replica.author(), write.dot(), 1));
        }
    }

    private boolean isOwn(RegistryRecord record) {
        return origin(record).writer().equals(replica.self());
    }

    /** A record may arrive with a later hold. Its event must have the same dot at all nodes. */
    private static Dot origin(RegistryRecord record) {
        return record instanceof InstanceRecord instance ? instance.origin() : record.dot();
    }

    private void replaced(@Nullable InstanceRecord before, InstanceRecord now, @Nullable ReplicationCounter why) {
        if (before == null || !before.isLive()) {
            if (why == ReplicationCounter.REFUTED) {
                add(
                        now,
                        EventType.KEPT,
                        "stays, because its heartbeats still arrive here, although another node removed it");
            } else if (now.isLive() && (isOwn(now) || !now.version().home().equals(replica.self()))) {
                // A peer's write cannot register an instance here: the replica removes that record at once.
                registered(now);
            }
        } else if (now.isLive()) {
            changed(before, now, why);
        }
    }

    private void registered(InstanceRecord now) {
        InstanceStatus status = now.requireEncoded().status();
        if (earlierAt > 0 || now.version().life() == 0) {
            // The record has only the time of its last change.
            add(now, EventType.REGISTERED, "had registered before the restart");
        } else if (status == InstanceStatus.UP || status == InstanceStatus.STARTING) {
            add(now, EventType.REGISTERED, "registered");
        } else {
            add(now, EventType.REGISTERED, "registered as " + status, new Status(status, address(now)));
        }
    }

    private void changed(InstanceRecord before, InstanceRecord now, @Nullable ReplicationCounter why) {
        InstanceStatus old = before.requireEncoded().status();
        InstanceStatus status = now.requireEncoded().status();
        RegistrationChanges changes = RegistrationChanges.of(before.requireEncoded(), now.requireEncoded());
        if (old != status) {
            String move = hasMoved(before, now) ? ", and " + move(before, now, why) : "";
            add(
                    now,
                    EventType.CHANGED,
                    "changed from " + old + " to " + status + move + changes.text(),
                    new Status(status, address(now)));
        } else if (hasMoved(before, now)) {
            add(now, EventType.MOVED, move(before, now, why) + changes.text());
        } else if (before.version().contentHash() != now.version().contentHash()) {
            boolean isNewer =
                    DirtyCheck.of(now.version().dirty(), before.version().dirty()) == DirtyCheck.NEWER_404;
            String says = (isNewer ? "registered again" : "changed its data") + changes.text();
            if (changes.address() == null) {
                add(now, EventType.CHANGED, says);
            } else {
                add(now, EventType.CHANGED, says, new EventDetail.At(changes.address()));
            }
        }
    }

    private static boolean hasMoved(InstanceRecord before, InstanceRecord now) {
        // Two nodes may have imported the same instance from their last lists.
        boolean isImport = now.version().life() == 0 && now.version().epoch() == 0;
        return !isImport && !before.version().home().equals(now.version().home());
    }

    private static String move(InstanceRecord before, InstanceRecord now, @Nullable ReplicationCounter why) {
        String home = now.version().home().name();
        return home.equals(before.version().home().name())
                ? "returned to node " + home + " after that node's restart"
                : "moved to node " + home + ": " + reason(why, before, now);
    }

    private static String reason(@Nullable ReplicationCounter why, InstanceRecord before, InstanceRecord now) {
        String old = "node " + before.version().home().name();
        if (why == null || why == ReplicationCounter.TAKEOVER_REGISTERED) {
            return now.version().life() == before.version().life()
                    ? "its heartbeats arrive there"
                    : "it registered there";
        }
        return switch (why) {
            case TAKEOVER_DEAD -> old + " is silent";
            case TAKEOVER_FORMER_LIFE -> old + " has restarted";
            case TAKEOVER_UNANSWERED -> old + " did not respond to its heartbeat";
            case TAKEOVER_UNKNOWN -> old + " did not know it";
            default -> "its heartbeats arrive there";
        };
    }

    @Override
    public void departed(Departure departure) {
        Cause why = departure.cause();
        InstanceRecord tombstone = departure.tombstone();
        boolean isCopied = tombstone == null ? why == Cause.DROPPED : !isOwn(tombstone);
        // The first sync brings only old removals. A remembered instance got its event when it left the list.
        if ((isCopied && !replica.isSynced()) || (why == Cause.NOT_RETURNED && !departure.wasListed())) {
            return;
        }
        // No record has the time of an eviction.
        long at = tombstone == null || tombstone.isRefutable() ? history.now() : requestedAt(tombstone);
        InstanceEvent event = new InstanceEvent(
                at < history.startedAt() ? at : history.now(),
                type(why),
                says(departure, isCopied),
                tombstone == null ? "" : replica.author(),
                tombstone == null ? null : tombstone.dot(),
                1,
                new Gone(InstanceAddress.decode(departure.last().encoded()), why, departure.isFailure()));
        history.add(departure.last().key(), event);
        if (!why.isRequest()) {
            losses.add(departure.last().key(), event);
        }
    }

    private static EventType type(Cause why) {
        return switch (why) {
            case CANCELLED, CANCELLED_BY_EUREKA, DISCONNECTED -> EventType.CANCELLED;
            case MADE_PERSISTENT -> EventType.MODE_CHANGED;
            case EXPIRED, NOT_RETURNED -> EventType.EXPIRED;
            case HIDDEN -> EventType.HIDDEN;
            case ORPHANED -> EventType.ORPHANED;
            case DROPPED -> EventType.DROPPED;
        };
    }

    private String says(Departure departure, boolean isCopied) {
        return switch (departure.cause()) {
            case CANCELLED -> "was deregistered";
            case CANCELLED_BY_EUREKA -> "was deregistered, or expired at a Eureka server";
            case MADE_PERSISTENT -> "was replaced by a persistent entry";
            case DISCONNECTED -> "was disconnected and removed";
            case EXPIRED -> "expired" + whyExpired(departure.last(), isCopied);
            case HIDDEN -> "was hidden, because its node was silent or had stopped, and no other got its heartbeats";
            case ORPHANED -> "was removed, because its node is gone and no other got its heartbeats";
            case NOT_RETURNED -> "expired, because it did not register again after the node had restarted";
            case DROPPED -> "was removed, because another node had removed it before";
        };
    }

    /** Only the home knows the last renewal, and whether a connection has closed. */
    private String whyExpired(LiveInstance last, boolean isCopied) {
        if (isCopied || !last.lease().isHome()) {
            return "nacos".equals(last.encoded().instance().metadata().get(Destination.PROTOCOL))
                    ? ", or its Nacos connection ended"
                    : ", because it sent no heartbeat in time";
        }
        Duration since = replica.leases().sinceRenewal(last.lease());
        boolean isLate = since.compareTo(replica.leases().lifetime(last.lease()).plus(USUAL_DELAY)) > 0;
        return ", because it had sent no heartbeat for " + since.toSeconds() + " s"
                + (isLate ? ". Self-preservation had held it until then" : "");
    }

    private void replaced(@Nullable OverrideRecord before, OverrideRecord now, @Nullable ReplicationCounter why) {
        InstanceStatus status = now.status();
        if ((before == null ? null : before.status()) == status) {
            return;
        }
        if (entries.apply(now.key()) != null) {
            if (status != null) {
                addOverride(now, EventType.CHECKED, "was found " + status + " by the health check");
            }
        } else if (status != null) {
            addOverride(now, EventType.STATUS_SET, "was set to " + status);
        } else if (why == ReplicationCounter.OVERRIDE_ENDED) {
            addOverride(now, EventType.STATUS_CLEARED, "lost the status that was set before it expired");
        } else if (replica.has(now.key())) {
            addOverride(now, EventType.STATUS_CLEARED, "has no set status any more");
        }
    }

    private void addOverride(OverrideRecord record, EventType type, String says) {
        add(record, type, says, new Status(record.status(), address(record.key())));
    }

    private static @Nullable InstanceAddress address(InstanceRecord live) {
        return InstanceAddress.decode(live.requireEncoded());
    }

    private @Nullable InstanceAddress address(InstanceKey key) {
        PersistentEntry entry = entries.apply(key);
        if (entry != null) {
            return InstanceAddress.decode(entry.encoded());
        }
        LiveInstance present = replica.present(key);
        return present == null ? null : InstanceAddress.decode(present.encoded());
    }

    private void add(RegistryRecord record, EventType type, String says) {
        add(record.key(), type, says, origin(record), null);
    }

    private void add(RegistryRecord record, EventType type, String says, EventDetail detail) {
        add(record.key(), type, says, origin(record), detail);
    }

    private void add(InstanceKey key, EventType type, String says) {
        add(key, type, says, null, null);
    }

    private void add(InstanceKey key, EventType type, String says, @Nullable Dot write, @Nullable EventDetail detail) {
        String author = type.isAutomatic() ? "" : replica.author();
        long at = earlierAt == 0 ? history.now() : earlierAt;
        InstanceEvent event = new InstanceEvent(at, type, says, author, write, 1, detail);
        history.add(key, event);
        if (type == EventType.CHECKED && event.status() == InstanceStatus.DOWN) {
            losses.add(key, event);
        }
    }
}
