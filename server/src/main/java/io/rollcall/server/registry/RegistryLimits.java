package io.rollcall.server.registry;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.GrowthLimits;
import io.rollcall.replication.replica.state.RegistryFullException;
import io.rollcall.replication.replica.state.RegistryFullException.Limit;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.persistent.PersistentEntries;
import io.rollcall.server.registry.read.RegistryReader;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Enforces the limits on the number of instances (in total and per namespace), on their share of the heap budget, and
 * on the size of one instance. Ephemeral instances and persistent entries count together. Thread-safe.
 *
 * @param refused receives the key of each refused instance, and the limit that refused it
 */
record RegistryLimits(
        Configured max,
        HeapBudget budget,
        Replica replica,
        PersistentEntries entries,
        RegistryReader reader,
        BiConsumer<InstanceKey, Limit> refused)
        implements GrowthLimits {
    /** Growth of a known instance that counts as a repetition, such as by a longer host name. It may use the reserve. */
    private static final int REPETITION_BYTES = 256;

    /** Part of the heap budget for tombstones of long leases: half of the registry's guaranteed part. */
    private static final int LONG_TOMBSTONE_PERCENT = 10;

    /** Part of the heap budget for the tombstones of values. */
    private static final int VALUE_TOMBSTONE_PERCENT = 5;

    /** With several namespaces, the part of the registry's share that is kept for those that take less. */
    private static final int LAST_PART = 10;

    /** The most that one change may take of that part. Otherwise a second namespace could fill it with a few instances. */
    private static final int USUAL_BYTES = 16 << 10;

    /** Namespaces with instances, apart from {@code public}. */
    static final int MAX_NAMESPACES = 1_000;

    /** The limits of the configuration, read once. */
    record Configured(int instances, int perNamespace, int documentKib) {
        Configured(Config config) {
            this(
                    config.get(Keys.LIMIT_INSTANCES),
                    config.get(Keys.LIMIT_NAMESPACE_INSTANCES),
                    config.get(Keys.LIMIT_DOCUMENT));
        }
    }

    @Override
    public void admit(InstanceKey key, long bytes, boolean isNew, RequestOrigin origin) {
        if (isNew) {
            admitNew(key);
        }
        boolean usesReserve = origin == RequestOrigin.EUREKA_PEER || (!isNew && bytes <= REPETITION_BYTES);
        if (bytes > (usesReserve ? budget.roomWithReserve() : budget.room(Share.REGISTRY))) {
            throw refusal(key, Limit.HEAP, budget.refuse(Share.REGISTRY));
        }
        if (!usesReserve) {
            admitToLastPart(key, bytes);
        }
    }

    private void admitToLastPart(InstanceKey key, long bytes) {
        long lastPart = budget.capacity(Share.REGISTRY) / LAST_PART;
        if (budget.room(Share.REGISTRY) - bytes >= lastPart) {
            return;
        }
        Namespace namespace = Namespace.of(key);
        // A limit for each namespace announces further ones.
        boolean isShared = max.perNamespace > 0 || namespaces().anyMatch(other -> !other.equals(namespace));
        if (isShared && (bytes > USUAL_BYTES || isLargest(namespace))) {
            replica.counters().count(ReplicationCounter.REFUSED_NAMESPACE_FULL);
            throw refusal(
                    key,
                    Limit.NAMESPACE_HEAP,
                    "the node keeps the last tenth of the registry from "
                            + (bytes > USUAL_BYTES
                                    ? "instances above " + (USUAL_BYTES >> 10) + " KiB"
                                    : "its largest namespace, " + namespace)
                            + ", so " + budget.refuse(Share.REGISTRY));
        }
    }

    private boolean isLargest(Namespace namespace) {
        long own = bytes(namespace);
        return own > 0 && namespaces().noneMatch(other -> bytes(other) > own);
    }

    /** The namespaces that take heap. One may come twice. */
    private Stream<Namespace> namespaces() {
        return Stream.concat(replica.recordBytes().namespaces().stream(), entries.entryBytes().namespaces().stream());
    }

    /** Includes tombstones, so a namespace cannot fill the registry by registering and cancelling either. */
    private long bytes(Namespace namespace) {
        return replica.recordBytes().of(namespace) + entries.entryBytes().of(namespace);
    }

    /** Checks the number of instances and namespaces. */
    private void admitNew(InstanceKey key) {
        if (replica.size() + entries.size() + entries.proposals().instances() >= max.instances) {
            replica.counters().count(ReplicationCounter.REFUSED_FULL);
            throw refusal(
                    key,
                    Limit.INSTANCES,
                    "the registry holds " + max.instances + " instances, as many as limits.instances allows");
        }
        if (!Namespace.PUBLIC.contains(key)) {
            admitTo(Namespace.of(key), key);
        }
    }

    private void admitTo(Namespace namespace, InstanceKey key) {
        Map<Namespace, Integer> proposed = entries.proposals().byNamespace();
        if (max.perNamespace > 0
                && reader.own().size(namespace) + proposed.getOrDefault(namespace, 0) >= max.perNamespace) {
            replica.counters().count(ReplicationCounter.REFUSED_NAMESPACE_FULL);
            throw refusal(
                    key,
                    Limit.NAMESPACE_INSTANCES,
                    "the namespace " + namespace + " holds " + max.perNamespace
                            + " instances, as many as limits.instances-per-namespace allows");
        }
        if (reader.own().exists(namespace) || proposed.containsKey(namespace)) {
            return;
        }
        Set<Namespace> all = new HashSet<>(reader.own().namespaces().keySet());
        all.addAll(proposed.keySet());
        if (all.size() > MAX_NAMESPACES) {
            replica.counters().count(ReplicationCounter.REFUSED_NEW_NAMESPACE);
            throw refusal(
                    key,
                    Limit.NAMESPACES,
                    "the registry has " + MAX_NAMESPACES
                            + " namespaces, which is the limit; one ends with its last instance");
        }
    }

    @Override
    public long longTombstoneBytes() {
        return budget.limitBytes() / 100 * LONG_TOMBSTONE_PERCENT;
    }

    @Override
    public long valueTombstoneBytes() {
        return budget.limitBytes() / 100 * VALUE_TOMBSTONE_PERCENT;
    }

    @Override
    public boolean admitsFromPeer(long bytes) {
        return bytes <= budget.roomForPeers();
    }

    private RegistryFullException refusal(InstanceKey key, Limit limit, String why) {
        refused.accept(key, limit);
        return new RegistryFullException(limit, why);
    }

    @Override
    public void admitGrown(int statementBytes) {
        if (statementBytes > max.documentKib * 1_024) {
            throw new InvalidInstanceException("with this metadata the instance would have " + statementBytes
                    + " bytes, more than the " + max.documentKib + " KiB that limits.document-kib allows");
        }
    }
}
