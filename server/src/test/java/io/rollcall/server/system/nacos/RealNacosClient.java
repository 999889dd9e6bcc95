package io.rollcall.server.system.nacos;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.process.NpmPackage;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.JsonText;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;

/** An unchanged Nacos client in its own process, which {@code Driver.java} or {@code driver.js} steers. */
public final class RealNacosClient implements AutoCloseable {
    static final String NODE_JS = "Node.js";

    private static final String ANSWER = "answer ";

    private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();
    private final TestProcess process;
    private final String group;

    /**
     * Starts a client.
     *
     * @param version of the Java client, or {@link #NODE_JS}
     * @param settings address, namespace, user name and password
     */
    public RealNacosClient(String version, String group, Path home, List<String> settings) throws IOException {
        this(TestProcess.JAVA, version, group, home, settings);
    }

    /** Starts a client with a custom {@code java} command, which may include a launcher and JVM options. */
    public RealNacosClient(List<String> java, String version, String group, Path home, List<String> settings)
            throws IOException {
        this.group = group;
        List<String> command = new ArrayList<>();
        if (version.equals(NODE_JS)) {
            command.addAll(List.of(
                    "node",
                    NpmPackage.install(NacosPrograms.SOURCES.resolve("driver.js"), home)
                            .toString()));
        } else {
            command.addAll(java);
            command.addAll(NacosPrograms.javaOptions(home));
            command.addAll(List.of(
                    "-Dproject.name=till",
                    "-cp",
                    NacosPrograms.classPath(version),
                    NacosPrograms.SOURCES.resolve("Driver.java").toString()));
        }
        command.addAll(settings);
        process = TestProcess.start(new ProcessBuilder(command).redirectErrorStream(true), line -> {
            if (line.startsWith(ANSWER)) {
                answers.add(line.substring(ANSWER.length()));
            } else {
                System.out.println(version + " | " + line);
            }
        });
    }

    public JsonNode call(String action, String service) {
        return call(action, service, "null");
    }

    /**
     * Runs a command, and returns its result. A failed one is repeated, because the client's own time-out of 3 s is too
     * short for a busy machine.
     *
     * @param instance JSON with single quotes
     */
    public JsonNode call(String action, String service, String instance) {
        return await("result", action, service, instance);
    }

    /** Repeats a command until the client fails with these words, and returns its exception as text. */
    String failure(String action, String service, String instance, String words) {
        return Eventually.present(
                words,
                () -> Optional.of(await("error", action, service, instance).asText())
                        .filter(error -> error.contains(words)));
    }

    private JsonNode await(String field, String action, String service, String instance) {
        String command =
                "{'do':'%s','service':'%s','group':'%s','instance':%s}".formatted(action, service, group, instance);
        AtomicReference<JsonNode> result = new AtomicReference<>();
        Eventually.asserted(() -> {
            process.say(command.replace('\'', '"'));
            JsonNode answer = JsonText.read(answers.take());
            assertThat(answer.has(field)).as("%s: %s", command, answer).isTrue();
            result.set(answer.path(field));
        });
        return Objects.requireNonNull(result.get());
    }

    void kill() {
        process.kill();
    }

    @Override
    public void close() {
        kill();
    }
}
