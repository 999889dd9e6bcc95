package io.rollcall.replication.record;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.EncodedInstance;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Generates records from few values for each field, so that their versions often collide. The same seed gives the same
 * records on every machine.
 */
public final class RecordGenerator {
    public static final List<InstanceKey> KEYS =
            List.of(new InstanceKey("ORDERS", "a"), new InstanceKey("ORDERS", "b"), new InstanceKey("BILLING", "a"));
    static final List<NodeId> NODES =
            List.of(new NodeId("one", 1), new NodeId("one", 2), new NodeId("two", 1), new NodeId("three", 7));

    private static final List<EncodedInstance> STATEMENTS = List.of(
            EncodedInstance.of(Instance.of("ORDERS", "a", "h", "1.1.1.1", new Port(1, true))),
            EncodedInstance.of(Instance.of("ORDERS", "a", "h", "1.1.1.1", new Port(2, true))),
            EncodedInstance.of(Instance.of("ORDERS", "a", "h", "1.1.1.1", new Port(2, true)))
                    .withStatus(InstanceStatus.DOWN));

    private final RandomGenerator random;
    private long seq;

    public RecordGenerator(long seed) {
        random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
    }

    public RandomGenerator random() {
        return random;
    }

    public <T> T any(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    Version version(@Nullable TombstoneReason reason, long contentHash) {
        return new Version(
                random.nextInt(2),
                random.nextInt(2),
                reason == TombstoneReason.CANCEL,
                random.nextInt(2),
                reason != null,
                contentHash,
                any(NODES));
    }

    Version version() {
        return version(random.nextBoolean() ? any(List.of(TombstoneReason.values())) : null, random.nextInt(2));
    }

    /** Returns a record with a new dot. */
    public RegistryRecord record() {
        Dot dot = new Dot(any(NODES), ++seq);
        if (random.nextInt(3) == 0) {
            InstanceStatus status =
                    random.nextBoolean() ? null : any(List.of(InstanceStatus.DOWN, InstanceStatus.OUT_OF_SERVICE));
            return new OverrideRecord(any(KEYS), status, random.nextInt(3), dot);
        }
        if (random.nextInt(3) == 0) {
            TombstoneReason reason = any(List.of(TombstoneReason.values()));
            return new InstanceRecord(any(KEYS), version(reason, 0), null, reason, dot);
        }
        EncodedInstance encoded = any(STATEMENTS);
        HoldState hold = new HoldState(
                random.nextInt(2), null, HoldState.Port.UNKNOWN, any(List.of(HoldState.Conclusion.values())), null);
        return new InstanceRecord(any(KEYS), version(null, encoded.contentHash()), encoded, null, dot, 0, hold);
    }

    public List<RegistryRecord> records(int count) {
        return Stream.generate(this::record).limit(count).toList();
    }

    /** Returns the same records in random order. */
    public List<RegistryRecord> shuffled(List<RegistryRecord> records) {
        List<RegistryRecord> shuffled = new ArrayList<>(records);
        for (int i = shuffled.size() - 1; i > 0; i--) {
            Collections.swap(shuffled, i, random.nextInt(i + 1));
        }
        return shuffled;
    }
}
