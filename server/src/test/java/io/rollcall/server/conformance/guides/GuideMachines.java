package io.rollcall.server.conformance.guides;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.RollcallProcess;
import io.rollcall.server.process.ServerProcess;
import io.rollcall.server.process.SpringEurekaServer;
import io.rollcall.testkit.Ports;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs the commands of the migration guide. Each machine of the guide is a loopback address. A command that starts a
 * server first stops the one that runs on that machine, as a restart does. The commands run as printed, except for
 * names, ports and times.
 */
final class GuideMachines implements AutoCloseable {
    private static final Map<String, String> ADDRESSES = new TreeMap<>(
            Map.of("old-1", "127.0.0.1", "old-2", "127.0.0.2", "new-1", "127.0.0.3", "new-2", "127.0.0.4"));
    private static final Pattern PLACE = Pattern.compile("\\b((?:old|new)-\\d):8761");
    private static final String PEERS = "--eureka.client.service-url.defaultZone=";

    private final Map<String, Integer> ports = new LinkedHashMap<>();
    private final Map<String, ServerProcess> running = new LinkedHashMap<>();
    private final Set<String> done = new LinkedHashSet<>();
    private String lastOutput = "";
    private final Path folder;
    private final Consumer<List<String>> clientsMove;

    /**
     * @param folder directory with the guide's files
     * @param clientsMove receives the new list of service URLs when the guide changes the clients' configuration
     */
    GuideMachines(Path folder, Consumer<List<String>> clientsMove) {
        this.folder = folder;
        this.clientsMove = clientsMove;
        ADDRESSES.forEach((machine, address) -> ports.put(machine, Ports.freeAt(address)));
    }

    /** Returns the service URL of a machine's registry. */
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
                carryOut(block.name(), machine, placed(line));
            }
        }
    }

    private void carryOut(String name, String machine, String line) {
        if (machine.equals("clients")) {
            clientsMove.accept(List.of(line.substring(line.indexOf('=') + 1).split(",", -1)));
        } else if (line.startsWith("systemctl stop ")) {
            stop(machine);
        } else if (line.startsWith("java -jar eureka-server.jar " + PEERS)) {
            startOld(machine, line.substring(line.indexOf(PEERS) + PEERS.length()));
        } else if (line.startsWith("rollcall serve ")) {
            startNew(machine, line.substring("rollcall serve ".length()));
        } else if (line.startsWith("rollcall ")) {
            command(name, line.substring("rollcall ".length()));
        } else if (line.startsWith("openssl rand -hex 32 > ")) {
            RollcallProcess.secretFile(folder);
        } else if (!line.equals("chmod 600 cluster-secret")) {
            throw new IllegalStateException("block " + name + " has a line that this test cannot run: " + line);
        }
    }

    /** Starts a typical Eureka server: it registers with its peers and copies their registry at its start. */
    void startOld(String machine, String peers) {
        stop(machine);
        run(
                machine,
                new SpringEurekaServer(
                        machine,
                        ADDRESSES.getOrDefault(machine, ""),
                        ports.getOrDefault(machine, 0),
                        List.of(peers.split(",", -1)),
                        "eureka.client.register-with-eureka=true",
                        "eureka.client.fetch-registry=true",
                        "eureka.client.registry-fetch-interval-seconds=2",
                        "eureka.instance.lease-renewal-interval-in-seconds=2",
                        "eureka.server.registry-sync-retry-wait-ms=1000"));
    }

    private void startNew(String machine, String options) {
        stop(machine);
        Matcher bound = Pattern.compile("--bind 0\\.0\\.0\\.0 --insecure").matcher(options);
        String here = bound.replaceAll("--bind " + ADDRESSES.get(machine))
                .replace(
                        "cluster-secret-file cluster-secret",
                        "cluster-secret-file " + folder.resolve("cluster-secret"));
        assertThat(here).as("a node that others can reach").isNotEqualTo(options);
        List<String> settings = new ArrayList<>();
        for (String option : here.split("(^| )--", -1)) {
            if (!option.isBlank()) {
                String flag = option.strip();
                settings.add(flag.contains(" ") ? flag.replaceFirst(" ", "=") : flag + "=true");
            }
        }
        run(
                machine,
                new RollcallProcess(machine, ADDRESSES.getOrDefault(machine, ""), ports.getOrDefault(machine, 0))
                        .with(settings.toArray(String[]::new)));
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
        try {
            // The guide's minute allows for old servers with a response cache of 30 s; this one has no cache.
            lastOutput = RollcallProcess.run(
                    line.replace("--for 60s", "--for 1s --timeout 90s").split(" ", -1));
        } catch (IllegalStateException failed) {
            throw new AssertionError("block " + name + ":\n" + outputs(), failed);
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
