package io.rollcall.server.protocol.nacos.lease;

import static java.util.Objects.requireNonNull;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.platform.network.ClientConnection;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.naming.ClientKind;
import io.rollcall.server.protocol.nacos.naming.NacosException;
import io.rollcall.server.protocol.nacos.naming.Naming;
import io.rollcall.server.protocol.nacos.naming.Service;
import io.rollcall.server.registry.Caller;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ephemeral instances that one connection has registered. They have ordinary leases, which the node renews. Thread-safe.
 *
 * <p>The connection takes back an instance that was removed or replaced, for example by an old request that a paused node
 * has processed. It first asks its client for a message, because the client may have left without this node noticing.
 * If the client answers, it may share the instance with another process. The instance then ends with the last of them.
 */
public final class ConnectionInstances {
    private static final Logger log = LoggerFactory.getLogger(ConnectionInstances.class);

    private final ConnectionLeases leases;

    /** By the stored name of the application. No inner map is empty. */
    private final Map<String, Map<InstanceKey, Owned>> services = new HashMap<>(2);

    /** Instances to register again at the next message of the client. */
    private final Set<InstanceKey> lost = new HashSet<>(2);

    /** Instances that were registered again since the last renewal. */
    private final Set<InstanceKey> contested = new HashSet<>(2);

    private Runnable askForMessage = () -> {};
    private volatile ClientKind client = ClientKind.OTHER;

    /** Null if the node removes the instances too soon for crash detection to help. */
    private @Nullable ClientConnection watched;

    /** Whether the client has sent a message after another registration had replaced one of its own. */
    private volatile boolean isShared;

    /** The peers that were linked when the connection closed. Only a client that repeats its requests late has any. */
    private volatile Set<String> possibleNextNodes = Set.of();

    private boolean isQuiet;
    private volatile boolean hasEnded;

    ConnectionInstances(ConnectionLeases leases) {
        this.leases = leases;
    }

    /** Sets the action that makes the client send a message. It must not block. */
    public synchronized void onLoss(Runnable action) {
        askForMessage = action;
    }

    /** Must precede the first registration. */
    public synchronized void setClient(ClientKind kind) {
        client = kind;
        watched = kind.reconnectTime().compareTo(ConnectionLeases.FAULT_WINDOW) > 0
                ? ClientConnection.renewedByNode()
                : null;
    }

    /**
     * Makes these the connection's only instances of a service. A wrong instance changes nothing. If the registry
     * refuses one, those before it stay registered.
     */
    public void replace(Service service, List<NacosInstance> wanted, Caller caller) {
        registerAll(service, wanted, caller).forEach(unwanted -> cancel(unwanted, caller));
    }

    /** Returns the connection's other instances of the service. */
    private synchronized List<InstanceKey> registerAll(Service service, List<NacosInstance> wanted, Caller caller) {
        if (hasEnded) {
            throw new NacosException(NacosException.Code.NO_SETUP, "this connection has ended");
        }
        Map<InstanceKey, Instance> next = new LinkedHashMap<>();
        for (NacosInstance each : wanted) {
            Instance instance = Naming.stored(service, each).withLease(client.lease());
            next.put(instance.key(), instance);
        }
        if (next.size() > 1) {
            // A caller without the right must leave no event.
            leases.naming.requireRightToChange(caller, service);
            next.values().forEach(instance -> leases.naming.requireAllowedAddress(instance, caller));
        }

        // New instances come first, so that subscribers never see an empty service in between.
        next.values().forEach(instance -> register(instance, caller.withConnection(watched)));
        return services.getOrDefault(service.stored().text(), Map.of()).keySet().stream()
                .filter(key -> !next.containsKey(key))
                .toList();
    }

    private void register(Instance instance, Caller caller) {
        Owned before = owned(instance.key());
        if (before != null
                && before.versioned().withLastDirtyTimestamp(0).equals(instance)
                && leases.naming.isLatest(before.versioned())
                && leases.naming.renew(instance.key(), caller)) {
            return;
        }
        leases.memory.take(Owned.bytes(instance));
        Owned owned;
        try {
            Instance versioned = leases.naming.registerVersion(instance, caller);
            owned = new Owned(versioned, caller, versioned.lastDirtyTimestamp());
        } catch (RuntimeException refused) {
            leases.memory.giveBack(Owned.bytes(instance));
            throw refused;
        }
        if (before != null) {
            leases.memory.giveBack(before.bytes());
        } else if (services.isEmpty()) {
            leases.holders.incrementAndGet();
        }
        services.computeIfAbsent(instance.app(), _ -> new HashMap<>(2)).put(instance.key(), owned);
        lost.remove(instance.key());
        if (before == null) {
            leases.follow(instance.key(), this);
        }
    }

