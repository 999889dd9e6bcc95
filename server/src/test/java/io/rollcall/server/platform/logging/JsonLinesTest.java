package io.rollcall.server.platform.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.testkit.JsonText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.KeyValuePair;

class JsonLinesTest {
    private static LoggingEvent event(String text, Throwable thrown) {
        return new LoggingEvent(
                "caller",
                new LoggerContext().getLogger("io.rollcall.Example"),
                Level.WARN,
                "refused {}",
                thrown,
                new Object[] {text});
    }

    private static JsonNode read(LoggingEvent event) {
        String line = new String(new JsonLines().encode(event), StandardCharsets.UTF_8);
        assertThat(line).endsWith("}\n");
        assertThat(line.strip().lines()).hasSize(1);
        return JsonText.read(line);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a \"quoted\" name", "two\r\nlines", "back\\slash", "\u0000\u001b[31m", "Zürich 🚌", "{}"})
    void a_line_is_one_document_whatever_the_text_contains(String text) {
        assertThat(read(event(text, new IOException(text))).path("message").asText())
                .isEqualTo("refused " + text);
    }

    @Test
    void controls_that_json_permits_are_escaped_too() {
        String text = "\u007f\u009b\u2028\u202e\udb40\udc01";
        LoggingEvent event = event(text, new IOException(text));

        assertThat(new String(new JsonLines().encode(event), StandardCharsets.UTF_8))
                .matches("[ -~]*\n");
        assertThat(read(event).path("message").asText()).isEqualTo("refused " + text);
    }

    @Test
    void half_a_surrogate_pair_is_replaced() {
        assertThat(read(event("a\ud83d", new IOException())).path("message").asText())
                .isEqualTo("refused a?");
    }

    @Test
    void the_fields_name_time_source_and_exception() {
        LoggingEvent event = event("it", new IOException("disk full"));
        event.setInstant(Instant.parse("2026-03-01T12:00:00.250Z"));
        event.setThreadName("watches");
        event.addKeyValuePair(new KeyValuePair("status", 401));
        event.addKeyValuePair(new KeyValuePair("name", "orders"));

        JsonNode line = read(event);

        assertThat(line.path("exception").asText())
                .startsWith("java.io.IOException: disk full")
                .contains("JsonLinesTest");
        ((com.fasterxml.jackson.databind.node.ObjectNode) line).remove("exception");
        assertThat(line).isEqualTo(JsonText.read("""
                {"time":"2026-03-01T12:00:00.250Z","level":"WARN","logger":"io.rollcall.Example","thread":"watches",
                "message":"refused it","status":401,"name":"orders"}"""));
    }

    @Test
    void no_field_shows_a_secret() {
        LoggingEvent event = event("/a?token=s3cret", new IOException("/a?token=s3cret"));
        event.addKeyValuePair(new KeyValuePair("path", "/a?token=s3cret"));

        assertThat(read(event).toString()).contains("refused /a?token=***").doesNotContain("s3cret");
    }
}
