package io.rollcall.replication.eureka;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.request.ClientChange;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Eureka servers that this node replicates with. All of them receive the changes by this node's clients, and none
 * that a Eureka server sent. State is confined to the loop; any thread may call the methods.
 */
public final class EurekaPeers {
    private static final Logger log = LoggerFactory.getLogger(EurekaPeers.class);

    private static final Duration ROUND = Duration.ofMillis(500);
    /** Limit of client changes that wait for the loop: a few seconds of traffic of a large registry. */
    private static final int MAX_QUEUED_CHANGES = 200_000;

    private final Replica replica;
    private final EurekaTransport transport;
    private final Loop loop;
    private final RandomGenerator random;
    private final EurekaPeerSettings settings;
    private final TreeMap<PeerAddress, Peer> peers = new TreeMap<>();
    private final ConcurrentLinkedQueue<ClientChange> changes = new ConcurrentLinkedQueue<>();
    private final AtomicInteger queuedChanges = new AtomicInteger();
    private final AtomicLong droppedChanges = new AtomicLong();
    private final AtomicBoolean pumping = new AtomicBoolean();
    private boolean stopped;
    private volatile boolean compared;
    private volatile List<EurekaPeerView> views = List.of();

    private record Peer(EurekaSender sender, FullComparison comparison) {}

    public EurekaPeers(
            Replica replica,
            EurekaTransport transport,
            Loop loop,
            RandomGenerator random,
            EurekaPeerSettings settings) {
        this.replica = replica;
        this.transport = transport;
        this.loop = loop;
        this.random = random;
        this.settings = settings;
    }

    /** Starts the regular comparisons with each server. To be called once. */
    public void start() {
        loop.execute(this::round);
    }

    /** Sends all queued changes at once, then runs {@code whenDone} on the loop; never if a server is unreachable. */
    public void finish(Runnable whenDone) {
        loop.execute(() -> {
            pump();
            Set<PeerAddress> unsent = new HashSet<>(peers.keySet());
            if (unsent.isEmpty()) {
                whenDone.run();
            }
            peers.forEach((address, peer) -> peer.sender.finish(() -> {
                if (unsent.remove(address) && unsent.isEmpty()) {
                    whenDone.run();
                }
            }));
        });
    }

    public void stop() {
        replica.onClientChange(null);
        loop.execute(() -> {
            stopped = true;
            removeAllBut(Set.of());
        });
    }

    /** Sets the current servers. Queued changes for a removed server are dropped. */
    public void peers(Set<PeerAddress> addresses) {
        Set<PeerAddress> now = Set.copyOf(addresses);
        // Without servers there is no listener, so a renewal has no extra cost.
        replica.onClientChange(now.isEmpty() ? null : this::enqueue);
        loop.execute(() -> {
            if (stopped) {
                return;
            }
            removeAllBut(now);
            now.forEach(address -> peers.computeIfAbsent(address, this::peer));
            compare();
        });
    }

    private Peer peer(PeerAddress address) {
        EurekaSender sender = new EurekaSender(address, replica, transport, loop, random, settings);
        return new Peer(sender, new FullComparison(sender, replica, transport, loop, settings.mostInstances()));
    }

    private void removeAllBut(Set<PeerAddress> kept) {
        peers.forEach((address, peer) -> {
            if (!kept.contains(address)) {
                peer.sender.stop();
                peer.comparison.stop();
            }
        });
        peers.keySet().retainAll(kept);
    }

    private void enqueue(ClientChange change) {
        // Eureka servers have no namespaces.
        if (!Namespace.PUBLIC.contains(change.instance().key())) {
            return;
        }
        if (queuedChanges.incrementAndGet() > MAX_QUEUED_CHANGES) {
            queuedChanges.decrementAndGet();
            if (droppedChanges.getAndIncrement() == 0) {
                log.error(
                        "clients change instances faster than this node can pass the changes on to Eureka servers. Some"
                                + " are lost there until the clients renew; give this node more CPU time");
            }
            return;
        }
        changes.add(change);
        if (pumping.compareAndSet(false, true)) {
            loop.execute(this::pump);
        }
    }

    private void pump() {
        pumping.set(false);
        for (ClientChange change = changes.poll(); change != null; change = changes.poll()) {
            queuedChanges.decrementAndGet();
            for (Peer peer : peers.values()) {
                peer.sender.offer(change);
            }
        }
        peers.values().forEach(peer -> peer.sender.pump());
    }

    private void round() {
        if (!stopped) {
            loop.after(ROUND, this::round);
            compare();
        }
    }

    private void compare() {
        peers.values().forEach(peer -> peer.comparison.round());
        compared |= peers.values().stream().anyMatch(peer -> peer.comparison.hasSucceeded());
        views = peers.values().stream()
                .map(peer -> peer.sender.view(peer.comparison.view()))
                .toList();
    }

    /** Whether a full comparison with any server has ever succeeded. Then this node has their instances. */
    public boolean haveCompared() {
        return compared;
    }

    /** Returns the state of each server, sorted by address and at most half a second old. */
    public List<EurekaPeerView> views() {
        return views;
    }

    public long droppedChanges() {
        return droppedChanges.get();
    }
}
