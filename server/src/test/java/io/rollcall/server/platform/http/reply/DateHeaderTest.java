package io.rollcall.server.platform.http.reply;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class DateHeaderTest {
    private Instant now = Instant.parse("2026-09-01T14:00:00.900Z");
    private final DateHeader date = new DateHeader(() -> now);

    @Test
    void it_follows_a_clock_that_was_set_back() {
        assertThat(date.now())
                .isSameAs(date.now())
                .asString(StandardCharsets.US_ASCII)
                .isEqualTo("Tue, 01 Sep 2026 14:00:00 GMT");

        now = now.minusSeconds(7_200);

        assertThat(date.now()).asString(StandardCharsets.US_ASCII).isEqualTo("Tue, 01 Sep 2026 12:00:00 GMT");
    }

    @Test
    void it_follows_each_second_of_a_minute() {
        for (int i = 0; i < 130; i++) {
            now = now.plusSeconds(1);
            assertThat(date.now())
                    .asString(StandardCharsets.US_ASCII)
                    .isEqualTo("Tue, 01 Sep 2026 %s GMT", now.toString().substring(11, 19));
        }
    }
}
