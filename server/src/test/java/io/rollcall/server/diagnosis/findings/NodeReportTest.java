package io.rollcall.server.diagnosis.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.raft.model.LinkState;
import io.rollcall.replication.peer.PeerReply;
import io.rollcall.server.feature.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads answers of nodes, which are shortened to the fields that matter. */
class NodeReportTest {
    private static final String HEALTHY = "{'node':'a','ready':true}";

    private static List<Finding> problems(String cluster, String raft) {
        return NodeReports.of(cluster, raft).findings();
    }

    private static String link(String link, String detail) {
        return "{'node':'a','ready':true,'peers':[{'address':'http://b:1','detail':'" + detail + "'}],'mesh':"
                + "{'missing':[{'what':'http://b:1','node':'b','link':'" + link + "','look':'its peers'}]}}";
    }

    @Test
    void a_healthy_node_has_no_problem() {
        assertThat(problems(HEALTHY, "{'state':'RUNNING','leader':'a'}")).isEmpty();
        assertThat(problems(HEALTHY, "{'state':'ASLEEP','leader':null}")).isEmpty();
    }

    @Test
    void a_member_that_is_behind_says_how_far() {
        assertThat(problems(HEALTHY, "{'state':'RUNNING','leader':'b','staleBecause':null}"))
                .isEmpty();
        assertThat(problems(HEALTHY, "{'state':'RUNNING','leader':'b','staleBecause':'it is 7 behind'}"))
                .containsExactly(Finding.problem(
                        "The persistent entries of node a may be old: it is 7 behind.",
                        "Look at rollcall raft status."));
    }

    @Test
    void a_member_with_other_entries_is_named() {
        String members = "[{'name':'a','comparison':'SAME'},{'name':'b','comparison':'UNKNOWN'},"
                + "{'name':'c','comparison':'DIFFERENT'}]";

        assertThat(problems(HEALTHY, "{'state':'RUNNING','leader':'a','members':" + members + "}"))
                .extracting(Finding::what)
                .containsExactly(
                        "The persistent entries of node a differ from those of member c at the same log index.");
    }

    @Test
    void a_missing_link_names_the_setting_that_is_wrong() {
        assertThat(problems(link("DOWN", "cannot connect"), "{'state':'NONE'}"))
                .containsExactly(Finding.problem(
                        "Node b (http://b:1) does not respond to node a: cannot connect.", "Look at its peers."));
        assertThat(problems(link("ONE_WAY", ""), "{'state':'NONE'}"))
                .containsExactly(Finding.problem(
                        "Node b (http://b:1) responds to node a, but never calls it.", "Look at its peers."));
    }

    @Test
    void a_link_that_is_up_but_loses_large_messages_points_to_the_mtu() {
        String cluster = "{'node':'a','ready':true,'mesh':{'missing':[]},"
                + "'peers':[{'address':'http://b:1','link':'UP','cause':'LARGE_MESSAGES_LOST'}]}";

        assertThat(problems(cluster, "{'state':'NONE'}"))
                .singleElement()
                .asString()
                .contains("http://b:1", "MTU");
    }

    @Test
    void a_hold_names_the_holder_and_the_link_because_the_silent_node_may_be_healthy() {
        assertThat(HoldRules.silentNode("c", "a", 1, "10:10", "node a has been silent"))
                .asString()
                .contains("Node c holds 1 instance of node a until 10:10: node a has been silent.", "the link");
    }

    @Test
    void a_node_that_stepped_back_blames_its_name_and_no_link() {
        String cluster = link("ONE_WAY", "")
                .replace(
                        "'ready':true",
                        "'ready':false,'fenced':true," + "'notReadyBecause':'another process is named a'");
        assertThat(problems(cluster, "{'state':'NONE'}"))
                .containsExactly(Finding.problem(
                        "Node a is not ready: another process is named a.",
                        "Look at the setting 'name' of both processes."));
    }

    @Test
    void the_node_that_knows_no_leader_is_named() {
        assertThat(problems(HEALTHY, "{'state':'RUNNING','leader':null}"))
                .containsExactly(Finding.problem(
                        "Node a cannot change persistent entries: it knows no leader.",
                        "Look at rollcall raft status."));
    }

