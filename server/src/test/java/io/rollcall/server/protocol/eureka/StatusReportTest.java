package io.rollcall.server.protocol.eureka;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.node.LocalNode;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StatusReportTest {
    @Test
    void a_node_describes_itself_on_its_status_page() {
        try (LocalNode node = new LocalNode("name=one")) {
            node.pass(Duration.ofMinutes(1));
            JsonNode status = node.json("/eureka/status");

            assertThat(status.at("/instanceInfo/instanceId").textValue()).isEqualTo("one:" + node.port());
            assertThat(status.at("/generalStats/server-uptime").textValue()).isEqualTo("00:01");
        }
    }
}
