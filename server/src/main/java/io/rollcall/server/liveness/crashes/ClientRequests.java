package io.rollcall.server.liveness.crashes;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.ProcessMatch;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.InstanceEventListener;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.platform.network.ClientConnection;
import io.rollcall.server.registry.RequestListener;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Notes when and over which connection each instance last renewed or registered. The lease cannot tell that, because an
 * operator's change renews it too. It notes nothing until a {@link CrashDetector} starts. Thread-safe.
 */
public final class ClientRequests implements InstanceEventListener, RequestListener {
    /** The heap of a tracked instance, with its addresses, its timer and its entries in maps. */
    private static final int BYTES_PER_INSTANCE = 680;

    /** Renewals write the shared time at most this often, so that processors do not compete for it. */
    private static final long PRECISION_NANOS = 1_000_000;

    /** The part of the heap budget that tracking leaves free for registrations. */
    private static final int ROOM_PERCENT = 10;

    final PortClaims claims = new PortClaims();

    private final Replica replica;
    private final HeapBudget budget;
    private final LongSupplier clock;
    private final Map<InstanceKey, TrackedInstance> tracked = new ConcurrentHashMap<>();
    private List<TrackedInstance> changed = new ArrayList<>();
    private volatile @Nullable Runnable wake;
    private volatile long lastRenewalAt;

    public ClientRequests(Replica replica, HeapBudget budget, LongSupplier nanos) {
        long origin = nanos.getAsLong();
        this.replica = replica;
        this.budget = budget;
        this.clock = () -> nanos.getAsLong() - origin;
    }

    /** Begins to note requests. {@code onChange} runs when {@link #takeChanged} gets its first instance. */
    void start(Runnable onChange) {
        wake = onChange;
        budget.report(Share.REGISTRY, () -> (long) tracked.size() * BYTES_PER_INSTANCE);
        replica.expiry().onChange(key -> {
            TrackedInstance instance = tracked.get(key);
            if (instance != null) {
                changed(instance);
            }
        });
    }

    /** Notes a renewal. Without a connection, it only ends the doubts about an instance that is already tracked. */
    @Override
    public void renewed(InstanceKey key, @Nullable InetAddress source, @Nullable ClientConnection connection) {
        TrackedInstance instance = find(key, connection);
        if (instance == null) {
            return;
        }
        long now = now();
        if (instance.renewed(source, connection, now)) {
            changed(instance);
        }
        if (connection != null && !connection.isRenewedByNode()) {
            heardAt(now);
        }
    }

    /** Notes a message of an instance that sends no renewals. Like a renewal, it shows that instances reach this node. */
    @Override
    public void heardClient() {
        heardAt(now());
    }

    private void heardAt(long now) {
        if (now - lastRenewalAt > PRECISION_NANOS) {
            lastRenewalAt = now;
        }
    }

    /** Notes an accepted registration. Without a connection, a new process gets no connect until it renews. */
    @Override
    public void registered(
            InstanceKey key, long dirty, @Nullable InetAddress source, @Nullable ClientConnection connection) {
        TrackedInstance instance = find(key, connection);
        if (instance != null) {
            LiveInstance listed = replica.get(key);
            instance.registered(
                    dirty, listed == null ? ProcessMatch.NO_PROCESS : listed.process(), source, connection, now());
            changed(instance);
        }
    }

    @Override
    public void renewedThroughPeer(InstanceKey key) {
        renewed(key, null, null);
    }

    @Override
    public void replaced(@Nullable RegistryRecord before, @Nullable RegistryRecord now) {
        if (now instanceof InstanceRecord written) {
            EncodedInstance earlier = before instanceof InstanceRecord known ? known.encoded() : null;
            claims.replaced(written.key(), earlier, written.encoded(), clock);
            if (earlier == null && written.isLive() && !tracked.isEmpty() && !hasRoom(ROOM_PERCENT / 2)) {
                makeRoom();
            }
        }
    }

    private @Nullable TrackedInstance find(InstanceKey key, @Nullable ClientConnection connection) {
        TrackedInstance known = tracked.get(key);
        if (known != null || connection == null || wake == null) {
            return known;
        }
        LiveInstance listed = replica.get(key);
        return listed == null || !hasRoom(ROOM_PERCENT)
                ? null
                : tracked.computeIfAbsent(listed.key(), first -> new TrackedInstance(listed, now()));
    }

    /** Forgets instances without a finding, so that their memory causes no refused registration. */
    private void makeRoom() {
        for (Iterator<TrackedInstance> all = tracked.values().iterator(); all.hasNext() && !hasRoom(ROOM_PERCENT); ) {
            TrackedInstance instance = all.next();
            synchronized (instance) {
                if (instance.evidence.hold() == null) {
                    forget(instance);
                    changed(instance);
                }
            }
        }
    }

    private boolean hasRoom(int percent) {
        return budget.room(Share.REGISTRY) > budget.limitBytes() / 100 * percent;
    }

    synchronized void changed(TrackedInstance instance) {
        if (!instance.isQueued) {
            instance.isQueued = true;
            changed.add(instance);
            if (changed.size() == 1) {
                Objects.requireNonNull(wake).run();
            }
        }
    }

    synchronized List<TrackedInstance> takeChanged() {
        List<TrackedInstance> taken = changed;
        changed = new ArrayList<>();
        taken.forEach(instance -> instance.isQueued = false);
        return taken;
    }

    @Nullable
    TrackedInstance get(InstanceKey key) {
        return tracked.get(key);
    }

    Stream<TrackedInstance> all() {
        return tracked.values().stream();
    }

    void forget(TrackedInstance instance) {
        tracked.remove(instance.key, instance);
    }

    /** When any client last renewed directly at this node. */
    long lastRenewalAt() {
        return lastRenewalAt;
    }

    /** Nanoseconds since the node's start. */
    long now() {
        return clock.getAsLong();
    }
}
