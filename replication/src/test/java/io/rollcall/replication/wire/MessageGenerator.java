package io.rollcall.replication.wire;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.replication.record.HoldState;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.record.TombstoneReason;
import io.rollcall.replication.record.Vector;
import io.rollcall.replication.record.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.jspecify.annotations.Nullable;

/**
 * Generates messages of every kind, with values from the full range of each field. The same seed gives the same
 * message.
 */
public final class MessageGenerator {
    private static final List<String> NAMES = List.of(
            "a",
            "node-b.example.internal",
            "Größe",
            "\uD83D\uDE00",
            "with \"quotes\" and \\ and ~",
            "x".repeat(63),
            "x".repeat(64),
            "ü".repeat(65),
            "y".repeat(255));

    private final RandomGenerator random;

    public MessageGenerator(long seed) {
        random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
    }

    RandomGenerator random() {
        return random;
    }

    private <T> T any(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private <T> List<T> some(Supplier<T> element) {
        List<T> values = new ArrayList<>();
        int count = random.nextInt(4) == 0 ? 0 : random.nextInt(6);
        for (int i = 0; i < count; i++) {
            values.add(element.get());
        }
        return values;
    }

    /** Returns a number with a random bit length, so that every encoded length occurs. */
    private long number() {
        return random.nextLong() >> random.nextInt(64);
    }

    /** Returns such a number for a value to which others are added; halved, so that the sum cannot overflow. */
    private long counted() {
        return number() >> 1;
    }

    private long natural() {
        return number() & Long.MAX_VALUE;
    }

    NodeId node() {
        return new NodeId(any(NAMES), random.nextInt(3) == 0 ? counted() : random.nextInt(2));
    }

    private InstanceKey key() {
        return new InstanceKey(any(List.of("ORDERS", "BILLING-SERVICE", "ÄÖ", "Z".repeat(255))), any(NAMES));
    }

    private Version version(@Nullable TombstoneReason reason, long contentHash) {
        return new Version(
                counted(), counted(), reason == TombstoneReason.CANCEL, counted(), reason != null, contentHash, node());
    }

    private Version version() {
        return version(random.nextBoolean() ? any(List.of(TombstoneReason.values())) : null, number());
    }

    private Dot dot() {
        return new Dot(node(), Math.max(1, natural()));
    }

    private EncodedInstance statement(InstanceKey key) {
        Instance instance = Instance.of(key.app(), key.id(), any(NAMES), "10.0.0.1", new Port(8080, true))
                .withStatus(any(List.of(InstanceStatus.values())))
                .withLease(new LeaseTerms(random.nextInt(1, 1_000), random.nextInt(1, 1_000)))
                .withLastDirtyTimestamp(natural())
                .withMetadata(Map.of(any(NAMES), any(NAMES)));
        return EncodedInstance.of(random.nextBoolean() ? instance : instance.withVips(new Vips(null, any(NAMES))));
    }

    private InstanceRecord instance() {
        InstanceKey key = key();
        if (random.nextInt(3) == 0) {
            TombstoneReason reason = any(List.of(TombstoneReason.values()));
            return new InstanceRecord(key, version(reason, number()), null, reason, dot(), natural());
        }
        EncodedInstance encoded = statement(key);
        return new InstanceRecord(key, version(null, encoded.contentHash()), encoded, null, dot(), natural(), hold());
    }

    private HoldState hold() {
        return random.nextBoolean()
                ? HoldState.NONE
                : new HoldState(
                        counted(),
                        random.nextBoolean() ? null : any(List.of(HoldReason.values())),
                        any(List.of(HoldState.Port.values())),
                        any(List.of(HoldState.Conclusion.values())),
                        random.nextBoolean() ? null : dot());
    }

    private @Nullable InstanceStatus statusOrNone() {
        return random.nextInt(3) == 0 ? null : any(List.of(InstanceStatus.values()));
    }

    RegistryRecord record() {
        return random.nextInt(3) == 0 ? new OverrideRecord(key(), statusOrNone(), counted(), dot()) : instance();
    }

    private Vector vector() {
        SortedMap<NodeId, Long> reached = new TreeMap<>();
        some(this::node).forEach(node -> reached.put(node, natural()));
        return new Vector(reached);
    }

    private SortedMap<String, Long> retired() {
        SortedMap<String, Long> retired = new TreeMap<>();
        some(() -> any(NAMES)).forEach(name -> retired.put(name, counted()));
        return retired;
    }

    private @Nullable Cursor cursor() {
        return random.nextBoolean() ? null : new Cursor(random.nextInt(1_024), random.nextBoolean() ? null : key());
    }

    private DigestKey digestKey() {
        return new DigestKey(number(), number());
    }

    private RecordName name() {
        return new RecordName(key(), any(List.of(RecordName.Of.values())));
    }

    private OutboxItem.Write write() {
        return random.nextBoolean()
                ? new OutboxItem.Write.Whole(record())
                : new OutboxItem.Write.ByHash(key(), version(), dot(), natural(), hold());
    }

    private OutboxItem item() {
        if (random.nextBoolean()) {
            long from = natural() / 2;
            return new OutboxItem.Push(from, from + natural() / 2, some(this::write));
        }
        return new OutboxItem.Summary(
                some(() -> new OutboxItem.Summary.Progress(
                        node(), natural(), natural(), any(List.of(Silence.values())), Duration.ZERO)),
                retired(),
                List.copyOf(new LinkedHashSet<>(some(this::node))));
    }

    private Listed listed() {
        return random.nextBoolean()
                ? new Listed.OfInstance(key(), version(), dot(), hold())
                : new Listed.OfOverride(key(), statusOrNone(), counted(), dot());
    }

    private PeerAnswer.Forwarded.Result result() {
        return switch (random.nextInt(3)) {
            case 0 -> new PeerAnswer.Forwarded.Result.Renewed();
            case 1 -> new PeerAnswer.Forwarded.Result.NotFound();
            default -> new PeerAnswer.Forwarded.Result.Conflict(instance());
        };
    }

    private List<Integer> buckets() {
        return some(() -> random.nextInt(1_024)).stream().sorted().distinct().toList();
    }

    PeerRequest request(PeerRequest.Kind kind) {
        return switch (kind) {
            case BATCH -> new PeerRequest.Batch(some(this::item));
            case PULL -> new PeerRequest.Pull(vector(), random.nextBoolean(), cursor());
            case DIGEST -> new PeerRequest.Digest(digestKey(), number());
            case BUCKETS -> new PeerRequest.Buckets(digestKey(), some(this::number));
            case REPAIR -> new PeerRequest.Repair(vector(), some(this::record), some(this::name), some(this::name));
            case FORWARD ->
                new PeerRequest.Forward(node(), some(() -> new PeerRequest.Forward.Renewal(key(), version())));
            case CLAIM ->
                new PeerRequest.Claims(some(() -> new PeerRequest.Claims.Claim(key(), Duration.ofNanos(natural()))));
            case INQUIRY -> new PeerRequest.Inquiry(any(NAMES));
            case TOLD -> new PeerRequest.DeliveryQuery(number(), vector(), natural(), Namespace.PUBLIC, Set.of());
        };
    }

    PeerAnswer answer(PeerRequest.Kind kind) {
        if (random.nextInt(8) == 0) {
            return new PeerAnswer.Declined(any(NAMES));
        }
        return switch (kind) {
            case BATCH -> new PeerAnswer.Taken(some(this::key));
            case PULL ->
                new PeerAnswer.Part(
                        random.nextBoolean(),
                        random.nextBoolean(),
                        vector(),
                        vector(),
                        retired(),
                        some(() -> new PeerAnswer.Part.HomeAge(
                                node(), natural(), Duration.ofNanos(natural()), any(List.of(Silence.values())))),
                        digestKey(),
                        some(this::record),
                        cursor(),
                        new HomeReport(vector(), some(this::stay)));
            case DIGEST -> new PeerAnswer.Root(digestKey(), number());
            case BUCKETS -> new PeerAnswer.Listing(digestKey(), vector(), buckets(), some(this::listed));
            case REPAIR -> new PeerAnswer.Repaired(some(this::record));
            case CLAIM ->
                new PeerAnswer.ClaimResults(some(() -> any(List.of(PeerAnswer.ClaimResults.ClaimResult.values()))));
            case INQUIRY -> new PeerAnswer.Insight(any(NAMES));
            case FORWARD -> new PeerAnswer.Forwarded(some(this::result));
            case TOLD ->
                new PeerAnswer.Watching(
                        List.copyOf(EnumSet.allOf(PeerAnswer.Watching.State.class))
                                .get(random.nextInt(4)),
                        random.nextInt(9),
                        random.nextInt(9),
                        random.nextInt(9),
                        Duration.ofMillis(random.nextInt(90_000)));
        };
    }

    private HomeReport.Stay stay() {
        return new HomeReport.Stay(
                new RememberedHome(node(), natural(), duration(), duration(), duration()),
                duration(),
                random.nextBoolean() ? null : duration());
    }

    private Duration duration() {
        return Duration.ofNanos(natural() >> 1);
    }
}
