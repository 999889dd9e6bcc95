package io.rollcall.server.conformance.golden;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.conformance.RawHttp;
import io.rollcall.server.conformance.ServerUnderTest;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.testkit.HttpAnswer;
import java.net.URI;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * Replays traffic between real Eureka servers in which the receiver ended in a wrong state. Here a Rollcall node
 * receives it.
 */
class RecordedAnomaliesTest {
    @AutoClose
    private final LocalNode node =
            LocalNode.with().on(new VirtualTime(ServerUnderTest.START)).start().trustingEurekaServers();

    private HttpAnswer replay(String name) {
        try (RawHttp http = new RawHttp(URI.create(node.serviceUrl()))) {
            return Recording.load(name).replay(http);
        }
    }

    private String shown(String app, String id) {
        HttpAnswer answer = node.getJson("/eureka/apps/" + app + "/" + id);
        return answer.status() + " " + answer.text();
    }

    @Test
    void an_instance_that_last_reported_down_stays_down_after_coalesced_older_changes() {
        HttpAnswer reply = replay("peer-live-batch-coalesced-409");

        assertThat(shown("FIXAPP", "st-1"))
                .startsWith("200 ")
                .contains("\"status\":\"DOWN\"")
                .contains("\"overriddenStatus\":\"UNKNOWN\"");
        // The sender applies the instance in this answer. With two Eureka servers, both ended OUT_OF_SERVICE.
        assertThat(reply.text()).contains("\"status\":\"DOWN\"").doesNotContain("OUT_OF_SERVICE");
        assertThat(shown("FIXAPP", "can-1")).as("registered and cancelled").startsWith("404");
    }

    @Test
    void an_instance_that_registered_again_survives_its_earlier_cancel_sent_last() {
        replay("peer-live-register-cancel-register-reordered");
        assertThat(shown("FAULT", "z1")).startsWith("200 ").contains("\"status\":\"UP\"");
        assertThat(shown("FAULT", "exp1")).startsWith("404");
    }

    @Test
    void a_cancel_in_a_later_batch_removes_the_instance() {
        replay("peer-live-register-cancel-register-reordered");
        node.post(
                "/eureka/peerreplication/batch/",
                "{\"replicationList\":[{\"appName\":\"FAULT\",\"id\":\"z1\",\"action\":\"Cancel\"}]}");
        assertThat(shown("FAULT", "z1")).startsWith("404");
    }
}
