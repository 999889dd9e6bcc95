package io.rollcall.server.protocol.eureka;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.HttpConnection;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest
    @CsvSource({"registry.example.org, registry.example.org", "10.0.0.5:8761, 10.0.0.5", "[2001:db8::5]:80, 2001:db8::5"
    })
    void a_node_on_all_interfaces_names_the_host_that_was_called(String called, String host) throws IOException {
        try (LocalNode node = new LocalNode("bind=0.0.0.0", "insecure=true");
                HttpConnection connection = new HttpConnection(node.port())) {
            JsonNode status = connection
                    .ask("GET /eureka/status HTTP/1.1\r\nAccept: application/json\r\nHost: " + called + "\r\n\r\n")
                    .json();

            assertThat(status.at("/instanceInfo/hostName").textValue()).isEqualTo(host);
        }
    }
}
