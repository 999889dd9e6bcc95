package io.rollcall.server.cli.doctor;

import static io.rollcall.server.cli.doctor.FindingsOf.assertProblem;
import static io.rollcall.server.cli.doctor.FindingsOf.config;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rollcall.server.diagnosis.findings.NodeReports;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class MemberCheckTest {
    private static MemberCheck check(String configured, String... running) {
        ObjectNode raft = JsonNodeFactory.instance.objectNode();
        for (String name : running) {
            raft.withArray("members").addObject().put("name", name);
        }
        return new MemberCheck(
                config("name=a", "raft.members=" + configured),
                List.of(new RunningNode("http://a:1", NodeReports.of("{}", raft.toString()))));
    }

    private static RunningNode node(String name, @Nullable String group) {
        return new RunningNode(
                "http://a:1",
                NodeReports.of("{'node':'" + name + "'}", group == null ? "{}" : "{'group':'" + group + "'}"));
    }

    @Test
    void groups_that_were_formed_separately_are_found() {
        RunningNode a = node("a", "01");

        assertProblem(
                new MemberCheck(config("name=a"), List.of(a, node("b", "02"), node("c", "01"))),
                "The persistent entries are in Raft groups that were formed separately: a, c and b",
                "keep one group; at each other node, run rollcall snapshot save --stale FILE, and restart it without its directory below data-dir");
        assertThat(new MemberCheck(config("name=a"), List.of(a, node("b", null))).run())
                .isEmpty();
    }

    @Test
    void a_member_that_was_never_added_is_found() {
        assertProblem(
                check("a@127.0.0.1:1,b@127.0.0.1:2", "a"),
                "raft.members names b, which is no member of the running group",
                "rollcall raft add b@127.0.0.1:2");
    }

    @Test
    void a_member_that_is_no_longer_configured_is_found() {
        assertProblem(
                check("a@127.0.0.1:1", "a", "b"),
                "The running group has the member b",
                "rollcall raft remove b   (or add it to raft.members)");
        assertThat(check("a@127.0.0.1:1", "a").run()).isEmpty();
    }
}
