package io.rollcall.server.cli.doctor;

import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.raft.model.StoreStatus;
import io.rollcall.server.CommandRun;
import io.rollcall.server.cli.PatientMock;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.NotReadyReason;
import io.rollcall.server.platform.memory.Share;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that {@code doctor}, {@code cluster} and the page say the same about a node. */
@Tag("system")
class SameFindingsTest {
    @AutoClose
    private final LocalNode node = LocalNode.withHeap(256L << 20, "name=a", "limits.instances=2");

    private void assertProblemEverywhere(String sentence) {
        assertThat(CommandRun.at(node, "doctor").expect(1).out()).contains("problem " + sentence);
        assertThat(CommandRun.at(node, "cluster").expect(0).out())
                .contains("Problems:\n- " + sentence)
                .doesNotContain("No problem");
        JsonNode page = node.json("/page/findings");
        assertThat(page.findValuesAsText("result")).containsExactly("PROBLEM");
        assertThat(page.findValuesAsText("what")).containsExactly(sentence);
    }

    @Test
    void a_healthy_node_has_no_finding() {
        CommandRun.at(node, "doctor").expect(0);
        assertThat(node.json("/page/findings").findValues("what")).isEmpty();
    }

    @Test
    void a_full_disk() {
        node.store.disk = new StoreStatus.Disk(1, 2, 0, false);

        assertProblemEverywhere("The disk of node steered is nearly full, so it rejects persistent writes.");
    }

    @Test
    void a_full_registry() {
        node.register("SHOP", "s-1");
        node.register("SHOP", "s-2");

        assertProblemEverywhere("The registry of node a is full, so it rejects new instances.");
    }

    @Test
    void a_heap_budget_above_80_percent() {
        long capacity = node.budget.capacity(Share.CONNECTIONS);
        // Half a MiB above a whole number, so that the connections of this test do not change the sentence.
        long mib = (long) (0.85 * capacity) >> 20;
        node.budget.take(Share.CONNECTIONS, (mib << 20) + (1 << 19));

        assertProblemEverywhere("Node a uses " + mib + " of the " + (capacity >> 20)
                + " MiB that its heap budget has for connections. Beyond that, it rejects new ones.");
    }

    @Test
    void a_node_that_warms_up() {
        node.state.notReady(NotReadyReason.Cause.WARM_UP, "it warms up");

        assertProblemEverywhere("Node a is not ready: it warms up.");
    }

    @Test
    void self_preservation() {
        try (LocalNode holding = new LocalNode("name=b")) {
            holding.holdTen();

            String sentence = holding.json("/page/nodes").at("/holds/0/what").asText();

            assertThat(sentence)
                    .startsWith("Self-preservation at node b holds 10 instances without heartbeats: 10 of 10");
            assertThat(CommandRun.at(holding, "doctor").expect(1).out()).contains("problem " + sentence);
        }
    }

    @Test
    void an_unreachable_member_of_three_is_a_note_and_keeps_exit_code_0() {
        try (PatientMock member = new PatientMock()) {
            member.stubFor(get(anyUrl()).willReturn(okJson("""
                    {"node":"a","ready":true,"mesh":{"summary":"whole"},"configuration":{},"state":"RUNNING","self":"a",
                     "leader":"a","members":[{"name":"a"},{"name":"b"},{"name":"c","reachable":false}]}""").withHeader("Date", "Tue, 1 Jul 2008 10:00:00 GMT")));
            String sentence = "Node a cannot reach the Raft port of c.";

            assertThat(CommandRun.of("doctor", "--at", member.baseUrl())
                            .expect(0)
                            .out())
                    .contains("note    " + sentence);
            assertThat(CommandRun.of("cluster", "--at", member.baseUrl()).out())
                    .contains("No problem is known.\nNotes:\n- " + sentence);
        }
    }
}
