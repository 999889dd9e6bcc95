package io.rollcall.replication;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.TombstoneReason;
import io.rollcall.replication.record.Version;
import io.rollcall.replication.wire.OutboxItem;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Instances and records as tests need them. */
public final class InstanceFixtures {
    /** Some day in 2026; a test's stamps are given relative to it. */
    public static final long START = 1_780_000_000_000L;

    private InstanceFixtures() {}

    public static InstanceKey key(String id) {
        return new InstanceKey("ORDERS", id);
    }

    /** An instance that is UP, with Eureka's lease of 90 s, stamped at the start of time. */
    public static Instance up(String id) {
        return Instance.of("ORDERS", id, "host-" + id, "10.0.0.1", new Port(8080, true))
                .withLastDirtyTimestamp(START);
    }

    public static Instance up(String id, int renewalSeconds, int durationSeconds) {
        return up(id).withLease(new LeaseTerms(renewalSeconds, durationSeconds));
    }

    /** The same instance with something else to say. */
    public static Instance saying(Instance instance, String what) {
        return instance.withMetadata(Map.of("says", what));
    }

    /** As it comes from a sender that knows of an override. */
    public static RegisteredInstance claiming(Instance instance, InstanceStatus override) {
        return new RegisteredInstance(instance, new Registration(override, 0, 0, 0, 0, 0, ActionType.ADDED, false));
    }

    public static Version version(NodeId home, long epoch, boolean tombstone, long contentHash) {
        return new Version(START, START, false, epoch, tombstone, contentHash, home);
    }

    /** A live record that its home wrote. */
    public static InstanceRecord written(NodeId home, Instance instance, long epoch, long seq) {
        EncodedInstance encoded = EncodedInstance.of(instance);
        Version version = version(home, epoch, false, encoded.contentHash());
        return new InstanceRecord(instance.key(), version, encoded, null, new Dot(home, seq));
    }

    /** A tombstone of that instance. */
    public static InstanceRecord buried(String id, Version version, TombstoneReason reason, Dot dot) {
        return new InstanceRecord(key(id), version, null, reason, dot);
    }

    /** What a node says of the writers that it knows. */
    public static OutboxItem.Summary summary(OutboxItem.Summary.Progress... writers) {
        return new OutboxItem.Summary(List.of(writers), new TreeMap<>(), List.of());
    }
}
