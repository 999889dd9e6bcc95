package io.rollcall.server.cli.cluster;

import static io.rollcall.testkit.Eventually.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.cli.CommandProcess;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Instances;
import io.rollcall.testkit.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class RecoverCommandTest {
    @TempDir
    Path folder = Path.of(".");

    private void assertRefused(String message, String... options) {
        CommandRun.of(List.of("raft", "recover"), options).expectFailure(2, message);
    }

    @Test
    void a_group_is_recovered_only_if_its_node_is_stopped_and_the_operator_confirms() throws IOException {
        Path data = folder.resolve("a");
        try (LocalNode node = LocalNode.inRealTime("name=a", "data-dir=" + folder)) {
            node.persist(Instances.up("DB", "db-1"));
            assertRefused("a running node uses the data directory " + data, data.toString(), "--yes");
        }
        assertRefused("is not the directory of a node with persistent entries", folder.toString());
        assertRefused("--cluster has to differ", data.toString(), "--yes", "--cluster", "rollcall");

        try (TestProcess recovery = CommandProcess.start("raft", "recover", data.toString())) {
            recovery.awaitLine(Pattern.compile("a +1 +20.*entry \\d+ of term \\d+"), PATIENCE);
            recovery.awaitLine(Pattern.compile("the only member of a new group, rollcall-20"), PATIENCE);
            recovery.say("no");

            assertThat(recovery.awaitEnd(PATIENCE)).isEqualTo(1);
            assertThat(recovery.output()).contains("nothing was changed");
        }
        assertThat(Files.readString(data.resolve("raft-member"))).contains("cluster rollcall\n");
    }
}
