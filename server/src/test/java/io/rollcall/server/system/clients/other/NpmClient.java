package io.rollcall.server.system.clients.other;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.process.NpmPackage;
import io.rollcall.server.process.ServerProcess;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.JsonText;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A Node.js process that runs {@code eureka-js-client} and prints its events line by line. */
final class NpmClient implements AutoCloseable {
    private final List<JsonNode> told = new CopyOnWriteArrayList<>();
    private final TestProcess process;

    private NpmClient(ProcessBuilder program) {
        process = TestProcess.start(program, line -> told.add(JsonText.read(line)));
    }

    /** Installs the package in a folder that no other test class uses. Skips the tests if there is no Node.js. */
    static Path install(Path folder) throws IOException {
        return NpmPackage.install(Path.of("src", "test", "resources", "npm", "client.js"), folder);
    }

    /**
     * Starts an application and waits until its client has registered and read the registry.
     *
     * @param fetches how it updates its list: {@code full} or {@code delta}
     */
    static NpmClient start(Path script, ServerProcess server, String app, String id, String fetches) {
        ProcessBuilder program = new ProcessBuilder("node", script.toString(), server.serviceUrl(), app, id, fetches)
                .redirectError(script.resolveSibling(id + ".log").toFile());
        server.setup()
                .ifPresent(setup -> program.environment()
                        .put("NODE_EXTRA_CA_CERTS", setup.trusted().toString()));
        NpmClient client = new NpmClient(program);
        client.awaitTold("started", 1);
        return client;
    }

    /** Returns how often the client has reported an event. */
    long told(String what) {
        return told.stream()
                .filter(line -> line.path("what").asText().equals(what))
                .count();
    }

    void awaitTold(String what, long times) {
        Eventually.until(what + " in " + told, () -> told(what) >= times);
    }

    /** Returns the ids of the instances that the client would call for an application. */
    List<String> instancesOf(String app) {
        return ask("app", app);
    }

    /** Returns the ids of the instances that the client would call for a virtual address. */
    List<String> instancesAt(String vip) {
        return ask("vip", vip);
    }

    private List<String> ask(String what, String name) {
        long before = told(what);
        process.say(what + " " + name);
        awaitTold(what, before + 1);
        JsonNode answer = told.stream()
                .filter(line -> line.path("what").asText().equals(what))
                .reduce((first, last) -> last)
                .orElseThrow();
        return answer.path("ids").valueStream().map(JsonNode::asText).toList();
    }

    /** Stops the application regularly and returns its exit status. */
    int stop() {
        process.say("stop");
        return process.awaitEnd(Eventually.PATIENCE);
    }

    @Override
    public void close() {
        process.kill();
    }
}
