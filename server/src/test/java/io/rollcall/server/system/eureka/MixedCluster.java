package io.rollcall.server.system.eureka;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.SpringEurekaServer;
import io.rollcall.server.process.traffic.FleetInstance;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Two Spring Cloud Eureka servers and two Rollcall nodes that replicate to each other. Each has its own loopback
 * address, because a Spring server treats every peer with its own host name as itself. Members start only on request.
 */
final class MixedCluster implements AutoCloseable {
    final MixedMember spring1;
    final MixedMember spring2;
    final MixedMember ours3;
    final MixedMember ours4;
    final List<MixedMember> all;

    /** @param folder directory for the cluster's secret */
    MixedCluster(Path folder) {
        List<String> origins = Stream.of("127.0.0.1", "127.0.0.2", "127.0.0.3", "127.0.0.4")
                .map(address -> "http://" + address + ":" + Ports.freeAt(address))
                .toList();
        Path secret = RollcallProcess.secretFile(folder);
        spring1 = spring("spring-1", origins.get(0), origins);
        spring2 = spring("spring-2", origins.get(1), origins);
        ours3 = ours("ours-3", origins.get(2), origins, secret);
        ours4 = ours("ours-4", origins.get(3), origins, secret);
        all = List.of(spring1, spring2, ours3, ours4);
    }

    private static String eureka(String origin) {
        return origin + "/eureka/";
    }

    private static MixedMember spring(String name, String origin, List<String> origins) {
        URI uri = URI.create(origin);
        List<String> peers = origins.stream().map(MixedCluster::eureka).toList();
        return new MixedMember(
                name,
                eureka(origin),
                false,
                () -> SpringEurekaServer.startAt(
                        uri.getHost(),
                        uri.getPort(),
                        peers,
                        // Self-preservation would hide missing renewals, so the server must evict at once.
                        "eureka.server.enable-self-preservation=false",
                        "eureka.server.eviction-interval-timer-in-ms=1000",
                        // A change that happens during a read does not reach the response cache, which then shows the
                        // old state until it expires.
                        "eureka.server.response-cache-auto-expiration-in-seconds=1"));
    }

    private static MixedMember ours(String name, String origin, List<String> origins, Path secret) {
        URI uri = URI.create(origin);
        String[] settings = {
            "name=" + name,
            "bind=" + uri.getHost(),
            "port=" + uri.getPort(),
            "peers=" + String.join(",", origins.subList(2, 4)),
            "cluster-secret-file=" + secret,
            "eureka-peers="
                    + origins.subList(0, 2).stream().map(MixedCluster::eureka).collect(Collectors.joining(",")),
            "sync.timeout=2s",
            "self-preservation.enabled=false"
        };
        return new MixedMember(name, eureka(origin), true, () -> RollcallProcess.start(settings));
    }

    /** Starts all four, and waits until a registration at each member is visible at all others. */
    void startAll() {
        all.forEach(MixedMember::start);
        for (MixedMember at : all) {
            FleetInstance probe = FleetInstance.of("probe-at-" + at, Duration.ofSeconds(90));
            Eventually.until("the members replicate to each other", () -> probe.register(at) == 204);
            awaitEverywhere(probe, shown -> !shown.equals("absent"));
            probe.cancel(at);
            awaitEverywhere(probe, "absent"::equals);
        }
    }

    /** Waits until every running member shows the expected status of an instance, or "absent". */
    void awaitEverywhere(FleetInstance instance, Predicate<String> status) {
        Eventually.asserted(() -> {
            for (MixedMember member : all) {
                String shown = member.instance(instance).path("status").asText("absent");
                if (!status.test(shown)) {
                    throw new AssertionError(member + " shows " + instance.id() + " as " + shown);
                }
            }
        });
    }

    /** Waits until a member shows all these instances. From then on it counts as ready. */
    static void awaitComplete(MixedMember member, Set<String> ids) {
        Eventually.asserted(() -> assertThat(member.instances().orElse(Set.of()))
                .as("at %s", member)
                .containsAll(ids));
        member.isComplete();
    }

    /** Returns the output of all members, for failure messages. */
    String output() {
        StringBuilder output = new StringBuilder();
        for (MixedMember member : all) {
            output.append(member.output().replaceAll("(?m)^", member + " | ")).append('\n');
        }
        return output.toString();
    }

    @Override
    public void close() {
        all.forEach(MixedMember::close);
    }
}
