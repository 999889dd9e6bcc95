package io.rollcall.server.system.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.LongRun;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Crashes instances that are registered at Rollcall, Eureka and Consul, and prints the times for {@code
 * benchmarks/README.md}. Each kind of crash has its own application, so that they can happen at once.
 */
@Tag("system")
@LongRun
class CrashTimesIT {
    private static final Duration OBSERVED = Duration.ofMinutes(5);
    private static final String KILLS = "kills";
    private static final String UNPLUGGED = "unplugged";
    private static final String UNPLUGGED_SERVERS = ComparedRegistries.HOSTS.get(0);

    /** With these further instances on each server's host, the first crashes do not start Eureka's self-preservation. */
    private static final int BYSTANDERS = 40;

    private enum Crash {
        KILL("spring", 9_000, 1, 2),
        KILL_WITHOUT_CONNECTION(HostFleet.UNCONNECTED, 9_010, 1, 2),
        KILL_OF_MOST("most", 9_020, 6, 3),
        REUSED_ADDRESS("reused", 9_030, 1, 2),
        POWER_CUT("power", 9_040, 3, 6),
        POWER_CUT_WITH_SERVERS("zone", 9_050, 3, 6);

        final String app;
        final int port;
        final int dying;
        final int living;

        Crash(String app, int port, int dying, int living) {
            this.app = app;
            this.port = port;
            this.dying = dying;
            this.living = living;
        }

        Instances victims() {
            return new Instances(app, port, dying);
        }

        Instances survivors() {
            return new Instances(app, port, living);
        }
    }

    private record Instances(String app, int firstPort, int count) {}

    private final HostNetwork network;
    private final HostPrograms programs;
    private final ComparedRegistries registries;

    CrashTimesIT(@TempDir Path folder) throws IOException {
        network = new HostNetwork(folder);
        programs = new HostPrograms(folder, network);
        registries = new ComparedRegistries(programs);
    }

    @AfterEach
    void end() {
        try (network) {
            programs.close();
        }
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void the_callers_of_rollcall_stop_calling_dead_instances() throws Exception {
        registries.start(List.of(KILLS, UNPLUGGED, CrashObserver.HOST));
        List<TestProcess> victims = startInstances();
        List<CrashObserver> observers = CrashObserver.startAll(
                programs,
                registries,
                Stream.of(Crash.values()).map(crash -> crash.app).toList());
        awaitRight(observers);
        startFleet(KILLS, List.of(new Instances("successor", Crash.REUSED_ADDRESS.port, 1)));
        // A caller learns of the last instance after its next poll, and after its load balancer's cache has expired.
        // Meanwhile, the calls warm up all JVMs.
        for (long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(30 + 35); System.nanoTime() - end < 0; ) {
            awaitRight(observers);
        }

        measure(observers, EnumSet.range(Crash.KILL, Crash.POWER_CUT), () -> {
            victims.forEach(TestProcess::kill);
            network.unplug(UNPLUGGED);
        });
        // The loss of servers would disturb the other crashes.
        measure(observers, EnumSet.of(Crash.POWER_CUT_WITH_SERVERS), () -> network.unplug(UNPLUGGED_SERVERS));
    }

    /** Returns the processes to kill. */
    private List<TestProcess> startInstances() throws IOException, URISyntaxException {
        String[] registered = {"spring.application.name=" + Crash.KILL.app, "eureka.client.register-with-eureka=true"};
        List<TestProcess> victims = new ArrayList<>();
        victims.add(registries.startEurekaClient(KILLS, Crash.KILL.port, HostNetwork.HTTP_PORT, registered));
        victims.add(
                registries.startEurekaClient(KILLS, Crash.KILL.port + 1, ComparedRegistries.EUREKA_PORT, registered));
        registries.registerAtConsul(KILLS, Crash.KILL.app, Crash.KILL.port);

        Instances bystanders = new Instances("bystanders", 9_100, BYSTANDERS);
        startFleet("a", List.of(bystanders));
        startFleet(
                "b",
                Stream.concat(Stream.of(Crash.values()).map(Crash::survivors), Stream.of(bystanders))
                        .toList());
        startFleet(UNPLUGGED_SERVERS, List.of(Crash.POWER_CUT_WITH_SERVERS.victims(), bystanders));
        startFleet(UNPLUGGED, List.of(Crash.POWER_CUT.victims()));
        victims.add(startFleet(
                KILLS,
                List.of(
                        Crash.REUSED_ADDRESS.victims(),
                        Crash.KILL_OF_MOST.victims(),
                        Crash.KILL_WITHOUT_CONNECTION.victims())));
        return victims;
    }

    private TestProcess startFleet(String host, List<Instances> groups) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(network.address(host), registries.each("%s", ",")));
        for (Instances group : groups) {
            for (int port = group.firstPort; port < group.firstPort + group.count; port++) {
                arguments.add(group.app + ":" + port);
                registries.registerAtConsul(host, group.app, port);
            }
        }
        return programs.start(host, HostFleet.class, arguments);
    }

    private static void awaitRight(List<CrashObserver> observers) {
        for (CrashObserver observer : observers) {
            for (Crash crash : Crash.values()) {
                int all = crash.dying + crash.living;
                Eventually.until(
                        observer + " has " + crash.app,
                        () -> IntStream.range(0, all)
                                .allMatch(call -> observer.isRight().test(crash.app, all)));
            }
        }
    }

    private static void measure(List<CrashObserver> observers, Set<Crash> crashes, Runnable fault) {
        long begin = System.nanoTime();
        Map<String, CompletableFuture<SteadyCalls>> series = new LinkedHashMap<>();
        for (Crash crash : crashes) {
            for (CrashObserver observer : observers) {
                BooleanSupplier call = () -> observer.isRight().test(crash.app, crash.living);
                series.put(
                        crash + " at " + observer,
                        CompletableFuture.supplyAsync(
                                () -> SteadyCalls.run(begin, OBSERVED, call), task -> new Thread(task).start()));
            }
        }
        fault.run();

        System.out.println("seconds until the failures end (failures)");
        series.forEach(
                (name, calls) -> System.out.println(name + ": " + calls.join().summary()));
        series.values().removeIf(calls -> calls.join().hasRecovered());
        assertThat(series.keySet()).as("still failing").noneMatch(name -> name.contains(CrashObserver.ROLLCALL));
    }
}
