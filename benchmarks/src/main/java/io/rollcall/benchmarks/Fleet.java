package io.rollcall.benchmarks;

import io.rollcall.client.model.DataCenter;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Labels;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Links;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.Vips;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The instances that all measurements use. Each looks like that of a Spring client, with enough metadata for 1.2 KB of
 * JSON in an answer. They are the same in each run.
 *
 * @param applications number of applications, among which the instances are spread evenly
 * @param size number of instances
 */
public record Fleet(int applications, int size, Shape shape) {
    /** The lastDirtyTimestamp of every instance. It is in the past, so that no server distrusts it. */
    public static final long DIRTY = 1_760_000_000_000L;

    /** What a fleet of a given size consists of. */
    public enum Shape {
        /** Applications of 100 instances, or one application if that does not divide evenly. */
        USUAL,
        /** Applications of one or two instances. */
        TINY,
        /** One application. */
        HUGE,
        /** The usual applications, with 2 KB of metadata in each instance. */
        DUBBO
    }

    public Fleet(int applications, int perApplication) {
        this(applications, applications * perApplication, Shape.USUAL);
    }

    public static Fleet of(int instances) {
        return of(instances, Shape.USUAL);
    }

    public static Fleet of(int instances, Shape shape) {
        int applications = switch (shape) {
            case USUAL, DUBBO -> instances % 100 == 0 ? instances / 100 : 1;
            case TINY -> instances - instances / 3;
            case HUGE -> 1;
        };
        return new Fleet(applications, instances, shape);
    }

    /** The instances of the smallest application. */
    public int perApplication() {
        return size / applications;
    }

    private int applicationOf(int i) {
        return (int) ((long) i * applications / size);
    }

    /** The i-th instance, from 0 to {@link #size()} - 1. Instances of one application are consecutive. */
    public Instance instance(int i) {
        int application = applicationOf(i);
        int number = i - (int) ((long) application * size / applications);
        int third = (application >> 8) + (number >> 8);
        return instance(i, "10." + (application & 255) + "." + third + "." + (number & 255), 8080);
    }

    /** The i-th instance at a loopback address of its own, to which a node may connect. */
    public Instance onLoopback(int i, int port) {
        return onLoopback(i, 0, port);
    }

    /** The instance that has replaced the i-th one in a number of rollouts. Each rollout uses new addresses. */
    public Instance onLoopback(int i, int rollouts, int port) {
        int address = rollouts * size() + i;
        // The JDK cannot bind a loopback address that ends in 255.
        return instance(i, "127." + (1 + (address >> 15)) + "." + ((address >> 7) & 255) + "." + (address & 127), port);
    }

    private Instance instance(int i, String host, int port) {
        int application = applicationOf(i);
        SplittableRandom random = new SplittableRandom(i);
        String name = String.format(Locale.ROOT, "orders-service-%04d", application);
        String base = "http://" + host + ":" + port + "/";
        return new Instance(
                new InstanceKey(name, host + ":" + name + ":" + port),
                true,
                host,
                host,
                InstanceStatus.UP,
                new Port(port, true),
                new Port(443, false),
                DataCenter.MY_OWN,
                LeaseTerms.DEFAULT,
                metadata(name, application, random),
                new Links(base, base + "actuator/info", base + "actuator/health", null),
                new Vips(name, name),
                Labels.NONE,
                DIRTY);
    }

    private Map<String, String> metadata(String name, int application, SplittableRandom random) {
        Map<String, String> metadata = new LinkedHashMap<>();
        metadata.put("management.port", "8080");
        metadata.put("zone", "eu-central-1" + (char) ('a' + random.nextInt(3)));
        metadata.put("version", "2." + application % 7 + "." + random.nextInt(4));
        metadata.put("commit", String.format(Locale.ROOT, "%08x", 77_777 * (application + 1)));
        metadata.put("pod", name + "-" + Long.toString(random.nextLong() & 0xffffffffffL, 36));
        metadata.put("pod.uid", new UUID(random.nextLong(), random.nextLong()).toString());
        metadata.put(
                "config.checksum", Long.toHexString(31L * application + 77_777).repeat(12));
        metadata.put("owner", "team-" + application % 12);
        if (shape == Shape.DUBBO) {
            metadata.put("dubbo.metadata.revision", Long.toHexString(new SplittableRandom(application).nextLong()));
            metadata.put("dubbo.metadata-service.url-params", dubboServices(name, random));
        }
        return metadata;
    }

    /** JSON within a value, so that each format has to escape it. */
    private static String dubboServices(String name, SplittableRandom random) {
        return IntStream.range(0, 12)
                .mapToObj(service -> "{\"interface\":\"com.example." + name + ".Service" + service
                        + "\",\"protocol\":\"tri\",\"methods\":\"create,find,cancel\",\"timestamp\":\""
                        + (DIRTY + random.nextInt(1_000)) + "\"}")
                .collect(Collectors.joining(",", "[", "]"));
    }

    /** The i-th instance after a change. Changes can be applied in any order. */
    public Instance changed(int i, int change) {
        return instance(i)
                .withMoreMetadata(Map.of("version", "3.0." + change % 1_000))
                .withLastDirtyTimestamp(DIRTY + 1);
    }

    /** An endless supply of changes to all instances in turn. Each differs from the last one of the same instance. */
    public Supplier<Instance> endlessChanges() {
        AtomicInteger next = new AtomicInteger();
        return () -> {
            int change = next.getAndIncrement();
            int turn = change / size;
            // A fleet may have as many instances as there are changes, or a multiple: the turn makes each one new.
            return changed((int) (change * 7_919L % size), change + turn);
        };
    }

    public List<Instance> all() {
        return IntStream.range(0, size()).mapToObj(this::instance).toList();
    }
}
