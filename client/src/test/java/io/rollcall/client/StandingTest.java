package io.rollcall.client;

import static io.rollcall.client.ClientFixtures.snapshot;
import static io.rollcall.client.model.internal.Standing.CURRENT;
import static io.rollcall.client.model.internal.Standing.CUT_OFF;
import static io.rollcall.client.model.internal.Standing.OLD_ENTRIES;
import static io.rollcall.testkit.Instances.up;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.WatchSignal;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.internal.Standing;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests what the client does when its watched server, a, reports an outdated list. The client prefers server a to b,
 * and b to c.
 */
class StandingTest {
    private static final Instance OLD = up("SHOP", "old");
    private static final Instance NEW = up("SHOP", "new");

    private final ClientRig rig = new ClientRig(
            ClientSettings.builder()
                    .instance(up("OWN", "own"))
                    .applications("shop")
                    .zone("1")
                    .server("http://a/eureka/")
                    .serverOfZone("2", "http://b/eureka/")
                    .serverOfZone("3", "http://c/eureka/"),
            servers -> List.of("a", "b", "c").forEach(host -> {
                servers.answerWatches(host, new WatchSignal.Opened());
                servers.answer(host, new RegistryReply.Accepted());
            }));
    private final ScriptedServers.Watch first = rig.servers.takeWatches().get(0);

    private void fallBehind(Standing own, Map<String, Standing> all) {
        rig.servers.takeAsked();
        rig.servers.standings.putAll(all);
        first.sends(snapshot("t1", OLD), new WatchSignal.StandingChanged(own));
        rig.advance(ofSeconds(2));
    }

    private ScriptedServers.Watch expectMoveTo(String host) {
        List<ScriptedServers.Watch> open = rig.servers.takeWatches().stream()
                .filter(watch -> !watch.closed)
                .toList();
        assertThat(open).extracting(watch -> watch.host).containsExactly(host);
        assertThat(open.get(0).interest).isEqualTo(first.interest);
        assertThat(first.closed).isTrue();
        open.get(0).sends(snapshot("t2", NEW));
        assertThat(rig.client.application("SHOP")).containsExactly(NEW);
        assertThat(rig.client.freshness().stale()).isFalse();
        return open.get(0);
    }

    @Test
    void the_watch_and_all_writes_move_past_an_equal_server_to_a_better_one() {
        fallBehind(CUT_OFF, Map.of("b", CUT_OFF, "c", CURRENT));

        expectMoveTo("c");
        rig.close();
        assertThat(rig.servers.takeAsked())
                .extracting(
                        asked -> asked.host() + " " + asked.request().getClass().getSimpleName())
                .containsExactly("c Renew", "c Cancel");
    }

    @Test
    void a_silent_server_delays_the_move_by_a_second() {
        fallBehind(OLD_ENTRIES, Map.of("c", CURRENT));

        expectMoveTo("c");
    }

    @Test
    void a_balancer_leads_to_a_better_node_under_the_same_url() {
        fallBehind(CUT_OFF, Map.of("a", CUT_OFF, "b", CUT_OFF, "c", CUT_OFF));
        rig.servers.standings.put("a", CURRENT);
        rig.advance(ofSeconds(4));

        expectMoveTo("a");
    }

    @Test
    void without_a_better_server_the_client_keeps_its_watch_and_searches_seldom() {
        fallBehind(OLD_ENTRIES, Map.of("a", OLD_ENTRIES, "b", OLD_ENTRIES, "c", CUT_OFF));
        first.beats(Duration.ofMinutes(20));

        assertThat(first.closed).isFalse();
        assertThat(rig.client.isWatching()).isTrue();
        assertThat(rig.client.freshness().stale()).isTrue();
        assertThat(rig.servers.takeWatches()).allMatch(watch -> watch.closed).hasSizeBetween(60, 150);
        assertThat(rig.servers.takeAsked()).allMatch(asked -> asked.host().equals("a"));

        first.sends(new WatchSignal.StandingChanged(CURRENT));
        assertThat(rig.client.freshness().stale()).isFalse();
        first.beats(Duration.ofMinutes(20));
        assertThat(rig.servers.takeWatches()).isEmpty();
    }

    @Test
    void the_client_returns_only_when_its_first_server_is_up_to_date() {
        fallBehind(CUT_OFF, Map.of("a", CUT_OFF, "b", CURRENT));
        ScriptedServers.Watch second = expectMoveTo("b");
        second.beats(Duration.ofMinutes(20));
        assertThat(second.closed).isFalse();
        assertThat(rig.servers.takeAsked()).allMatch(asked -> asked.host().equals("b"));

        rig.servers.standings.put("a", CURRENT);
        for (int i = 0; i < 60 && !second.closed; i++) {
            second.beats(ofSeconds(5));
        }
        rig.advance(ofSeconds(1));
        assertThat(rig.servers.takeWatches())
                .filteredOn(watch -> !watch.closed)
                .extracting(watch -> watch.host + " since " + watch.since)
                .containsExactly("a since t2");
    }

    @Test
    void closing_ends_the_search() {
        fallBehind(CUT_OFF, Map.of());
        rig.close();
        rig.advance(ofSeconds(60));

        assertThat(rig.servers.takeWatches()).isNotEmpty().allMatch(watch -> watch.closed);
    }
}
