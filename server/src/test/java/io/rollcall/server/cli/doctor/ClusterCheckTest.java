package io.rollcall.server.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.diagnosis.findings.NodeReports;
import io.rollcall.server.feature.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterCheckTest {
    /**
     * Returns a ready node with the given view of its cluster.
     *
     * @param links the states of its links to the nodes a, b and c, separated by spaces
     * @param raft its Raft report as JSON
     */
    private static RunningNode node(String name, String links, String raft) {
        String peers = "[{'node':'a','link':'%s'},{'node':'b','link':'%s'},{'node':'c','link':'%s'}]"
                .formatted((Object[]) links.split(" ", -1));
        return new RunningNode(
                "http://" + name,
                NodeReports.of("{'node':'" + name + "','release':8,'ready':true,'peers':" + peers + "}", raft));
    }

    private static List<String> findings(RunningNode... nodes) {
        return new ClusterCheck(List.of(nodes), List.of())
                .run().stream().map(Finding::what).toList();
    }

    @Test
    void the_node_that_all_broken_links_share_comes_first() {
        RunningNode b = node("b", "UP SELF DOWN", "{}");
        RunningNode c = node("c", "DOWN DOWN SELF", "{}");

        assertThat(findings(node("a", "SELF UP DOWN", "{}"), b, c))
                .startsWith("Node c has no working link, while nodes a, b reach each other.");
        assertThat(new IsolationCheck(List.of(b, c)).run()).isEmpty();
        assertThat(new IsolationCheck(List.of(node("a", "SELF DOWN DOWN", "{}"), b, c)).run())
                .isEmpty();
    }

    @Test
    void a_stalled_disk_is_the_only_finding_about_its_node() {
        String members = "'state':'RUNNING','members':[{'name':'a'},{'name':'b'},{'name':'c','reachable':false}]";

        assertThat(findings(
                        node("a", "SELF UP UP", "{'leader':'a'," + members + "}"),
                        node(
                                "c",
                                "UP UP SELF",
                                "{'self':'c','why':'its disk hangs','disk':{'stalled':true}," + members + "}")))
                .containsExactly("Node c cannot store persistent entries: its disk hangs.");
    }

    @Test
    void without_an_answer_of_any_node_nothing_is_ok() {
        assertThat(new ClusterCheck(List.of(), List.of()).run()).isEmpty();
    }
}
