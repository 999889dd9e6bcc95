package io.rollcall.server.protocol.v1;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpConnection;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A watcher that stops reading does not affect others. It receives the current state when it reads again, and is
 * disconnected if that takes too long.
 */
@Tag("system")
class SlowWatchersTest {
    private static final Duration LAG = Duration.ofSeconds(30);
    private static final int QUICK = 3;
    /** A few dozen changes of this size fill all buffers of the system between two sockets. */
    private static final String PADDING = "x".repeat(200_000);

    private static final int MOST_ROUNDS = 200;
    private static final Pattern ROUND = Pattern.compile("\"round\":\"(\\d+)\"");

    @AutoClose
    private final LocalNode node = new LocalNode("lease.longest=1h", "limits.watcher-lag=" + LAG.toSeconds() + "s");

    @AutoClose
    private final HttpConnection slow = new HttpConnection(node.port(), 4_096);

    private final InputStream stream = slow.chunks();
    private final List<WatchReader> quick = new ArrayList<>();
    private int round;

    SlowWatchersTest() throws IOException {
        for (int i = 0; i < QUICK; i++) {
            quick.add(new WatchReader(node.port(), "").begun());
        }
        slow.send("GET /api/v1/watch HTTP/1.1\r\nHost: localhost\r\n\r\n");
        slow.read(true).expect(200);
        assertThat(stream.read()).as("the first comment").isEqualTo(':');
    }

    /** Makes one change, and waits until all other watchers have received it. */
    private void change() {
        round++;
        Instance fat = LocalNode.instance("FAT", "fat-1").withLease(new LeaseTerms(30, 3_600));
        node.register(fat.withMoreMetadata(Map.of("padding", PADDING, "round", "" + round))
                .withLastDirtyTimestamp(fat.lastDirtyTimestamp() + round));
        String told = "\"round\":\"" + round + "\"";
        Eventually.until(() -> quick.stream()
                .allMatch(reader -> reader.shown().getOrDefault("FAT/fat-1", "").contains(told)));
    }

    private void changeUntilMarked() {
        while (node.watches.lagging(false) == 0 && round < MOST_ROUNDS) {
            change();
        }
        assertThat(node.watches.lagging(false)).as("after %d changes", round).isEqualTo(1);
    }

    /** Lets the slow watcher read up to a change, and returns the changes that it received. */
    private List<Integer> readUpTo(int last) throws IOException {
        List<Integer> rounds = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        byte[] buffer = new byte[65_536];
        while (rounds.isEmpty() || rounds.get(rounds.size() - 1) < last) {
            int count = stream.read(buffer);
            assertThat(count)
                    .as("received %s before the connection ended", rounds)
                    .isPositive();
            text.append(new String(buffer, 0, count, StandardCharsets.UTF_8));
            Matcher matcher = ROUND.matcher(text);
            int read = 0;
            while (matcher.find()) {
                rounds.add(Integer.parseInt(matcher.group(1)));
                read = matcher.end();
            }
            // The buffer may already contain the start of the next event.
            text.delete(0, Math.max(read, text.length() - 20));
        }
        return rounds;
    }

    @Test
    void a_watcher_that_resumes_reading_gets_the_latest_state_once_and_then_each_change() throws IOException {
        changeUntilMarked();
        // The system's buffers can grow and take the queued data. The watcher then counts as slow only after the queue
        // has filled again.
        for (int passed = 0; passed < 10 && round < MOST_ROUNDS; passed++) {
            change();
            if (node.watches.lagging(false) == 0) {
                passed = -1;
            }
        }
        assertThat(node.watches.lagging(false)).as("after %d changes", round).isEqualTo(1);
        assertThat(node.watches.watchers()).isEqualTo(QUICK + 1);

        List<Integer> rounds = readUpTo(round);

        // The watcher receives the changes that were already sent, and the last one. Between them are at most those
        // that the grown buffers took: no change comes twice, and some are skipped.
        assertThat(rounds)
                .isSorted()
                .doesNotHaveDuplicates()
                .hasSizeLessThan(round)
                .endsWith(round);
        assertThat(rounds.get(0)).isEqualTo(1);
        Eventually.until(() -> node.watches.lagging(false) == 0);
        change();
        change();
        assertThat(readUpTo(round)).containsExactly(round - 1, round);
        assertThat(quick).allSatisfy(reader -> assertThat(reader.changes()).hasSize(round));
    }

    @Test
    void a_watcher_that_never_reads_again_is_disconnected_and_delays_no_other_watcher() {
        changeUntilMarked();
        node.pass(LAG.minusMillis(500));
        change();
        assertThat(node.watches.watchers()).isEqualTo(QUICK + 1);
        // Buffers that grow can take the queued data, and the time then begins anew.
        for (int i = 0; i < MOST_ROUNDS && node.watches.watchers() > QUICK; i++) {
            change();
            boolean wasLagging = node.watches.lagging(false) == 1;
            node.pass(wasLagging ? LAG.plusSeconds(1) : Duration.ZERO);
        }
        assertThat(node.watches.watchers()).isEqualTo(QUICK);
        assertThat(node.watches.lagging(false)).isZero();
        assertThat(quick).allSatisfy(reader -> {
            assertThat(reader.hasEnded()).isFalse();
            assertThat(reader.changes()).hasSize(round);
        });
        // The watcher can still read the data that had arrived, and then the end of the stream.
        assertThatCode(slow::rest).doesNotThrowAnyException();
    }
}
