package io.rollcall.server.cli.demo;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.internal.HostAndPort;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.watch.CallerTable;
import io.rollcall.server.registry.watch.CallerTable.Interest;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * A sample host that fails soon after each start. It runs all instances of COUPONS, which CHECKOUT calls, and one
 * instance of SEARCH. Confined to the demo's loop.
 */
final class FailingHost {
    private static final SampleFleet.Host HOST = new SampleFleet.Host(2, SampleFleet.HOSTS_PER_ZONE + 1);

    /**
     * The host fails early, so that its leases end before the demo first cuts off a zone. Users can then tell the two
     * outages apart.
     */
    private static final Duration FIRST_FAILURE = Duration.ofSeconds(5);

    /** The host stays down long enough that its applications do not count as flapping. */
    private static final Duration DOWN = Duration.ofMinutes(11);

    private static final Duration UP = Duration.ofMinutes(1);

    private final List<SteadySample> samples = List.of(
            SteadySample.of(HOST.instance("coupons", "1", 8_100, "1.0.0")),
            SteadySample.of(HOST.instance("coupons", "2", 8_101, "1.0.0")),
            SteadySample.of(HOST.instance("search", "5", 8_091, "1.1.0")));
    private final List<Interest> lookUps = SampleFleet.instances().stream()
            .filter(instance -> instance.key().app().equals("CHECKOUT"))
            .map(FailingHost::lookUp)
            .toList();
    private final Consumer<Interest> reads;
    private long failsAt;

    FailingHost(Consumer<Interest> reads, long now) {
        this.reads = reads;
        this.failsAt = now + FIRST_FAILURE.toNanos();
    }

    private static Interest lookUp(Instance caller) {
        return Interest.of(
                        Namespace.PUBLIC,
                        "COUPONS",
                        HostAndPort.ipAddress(caller.ipAddr()).orElseThrow(),
                        null,
                        "Eureka")
                .by(CallerTable.Claim.of(caller.key().app()));
    }

    void act(Registry registry, long now) {
        lookUps.forEach(reads);
        if (now - failsAt >= DOWN.toNanos()) {
            failsAt = now + UP.toNanos();
        }
        // A cluster that is still starting may refuse the first registrations.
        if (now < failsAt || !samples.stream().allMatch(SteadySample::isRegistered)) {
            samples.forEach(sample -> sample.act(registry, now));
        }
    }
}
