package io.rollcall.server.cli.demo;

import io.rollcall.client.loop.Loop;
import io.rollcall.client.model.Instance;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.protocol.dns.DnsFeature;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.watch.CallerTable.Interest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills a registry with sample services that change all the time. From time to time, a whole zone stops renewing, which
 * shows self-preservation. A {@link FailingHost} shows the outage of an application.
 * The same random numbers and times produce the same events.
 */
public final class Demo {
    private static final Logger log = LoggerFactory.getLogger(Demo.class);

    private static final Duration STEP = Duration.ofMillis(250);
    /** Leaves time to see the registry without failures first. */
    private static final Duration FIRST_OUTAGE = Duration.ofSeconds(40);

    private static final Duration BETWEEN_OUTAGES = Duration.ofSeconds(100);
    /** Twice the lease of the samples, so self-preservation holds the expired instances for half of the outage. */
    private static final Duration OUTAGE = Duration.ofSeconds(30);

    public static final String HEADLINE = "This is a demo: its services are samples, and nothing is kept when it ends.";

    private final Registry registry;
    private final Loop loop;
    private final RandomGenerator random;
    private final InstantSource wall;
    private final Share share;
    private final List<String> zones;
    private final List<SampleInstance> fleet = new ArrayList<>();
    private final List<SteadySample> steady;
    private final Consumer<Interest> reads;
    private @Nullable FailingHost failingHost;
    private long nextOutage;
    private volatile boolean stopped;
    private volatile Outage outage = new Outage("", Long.MIN_VALUE);

    /** @param until by the loop's clock */
    private record Outage(String zone, long until) {}

    /** The samples of one node. With three nodes, each has the instances of one zone. */
    public record Share(int number, int nodes) {
        public static final Share ALL = new Share(0, 1);

        public static Share parse(String text) {
            String[] parts = text.split("/", -1);
            return new Share(Integer.parseInt(parts[0]) - 1, Integer.parseInt(parts[1]));
        }

        /**
         * Whether this node runs the {@link SteadySample}s and the {@link FailingHost}. The last node runs them,
         * because the demo invites the user to kill the first node.
         */
        boolean hasSpecialSamples() {
            return number == nodes - 1;
        }

        List<Instance> instances() {
            List<Instance> all = SampleFleet.instances();
            return IntStream.range(0, all.size())
                    .filter(i -> i % nodes == number)
                    .mapToObj(all::get)
                    .toList();
        }
    }

    /**
     * @param reads receives the look-ups of the sample callers
     * @param databasePort the port of the {@link SampleDatabase}; empty for a demo without persistent entries
     */
    public Demo(
            Registry registry,
            Consumer<Interest> reads,
            Loop loop,
            RandomGenerator random,
            InstantSource wall,
            Share share,
            OptionalInt databasePort) {
        this.share = share;
        this.reads = reads;
        this.steady = share.hasSpecialSamples() ? SteadySample.all(databasePort) : List.of();
        this.zones = share.instances().stream().map(Demo::zone).distinct().toList();
        this.registry = registry;
        this.loop = loop;
        this.random = random;
        this.wall = wall;
    }

    public void start() {
        loop.execute(() -> {
            long now = loop.nanos();
            // Spreads the outages of the nodes over time.
            nextOutage = now + FIRST_OUTAGE.toNanos() + BETWEEN_OUTAGES.toNanos() * share.number() / share.nodes();
            for (Instance instance : share.instances()) {
                fleet.add(new SampleInstance(instance, registry, random, wall, now));
            }
            failingHost = share.hasSpecialSamples() ? new FailingHost(reads, now) : null;
            step();
        });
    }

    private void step() {
        if (stopped) {
            return;
        }
        try {
            long now = loop.nanos();
            if (now >= nextOutage) {
                nextOutage = now + BETWEEN_OUTAGES.toNanos();
                cutOff(zones.get(random.nextInt(zones.size())), now + OUTAGE.toNanos());
            }
            for (SampleInstance instance : fleet) {
                instance.act(now);
            }
            steady.forEach(sample -> sample.act(registry, now));
            if (failingHost != null) {
                failingHost.act(registry, now);
            }
        } finally {
            loop.after(STEP, this::step);
        }
    }

    private static String zone(Instance instance) {
        return String.valueOf(instance.metadata().get("zone"));
    }

    private void cutOff(String zone, long until) {
        outage = new Outage(zone, until);
        log.info(
                "demo: staged outage: {} is cut off for {} s; watch what becomes of its instances",
                zone,
                OUTAGE.toSeconds());
        loop.after(OUTAGE, () -> log.info("demo: the staged outage of {} is over", zone));
        for (SampleInstance instance : fleet) {
            if (instance.isIn(zone)) {
                instance.silence(until);
            }
        }
    }

    /** Describes the outage that is staged now. Any thread may call. */
    public Optional<String> outage() {
        Outage last = outage;
        long now = loop.nanos();
        return now >= last.until
                ? Optional.empty()
                : Optional.of("Staged outage: " + last.zone + " is cut off for another "
                        + (Duration.ofNanos(last.until - now - 1).toSeconds() + 1) + " s.");
    }

    public void stop() {
        stopped = true;
    }

    /** The command that asks DNS for one of the samples. */
    static String dig(Config config, int dnsPort) {
        String bind = config.get(DnsFeature.BIND);
        String host = bind.equals("0.0.0.0") || bind.equals("::") ? "127.0.0.1" : bind;
        return "dig +short @" + host + " -p " + dnsPort + " orders.service." + config.get(DnsFeature.DOMAIN) + " SRV";
    }

    /** Returns suggested commands, each of which shows one feature on the samples. */
    static List<String> tour(String address, boolean hasDatabase) {
        String at = " --at " + address;
        List<String> lines = new ArrayList<>(List.of(
                "  An outage, after 25 s:        rollcall why coupons" + at,
                "  A canary with a low weight:   rollcall ls orders" + at,
                "  Up, but at a wrong address:   rollcall why reviews " + SampleFleet.WRONG_ADDRESS_ID + at,
                "  A second namespace:           rollcall ls --namespace staging" + at));
        lines.add(
                hasDatabase
                        ? "  A database with a check:      rollcall get orders-db db-1" + at
                        : "  The sample database is left out, because data-dir, peers or raft.members is set.");
        return lines;
    }

    static List<String> hints(String address, String dig) {
        return List.of(
                "",
                "The samples renew, fail, are taken out of service, leave and come back.",
                "  See them move:                " + address,
                "  As a Eureka client sees them: curl -H 'Accept: application/json' " + address + "eureka/apps",
                "  As a proxy finds them:        " + dig,
                "  Take one out of service:      curl -X PUT '" + address
                        + "eureka/apps/ORDERS/orders-1/status?value=OUT_OF_SERVICE'",
                "  After " + FIRST_OUTAGE.toSeconds()
                        + " s a zone is cut off. See the held instances: rollcall ls --at " + address);
    }
}
