package io.rollcall.server.conformance.guides;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.process.Shell;
import io.rollcall.server.process.traffic.ShowsInstances;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import io.rollcall.testkit.TestProcess;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of the README in a shell, from top to bottom, as printed except for the build and the port. Compares
 * their output with what the README shows.
 */
@Tag("system")
class ReadmeIT {
    private static final Guide README = new Guide("README.md");

    private final int port = Ports.free();
    private final ShowsInstances node = ShowsInstances.at("http://127.0.0.1:" + port);
    private final Set<String> done = new LinkedHashSet<>();

    @AutoClose
    private final Shell shell;

    ReadmeIT(@TempDir Path folder) {
        shell = new Shell(folder);
        shell.environment.put("ROLLCALL_PORT", String.valueOf(port));
        shell.environment.put("ROLLCALL_AT", "http://127.0.0.1:" + port);
    }

    @Test
    void the_commands_work_one_after_the_other() {
        TestProcess single = shell.start(script("start"));
        Eventually.until("the node is ready", node::isReady);
        shown("start").assertIsIn(single.output());
        TestProcess sidecar = shell.start(script("register"));
        Eventually.asserted(() -> shown("register").assertIsIn(sidecar.output()));
        run("find");
        run("persistent");
        node.get("/eureka/apps/ORDERS-DB/db-1").expect(200);
        assertThat(done).containsExactlyElementsOf(README.names());
    }

    private void run(String name) {
        shown(name).assertIsIn(shell.run(script(name)));
    }

    private ShownOutput shown(String name) {
        return new ShownOutput(withFreePort(README.output(name)));
    }

    /** Returns a block. Its shell lasts as long as its background jobs. */
    private String script(String name) {
        done.add(name);
        String printed = README.text(name)
                .replace("mvn -Dmaven.test.skip package && java -jar server/target/rollcall.jar", "rollcall");
        return withFreePort(printed) + "\nwait";
    }

    private String withFreePort(String printed) {
        return printed.replace("8761", String.valueOf(port));
    }
}
