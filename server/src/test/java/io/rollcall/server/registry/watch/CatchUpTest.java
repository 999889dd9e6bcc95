package io.rollcall.server.registry.watch;

import static io.rollcall.testkit.RawRequest.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rollcall.replication.replica.ReaderPosition;
import io.rollcall.server.registry.watch.receipts.Confirmation;
import io.rollcall.server.registry.watch.receipts.Receipts;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Watchers that resume with a token receive only what they missed, at no further cost. */
class CatchUpTest {
    private static final int MISSED = 1_500;

    private final WatchRig rig = new WatchRig();
    private int rendered;

    /** Registers {@link #MISSED} instances and returns a token from before. */
    private WatchToken tokenBeforeChanges() {
        ScriptedConnection before = rig.settledStream();
        rig.json = shown -> {
            rendered++;
            return utf8("{\"id\":\"" + shown.key().id() + "\",\"padding\":\"" + "x".repeat(1_000) + "\"}");
        };
        before.accept(0);
        for (int i = 0; i < MISSED; i++) {
            rig.register("SHOP", "shop-" + i);
        }
        rig.settle();
        rendered = 0;
        return before.token();
    }

    private static WatchToken altered(WatchToken token, long writer) {
        ReaderPosition position = token.position();
        ReaderPosition other = new ReaderPosition(
                position.node(),
                position.unnamed(),
                position.writers(),
                new TreeSet<>(List.of(writer)),
                position.retired());
        return new WatchToken(token.filter(), token.minute(), other, token.raftAll(), token.raftMost());
    }

    @Test
    void a_round_searches_once_for_each_position_and_accepts_few_different_positions() {
        WatchToken before = tokenBeforeChanges();
        CatchUp round = new CatchUp(rig.core.source(), new WatchJson(rig.json), before.minute());
        for (int i = 0; i < 500; i++) {
            WatchFilter filter = WatchRig.vips("vip-" + i);
            int fingerprint = filter.text().hashCode();
            WatchToken token = new WatchToken(
                    fingerprint, before.minute(), before.position(), before.raftAll(), before.raftMost());
            round.join(watcher(filter, token));
        }
        assertThat(round.isFull()).isFalse();

        int positions = 1;
        while (!round.isFull()) {
            round.join(watcher(WatchFilter.ALL, altered(before, positions)));
            positions++;
        }
        assertThat(positions).isLessThan(20);
    }

    private static Watcher watcher(WatchFilter filter, WatchToken since) {
        return new Watcher(
                new WatchRequest(
                        filter,
                        since,
                        null,
                        InetAddress.getLoopbackAddress(),
                        null,
                        null,
                        () -> true,
                        Duration.ZERO,
                        false),
                new ScriptedConnection(),
                new Confirmation(new Receipts(new SplittableRandom(1))),
                0);
    }

    @Test
    void watchers_at_many_different_positions_all_receive_what_they_missed() {
        WatchToken before = tokenBeforeChanges();
        List<ScriptedConnection> back = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            back.add(rig.stream(WatchFilter.ALL, altered(before, i)));
        }

        rig.pass(Duration.ofSeconds(1));

        assertThat(back)
                .allSatisfy(connection -> assertThat(connection.text())
                        .contains("shop-0\"", "shop-" + (MISSED - 1) + "\"")
                        .doesNotContain("event: snapshot"));
    }

    @Test
    void missed_changes_are_rendered_as_the_watcher_reads_them() {
        WatchToken before = tokenBeforeChanges();
        ScriptedConnection slow = rig.stream(WatchFilter.ALL, before);
        // One beat and one event.
        slow.accept(2);

        rig.settle();

        assertThat(slow.text()).contains("shop-0\"");
        assertThat(rendered).isBetween(1, MISSED / 5);
        slow.accept(Integer.MAX_VALUE);
        rig.settle();
        assertThat(rendered).isEqualTo(MISSED);
        assertThat(slow.text()).contains("shop-" + (MISSED - 1) + "\"");
    }

    @Test
    void only_the_last_event_of_a_catch_up_is_complete() throws Exception {
        ScriptedConnection back = rig.stream(WatchFilter.ALL, tokenBeforeChanges());

        rig.settle();

        List<String> events = back.written.stream()
                .filter(event -> event.startsWith("event: changes"))
                .toList();
        assertThat(events).hasSizeGreaterThan(5);
        String last = events.get(events.size() - 1);
        assertThat(events.subList(0, events.size() - 1))
                .allMatch(event -> event.contains("\ndata: {\"complete\":false,\"changes\":["));
        assertThat(last).contains("\ndata: {\"changes\":[");
    }

    @Test
    void a_long_poll_gets_one_document_however_many_frames_it_takes() throws Exception {
        ScriptedConnection poll = rig.poll(tokenBeforeChanges(), Duration.ofSeconds(30));

        rig.settle();

        assertThat(poll.written).hasSizeGreaterThan(5);
        JsonNode answer = new ObjectMapper().readTree(poll.text());
        assertThat(answer.path("changes")).hasSize(MISSED);
        assertThat(answer.path("snapshot").asBoolean()).isFalse();
        ScriptedConnection next =
                rig.poll(WatchToken.read(answer.path("token").asText()).orElseThrow(), Duration.ofSeconds(30));
        rig.settle();
        assertThat(next.written).isEmpty();
    }
}
