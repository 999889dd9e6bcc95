package io.rollcall.server.conformance.guides;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.process.Shell;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.TestProcess;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the canary of docs/traffic.md in a shell, as printed. */
@Tag("system")
class CanaryGuideIT {
    private static final Guide TRAFFIC = new Guide("docs/traffic.md");

    @Test
    void the_commands_give_the_canary_a_tenth_of_the_weight(@TempDir Path folder) {
        try (LocalNode node = LocalNode.inRealTime();
                Shell shell = new Shell(folder)) {
            shell.environment.put("ROLLCALL_AT", node.url());
            TestProcess stable = shell.start(TRAFFIC.text("stable") + "\nwait");
            stable.awaitLine(Pattern.compile("registered ORDERS"), Eventually.PATIENCE);
            TestProcess canary = shell.start(TRAFFIC.text("canary") + "\nwait");
            canary.awaitLine(Pattern.compile("registered ORDERS"), Eventually.PATIENCE);

            new ShownOutput(TRAFFIC.output("weights")).assertIsIn(shell.run(TRAFFIC.text("weights")));
            assertThat(node.json("/page/traffic?app=ORDERS&id=127.0.0.1:8081")
                            .at("/instances/0/share")
                            .asDouble())
                    .isEqualTo(0.1);
        }
    }
}
