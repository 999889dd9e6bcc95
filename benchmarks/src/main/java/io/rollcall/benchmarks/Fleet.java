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
import java.util.stream.IntStream;

/**
 * The instances that all measurements use. Each looks like that of a Spring client, with enough metadata for 1.2 KB of
 * JSON in an answer. They are the same in each run.
 *
 * @param applications number of applications
 * @param perApplication instances of each application
 */
public record Fleet(int applications, int perApplication) {
    /** The lastDirtyTimestamp of every instance. It is in the past, so that no server distrusts it. */
    public static final long DIRTY = 1_760_000_000_000L;

    /** Creates a fleet with applications of 100 instances, or with one application if that does not divide evenly. */
    public static Fleet of(int instances) {
        return instances % 100 == 0 ? new Fleet(instances / 100, 100) : new Fleet(1, instances);
    }

    public int size() {
        return applications * perApplication;
    }

    /** The i-th instance, from 0 to {@link #size()} - 1. Instances of one application are consecutive. */
    public Instance instance(int i) {
        int number = i % perApplication;
        return instance(
                i,
                String.format(Locale.ROOT, "10.%d.%d.%d", (i / perApplication) & 255, number >> 8, number & 255),
                8080);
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
        int application = i / perApplication;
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

    private static Map<String, String> metadata(String name, int application, SplittableRandom random) {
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
        return metadata;
    }

    /** The i-th instance after a change. Changes can be applied in any order. */
    public Instance changed(int i, int change) {
        return instance(i)
                .withMoreMetadata(Map.of("version", "3.0." + change % 1_000))
                .withLastDirtyTimestamp(DIRTY + 1);
    }

    public List<Instance> all() {
        return IntStream.range(0, size()).mapToObj(this::instance).toList();
    }
}
