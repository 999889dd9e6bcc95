package io.rollcall.server.registry.view;

import static org.junit.jupiter.api.Assumptions.abort;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.internal.Application;
import io.rollcall.client.model.internal.Applications;
import io.rollcall.client.model.internal.StatusCounts;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.EurekaJson;
import io.rollcall.replication.lease.Lease;
import io.rollcall.replication.lease.LeaseBook;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.replication.replica.state.InstanceKind;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.platform.config.Fallbacks;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.registry.compose.ComposedViews;
import io.rollcall.server.registry.format.Answer;
import io.rollcall.server.registry.format.Rendering;
import io.rollcall.server.registry.holds.HoldEvidence;
import io.rollcall.server.registry.holds.Skipping;
import io.rollcall.server.registry.read.Query;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Gzip;
import io.rollcall.testkit.TestProcess;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Collectors;

/** Creates instances and reads answers as clients do. */
public final class ViewFixtures {
    public static final Rendering PLAIN = new Rendering(Rendering.Format.JSON, false, false);
    public static final Rendering GZIP = new Rendering(Rendering.Format.JSON, false, true);

    private static final LeaseBook LEASES = new LeaseBook(Duration.ofMinutes(10), false);

    private ViewFixtures() {}

    /** Holds instances whose leases have expired. Their records say that the wait is over. */
    public static void hold(ComposedViews views, Map<StoredName, Set<String>> ids, Skipping skipping) {
        Map<StoredName, HoldEvidence> evidence = new HashMap<>();
        ids.forEach((name, held) ->
                evidence.put(name, new HoldEvidence(each(held, HoldReason.EXPIRED), held, Set.of())));
        views.updateHolds(evidence, skipping, Set.of());
    }

    private static <T> Map<String, T> each(Set<String> ids, T value) {
        return ids.stream().collect(Collectors.toMap(id -> id, id -> value));
    }

    public static RandomGenerator seeded(long seed) {
        return RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
    }

    public static LiveInstance shown(String app, String id, InstanceStatus status) {
        return shown(app, id, status, ActionType.ADDED, 1);
    }

    public static LiveInstance shown(String app, String id, InstanceStatus status, ActionType action, long updated) {
        InstanceKey key = new InstanceKey(app, id);
        Instance instance = Instance.of(app, id, "host-" + id, "10.0.0.1", new Port(8080, true))
                .withMetadata(Map.of("updated", Long.toString(updated)))
                .withStatus(status);
        return new LiveInstance(
                key,
                InstanceKind.EPHEMERAL,
                EncodedInstance.of(instance),
                status,
                InstanceStatus.UNKNOWN,
                lease(key),
                updated,
                action);
    }

    /** Synchronized because a {@link LeaseBook} is not thread-safe. */
    private static synchronized Lease lease(InstanceKey key) {
        Lease lease = LEASES.create(key, LeaseTerms.DEFAULT, 0, 1, 1);
        LEASES.adopt(lease);
        return lease;
    }

    /** Publishes instances with ascending ids in the given number of applications. */
    public static void fill(ViewPublisher publisher, int applications, int instances) {
        for (int i = 0; i < instances; i++) {
            publisher.changed(shown("APP" + i % applications, String.format("%05d", i), InstanceStatus.UP));
        }
    }

    /** Runs a program and returns its output. Aborts the test if the program is not installed. */
    public static String run(String... command) {
        try {
            return TestProcess.run(Eventually.PATIENCE, List.of(command));
        } catch (UncheckedIOException missing) {
            return abort("not tried with " + command[0] + ": " + missing.getMessage());
        }
    }

    /** Runs a task in several threads that start together, and returns their results. */
    public static <T> List<T> inParallel(int threads, IntFunction<T> task) {
        Phaser start = new Phaser(threads);
        List<CompletableFuture<T>> results = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            int number = i;
            CompletableFuture<T> result = new CompletableFuture<>();
            results.add(result.completeAsync(
                    () -> {
                        start.arriveAndAwaitAdvance();
                        return task.apply(number);
                    },
                    run -> new Thread(run).start()));
        }
        return results.stream()
                .map(result -> result.orTimeout(Eventually.PATIENCE.toSeconds(), TimeUnit.SECONDS)
                        .join())
                .toList();
    }

    /** A publisher with room for everything, whose clock stands still. */
    public static ViewPublisher publisher() {
        return new ViewPublisher(() -> 0, Duration.ofMinutes(3), new HeapBudget(1L << 30));
    }

    public static RegistryReader reader(ViewPublisher publisher) {
        return reader(publisher, lease -> 7, 64 << 20);
    }

    public static RegistryReader reader(
            ViewPublisher publisher, ToLongFunction<Lease> renewedAtMillis, long cacheBytes) {
        return new RegistryReader(
                publisher, ComposedViews.attach(publisher, Fallbacks.NONE), renewedAtMillis, cacheBytes);
    }

    /** The uncompressed bytes of an answer. */
    public static byte[] plain(RegistryReader reader, Query query, Rendering rendering) {
        byte[] sent = bytes(Objects.requireNonNull(reader.eureka().read(query, rendering), "no answer"));
        return rendering.gzip() ? Gzip.unpack(sent) : sent;
    }

    /** The bytes of an answer as they are sent. */
    public static byte[] bytes(Answer answer) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            answer.writeTo(out);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return out.toByteArray();
    }

    public static Applications read(RegistryReader reader, Query query, Rendering rendering) {
        return EurekaJson.readApplications(new ByteArrayInputStream(plain(reader, query, rendering)));
    }

    /** All instances of an answer by key. */
    public static Map<InstanceKey, RegisteredInstance> byKey(Applications answer) {
        TreeMap<InstanceKey, RegisteredInstance> byKey = new TreeMap<>();
        for (Application application : answer.applications()) {
            for (RegisteredInstance instance : application.instances()) {
                if (byKey.put(instance.key(), instance) != null) {
                    throw new AssertionError(instance.key() + " is in the answer twice");
                }
            }
        }
        return byKey;
    }

    /** Applies a delta as Eureka's clients do. */
    public static Map<InstanceKey, RegisteredInstance> applied(
            Applications delta, Map<InstanceKey, RegisteredInstance> older) {
        TreeMap<InstanceKey, RegisteredInstance> newer = new TreeMap<>(older);
        byKey(delta).forEach((key, instance) -> {
            if (instance.registration().action() == ActionType.DELETED) {
                newer.remove(key);
            } else {
                newer.put(key, instance);
            }
        });
        return newer;
    }

    public static String hash(Map<InstanceKey, RegisteredInstance> instances) {
        return StatusCounts.of(
                        instances.values().stream().map(each -> each.instance().status()))
                .appsHashCode();
    }
}
