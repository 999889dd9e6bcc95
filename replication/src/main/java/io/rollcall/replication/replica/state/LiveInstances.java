package io.rollcall.replication.replica.state;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.status.RuleCoverage;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The live instances: those that this node lists, and those that it hides because their home is silent and no renewal
 * arrived for one lease. A hidden instance stays in the replica, and is listed again when its home vouches or its client
 * renews.
 *
 * <p>Guarded by the {@code Replica}'s lock; any thread may read the listed instances.
 */
public final class LiveInstances {
    private final ConcurrentHashMap<InstanceKey, LiveInstance> listed = new ConcurrentHashMap<>();
    /** In the order in which they were hidden. */
    private final LinkedHashMap<InstanceKey, Hidden> hidden = new LinkedHashMap<>();

    private final AtomicInteger remembered = new AtomicInteger();
    private final HomeCounts hiddenByHome = new HomeCounts();
    private final ChangeListener listener;
    private final List<Consumer<InstanceKey>> followers = new CopyOnWriteArrayList<>();
    private volatile Consumer<InstanceRecord> heldFollower = record -> {};

    /** Number and time of changes to the listed instances that no write identifies. Hiding is not included. */
    private long unnamedChanges;

    private long lastUnnamedAt;

    private RuleCoverage coverage = RuleCoverage.NONE;

    /** A live instance that is not listed, hidden since a time of the running clock. */
    public record Hidden(LiveInstance instance, NodeId home, long since) {}

    public LiveInstances(ChangeListener listener) {
        this.listener = listener;
    }

    /** Reports each change of a listed instance, also one that readers do not see, such as a new home. */
    public void onChange(Consumer<InstanceKey> follower) {
        followers.add(follower);
    }

    /** Reports the record of an instance with a hold, just before the instance gets listed. */
    public void beforeListingHeld(Consumer<InstanceRecord> follower) {
        heldFollower = follower;
    }

    void listsHeld(InstanceRecord record) {
        heldFollower.accept(record);
    }

    void changed(InstanceKey key) {
        followers.forEach(follower -> follower.accept(key));
    }

    /** Returns the instance if it is listed, otherwise null. Any thread may call this. */
    public @Nullable LiveInstance listed(InstanceKey key) {
        return listed.get(key);
    }

    public @Nullable LiveInstance get(InstanceKey key) {
        LiveInstance instance = listed.get(key);
        if (instance != null) {
            return instance;
        }
        Hidden unlisted = hidden.get(key);
        return unlisted == null ? null : unlisted.instance;
    }

    public LiveInstance require(InstanceKey key) {
        LiveInstance instance = get(key);
        if (instance == null) {
            throw new IllegalStateException(key + " is not live");
        }
        return instance;
    }

    public Collection<LiveInstance> allListed() {
        return listed.values();
    }

    public Map<InstanceKey, Hidden> allHidden() {
        return hidden;
    }

    public RuleCoverage coverage() {
        return coverage;
    }

    /** Returns the instances that the caller must publish again. */
    public List<InstanceKey> applyRules(RuleCoverage next) {
        coverage = next;
        return Stream.concat(listed.values().stream(), hidden.values().stream().map(Hidden::instance))
                .filter(each -> each.isChangedBy(next))
                .map(LiveInstance::key)
                .sorted(Comparator.comparing(InstanceKey::app).thenComparing(InstanceKey::id))
                .toList();
    }

    public int hiddenOf(NodeId home) {
        return hiddenByHome.of(home);
    }

    public Set<NodeId> hiddenHomes() {
        return hiddenByHome.all();
    }

    /** The number of listed instances that are remembered. */
    public int rememberedCount() {
        return remembered.get();
    }

    private void countRemembered(@Nullable LiveInstance instance, int more) {
        if (instance != null && instance.isRemembered()) {
            remembered.addAndGet(more);
        }
    }

    void list(LiveInstance instance) {
        removeHidden(instance.key());
        countRemembered(instance, 1);
        countRemembered(listed.put(instance.key(), instance), -1);
        listener.changed(instance);
        changed(instance.key());
    }

    /** Hides an instance, and returns whether it was listed. */
    boolean hide(LiveInstance instance, NodeId home, long now, long wallMillis) {
        Hidden before = hidden.get(instance.key());
        hiddenByHome.add(home);
        if (before != null) {
            hiddenByHome.remove(before.home);
            // The home or the content has changed. The entry keeps its position and time.
            hidden.put(instance.key(), new Hidden(instance, home, before.since));
            return false;
        }
        hidden.put(instance.key(), new Hidden(instance, home, now));
        return removeListed(instance.key(), wallMillis);
    }

    void remove(InstanceKey key, long wallMillis) {
        removeHidden(key);
        removeListed(key, wallMillis);
    }

    private void removeHidden(InstanceKey key) {
        Hidden before = hidden.remove(key);
        if (before != null) {
            hiddenByHome.remove(before.home);
        }
    }

    private boolean removeListed(InstanceKey key, long wallMillis) {
        LiveInstance gone = listed.remove(key);
        countRemembered(gone, -1);
        if (gone != null) {
            listener.changed(gone.deleted(wallMillis));
            changed(key);
        }
        return gone != null;
    }

    public ActionType nextAction(InstanceKey key, EncodedInstance next) {
        return LiveInstance.actionAfter(listed.get(key), next);
    }

    /** Counts a change to the listed instances that no write identifies, or whose sequence number was lost. */
    public void countUnnamedChange(long now) {
        unnamedChanges++;
        lastUnnamedAt = now;
    }

    public long unnamedChanges() {
        return unnamedChanges;
    }

    public boolean hasUnnamedChangeSince(long time) {
        return unnamedChanges > 0 && lastUnnamedAt >= time;
    }
}
