package io.rollcall.server.conformance.guides;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.RollcallJar;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.SecuredSetup;
import io.rollcall.server.process.ServerProcess;
import io.rollcall.server.process.SpringEurekaServer;
import io.rollcall.server.process.traffic.SecuredNode;
import io.rollcall.server.process.traffic.ShowsInstances;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * Runs the commands of the migration guide. Each machine of the guide is a loopback address. A command that starts a
 * server first stops the one that runs on that machine, as a restart does. The commands run as printed, except for
 * names, ports, passwords and times.
 */
final class GuideMachines implements AutoCloseable {
    private static final Map<String, String> ADDRESSES = new TreeMap<>(
            Map.of("old-1", "127.0.0.1", "old-2", "127.0.0.2", "new-1", "127.0.0.3", "new-2", "127.0.0.4"));
    private static final Pattern PLACE = Pattern.compile("\\b((?:old|new)-\\d):8761");
    private static final Pattern OLD_SERVER = Pattern.compile(
            "java ((?:-D\\S+ )*)-jar eureka-server\\.jar +--eureka\\.client\\.service-url\\.defaultZone=(\\S+)");

    /** {@code init} puts the Raft port this far above that of HTTPS. */
    private static final int TO_RAFT = 1_000;

    private final Map<String, Integer> ports = new LinkedHashMap<>();
    private final Map<String, ServerProcess> running = new LinkedHashMap<>();
    private final Set<String> done = new LinkedHashSet<>();
    private String lastOutput = "";

    /** {@code NAME:PASSWORD} by name. */
    private final Map<String, String> logins = new HashMap<>();

    /** The variables that {@code init} has printed, each as {@code NAME=VALUE}. */
    private List<String> variables = List.of();

    /** Trusts the nodes. Empty before {@code init}. */
    private Optional<HttpClient> client = Optional.empty();

    private final Path folder;
    private final BiConsumer<List<String>, Optional<SSLContext>> clientsMove;

    /**
     * @param folder directory with the guide's files
     * @param clientsMove receives the new list of service URLs when the guide changes the clients' configuration
     */
    GuideMachines(Path folder, BiConsumer<List<String>, Optional<SSLContext>> clientsMove) {
        this.folder = folder;
        this.clientsMove = clientsMove;
        ADDRESSES.forEach((machine, address) ->
                ports.put(machine, machine.startsWith("new") ? Ports.freePair(TO_RAFT) : Ports.freeAt(address)));
    }

    /** Returns the registry of a machine, as its operator calls it. */
    ShowsInstances registry(String machine) {
        return machine.startsWith("old")
                ? ShowsInstances.at(serviceUrl(machine))
                : node(machine, logins.getOrDefault("ops", ""));
    }

    SecuredNode node(String machine, String credentials) {
        return new SecuredNode(placed("https://" + machine + ":8761"), client.orElseThrow(), credentials);
    }

    /** Returns the service URL of a Eureka server. */
    String serviceUrl(String machine) {
        return placed("http://" + machine + ":8761/eureka/");
    }

    /** Returns the names of the blocks that were run. */
    Set<String> done() {
        return done;
    }

    private String placed(String line) {
        return PLACE.matcher(line).replaceAll(place -> ADDRESSES.get(place.group(1)) + ":" + ports.get(place.group(1)));
    }

    /** Runs a block; each of its commands must succeed. */
    void carryOut(Guide.Block block) {
        done.add(block.name());
        for (String machine : block.machines()) {
            for (String line : block.lines()) {
                carryOut(block.name(), machine, withPasswords(placed(line)));
            }
        }
    }

    private String withPasswords(String line) {
        return Pattern.compile("([\\w-]+):PASSWORD").matcher(line).replaceAll(login -> logins.get(login.group(1)));
    }

