package io.rollcall.server.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.Features;
import org.junit.jupiter.api.Test;

class ConfigCommandTest {
    @Test
    void json_has_every_setting_with_its_source_and_no_password() {
        CommandRun run = CommandRun.of("config", "--json", "--eureka-peers", "http://u:secret@eureka:8761/eureka/")
                .expect(0);

        JsonNode settings = run.json();
        assertThat(settings).hasSize(Features.KEYS.all().size());
        assertThat(settings.at("/eureka-peers/value").asText()).isEqualTo("http://***@eureka:8761/eureka/");
        assertThat(settings.at("/eureka-peers/source").asText()).isEqualTo("flag --eureka-peers");
        assertThat(settings.at("/port/value").asText()).isEqualTo("8761");
    }
}
