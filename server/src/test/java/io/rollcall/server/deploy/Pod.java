package io.rollcall.server.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.process.Shell;
import io.rollcall.server.process.traffic.SecuredNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.TestProcess;
import java.net.http.HttpClient;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the command of a pod as a process on a loopback address, which may be another one at each start. */
final class Pod implements AutoCloseable {
    final String name;
    private final Shell shell;
    private final int port;
    private final HttpClient client;
    private final String credentials;
    /** Where the next process listens. */
    String address = "";

    private @Nullable TestProcess process;

    /**
     * Creates a pod that is not started.
     *
     * @param shell runs in the working directory of the container
     * @param credentials of an operator
     */
    Pod(String name, Shell shell, int port, HttpClient client, String credentials) {
        this.name = name;
        this.port = port;
        this.client = client;
        this.credentials = credentials;
        this.shell = shell;
    }

    void start() {
        start(new Manifests().statefulSet());
    }

    /** Starts the container of this {@code spec} of a StatefulSet. */
    void start(JsonNode spec) {
        JsonNode container = spec.at("/template/spec/containers/0");
        Map<String, String> environment = shell.environment;
        for (JsonNode variable : container.path("env")) {
            boolean isName =
                    variable.at("/valueFrom/fieldRef/fieldPath").asText().equals("metadata.name");
            environment.put(
                    variable.path("name").asText(),
                    isName ? name : variable.path("value").asText());
        }
        environment.put("HOSTNAME", name);
        environment.put("ROLLCALL_BIND", address);
        if (spec.path("replicas").asInt() > 1) {
            environment.put("ROLLCALL_RAFT_BIND", address);
        }
        // Several nodes on a busy machine miss heartbeats, and need long to find each other.
        environment.put("ROLLCALL_RAFT_ELECTION_TIMEOUT", "2s");
        environment.put("ROLLCALL_SYNC_TIMEOUT", "2m");
        // Java would not look for the program on the PATH of the shell.
        process = shell.start(Stream.concat(
                        Stream.of("env"),
                        container.path("command").valueStream().map(JsonNode::asText))
                .toList());
    }

    /** The node as an operator calls it. */
    SecuredNode node() {
        return new SecuredNode("https://" + address + ":" + port, client, credentials);
    }

    void awaitReady() {
        Objects.requireNonNull(process).awaitLine(Pattern.compile("Eureka clients"), Eventually.PATIENCE);
        Eventually.asserted(() -> assertThat(node().isReady()).as(this::output).isTrue());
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