    /**
     * Cancels this connection's instance at an address, preferably that of the named cluster. Returns false if the
     * caller must cancel it instead, because this connection has none there.
     */
    public boolean deregister(Service service, NacosInstance named, Caller caller) {
        Owned owned = hasEnded ? null : find(service, named);
        if (owned != null) {
            cancel(owned.key(), caller);
            return true;
        }
        InstanceKey key = Naming.key(service, named);
        if (!client.has(ClientKind.Trait.REPEATS_LATE)
                || leases.naming.ephemeralVersion(key).orElse(0) == 0) {
            return false;
        }
        // The client may be a worker that has not repeated its registration yet.
        leases.naming.requireRightToCancel(key, caller);
        leases.shared.handOver(key, true, others -> {
            if (others != SharedInstances.Others.SOME) {
                attempt(key, () -> leases.naming.cancelEphemeral(key, caller));
            }
        });
        return true;
    }

    private synchronized @Nullable Owned find(Service service, NacosInstance named) {
        Owned exact = owned(Naming.key(service, named));
        return exact != null
                ? exact
                : services.getOrDefault(service.stored().text(), Map.of()).values().stream()
                        .filter(owned -> owned.versioned().ipAddr().equals(named.ip())
                                && owned.versioned().port().number() == named.port())
                        .min(Comparator.comparing(owned -> owned.versioned().id()))
                        .orElse(null);
    }

    /** The client does not wait for the peers, because a silent one would make its request fail. */
    private void cancel(InstanceKey key, Caller caller) {
        synchronized (this) {
            Owned owned = hasEnded ? null : owned(key);
            if (owned == null) {
                return;
            }
            if (owned.isCopy() || !(isShared || leases.hasOtherOwner(key, this))) {
                leases.naming.cancelVersion(owned.versioned(), caller);
                drop(owned);
                return;
            }
            leases.naming.requireRightToCancel(key, caller);
            drop(owned);
        }
        long listed = leases.naming.ephemeralVersion(key).orElse(0);
        leases.shared.handOver(
                key,
                isShared,
                others -> attempt(key, () -> {
                    if (others == SharedInstances.Others.UNKNOWN && leases.naming.isChangedByOperator(key)) {
                        // This keeps the drain, but any node that has renewed the instance lately brings it back.
                        leases.naming.disconnect(key, listed, caller);
                    } else if (others != SharedInstances.Others.SOME) {
                        // A worker at a silent node registers the instance again when that node gets the cancel.
                        leases.naming.cancelEphemeral(key, caller);
                    }
                }));
    }

    private void drop(Owned owned) {
        InstanceKey key = owned.key();
        services.computeIfPresent(key.app(), (app, all) -> {
            all.remove(key);
            return all.isEmpty() ? null : all;
        });
        lost.remove(key);
        leases.unfollow(key, this);
        leases.memory.giveBack(owned.bytes());
        if (services.isEmpty()) {
            leases.holders.decrementAndGet();
        }
    }

    /** Renews all leases. Returns false if the registry has lost an instance. */
    public synchronized boolean renew() {
        contested.clear();
        if (!hasEnded) {
            forEach(owned -> {
                if (!leases.naming.renew(owned.key(), owned.caller()) || owned.isDisplaced(leases.naming)) {
                    lost.add(owned.key());
                }
            });
        }
        return lost.isEmpty();
    }

    /** Whether the registry has lost an instance that only a newer token can register again. */
    public synchronized boolean needsNewToken() {
        for (Map<InstanceKey, Owned> service : services.values()) {
            for (Owned owned : service.values()) {
                if (owned.caller().hasExpiredToken() && leases.naming.registry().registered(owned.key()) == null) {
                    return true;
                }
            }
        }
        return false;
    }

    public synchronized boolean isEmpty() {
        return services.isEmpty();
    }

    boolean isOpen() {
        return !hasEnded;
    }

    boolean isShared() {
        return isShared;
    }

    /** Notes that the client has sent nothing for a while, so it may have left this connection. */
    public synchronized void markQuiet() {
        isQuiet = true;
    }

    /** Returns whether this connection keeps an instance that another one has given up. It then registers it again. */
    synchronized boolean takeOver(InstanceKey key) {
        Owned owned = hasEnded || (isQuiet && !isShared) ? null : owned(key);
        if (owned == null || owned.isCopy()) {
            return false;
        }
        if (owned.isReplaced(leases.naming) && lost.add(key)) {
            askForMessage.run();
        }
        return true;
    }