    @Test
    void dns_is_named_although_the_last_addresses_work() {
        assertThat(lines("{'ready':true,'unresolvedHosts':{'b.test':['10.0.0.2'],'never.test':[]}}", "{}"))
                .containsExactly(
                        "PROBLEM DNS does not resolve b.test for node a, which uses the last known addresses.");
        assertThat(lines(
                        "{'ready':true,'configuration':{'entries':[{'entry':'dns:all:1','peers':['b'],'failure':'no address'}]}}",
                        "{}"))
                .containsExactly("NOTE Node a uses the last known peers of dns:all:1: no address.");
    }

    @Test
    void a_blocked_log_is_a_problem_and_earlier_dropped_lines_are_a_note() {
        assertThat(lines("{'ready':true,'log':{'blocked':true,'droppedLines':7}}", "{}"))
                .containsExactly("PROBLEM The log of node a is blocked. Dropped lines since its start: 7.");
        assertThat(lines("{'ready':true,'log':{'droppedLines':7}}", "{}"))
                .containsExactly("NOTE The log of node a has gaps. Dropped lines since its start: 7.");
    }

    @Test
    void a_follower_needs_only_its_link_to_the_leader() {
        assertThat(lines(HEALTHY, group("true true false false false").replace("'leader':'a'", "'leader':'b'")))
                .containsExactly("NOTE Node a cannot reach the Raft port of c, d, e.");
        assertThat(lines(HEALTHY, group("true false true").replace("'leader':'a'", "'leader':'b'")))
                .startsWith(
                        "PROBLEM Node a cannot change persistent entries: it cannot reach the Raft port of the leader, b.");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "UNRESOLVED|false|PROBLEM Node a cannot call the Raft port of c (c:2): DNS does not resolve the name.",
                "TLS_FAILED|false|PROBLEM Node a cannot call the Raft port of c (c:2): the TLS handshake fails.",
                "ONLY_INCOMING|false|PROBLEM One-way link: node a cannot call the Raft port of c (c:2), but c calls it.",
                "ONLY_OUTGOING|true|NOTE Node c responds to node a, but never calls its Raft port."
            })
    void a_broken_raft_link_is_reported_with_its_cause(LinkState link, boolean reachable, String expected) {
        assertThat(lines(HEALTHY, group("true true " + reachable + ",'address':'c:2','link':'" + link + "'")))
                .containsExactly(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "UNKNOWN_HOST|true|Node a cannot call node b (http://b:1): DNS does not resolve the name.",
                "CONNECT_TIMEOUT|true|One-way link: node a cannot call node b (http://b:1), but b calls it.",
                "REFUSED|false|Node b (http://b:1) does not respond to node a: why.",
                "INVALID_CERTIFICATE|true|Node b (http://b:1) does not respond to node a: why."
            })
    void a_broken_link_to_a_peer_is_reported_with_its_cause(PeerReply.Cause cause, boolean calling, String expected) {
        String fields = "'node':'b','cause':'%s','calling':%s,'detail'".formatted(cause, calling);

        assertThat(lines(link("DOWN", "why").replace("'detail'", fields), "{}")).containsExactly("PROBLEM " + expected);
    }

    private static List<String> lines(String cluster, String raft) {
        return problems(cluster, raft).stream()
                .map(found -> found.result() + " " + found.what())
                .toList();
    }

    private static String group(String reachable) {
        List<String> members = new ArrayList<>();
        for (String flag : reachable.split(" ", -1)) {
            members.add("{'name':'%c','reachable':%s}".formatted('a' + members.size(), flag));
        }
        return "{'state':'RUNNING','leader':'a','members':" + members + "}";
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "true|''",
                "true true true|''",
                "null null null|''",
                "true true|NOTE The Raft group has two members. If one fails, persistent entries cannot be changed.",
                "true true false|NOTE Node a cannot reach the Raft port of c. One more failure stops changes of persistent entries.",
                "true true true true false|NOTE Node a cannot reach the Raft port of e.",
                "true false|PROBLEM Node a cannot change persistent entries: it reaches no majority of the members. NOTE Node a cannot reach the Raft port of b."
            })
    void a_group_has_a_note_without_a_spare_member_and_a_problem_without_a_majority(String reachable, String expected) {
        assertThat(problems(HEALTHY, group(reachable)).stream()
                        .map(found -> found.result() + " " + found.what())
                        .collect(Collectors.joining(" ")))
                .isEqualTo(expected);
    }
}
