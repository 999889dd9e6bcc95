package io.rollcall.server.system.proxies;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.SpringEurekaServer;
import io.rollcall.server.process.Wiretap;
import io.rollcall.server.registry.routing.Backends;
import io.rollcall.server.system.clients.spring.SpringClient;
import io.rollcall.server.system.nacos.NacosPrograms;
import io.rollcall.server.system.nacos.RealNacosClient;
import io.rollcall.testkit.BackgroundTasks;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recipe for two regions in {@code docs/regions.md}, with real clients and servers. */
@Tag("system")
class TwoRegionsIT {
    private static final String FALLBACK = "fallback=public=";

    @Test
    void callers_go_west_and_come_back(@TempDir Path folder) throws Exception {
        ProxyPrograms.requireHaproxyAndTraefik();
        NacosPrograms.classPath(NacosPrograms.NEWEST);
        int dns = Ports.free();
        int nacosPort = Ports.freePair(1_000);
        try (RollcallProcess east = new RollcallProcess("dns.port=" + dns, "nacos.port=" + nacosPort);
                RollcallProcess west = new RollcallProcess();
                ProxyPrograms programs = new ProxyPrograms(folder);
                SpringCallers applications = new SpringCallers(folder);
                Backend inEast = new Backend("in-east");
                Backend inWest = new Backend("in-west")) {
            east.with("remotes=west=" + west.url(), FALLBACK + "west").started();
            west.with("remotes=east=" + east.url(), FALLBACK + "east").started();
            inEast.registerAt(east);
            inWest.registerAt(west);
            RunningProxy haproxy = programs.haproxy("orders", List.of(dns), "hold obsolete 3s");
            List<String> calls = new CopyOnWriteArrayList<>();
            try (Wiretap tap = new Wiretap(east);
                    SpringClient spring =
                            SpringClient.start(tap.serviceUrl(), "caller", SpringClient.Transport.REST_TEMPLATE);
                    RealNacosClient nacos = new RealNacosClient(
                            NacosPrograms.NEWEST,
                            "DEFAULT_GROUP",
                            folder,
                            List.of("127.0.0.1:" + nacosPort, "", "", ""))) {
                nacos.call("subscribe", "orders");
                Callers callers = new Callers(spring, applications.withStarter(List.of(east)), nacos, haproxy);
                callers.await(inEast);
                Eventually.until(() -> tap.answered("GET", "apps/delta", 200) > 0);
                int fullLists = tap.exchanges("GET", "apps/?").size();
                assertThat(fullLists).isPositive();

                try (BackgroundTasks traffic = new BackgroundTasks(1)) {
                    traffic.every(Duration.ofMillis(20), Duration.ZERO, () -> calls.add(haproxy.call()));
                    inEast.drainAt(east);
                    callers.await(inWest);
                    assertThat(List.copyOf(calls)).isNotEmpty().noneMatch(id -> id.startsWith("failed"));
                }
                inEast.cancelAt(east);
                inEast.registerAt(east);
                callers.await(inEast);

                crashWithShortLeases(east, inEast);
                callers.await(inWest);
                assertThat(east.read("/api/v1/protection").path("held")).isNotEmpty();
                inEast.registerAt(east);
                callers.await(inEast);

                assertThat(tap.exchanges("GET", "apps/?")).hasSize(fullLists);
            }
        }
    }

    /** Lets ten instances at one port stop renewing, which is enough for self-preservation to hold them. */
    private static void crashWithShortLeases(RollcallProcess node, Backend backend) {
        Stream.concat(IntStream.range(1, 10).mapToObj(number -> "crashed-" + number), Stream.of(backend.id))
                .map(id ->
                        Backends.at("ORDERS", id, "127.0.0.1", backend.port()).withLease(new LeaseTerms(1, 3)))
                .forEach(instance -> register(node, instance));
    }

    private static void register(RollcallProcess node, Instance instance) {
        assertThat(node.putJson("/api/v1/instances/" + instance.key(), InstanceBody.of(instance)))
                .matches(HttpAnswer::isGood);
    }

    private record Callers(SpringClient spring, Supplier<String> starter, RealNacosClient nacos, RunningProxy haproxy) {
        void await(Backend only) {
            haproxy.awaitRoutesTo(only.id);
            Eventually.asserted(() -> {
                assertThat(Stream.generate(starter).limit(4)).containsOnly(only.id);
                assertThat(spring.discovery().getInstances("orders"))
                        .map(instance -> instance.getPort())
                        .containsOnly(only.port());
                assertThat(nacos.call("event", "orders").findValuesAsText("port"))
                        .containsOnly("" + only.port());
            });
        }
    }

    @Test
    @LongRun
    void a_cancelled_instance_stays_gone_through_restarts_and_a_cut_link() throws IOException {
        try (RollcallProcess east = new RollcallProcess();
                RollcallProcess west = new RollcallProcess();
                Wiretap link = new Wiretap(west.port());
                Backend first = new Backend("first");
                Backend second = new Backend("second");
                Backend third = new Backend("third")) {
            // The first URL refuses connections.
            east.with("remotes=west=http://127.0.0.1:" + Ports.refusing() + " " + link.serviceUrl(), FALLBACK + "west")
                    .started();
            west.with("remotes=east=" + east.url(), FALLBACK + "east").started();
            List.of(first, second, third).forEach(backend -> backend.registerAt(west));
            awaitIds(east, "first", "second", "third");

            long begin = System.nanoTime();
            first.cancelAt(west);
            awaitIds(east, "second", "third");
            System.out.println("gone in both regions after " + (System.nanoTime() - begin) / 1_000_000 + " ms");

            link.leadTo(0);
            second.cancelAt(west);
            Eventually.until(() ->
                    east.read("/api/v1/cluster").at("/remotes/0/state").asText().equals("STALE"));
            awaitIds(east, "second", "third");
            link.leadTo(west.port());
            awaitIds(east, "third");

            for (RollcallProcess region : List.of(east, west)) {
                region.restart();
                third.registerAt(west);
                awaitIds(east, "third");
                awaitIds(west, "third");
            }
        }
    }

    @Test
    @LongRun
    void a_eureka_server_serves_as_the_remote() throws IOException {
        try (SpringEurekaServer west = new SpringEurekaServer().started();
                RollcallProcess east = new RollcallProcess(
                                "remotes=west=" + west.serviceUrl(), FALLBACK + "west", "remotes-poll=500ms")
                        .started();
                Backend own = new Backend("own")) {
            for (String id : List.of("w1", "w2")) {
                west.eureka().post("apps/ORDERS", InstanceBody.up("ORDERS", id)).expect(204);
            }
            awaitIds(east, "w1", "w2");

            own.registerAt(east);
            awaitIds(east, "own");
            own.cancelAt(east);
            west.eureka().delete("apps/ORDERS/w1").expect(200);
            awaitIds(east, "w2");
        }
    }

    private static void awaitIds(RollcallProcess node, String... ids) {
        Eventually.asserted(() -> assertThat(node.read("/eureka/apps").findValuesAsText("instanceId"))
                .containsExactly(ids));
    }
}
