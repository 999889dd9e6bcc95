package io.rollcall.server.conformance.guides;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.Shell;
import io.rollcall.server.process.traffic.ShowsInstances;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of the README in a shell, from top to bottom, as printed except for the build and the ports. Compares
 * their output with what the README shows.
 */
@Tag("system")
class ReadmeIT {
    private static final Guide README = new Guide("README.md");

    private static final Pattern PORT = Pattern.compile("\\b([89])76([123])\\b");

    private final List<Integer> ports = Ports.free(6);
    private final Set<String> done = new LinkedHashSet<>();

    @AutoClose
    private final Shell shell;

    ReadmeIT(@TempDir Path folder) {
        shell = new Shell(folder);
        shell.environment.put("ROLLCALL_PORT", String.valueOf(ports.get(0)));
        shell.environment.put("ROLLCALL_AT", "http://127.0.0.1:" + ports.get(0));
    }

    @Test
    void the_commands_work_one_after_the_other() {
        TestProcess single = shell.start(script("start"));
        awaitReady(0);
        shown("start").assertIsIn(single.output());
        TestProcess sidecar = shell.start(script("register"));
        Eventually.asserted(() -> shown("register").assertIsIn(sidecar.output()));
        run("find");
        run("persistent");
        node(0).get("/eureka/apps/ORDERS-DB/db-1").expect(200);
        shell.close();

        shell.start(script("cluster"));
        List.of(0, 1, 2).forEach(this::awaitReady);
        // The answer needs a leader.
        node(0).awaitStatus(404, "/api/v1/instances/ORDERS-DB/db-1?consistent=true");
        // On a busy machine, an election can come between.
        Eventually.asserted(() -> run("persistent"));
        node(2).awaitStatus(200, "/eureka/apps/ORDERS-DB/db-1");

        run("init");
        assertThat(done).containsExactlyElementsOf(README.names());
    }

    private ShowsInstances node(int index) {
        return ShowsInstances.at("http://127.0.0.1:" + ports.get(index));
    }

    private void awaitReady(int index) {
        Eventually.until("node " + index + " is ready", node(index)::isReady);
    }

    private void run(String name) {
        shown(name).assertIsIn(shell.run(script(name)));
    }

    private ShownOutput shown(String name) {
        return new ShownOutput(withFreePorts(README.output(name)));
    }

    /** Returns a block. Its shell lasts as long as its background jobs. */
    private String script(String name) {
        done.add(name);
        String printed = README.text(name)
                .replace("mvn -Dmaven.test.skip package && java -jar server/target/rollcall.jar", "rollcall");
        return withFreePorts(printed) + "\nwait";
    }

    private String withFreePorts(String printed) {
        return PORT.matcher(printed).replaceAll(port -> {
            int index = Integer.parseInt(port.group(2)) - 1 + (port.group(1).equals("9") ? 3 : 0);
            return String.valueOf(ports.get(index));
        });
    }
}
