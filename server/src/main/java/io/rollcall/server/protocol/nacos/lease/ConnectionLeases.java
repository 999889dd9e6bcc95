package io.rollcall.server.protocol.nacos.lease;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.server.cluster.Peers;
import io.rollcall.server.protocol.nacos.naming.ClientMemory;
import io.rollcall.server.protocol.nacos.naming.Naming;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells connections of the changes of their instances, and decides what happens to those of ended connections. Thread-safe.
 *
 * <p>A client that moves closes its old connection first, and repeats its registrations some seconds later. The node
 * therefore waits before it removes, and then removes only instances without a newer registration. If many connections end
 * together, the network or a proxy has probably failed. Their leases then run out instead, so that self-preservation
 * can hold them.
 */
public final class ConnectionLeases {
    private static final Logger log = LoggerFactory.getLogger(ConnectionLeases.class);

    /** Connections that end within this time have ended together. No client has less time to reconnect. */
    static final Duration FAULT_WINDOW = Duration.ofSeconds(5);

    /** A fault is more than this number, and more than this part, of the connections with instances. */
    private static final int FAULT_CONNECTIONS = 5;

    private static final int FAULT_PERCENT = 15;

    final Naming naming;
    final ClientMemory memory;
    final SharedInstances shared;
    private final Supplier<Peers> peers;
    private final Loop loop;

    /** Open connections that have instances. */
    final AtomicInteger holders = new AtomicInteger();

    /** The connections that have registered each instance; nearly always one. */
    private final Map<InstanceKey, Set<ConnectionInstances>> followers = new ConcurrentHashMap<>();

    /** The changed instances for which a task waits on the loop. */
    private final Set<InstanceKey> changed = ConcurrentHashMap.newKeySet();

    private final LongAdder spared = new LongAdder();

    /** Ended connections are numbered from 1. Guarded by this, like the next two. */
    private long ended;

    private long decided;
    private long lastOfFault;

    public ConnectionLeases(Naming naming, ClientMemory memory, Supplier<Peers> peers, Loop loop) {
        this.naming = naming;
        this.memory = memory;
        this.peers = peers;
        this.loop = loop;
        shared = new SharedInstances(peers, loop, this::handOver);
    }

    /** Begins to answer the peers. */
    public void start() {
        shared.start();
    }

    public ConnectionInstances open() {
        return new ConnectionInstances(this);
    }

    void follow(InstanceKey key, ConnectionInstances connection) {
        followers.compute(key, (_, before) -> {
            Set<ConnectionInstances> all = before == null ? new CopyOnWriteArraySet<>() : before;
            all.add(connection);
            return all;
        });
    }

    void unfollow(InstanceKey key, ConnectionInstances connection) {
        followers.computeIfPresent(key, (_, all) -> {
            all.remove(connection);
            return all.isEmpty() ? null : all;
        });
    }

    /** Whether another open connection of this node has registered an instance. Takes no lock. */
    boolean hasOtherOwner(InstanceKey key, ConnectionInstances own) {
        return followers.getOrDefault(key, Set.of()).stream().anyMatch(other -> other != own && other.isOpen());
    }

    /** Passes an instance on to the open connections of this node that have it, and returns their number. */
    int handOver(InstanceKey key) {
        int owners = 0;
        for (ConnectionInstances connection : followers.getOrDefault(key, Set.of())) {
            owners += connection.takeOver(key) ? 1 : 0;
        }
        return owners;
    }

    /** Notes a change. It runs on the thread of the writer, and under its locks. */
    public void changed(InstanceKey key) {
        if (concernsAnotherConnection(key) && changed.add(key)) {
            loop.execute(() -> {
                changed.remove(key);
                followers.getOrDefault(key, Set.of()).forEach(connection -> connection.changed(key));
            });
        }
    }

    /**
     * Whether a connection other than the one making the change follows this instance. A connection is not notified of
     * its own changes, because that would wake the loop for each registration.
     */
    private boolean concernsAnotherConnection(InstanceKey key) {
        for (ConnectionInstances connection : followers.getOrDefault(key, Set.of())) {
            if (!connection.isWriter()) {
                return true;
            }
        }
        return false;
    }

    /** The peers that exchange messages with this node in both directions. */
    Set<String> linkedPeers() {
        return peers.get().view().peers().stream()
                .filter(peer -> peer.link() == ClusterView.Link.UP)
                .map(ClusterView.Peer::name)
                .collect(Collectors.toSet());
    }

    synchronized void closed(ConnectionInstances instances, Duration reconnectTime) {
        long number = ++ended;
        long recent = ended - decided;
        if (recent > FAULT_CONNECTIONS && recent * 100 > (holders.get() + recent) * FAULT_PERCENT) {
            if (lastOfFault <= decided) {
                log.warn(
                        "many Nacos connections ended within {} s, probably by a network fault. Their instances stay until their leases expire",
                        FAULT_WINDOW.toSeconds());
            }
            lastOfFault = number;
        }
        if (instances.isShared()) {
            loop.execute(instances::handOverAll);
        }
        loop.after(FAULT_WINDOW, () -> {
            if (isPartOfFault(number)) {
                spared.increment();
                instances.forget();
            } else {
                loop.after(reconnectTime.minus(FAULT_WINDOW), instances::removeAll);
            }
        });
    }

    private synchronized boolean isPartOfFault(long number) {
        decided++;
        return number <= lastOfFault;
    }

    /** The number of connections whose end counted as a network fault. */
    public long faults() {
        return spared.sum();
    }
}
