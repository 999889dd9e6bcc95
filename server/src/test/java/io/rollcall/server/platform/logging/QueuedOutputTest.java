package io.rollcall.server.platform.logging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.ManualLoop;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QueuedOutputTest {
    private final ByteArrayOutputStream read = new ByteArrayOutputStream();
    private final ManualLoop writer = new ManualLoop();
    private final AtomicLong nanos = new AtomicLong();
    private final QueuedOutput output = new QueuedOutput(
            new PrintStream(read, false, UTF_8), writer::execute, nanos::get, lines -> print("dropped " + lines));

    private void print(String line) {
        byte[] bytes = (line + "\n").getBytes(UTF_8);
        output.write(bytes, 0, bytes.length);
    }

    private List<String> written() {
        writer.settle();
        return read.toString(UTF_8).lines().toList();
    }

    @Test
    void a_full_queue_keeps_the_newest_lines_in_order_and_reports_the_others() {
        List<String> lines =
                IntStream.range(0, 2_000).mapToObj(i -> i + "x".repeat(1_000)).toList();
        lines.forEach(this::print);
        int dropped = (int) output.state().droppedLines();

        List<String> written = written();

        assertThat(read.size()).isBetween(QueuedOutput.MAX_BYTES / 2, QueuedOutput.MAX_BYTES);
        assertThat(written.subList(0, written.size() - 1)).isEqualTo(lines.subList(dropped, lines.size()));
        assertThat(written).endsWith("dropped " + dropped);
    }

    @Test
    void a_line_larger_than_the_queue_displaces_no_other() {
        print("small");
        print("x".repeat(QueuedOutput.MAX_BYTES));

        assertThat(written()).containsExactly("small", "dropped 1");
    }

    @Test
    void it_is_blocked_only_while_a_line_has_waited_for_seconds() {
        nanos.addAndGet(QueuedOutput.BLOCKED_AFTER.toNanos());
        print("first");
        assertThat(output.state().blocked()).isFalse();

        nanos.addAndGet(QueuedOutput.BLOCKED_AFTER.toNanos());
        print("second");
        assertThat(output.state()).isEqualTo(new LogState(true, 0));

        assertThat(written()).containsExactly("first", "second");
        assertThat(output.state()).isEqualTo(LogState.WORKING);
    }
}
