package io.rollcall.server.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.Main;
import io.rollcall.server.diagnosis.findings.NodeReports;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Needs;
import io.rollcall.testkit.TestProcess;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RaftTableTest {
    private static List<String> printed(String status) {
        StringWriter out = new StringWriter();
        new RaftTable(NodeReports.raft(status)).print(new PrintWriter(out, true));
        return out.toString().lines().toList();
    }

    @Test
    void each_member_has_its_role_reachability_and_lag() {
        assertThat(printed("""
                {"state":"RUNNING","why":null,"self":"b","leader":"a","entries":214,"staleBecause":null,"members":[
                  {"name":"a","address":"10.0.0.5:9761","role":"LEADER","reachable":true,"lag":0},
                  {"name":"b","address":"10.0.0.6:9761","role":"FOLLOWER","reachable":true,"lag":12},
                  {"name":"c","address":"10.0.0.7:9761","role":null,"reachable":false,"lag":null}]}"""))
                .containsExactly(
                        "Node b runs, and a leads. Persistent entries: 214.",
                        "Node b cannot reach the Raft port of c. One more failure stops changes of persistent entries.",
                        "",
                        "MEMBER  ADDRESS        ROLE      REACHABLE  LAG",
                        "a       10.0.0.5:9761  leader    yes        0",
                        "b       10.0.0.6:9761  follower  yes        12",
                        "c       10.0.0.7:9761  -         no         -");
    }

    @Test
    void what_an_earlier_release_does_not_say_is_unknown() {
        assertThat(printed("""
                {"state":"RUNNING","self":"a","leader":"a","members":[{"name":"a","address":null},{"name":"b"}]}"""))
                .endsWith("a       -        leader  -          -", "b       -        -       -          -");
    }

    @Test
    void a_member_with_other_entries_is_named() {
        assertThat(printed("""
                {"state":"RUNNING","self":"a","leader":"a","members":[
                  {"name":"a","comparison":"SAME"},{"name":"b","comparison":"DIFFERENT"}]}"""))
                .filteredOn(line -> line.contains("differ"))
                .containsExactly(
                        "The persistent entries of node a differ from those of member b at the same log index.");
    }

    @Test
    void a_node_without_a_leader_gives_the_reason() {
        assertThat(printed("""
                {"state":"RUNNING","why":"b does not respond","self":"a","leader":null,"entries":1}"""))
                .containsExactly(
                        "Node a knows no leader. Persistent entries: 1.",
                        "Node a cannot change persistent entries: b does not respond.");
    }

    @Test
    @Tag("system")
    void only_a_terminal_gets_text_and_not_if_it_asks_for_json() {
        Needs.file(Path.of("/proc"), "run this test on Linux");
        Needs.program("script", "apt-get install bsdutils");
        try (LocalNode node = LocalNode.inRealTime("name=a")) {
            String status = "'%s' -XX:TieredStopAtLevel=1 %s raft status --at %s"
                    .formatted(TestProcess.javaHome("java"), Main.class.getName(), node.url());
            ProcessBuilder terminal =
                    new ProcessBuilder("script", "-qec", status + "; " + status + " --json", "/dev/null");
            terminal.environment().put("CLASSPATH", System.getProperty("java.class.path"));

            try (TestProcess shown = TestProcess.start(terminal.redirectErrorStream(true), line -> {})) {
                assertThat(shown.awaitEnd(Duration.ofMinutes(2)))
                        .as(shown.output())
                        .isZero();
                assertThat(shown.output())
                        .containsSubsequence("Node a has no persistent entries.", "\"state\" : \"ASLEEP\"");
            }
            assertThat(CommandRun.of("raft", "status", "--at", node.url()).out())
                    .startsWith("{");
        }
    }
}
