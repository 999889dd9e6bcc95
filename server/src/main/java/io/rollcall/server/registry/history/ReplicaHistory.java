package io.rollcall.server.registry.history;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Excerpt;
import io.rollcall.replication.record.DirtyCheck;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.record.TombstoneReason;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.InstanceEventListener;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.values.OperatorValue;
import java.time.Duration;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Records what happens to the instances of a {@link Replica}: its own writes, those of other nodes, and conflicts.
 * Guarded by the replica's lock.
 */
public final class ReplicaHistory implements InstanceEventListener {
    /** A lease may end this much later than its duration, without self-preservation. */
    private static final Duration USUAL_DELAY = Duration.ofSeconds(5);

    private final InstanceHistory history;
    private final RegistrationSources sources;
    private final Replica replica;
    private final Predicate<InstanceKey> isPersistent;
    /** The reason for the next write, as the replica counted it. */
    private @Nullable ReplicationCounter cause;

    public ReplicaHistory(
            InstanceHistory history,
            RegistrationSources sources,
            Replica replica,
            Predicate<InstanceKey> isPersistent) {
        this.history = history;
        this.sources = sources;
        this.replica = replica;
        this.isPersistent = isPersistent;
    }

    @Override
    public void counted(ReplicationCounter event, InstanceKey key) {
        switch (event) {
            case HIDDEN ->
                add(key, EventType.HIDDEN, "was hidden, because its node is silent and it renewed at no other");
            case FORGOTTEN ->
                add(key, EventType.EXPIRED, "expired, because it did not register again after the node had restarted");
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
        if (now == null) {
            if (before instanceof InstanceRecord gone && gone.isLive()) {
                add(gone.key(), EventType.DROPPED, "was removed, because another node had removed it before");
            }
        } else if (replica.isSynced() || isOwn(now)) {
            // A node that starts copies everything, and cannot know when it happened.
            if (now instanceof InstanceRecord instance) {
                replaced((InstanceRecord) before, instance, why);
            } else {
                replaced((OverrideRecord) before, (OverrideRecord) now, why);
            }
        }
    }

    @Override
    public void valueChanged(InstanceKey key, OperatorValue value, boolean counts, RegistryRecord write) {
        // The values of an instance that has gone end without an event, so that its last event says why it went.
        boolean isListed = replica.registered(key) != null;
        if (isListed
                && (replica.isSynced() || (isOwn(write) && !replica.author().isEmpty()))) {
            boolean isWeight = value.name().equals(Destination.OPERATOR_WEIGHT);
            String what = isWeight ? "weight" : "metadata " + Excerpt.of(value.name());
            String says = counts
                    ? "got the " + what + (isWeight ? " " : "=") + Excerpt.of(value.text())
                    : "has no set " + what + " any more";
            add(key, EventType.VALUE_SET, says, write.dot());
        }
    }

    private boolean isOwn(RegistryRecord record) {
        return record.dot().writer().equals(replica.self());
    }

    private void replaced(@Nullable InstanceRecord before, InstanceRecord now, @Nullable ReplicationCounter why) {
        if (before == null || !before.isLive()) {
            if (why == ReplicationCounter.REFUTED) {
                add(now, EventType.KEPT, "stays, because it still renews here, although another node removed it");
            } else if (now.isLive()) {
                add(now, EventType.REGISTERED, "registered");
            }
        } else if (!now.isLive()) {
            removed(now, why);
        } else if (!before.version().home().equals(now.version().home())) {
            String node = now.version().home().name();
            add(now, EventType.MOVED, "moved to node " + node + ": " + reason(why, before));
        } else if (before.version().contentHash() != now.version().contentHash()) {
            add(now, EventType.CHANGED, change(before, now));
        }
    }

    private static String change(InstanceRecord before, InstanceRecord now) {
        InstanceStatus old = before.requireEncoded().status();
        InstanceStatus status = now.requireEncoded().status();
        if (old != status) {
            return "changed from " + old + " to " + status;
        }
        return DirtyCheck.of(now.version().dirty(), before.version().dirty()) == DirtyCheck.NEWER_404
                ? "registered again"
                : "changed its data";
    }

    private static String reason(@Nullable ReplicationCounter why, InstanceRecord before) {
        String old = "node " + before.version().home().name();
        if (why == null || why == ReplicationCounter.TAKEOVER_REGISTERED) {
            return "it registered there";
        }
        return switch (why) {
            case TAKEOVER_DEAD -> old + " is silent";
            case TAKEOVER_FORMER_LIFE -> old + " has restarted";
            case TAKEOVER_UNANSWERED -> old + " did not answer its renewal";
            case TAKEOVER_UNKNOWN -> old + " did not know it";
            default -> "it renews there";
        };
    }

    private void removed(InstanceRecord tombstone, @Nullable ReplicationCounter why) {
        TombstoneReason reason = tombstone.reason();
        boolean isRequest = isOwn(tombstone) && !replica.author().isEmpty();
        if (reason == TombstoneReason.CANCEL) {
            add(tombstone, EventType.CANCELLED, "was cancelled");
        } else if (reason == TombstoneReason.MOVED) {
            add(tombstone, EventType.MODE_CHANGED, "was replaced by a persistent entry");
        } else if (reason == TombstoneReason.ORPHAN) {
            add(tombstone, EventType.ORPHANED, "was removed, because its node is gone and it renewed at no other");
        } else if (why == ReplicationCounter.DISCONNECTED) {
            add(tombstone, EventType.CANCELLED, "was removed");
        } else if (isRequest) {
            add(tombstone, EventType.CANCELLED, "was cancelled, or expired at a Eureka server");
        } else {
            add(tombstone, EventType.EXPIRED, "expired" + lastRenewal(tombstone));
        }
    }

    /** The home still shows the instance now, with its lease. Other nodes do not know the last renewal. */
    private String lastRenewal(InstanceRecord tombstone) {
        LiveInstance last = isOwn(tombstone) ? replica.get(tombstone.key()) : null;
        if (last == null || !last.lease().isHome()) {
            return ", because it did not renew in time";
        }
        Duration since = replica.leases().sinceRenewal(last.lease());
        boolean isLate = since.compareTo(last.lease().duration().plus(USUAL_DELAY)) > 0;
        return ", because it had not renewed for " + since.toSeconds() + " s"
                + (isLate ? ". Self-preservation had held it until then" : "");
    }

    private void replaced(@Nullable OverrideRecord before, OverrideRecord now, @Nullable ReplicationCounter why) {
        InstanceStatus status = now.status();
        if (before != null && before.status() == status) {
            return;
        }
        if (isPersistent.test(now.key())) {
            if (status != null) {
                add(now, EventType.CHECKED, "was found " + status + " by the health check");
            }
        } else if (status != null) {
            add(now, EventType.STATUS_SET, "was set to " + status);
        } else if (why == ReplicationCounter.OVERRIDE_ENDED) {
            add(now, EventType.STATUS_CLEARED, "lost the status that was set before it expired");
        } else if (replica.has(now.key())) {
            add(now, EventType.STATUS_CLEARED, "has no set status any more");
        }
    }

    private void add(RegistryRecord record, EventType type, String says) {
        add(record.key(), type, says, record.dot());
    }

    private void add(InstanceKey key, EventType type, String says) {
        add(key, type, says, null);
    }

    private void add(InstanceKey key, EventType type, String says, @Nullable Dot write) {
        String author = type.isAutomatic() ? "" : replica.author();
        history.add(key, new InstanceEvent(history.now(), type, says, author, write, 1));
    }
}
