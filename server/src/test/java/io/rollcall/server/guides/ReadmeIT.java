package io.rollcall.server.guides;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpTarget;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the README in a shell, from top to bottom, as printed except for the build and the ports. */
@Tag("system")
class ReadmeIT {
    private static final Guide README = new Guide(Path.of("..", "README.md"));
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Pattern PORT = Pattern.compile("\\b([89])76([123])\\b");

    @TempDir
    Path folder = Path.of(".");

    private final List<Integer> ports = Ports.free(6);
    private final Set<String> done = new LinkedHashSet<>();
    private final List<TestProcess> shells = new ArrayList<>();

    @AfterEach
    void stop() {
        shells.forEach(ReadmeIT::kill);
    }

    @Test
    void the_commands_work_one_after_the_other() {
        RollcallProcess.install(folder);
        TestProcess single = start("start");
        awaitReady(0);

        TestProcess sidecar = start("register");
        sidecar.awaitLine(Pattern.compile("registered SHOP shop-1"), PATIENCE);
        assertThat(run("find")).containsPattern("shop-1 +up").contains("\"instanceId\":\"shop-1\"");
        run("persistent");
        node(0).get("/eureka/apps/ORDERS-DB/db-1").expect(200);
        kill(sidecar);
        kill(single);

        start("cluster");
        List.of(0, 1, 2).forEach(this::awaitReady);
        Eventually.until(
                "the group has a leader",
                () -> node(0).get("/api/v1/instances/ORDERS-DB/db-1?consistent=true")
                                .status()
                        == 404);
        run("persistent");
        Eventually.until(() -> node(2).get("/eureka/apps/ORDERS-DB/db-1").status() == 200);

        assertThat(run("init")).contains("registry.example.org");
        assertThat(done).containsExactlyElementsOf(README.names());
    }

    private HttpTarget node(int index) {
        return HttpTarget.at(ports.get(index));
    }

    private void awaitReady(int index) {
        Eventually.until(
                "node " + index + " is ready",
                () -> node(index).trySend("GET", "/health/ready", "", PATIENCE).status() == 200);
    }

    private String run(String name) {
        TestProcess shell = start(name);
        assertThat(shell.awaitEnd(PATIENCE))
                .as("block %s:%n%s", name, shell.output())
                .isZero();
        return shell.output();
    }

    /** Starts a block. Its shell lasts as long as its background jobs. */
    private TestProcess start(String name) {
        done.add(name);
        String printed = String.join("\n", README.block(name).lines())
                .replace("mvn -Dmaven.test.skip package && java -jar server/target/rollcall.jar", "rollcall");
        String script = PORT.matcher(printed).replaceAll(port -> {
            int index = Integer.parseInt(port.group(2)) - 1 + (port.group(1).equals("9") ? 3 : 0);
            return String.valueOf(ports.get(index));
        });
        ProcessBuilder shell = new ProcessBuilder("bash", "-ec", script + "\nwait").directory(folder.toFile());
        shell.environment().merge("PATH", folder.toString(), (path, own) -> own + ":" + path);
        shell.environment().put("ROLLCALL_PORT", String.valueOf(ports.get(0)));
        shell.environment().put("ROLLCALL_AT", "http://127.0.0.1:" + ports.get(0));
        TestProcess started = TestProcess.start(shell.redirectErrorStream(true), line -> {});
        shells.add(started);
        return started;
    }

    private static void kill(TestProcess shell) {
        if (shell.isAlive()) {
            ProcessHandle.of(shell.pid()).stream()
                    .flatMap(ProcessHandle::descendants)
                    .forEach(ProcessHandle::destroyForcibly);
            // The shell ends after its jobs, so their ports are free then.
            shell.awaitEnd(PATIENCE);
        }
    }
}
