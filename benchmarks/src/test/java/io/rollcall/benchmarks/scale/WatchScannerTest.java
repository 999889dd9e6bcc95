package io.rollcall.benchmarks.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class WatchScannerTest {
    private static final String HEAD = "HTTP/1.1 200 OK\r\n\r\n: beat\n\n";

    private final WatchScanner scanner = new WatchScanner();

    /** Passes the text byte by byte, and counts how often the scanner reports its event. */
    private int reports(String text) throws IOException {
        int reports = 0;
        for (byte next : text.getBytes(StandardCharsets.UTF_8)) {
            reports += scanner.scan(new byte[] {next}, 1) ? 1 : 0;
        }
        return reports;
    }

    @Test
    void a_snapshot_is_complete_at_the_end_of_its_token() throws IOException {
        assertThat(reports(HEAD + "event: snapshot\ndata: {}\n\nevent: snapshot\ndata: {}\nid: AB"))
                .isZero();
        assertThat(scanner.token()).isEmpty();

        assertThat(reports("C\n\n")).isOne();
        assertThat(scanner.token()).isEqualTo("ABC");
    }

    @Test
    void only_the_first_event_with_the_exact_mark_counts() throws IOException {
        scanner.expect("mark-1");

        assertThat(reports(HEAD + "data: {\"mark\":\"mark-10\"}\nid: A\n\n")).isZero();
        assertThat(reports("data: {\"mark\":\"mark-1\"}\nid: B\n\n")).isOne();
        assertThat(reports("data: {\"mark\":\"mark-1\"}\nid: C\n\n")).isZero();
        assertThat(scanner.token()).isEqualTo("C");
    }

    @Test
    void a_refused_watch_fails_with_its_status() {
        assertThatThrownBy(() -> reports("HTTP/1.1 503 Service Unavailable\r\n"))
                .hasMessageContaining("503");
    }
}
