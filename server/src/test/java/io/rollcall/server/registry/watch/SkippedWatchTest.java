package io.rollcall.server.registry.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.holds.Skipping;
import io.rollcall.server.registry.view.ViewFixtures;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A skip is no write, so a token needs a hash of the skipped instances. */
class SkippedWatchTest {
    private final WatchRig rig = new WatchRig(1L << 30, "");

    @BeforeEach
    void register() {
        Stream.of("first", "second", "living").forEach(id -> rig.register("ORDERS", id));
    }

    private void skip(String... ids) {
        ViewFixtures.hold(rig.views, Map.of(new StoredName("ORDERS"), Set.of(ids)), Skipping.ON);
        rig.settle();
    }

    private String resumed(WatchToken token) {
        ScriptedConnection stream = rig.stream(WatchFilter.ALL, token);
        rig.settle();
        return stream.text();
    }

    @Test
    void a_watcher_that_missed_the_begin_or_the_end_of_a_skip_gets_only_those_instances() {
        WatchToken none = rig.settledStream().token();
        skip("first");
        WatchToken first = rig.settledStream().token();
        assertThat(resumed(none)).contains("event: changes", "first").doesNotContain("second", "living");
        assertThat(resumed(first)).contains("\"changes\":[]");

        skip("second");

        assertThat(resumed(first)).contains("event: changes", "first", "second").doesNotContain("living");
    }

    @Test
    void a_token_with_skips_that_this_node_never_had_gets_a_snapshot() {
        WatchToken now = rig.settledStream().token();

        assertThat(resumed(new WatchToken(
                        now.filter(), now.minute(), now.position(), now.raftAll(), now.raftMost(), 0, 77)))
                .contains("event: snapshot", "living");
    }

    @Test
    void without_skips_a_token_has_the_released_form_again() {
        ScriptedConnection stream = rig.settledStream();
        skip("first");
        assertThat(Base64.getUrlDecoder().decode(stream.token().text())).startsWith(3);

        skip();

        assertThat(Base64.getUrlDecoder().decode(stream.token().text())).startsWith(1);
    }
}
