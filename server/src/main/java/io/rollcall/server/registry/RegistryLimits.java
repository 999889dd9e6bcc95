package io.rollcall.server.registry;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.GrowthLimits;
import io.rollcall.replication.replica.state.RegistryFullException;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.platform.config.Keys;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.history.InstanceHistory;
import io.rollcall.server.registry.persistent.PersistentEntries;
import io.rollcall.server.registry.view.RegistryReader;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The limits of the registry, for ephemeral instances and persistent entries together: their number, also by namespace, their share of the
 * heap budget, and the size to which one can grow. Thread-safe.
 */
public final class RegistryLimits implements GrowthLimits {
    /** Growth of a known instance that counts as a repetition, such as by a longer host name. It may use the reserve. */
    private static final int REPETITION_BYTES = 256;

    /** Part of the heap budget for tombstones of long leases: half of the registry's guaranteed part. */
    private static final int LONG_TOMBSTONE_PERCENT = 10;

    /** Namespaces with instances, apart from {@code public}. */
    static final int MAX_NAMESPACES = 1_000;

    private final RegistryReader reader;
    private final int maxPerNamespace;
    private final Replica replica;
    private final PersistentEntries entries;
    private final Consumer<InstanceKey> refused;
    private final HeapBudget budget;
    private final int maxInstances;
    private final int maxDocumentKib;

    private RegistryLimits(
            Config config,
            HeapBudget budget,
            Replica replica,
            PersistentEntries entries,
            RegistryReader reader,
            Consumer<InstanceKey> refused) {
        this.reader = reader;
        this.maxPerNamespace = config.get(Keys.LIMIT_NAMESPACE_INSTANCES);
        this.replica = replica;
        this.entries = entries;
        this.refused = refused;
        this.budget = budget;
        this.maxInstances = config.get(Keys.LIMIT_INSTANCES);
        this.maxDocumentKib = config.get(Keys.LIMIT_DOCUMENT);
    }

    /** Makes both stores report to the budget, and ask the limits before they grow. */
    public static void enforce(
            Config config,
            HeapBudget budget,
            Replica replica,
            PersistentEntries entries,
            RegistryReader reader,
            InstanceHistory history) {

        budget.report(Share.REGISTRY, () -> replica.bytes() + entries.bytes());
        replica.limitBy(new RegistryLimits(
                config, budget, replica, entries, reader, key -> history.refused(key, replica.author())));
        // The entries record their own refusals, because they know the author.
        entries.limitBy(new RegistryLimits(config, budget, replica, entries, reader, key -> {}));
    }

    @Override
    public void admit(InstanceKey key, long bytes, boolean isNew, RequestOrigin origin) {
        if (isNew && replica.size() + entries.sizeWithProposed() >= maxInstances) {
            replica.counters().count(ReplicationCounter.REFUSED_FULL);
            throw refusal(key, "the registry holds " + maxInstances + " instances, as many as limits.instances allows");
        }
        if (isNew && !Namespace.PUBLIC.contains(key)) {
            admitTo(Namespace.of(key), key);
        }
        boolean usesReserve = origin == RequestOrigin.EUREKA_PEER || (!isNew && bytes <= REPETITION_BYTES);
        if (bytes > (usesReserve ? budget.roomWithReserve() : budget.room(Share.REGISTRY))) {
            throw refusal(key, budget.refuse(Share.REGISTRY));
        }
    }

    private void admitTo(Namespace namespace, InstanceKey key) {
        if (maxPerNamespace > 0
                && reader.size(namespace) + entries.proposed().getOrDefault(namespace, 0) >= maxPerNamespace) {
            replica.counters().count(ReplicationCounter.REFUSED_FULL);
            throw refusal(
                    key,
                    "the namespace " + namespace + " holds " + maxPerNamespace
                            + " instances, as many as limits.instances-per-namespace allows");
        }
        if (!reader.exists(namespace) && !entries.proposed().containsKey(namespace)) {
            Set<Namespace> all = new HashSet<>(reader.namespaces().keySet());
            all.addAll(entries.proposed().keySet());
            if (all.size() > MAX_NAMESPACES) {
                replica.counters().count(ReplicationCounter.REFUSED_FULL);
                throw refusal(
                        key,
                        "the registry has " + MAX_NAMESPACES
                                + " namespaces, which is the limit; one ends with its last instance");
            }
        }
    }

    @Override
    public long longTombstoneBytes() {
        return budget.limitBytes() / 100 * LONG_TOMBSTONE_PERCENT;
    }

    @Override
    public boolean admitsFromPeer(long bytes) {
        return bytes <= budget.roomForPeers();
    }

    private RegistryFullException refusal(InstanceKey key, String why) {
        refused.accept(key);
        return new RegistryFullException(why);
    }

    @Override
    public void admitGrown(int statementBytes) {
        if (statementBytes > maxDocumentKib * 1_024) {
            throw new InvalidInstanceException("with this metadata the instance would have " + statementBytes
                    + " bytes, more than the " + maxDocumentKib + " KiB that limits.document-kib allows");
        }
    }
}