    /** Whether the current thread is changing the registry for this connection. */
    boolean isWriter() {
        return Thread.holdsLock(this);
    }

    /** Compares an instance with the registry after a change. */
    synchronized void changed(InstanceKey key) {
        Owned owned = hasEnded || lost.contains(key) ? null : owned(key);
        if (owned == null || !owned.isDisplaced(leases.naming)) {
            return;
        }
        if (!contested.contains(key)) {
            lost.add(key);
            askForMessage.run();
        } else {
            // Two open connections with one address would otherwise replace each other's registration without end.
            long other = leases.naming.ephemeralVersion(key).orElse(0);
            requireNonNull(services.get(key.app())).put(key, new Owned(owned.versioned(), owned.caller(), other));
        }
    }

    /**
     * Registers lost instances again. Call it only for a new message of the client: a client that has left this
     * connection may have deregistered them at another node.
     */
    public synchronized void heard() {
        isQuiet = false;
        if (watched != null && !services.isEmpty()) {
            leases.naming.registry().requests().heardClient();
        }
        if (!lost.isEmpty() && !hasEnded) {
            forEach(owned -> {
                if (lost.remove(owned.key())) {
                    isShared |= owned.isReplaced(leases.naming);
                    contested.add(owned.key());
                    register(owned.versioned().withLastDirtyTimestamp(0), owned.caller());
                }
            });
        }
    }

    /** The connection has closed. Its instances are removed unless the client registers them again soon. */
    public synchronized void close() {
        // A worker that has deregistered may still have sent the last request for a listed instance.
        if (watched != null && !hasEnded) {
            watched.closedByClient();
        }
        if (end()) {
            if (client.has(ClientKind.Trait.REPEATS_LATE)) {
                possibleNextNodes = leases.linkedPeers();
            }
            leases.closed(this, client.reconnectTime());
        }
    }

    /** The connection has ended, and says nothing about the client. Its instances stay until their leases end. */
    public synchronized void abandon() {
        if (end()) {
            forget();
        }
    }

    /**
     * Records that the client has left at this node's request. During a partition, this node may not see the client
     * register at another node.
     */
    public synchronized void moved() {
        forEach(owned -> leases.naming.registry().clientMoved(owned.key()));
        abandon();
    }

    /** Returns whether the connection had instances until now. */
    private boolean end() {
        boolean wasHolder = !hasEnded && !services.isEmpty();
        hasEnded = true;
        if (wasHolder) {
            leases.holders.decrementAndGet();
        }
        return wasHolder;
    }

    /** Lets the other workers register the instances again, so that {@link #removeAll} leaves no gap. */
    void handOverAll() {
        all().forEach(owned -> leases.shared.handOver(owned.key(), true, others -> {}));
    }

    /** Leaves the instances to their leases if a link has failed since the close: it may hide the next registration. */
    void removeAll() {
        boolean hasLostPeer =
                !possibleNextNodes.isEmpty() && !leases.linkedPeers().containsAll(possibleNextNodes);
        for (Owned owned : all()) {
            InstanceKey key = owned.key();
            if (leases.handOver(key) > 0) {
                continue;
            }
            if (hasLostPeer) {
                leases.naming.registry().clientMoved(key);
            } else {
                attempt(key, () -> leases.naming.disconnect(key, owned.version(), owned.endedCaller()));
            }
        }
        forget();
    }

    private synchronized List<Owned> all() {
        return services.values().stream()
                .flatMap(service -> service.values().stream())
                .toList();
    }

    synchronized void forget() {
        forEach(owned -> {
            leases.memory.giveBack(owned.bytes());
            leases.unfollow(owned.key(), this);
        });
        services.clear();
    }

    private void forEach(Consumer<Owned> action) {
        for (Map<InstanceKey, Owned> service : services.values()) {
            for (Owned owned : service.values()) {
                attempt(owned.key(), () -> action.accept(owned));
            }
        }
    }

    /** No client waits for this change. After a refusal, the next renewal tries again, or the lease ends. */
    private static void attempt(InstanceKey key, Runnable change) {
        try {
            change.run();
        } catch (NacosException refused) {
            log.debug("the registry rejected a change of {}: {}", key, refused.getMessage());
        }
    }

    private @Nullable Owned owned(InstanceKey key) {
        return services.getOrDefault(key.app(), Map.of()).get(key);
    }
}
