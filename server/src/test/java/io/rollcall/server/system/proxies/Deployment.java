package io.rollcall.server.system.proxies;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.ClientSettings;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.server.process.Shell;
import io.rollcall.server.registry.routing.Backends;
import io.rollcall.testkit.BackgroundTasks;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An application on three hosts, its callers, and the script that deploys it. The old version is blue, and the new one
 * green. A loopback address stands for each host.
 */
final class Deployment implements AutoCloseable {
    /** The user's commands. Each prints a numbered line, and waits until the test has done the work. */
    private static final String COMMANDS = """
            step() { echo "step $((++steps)) $1 $2"; read; }
            deploy() { step deploy $1; }
            reboot-host() { step reboot $1; }
            trap 'step exit' EXIT
            """;

    private static final Duration CALL_PAUSE = Duration.ofMillis(250);
    static final Duration STEP_LIMIT = Duration.ofMinutes(10);

    final String app;

    private final String subnet;
    private final int port = Ports.free();
    private final ClientSettings settings;
    private final Map<String, DeployedProcess> byHost = new ConcurrentHashMap<>();

    /** For each caller, the result of each call. */
    private final Map<String, Queue<String>> results = new ConcurrentHashMap<>();

    /** @param subnet the hosts' addresses without their last number */
    Deployment(String app, String subnet, ClientSettings settings) throws IOException {
        this.app = app;
        this.subnet = subnet;
        this.settings = settings;
        for (int host = 1; host <= 3; host++) {
            start(subnet + host, "blue", InstanceStatus.UP);
        }
    }

    private void start(String host, String color, InstanceStatus status) throws IOException {
        Instance instance = Backends.at(app, host, host, port, "color=" + color)
                .withLease(LeaseTerms.DEFAULT)
                .withStatus(status);
        byHost.put(host, new DeployedProcess(settings, instance));
    }

    private DeployedProcess remove(String host) {
        return Objects.requireNonNull(byHost.remove(host), host);
    }

    /** Keeps calling, and records the results from the caller's first success on. */
    void callFrom(String caller, Supplier<String> call, BackgroundTasks traffic) {
        Queue<String> calls = new ConcurrentLinkedQueue<>();
        results.put(caller, calls);
        traffic.pausing(CALL_PAUSE, () -> {
            String result = call.get();
            if (result.startsWith(subnet)) {
                calls.add(result);
            } else if (!calls.isEmpty()) {
                calls.add(Instant.now() + " " + result);
            }
        });
    }

    /**
     * Runs a script of the manual for this application and its hosts.
     *
     * @param release the status that the new version reports
     */
    void run(Shell shell, String recipe, InstanceStatus release, int exitCode) throws IOException {
        TestProcess script =
                shell.start(COMMANDS + recipe.replace("orders", app).replace("web-", subnet));
        String command = "";
        for (int number = 1; !command.equals("exit"); number++) {
            MatchResult step = script.awaitLine(Pattern.compile("^step " + number + " (\\w+) (.*)"), STEP_LIMIT);
            System.out.println(Instant.now() + " " + app + ": " + step.group());
            command = step.group(1);
            perform(command, step.group(2), release);
            script.say("done");
        }
        assertThat(script.awaitEnd(Eventually.PATIENCE)).as(script::output).isEqualTo(exitCode);
    }

    private void perform(String command, String target, InstanceStatus release) throws IOException {
        if (target.equals("green")) {
            for (int host = 4; host <= 6; host++) {
                start(subnet + host, "green", release);
            }
        } else if (command.equals("deploy")) {
            remove(target).close();
            start(target, "green", release);
        } else if (command.equals("reboot")) {
            remove(target).kill();
            start(target, "green", release);
        } else if (command.equals("check")) {
            awaitCallsTo("1 green");
        }
    }

    /** Lets these hosts fail each further call. They stay registered as UP. */
    void failAt(int... hosts) {
        for (int host : hosts) {
            Objects.requireNonNull(byHost.get(subnet + host)).backend.isReady = false;
        }
    }

    /** Waits until each caller has made a new call to each of these processes, such as "1 blue". */
    void awaitCallsTo(String... processes) {
        List<String> answers =
                Stream.of(processes).map(process -> subnet + process).toList();
        Map<String, Callable<Boolean>> conditions = new TreeMap<>();
        results.forEach((caller, calls) -> {
            int before = calls.size();
            conditions.put(
                    caller + " calls " + app + " at " + answers,
                    () -> calls.stream().skip(before).toList().containsAll(answers));
        });
        conditions.forEach(Eventually::until);
    }

    /** For each caller, the time and result of each failed call. */
    Map<String, List<String>> failures() {
        Map<String, List<String>> failures = new TreeMap<>();
        results.forEach((caller, calls) -> failures.put(
                caller,
                calls.stream().filter(result -> !result.startsWith(subnet)).toList()));
        return failures;
    }

    @Override
    public void close() {
        failures()
                .forEach((caller, failed) -> System.out.println(app + ", " + caller + ": " + failed.size() + " of "
                        + Objects.requireNonNull(results.get(caller)).size() + " calls failed"));
        byHost.values().forEach(DeployedProcess::close);
    }
}
