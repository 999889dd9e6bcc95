package io.rollcall.server.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.process.traffic.SecuredNode;
import io.rollcall.testkit.TestProcess;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** Runs the command of a pod as a process on a loopback address, which may be another one at each start. */
final class Pod implements AutoCloseable {
    /** The first start of a Raft group takes long on a busy machine. */
    private static final Duration START = Duration.ofMinutes(3);

    final String name;
    private final ProcessBuilder command;
    private final int port;
    private final HttpClient client;
    private final String credentials;
    /** Where the next process listens. */
    String address = "";

    private @Nullable TestProcess process;

    /**
     * Creates a pod that is not started.
     *
     * @param folders parent of the folders that {@code rollcall init} has written for the pods, with the program
     * @param credentials of an operator
     */
    Pod(String name, Path folders, int port, HttpClient client, String credentials) {
        this.name = name;
        this.port = port;
        this.client = client;
        this.credentials = credentials;
        JsonNode container = new Manifests().container();
        command = new ProcessBuilder(Manifests.each(container.path("command"))
                        .map(word -> word.asText())
                        .toList())
                .directory(folders.toFile())
                .redirectErrorStream(true);
        Map<String, String> environment = command.environment();
        container
                .path("env")
                .forEach(one -> environment.put(
                        one.path("name").asText(), one.path("value").asText()));
        environment.merge("PATH", folders.toString(), (path, bin) -> bin + ":" + path);
        environment.put("HOSTNAME", name);
        environment.put("ROLLCALL_DATA_DIR", folders.resolve("data").toString());
        environment.put("ROLLCALL_START_WARM_UP", "0s");
        // Several nodes on a busy machine miss heartbeats, and need long to find each other.
        environment.put("ROLLCALL_RAFT_ELECTION_TIMEOUT", "2s");
        environment.put("ROLLCALL_SYNC_TIMEOUT", "2m");
    }

    void start() {
        command.environment().put("ROLLCALL_BIND", address);
        command.environment().put("ROLLCALL_RAFT_BIND", address);
        process = TestProcess.start(command, line -> {});
    }

    /** The node as an operator calls it. */
    SecuredNode node() {
        return new SecuredNode("https://" + address + ":" + port, client, credentials);
    }

    void awaitReady() {
        Objects.requireNonNull(process).awaitLine(Pattern.compile("Eureka clients"), START);
        Awaitility.await(name + " is ready").atMost(START).untilAsserted(() -> assertThat(node().isReady())
                .as(this::output)
                .isTrue());
    }

    int stop() {
        return process == null ? 0 : process.stop();
    }

    String output() {
        return process == null ? "" : process.output();
    }

    @Override
    public void close() {
        if (process != null) {
            process.kill();
        }
    }
}