    private void carryOut(String name, String machine, String line) {
        Matcher oldServer = OLD_SERVER.matcher(line);
        if (machine.equals("clients")) {
            clientsMove.accept(
                    List.of(line.substring(line.indexOf('=') + 1).split(",", -1)), client.map(HttpClient::sslContext));
        } else if (line.startsWith("systemctl stop ")) {
            stop(machine);
        } else if (oldServer.matches()) {
            startOld(
                    machine,
                    oldServer.group(2),
                    Stream.of(oldServer.group(1).split(" ", -1))
                            .filter(option -> !option.isEmpty())
                            .map(option -> option.substring(2).replace("=secured/", "=" + folder + "/secured/"))
                            .toArray(String[]::new));
        } else if (line.startsWith("rollcall serve ")) {
            startNew(machine, line.substring("rollcall serve ".length()));
        } else if (line.startsWith("rollcall ")) {
            command(name, line.substring("rollcall ".length()));
            if (line.startsWith("rollcall init ")) {
                followInit();
            } else if (line.startsWith("rollcall access add eureka-servers ")) {
                logins.put(
                        "eureka-servers",
                        "eureka-servers:" + SecuredSetup.secrets(lastOutput).get(0));
            }
        } else if (line.startsWith("cp ")) {
            TestProcess.run(
                    Eventually.PATIENCE,
                    List.of(line.replace(" secured/", " " + folder + "/secured/")
                            .split(" ", -1)));
        } else {
            throw new IllegalStateException("block " + name + " has a line that this test cannot run: " + line);
        }
    }

    /** Does what the output of {@code init} asks of an operator. */
    private void followInit() {
        SecuredSetup setup = new SecuredSetup(folder.resolve("secured"), lastOutput);
        logins.put("ops", setup.operator());
        logins.put("clients", setup.clients());
        client = Optional.of(setup.client());
        variables = lastOutput
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith("export "))
                .map(line -> line.substring("export ".length()).replace("'", ""))
                .toList();
        try {
            Files.writeString(setup.folder().resolve("ops.credentials"), setup.operator() + "\n");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Starts a typical Eureka server: it registers with its peers and copies their registry at its start. */
    void startOld(String machine, String peers, String... more) {
        stop(machine);
        List<String> properties = new ArrayList<>(List.of(
                "spring.application.name=eureka-server",
                "eureka.client.register-with-eureka=true",
                "eureka.client.fetch-registry=true",
                "eureka.client.registry-fetch-interval-seconds=2",
                "eureka.instance.lease-renewal-interval-in-seconds=2",
                "eureka.server.registry-sync-retry-wait-ms=1000"));
        properties.addAll(List.of(more));
        run(
                machine,
                new SpringEurekaServer(
                        machine,
                        ADDRESSES.getOrDefault(machine, ""),
                        ports.getOrDefault(machine, 0),
                        List.of(peers.split(",", -1)),
                        properties.toArray(String[]::new)));
    }

    private void startNew(String machine, String options) {
        stop(machine);
        RollcallProcess node =
                new RollcallProcess(machine, ADDRESSES.getOrDefault(machine, ""), ports.getOrDefault(machine, 0));
        for (String option : options.split("(^| )--", -1)) {
            if (!option.isBlank()) {
                String flag = option.strip();
                node.with(flag.contains(" ") ? flag.replaceFirst(" ", "=") : flag + "=true");
            }
        }
        node.in(folder).callAs(registry(machine));
        run(machine, node);
    }

    private void run(String machine, ServerProcess server) {
        running.put(machine, server);
        server.start();
        server.awaitReady();
    }

    /** Stops the server on a machine, as a supervisor does. */
    private void stop(String machine) {
        ServerProcess server = running.remove(machine);
        if (server instanceof SpringEurekaServer old) {
            old.stop();
        } else if (server instanceof RollcallProcess node) {
            assertThat(node.stop()).as(node.output()).isZero();
        }
    }

    private void command(String name, String line) {
        List<String> launcher = new ArrayList<>(List.of("env"));
        launcher.addAll(variables);
        // The guide's minute allows for old servers with a response cache of 30 s; this one has no cache.
        List<String> words =
                List.of(line.replace("--for 60s", "--for 1s --timeout 90s").split(" ", -1));
        try (TestProcess run = RollcallJar.CURRENT.start(folder, launcher, List.of(), words)) {
            int status = run.awaitEnd(Eventually.PATIENCE);
            lastOutput = run.output();
            assertThat(status)
                    .as(() -> "block " + name + ":\n" + lastOutput + "\n" + outputs())
                    .isZero();
        }
    }

    /** Returns the output of the last command. */
    String lastOutput() {
        return lastOutput;
    }

    /** Returns the output of all servers, for failure messages. */
    String outputs() {
        return ServerProcess.outputOf(List.copyOf(running.values()));
    }

    @Override
    public void close() {
        running.values().forEach(ServerProcess::close);
        running.clear();
    }
}
