package io.rollcall.server.system.eureka;

import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.ServerProcess;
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
import java.util.stream.Stream;

/**
 * Two Spring Cloud Eureka servers and two Rollcall nodes that replicate to each other. Each has its own loopback
 * address, because a Spring server treats every peer with its own host name as itself. Members start only on request.
 */
final class MixedCluster implements AutoCloseable {
    final ServerProcess spring1;
    final ServerProcess spring2;
    final ServerProcess ours3;
    final ServerProcess ours4;
    final List<ServerProcess> all;

    /** @param folder directory for the cluster's secret */
    MixedCluster(Path folder) {
        List<URI> places = Stream.of("127.0.0.1", "127.0.0.2", "127.0.0.3", "127.0.0.4")
                .map(address -> URI.create("http://" + address + ":" + Ports.freeAt(address) + "/eureka/"))
                .toList();
        spring1 = spring(1, places);
        spring2 = spring(2, places);
        ours3 = ours(3, places, folder);
        ours4 = ours(4, places, folder);
        all = List.of(spring1, spring2, ours3, ours4);
    }

    private static ServerProcess spring(int number, List<URI> places) {
        URI own = places.get(number - 1);
        return new SpringEurekaServer(
                "spring-" + number,
                own.getHost(),
                own.getPort(),
                places.stream().map(URI::toString).toList(),
                // Self-preservation would hide missing renewals, so the server must evict at once.
                "eureka.server.enable-self-preservation=false",
                "eureka.server.eviction-interval-timer-in-ms=1000");
    }

    private static ServerProcess ours(int number, List<URI> places, Path folder) {
        URI own = places.get(number - 1);
        return new RollcallProcess("ours-" + number, own.getHost(), own.getPort())
                .with(
                        "name=ours-" + number,
                        "data-dir=" + folder.resolve("data"),
                        "peers=http://" + places.get(2).getAuthority() + ",http://"
                                + places.get(3).getAuthority(),
                        "cluster-secret-file=" + RollcallProcess.secretFile(folder),
                        "eureka-peers=" + places.get(0) + "," + places.get(1),
                        "sync.timeout=30s",
                        "self-preservation.enabled=false");
    }

    /** Starts all four, and waits until a registration at each member is visible at all others. */
    void start() {
        for (List<ServerProcess> pair : List.of(all.subList(0, 2), all.subList(2, 4))) {
            pair.forEach(ServerProcess::start);
            pair.forEach(ServerProcess::awaitReady);
        }
        for (ServerProcess at : all) {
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
            for (ServerProcess member : all) {
                String shown = member.instance(instance).path("status").asText("absent");
                if (!status.test(shown)) {
                    throw new AssertionError(member + " shows " + instance.id() + " as " + shown);
                }
            }
        });
    }

    /** Waits until a member shows all these instances. From then on it counts as ready. */
    static void awaitComplete(ServerProcess member, Set<String> ids) {
        member.awaitListening();
        member.awaitListed(ids);
        member.awaitReady();
    }

    /** Returns the output of all members, for failure messages. */
    String output() {
        return ServerProcess.outputOf(all);
    }

    @Override
    public void close() {
        all.forEach(ServerProcess::close);
    }
}
