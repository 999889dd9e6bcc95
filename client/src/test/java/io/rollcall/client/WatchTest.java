package io.rollcall.client;

import static io.rollcall.client.ClientFixtures.added;
import static io.rollcall.client.ClientFixtures.gone;
import static io.rollcall.client.ClientFixtures.shown;
import static io.rollcall.client.ClientFixtures.snapshot;
import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.internal.transport.WatchSignal;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.internal.InstanceUpdate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Watches: which server is watched, what its stream changes, and what happens when it ends. */
class WatchTest {
    private static final RegistryRequest FULL = new RegistryRequest.FetchAll();
    private static final WatchSignal OPENED = new WatchSignal.Opened();
    private static final WatchSignal BEAT = new WatchSignal.Beat();
    private static final WatchSignal LOST = new WatchSignal.Broken("reset");
    private static final WatchSignal NONE = new WatchSignal.Refused(404, null);

    private static final Instance ONE = up("ORDERS", "o-1");
    private static final Instance TWO = up("ORDERS", "o-2");
    private static final Instance STOCK = up("STOCK", "s-1");

    private static ClientRig rig(String... hosts) {
        ClientSettings.Builder settings = ClientSettings.builder();
        Arrays.stream(hosts).forEach(host -> settings.server("http://" + host + "/eureka/"));
        return new ClientRig(settings, servers -> List.of(hosts).forEach(host -> servers.answerWatches(host, OPENED)));
    }

    /** The only watch, after these signals. */
    private static ScriptedServers.Watch only(ClientRig rig, WatchSignal... signals) {
        List<ScriptedServers.Watch> watches = rig.servers.takeWatches();
        assertThat(watches).hasSize(1);
        watches.get(0).sends(signals);
        return watches.get(0);
    }

    private static WatchSignal part(Instance... instances) {
        return new WatchSignal.Snapshot(
                Arrays.stream(instances).map(ClientFixtures::added).toList(), false, null);
    }

    private static WatchSignal missed(String token, Instance instance) {
        return new WatchSignal.Changes(List.of(new InstanceUpdate.Shown(added(instance))), false, token);
    }

    @Test
    void a_server_with_watches_is_not_polled() {
        ClientRig rig = rig("a");
        ScriptedServers.Watch watch = only(rig);
        assertThat(watch.since).isNull();
        assertThat(rig.ended(rig.client.readyAsync())).isFalse();

        watch.sends(snapshot("t1", ONE, STOCK));
        assertThat(rig.ended(rig.client.readyAsync())).isTrue();
        assertThat(rig.client.isWatching()).isTrue();
        assertThat(rig.client.directory().applicationNames()).containsExactly("ORDERS", "STOCK");

        watch.beats(Duration.ofHours(1));
        assertThat(rig.servers.takeRequests()).isEmpty();
        assertThat(rig.servers.takeWatches()).isEmpty();
        assertThat(rig.client.freshness()).isEqualTo(new Freshness(Freshness.Source.SERVER, false, Duration.ZERO));
        assertThat(rig.ended(rig.client.refreshAsync())).isTrue();
        assertThat(rig.servers.takeRequests()).isEmpty();
    }

    @Test
    void a_client_that_just_became_ready_is_watching() {
        ClientRig rig = rig("a");
        List<Boolean> watching = new ArrayList<>();
        var unused = rig.client.readyAsync().thenRun(() -> watching.add(rig.client.isWatching()));
        only(rig, snapshot("t1", ONE));
        assertThat(watching).containsExactly(true);
    }

    @Test
    void each_change_is_applied_at_once() {
        ClientRig rig = rig("a");
        ScriptedServers.Watch watch = only(rig, snapshot("t1", ONE, STOCK));
        List<List<Instance>> received = new ArrayList<>();
        rig.client.listen("ORDERS", received::add);

        watch.sends(shown("t2", TWO));
        assertThat(rig.client.application("ORDERS")).containsExactly(ONE, TWO);
        Instance down = ONE.withStatus(InstanceStatus.OUT_OF_SERVICE).withLastDirtyTimestamp(7);
        watch.sends(shown("t3", down));
        assertThat(rig.client.application("ORDERS")).containsExactly(TWO);
        watch.sends(gone("t4", STOCK, ONE), gone("t5", up("NONE", "n")));
        assertThat(rig.client.directory().size()).isEqualTo(1);
        assertThat(received).containsExactly(List.of(ONE), List.of(ONE, TWO), List.of(TWO));
        assertThat(rig.client.counts().watchedChanges()).isEqualTo(4);
    }

    @Test
    void a_drain_is_confirmed_only_when_look_ups_show_it() {
        ClientRig rig = rig("a");
        List<List<Instance>> seen = new ArrayList<>();

        only(
                rig,
                snapshot("t1", ONE, TWO),
                shown("t2", ONE.withStatus(InstanceStatus.OUT_OF_SERVICE)),
                new WatchSignal.ConfirmationWanted(() -> seen.add(rig.client.application("ORDERS"))));

        assertThat(seen).containsExactly(List.of(TWO));
    }

    @Test
    void after_its_watch_has_moved_the_client_renews_at_the_new_server_within_two_seconds() {
        ClientRig rig = new ClientRig(
                ClientSettings.builder()
                        .server("http://a/eureka/")
                        .serverOfZone("far", "http://b/eureka/")
                        .instance(STOCK),
                servers -> List.of("a", "b").forEach(host -> {
                    servers.answerWatches(host, OPENED);
                    servers.answer(host, new RegistryReply.Accepted());
                }));
        only(rig, snapshot("t1", ONE)).sends(new WatchSignal.Bye("the node stops"));
        rig.advance(Duration.ofMillis(200));
        rig.servers.takeAsked();

        only(rig, snapshot("t2", ONE));
        rig.advance(Duration.ofSeconds(2));

        assertThat(rig.servers.takeAsked()).singleElement().satisfies(asked -> {
            assertThat(asked.host()).isEqualTo("b");
            assertThat(asked.request()).isInstanceOf(RegistryRequest.Renew.class);
        });
    }

    @Test
    void simultaneous_changes_create_one_new_directory() {
        ClientRig rig = rig("a");
        ScriptedServers.Watch watch = only(rig, snapshot("t1"));
        List<List<Instance>> received = new ArrayList<>();
        rig.client.listen("ORDERS", received::add);
        watch.sends(shown("t2", ONE), shown("t3", TWO), gone("t4", ONE), shown("t5", ONE));
        assertThat(received).containsExactly(List.of(), List.of(TWO, ONE));
    }

    @Test
    void a_watch_resumes_soon_after_a_token_that_was_renewed_late() {
        ClientRig rig = rig("a");
        ScriptedServers.Watch watch = only(rig, snapshot("t1", ONE));
        rig.servers.answerWatches("a", new WatchSignal.Refused(401, null));
        watch.sends(new WatchSignal.Bye("the token has expired"));
        rig.advance(Duration.ofSeconds(2));
        assertThat(rig.servers.takeWatches()).isNotEmpty();

        rig.servers.answerWatches("a", OPENED);
        rig.advance(Duration.ofSeconds(10));
        only(rig, snapshot("t2", ONE));
        assertThat(rig.client.isWatching()).isTrue();
    }

    @Test
    void a_server_without_watches_is_polled_and_rarely_asked_again() {
        ClientRig rig = ClientRig.listing(ONE);
        for (WatchSignal none : List.of(
                NONE,
                new WatchSignal.Refused(405, null),
                new WatchSignal.Refused(200, null),
                new WatchSignal.Refused(401, null))) {
            rig.servers.answerWatches("a", none);
            assertThat(rig.client.application("ORDERS")).containsExactly(ONE);
            assertThat(rig.client.isWatching()).isFalse();
            assertThat(rig.servers.takeWatches()).hasSize(1);
            rig.servers.takeRequests();
            rig.advance(Duration.ofMinutes(4));
            assertThat(rig.servers.takeWatches()).isEmpty();
            assertThat(rig.servers.takeRequests()).hasSizeBetween(8, 9);
            rig.advance(Duration.ofMinutes(1));
        }

        rig.servers.answerWatches("a", OPENED);
        rig.servers.takeWatches();
        rig.advance(Duration.ofSeconds(239));
        for (int i = 0; i < 62 && rig.servers.watches() == 0; i++) {
            rig.advance(Duration.ofSeconds(1));
        }
        ScriptedServers.Watch watch = only(rig, snapshot("t1", ONE, TWO));
        assertThat(rig.client.isWatching()).isTrue();
        rig.servers.takeRequests();
        watch.beats(Duration.ofMinutes(5));
        assertThat(rig.servers.takeRequests()).isEmpty();
        assertThat(rig.client.application("ORDERS")).containsExactly(ONE, TWO);
    }

    @Test
    void a_recovered_server_is_asked_for_a_watch_at_once() {
        ClientRig rig = ClientRig.listing(ONE);
        rig.advance(Duration.ofSeconds(45));
        rig.servers.takeWatches();
        rig.servers.answer("a", new RegistryReply.Unreachable("restarts"));
        rig.advance(Duration.ofSeconds(45));
        assertThat(rig.servers.takeWatches()).isEmpty();

        rig.servers.answerWatches("a", OPENED);
        rig.servers.list("a", ONE);
        rig.advance(Duration.ofSeconds(30));

        only(rig, snapshot("t1", TWO));
        assertThat(rig.client.application("ORDERS")).containsExactly(TWO);
    }

    @Test
    void a_server_with_watches_is_found_among_several() {
        ClientRig rig = rig("a", "b");
        String first = only(rig).host;
        ClientRig mixed = new ClientRig(
                ClientSettings.builder().server("http://a/eureka/").server("http://b/eureka/"), servers -> {
                    servers.answerWatches(first, NONE);
                    servers.answerWatches(first.equals("a") ? "b" : "a", OPENED);
                });
        List<ScriptedServers.Watch> asked = mixed.servers.takeWatches();
        assertThat(asked).hasSize(2);
        asked.get(1).sends(snapshot("t1", ONE));
        assertThat(mixed.client.isWatching()).isTrue();
        assertThat(mixed.servers.takeRequests()).isEmpty();
    }

    @Test
    void a_broken_stream_resumes_at_the_next_server_with_the_last_token() {
        for (WatchSignal end : List.of(LOST, new WatchSignal.Bye("closing"))) {
            ClientRig rig = rig("a", "b");
            ScriptedServers.Watch watch = only(rig, snapshot("t1", ONE), shown("t2", TWO), end);
            assertThat(watch.closed).isTrue();
            assertThat(rig.client.isWatching()).isFalse();

            rig.advance(Duration.ofMillis(200));
            ScriptedServers.Watch other = only(rig);
            assertThat(other.host).isNotEqualTo(watch.host);
            assertThat(other.since).isEqualTo("t2");
            assertThat(rig.client.isWatching()).isFalse();
            other.sends(gone("t3", ONE), BEAT);

            assertThat(rig.client.isWatching()).isTrue();
            assertThat(rig.client.application("ORDERS")).containsExactly(TWO);
            assertThat(rig.servers.takeRequests()).isEmpty();
            assertThat(rig.client.counts().watches()).isEqualTo(2);
            assertThat(rig.client.counts().resumedWatches()).isEqualTo(1);
            assertThat(rig.client.freshness().stale()).isFalse();
        }
    }

    @Test
    void late_signals_of_a_closed_stream_are_ignored() {
        ClientRig rig = rig("a", "b");
        ScriptedServers.Watch watch = only(rig, snapshot("t1", ONE), LOST);
        rig.advance(Duration.ofMillis(200));
        rig.servers.newestWatch().sends(shown("t1"));
        watch.sends(gone("t9", ONE), LOST);
        assertThat(rig.client.application("ORDERS")).containsExactly(ONE);
        assertThat(rig.client.isWatching()).isTrue();
    }

    @Test
    void a_rejected_token_is_dropped_and_the_same_server_asked_again() {
        ClientRig rig = rig("a", "b");
        ScriptedServers.Watch watch = only(rig, snapshot("t1", ONE));
        String other = watch.host.equals("a") ? "b" : "a";
        rig.servers.answerWatches(other, new WatchSignal.Refused(400, null));
        watch.sends(LOST);
        rig.advance(Duration.ofMillis(200));

        List<ScriptedServers.Watch> asked = rig.servers.takeWatches();
        assertThat(asked).extracting(one -> one.host).startsWith(other, other);
        assertThat(asked.get(0).since).isEqualTo("t1");
        assertThat(asked.get(1).since).isNull();
        assertThat(rig.client.application("ORDERS")).containsExactly(ONE);
    }

    @Test
    void the_retry_after_of_a_full_server_is_respected() {
        ClientRig rig = new ClientRig(ClientSettings.builder().server("http://a/eureka/"), servers -> {
            servers.list("a", ONE);
            servers.answerWatches("a", new WatchSignal.Refused(503, Duration.ofSeconds(60)));
        });
        assertThat(rig.servers.takeWatches()).hasSize(1);
        assertThat(rig.client.application("ORDERS")).containsExactly(ONE);
        rig.advance(Duration.ofSeconds(59));
        assertThat(rig.servers.takeWatches()).isEmpty();
        rig.advance(Duration.ofSeconds(1));
        assertThat(rig.servers.takeWatches()).hasSize(1);
        assertThat(rig.client.counts().failedRefreshes()).isZero();
    }

    @Test
    void retries_at_failing_servers_have_growing_delays() {
        ClientRig rig = rig("a");
        rig.servers.answerWatches("a", LOST);
        only(rig, LOST);
        rig.advance(Duration.ofHours(1));
        assertThat(rig.servers.takeWatches()).hasSizeBetween(115, 260);
    }

    @Test
    void a_silent_connection_is_closed() {
        ClientRig rig = rig("a", "b");
        ScriptedServers.Watch watch = only(rig, snapshot("t1", ONE));
        rig.advance(Duration.ofSeconds(24));
        watch.sends(new WatchSignal.Heard());
        rig.advance(Duration.ofSeconds(24));
        assertThat(watch.closed).isFalse();

        rig.advance(Duration.ofSeconds(2));
        assertThat(watch.closed).isTrue();
        ScriptedServers.Watch other = only(rig);
        assertThat(other.host).isNotEqualTo(watch.host);
        assertThat(other.since).isEqualTo("t1");
    }

    @Test
    void an_incomplete_snapshot_has_no_effect() {
        ClientRig rig = rig("a", "b");
        ScriptedServers.Watch watch = only(rig, snapshot("t1", ONE));
        Directory before = rig.client.directory();

        watch.sends(part(TWO), BEAT, part(STOCK));
        assertThat(rig.client.directory()).isSameAs(before);
        watch.sends(LOST);
        assertThat(rig.client.directory()).isSameAs(before);
        rig.advance(Duration.ofMillis(200));

        ScriptedServers.Watch other = only(rig);
        assertThat(other.since).isEqualTo("t1");
        other.sends(part(TWO), shown(null, up("ORDERS", "o-3")), part(STOCK), gone(null, TWO));
        assertThat(rig.client.directory()).isSameAs(before);
        other.sends(snapshot("t5"));
        assertThat(rig.client.directory().applicationNames()).containsExactly("ORDERS", "STOCK");
        assertThat(rig.client.application("ORDERS")).extracting(Instance::id).containsExactly("o-3");
        other.sends(LOST);
        rig.advance(Duration.ofSeconds(1));
        assertThat(only(rig).since).isEqualTo("t5");
    }

    @Test
    void changes_before_an_incomplete_snapshot_are_kept() {
        ClientRig rig = rig("a");
        ScriptedServers.Watch watch = only(rig, snapshot("t1", ONE));
        watch.sends(shown("t2", TWO), part(ONE), LOST);
        rig.advance(Duration.ofSeconds(1));
        assertThat(only(rig).since).isEqualTo("t2");
        assertThat(rig.client.application("ORDERS")).containsExactly(ONE, TWO);
    }

    @Test
    void an_endless_snapshot_times_out_and_another_server_is_asked() {
        ClientRig rig = rig("a", "b");
        ScriptedServers.Watch watch = only(rig);
        for (int i = 0; i < 4; i++) {
            watch.sends(part(ONE), BEAT);
            rig.advance(Duration.ofSeconds(10));
        }
        assertThat(watch.closed).isTrue();
        assertThat(only(rig).host).isNotEqualTo(watch.host);
    }

    @Test
    void changes_without_a_snapshot_end_the_watch() {
        ClientRig rig = rig("a", "b");
        ScriptedServers.Watch watch = only(rig, shown("t1", ONE));
        assertThat(watch.closed).isTrue();
        assertThat(rig.client.directory().size()).isZero();
    }

    @Test
    void invalid_data_restarts_the_watch_at_another_server() {
        ClientRig rig = rig("a", "b");
        ScriptedServers.Watch watch =
                only(rig, snapshot("t1", ONE), shown("t2", TWO), new WatchSignal.Unreadable("not JSON"));
        assertThat(rig.client.application("ORDERS")).containsExactly(ONE, TWO);
        rig.advance(Duration.ofMillis(200));
        ScriptedServers.Watch other = only(rig);
        assertThat(other.host).isNotEqualTo(watch.host);
        assertThat(other.since).isNull();
        assertThat(rig.client.counts().unreadableAnswers()).isEqualTo(1);
    }

    @Test
    void polling_bridges_an_outage_of_watches() {
        ClientRig rig = rig("a");
        ScriptedServers.Watch watch = only(rig, snapshot("t1", ONE));
        rig.servers.answerWatches("a", LOST);
        rig.servers.list("a", ONE, TWO);
        watch.sends(LOST);
        assertThat(rig.servers.takeRequests()).isEmpty();

        rig.advance(Duration.ofSeconds(30));
        assertThat(rig.servers.takeRequests()).isNotEmpty();
        assertThat(rig.client.application("ORDERS")).containsExactly(ONE, TWO);

        rig.servers.answerWatches("a", OPENED);
        rig.servers.takeWatches();
        rig.advance(Duration.ofSeconds(30));
        ScriptedServers.Watch again = only(rig);
        assertThat(again.since).isEqualTo("t1");
        again.sends(BEAT);
        assertThat(rig.client.application("ORDERS")).containsExactly(ONE, TWO);
        rig.servers.takeRequests();
        again.sends(shown("t2", TWO), shown("t3", STOCK));
        assertThat(rig.client.directory().size()).isEqualTo(3);
        again.beats(Duration.ofMinutes(2));
        assertThat(rig.servers.takeRequests()).isEmpty();
    }

    @Test
    void an_incomplete_catch_up_does_not_replace_polled_data() {
        ClientRig rig = rig("a");
        ScriptedServers.Watch watch = only(rig, snapshot("t1", ONE));
        rig.servers.answerWatches("a", LOST);
        rig.servers.list("a", ONE, TWO, STOCK);
        watch.sends(LOST);
        rig.advance(Duration.ofSeconds(30));
        rig.servers.answerWatches("a", OPENED);
        rig.servers.takeWatches();
        rig.advance(Duration.ofSeconds(30));
        Directory polled = rig.client.directory();
        assertThat(polled.size()).isEqualTo(3);

        ScriptedServers.Watch again = only(rig, missed("t2", STOCK), BEAT);
        assertThat(rig.client.directory()).isSameAs(polled);
        assertThat(rig.client.isWatching()).isFalse();

        again.sends(shown("t3", TWO));
        assertThat(rig.client.directory().size()).isEqualTo(3);
        assertThat(rig.client.isWatching()).isTrue();
    }

    @Test
    void an_incomplete_catch_up_is_kept_if_the_stream_breaks() {
        ClientRig rig = rig("a", "b");
        only(rig, snapshot("t1", ONE), LOST);
        rig.advance(Duration.ofMillis(200));
        only(rig, missed("t2", STOCK), LOST);
        rig.advance(Duration.ofSeconds(1));

        ScriptedServers.Watch next = only(rig);
        assertThat(next.since).isEqualTo("t2");
        next.sends(shown("t3", TWO));
        assertThat(rig.client.directory().applicationNames()).containsExactly("ORDERS", "STOCK");
        assertThat(rig.client.application("ORDERS")).containsExactly(ONE, TWO);
    }

    @Test
    void a_resumed_watch_that_missed_nothing_is_fresh_at_once() {
        ClientRig rig = rig("a", "b");
        only(rig, snapshot("t1", ONE), LOST);
        rig.advance(Duration.ofSeconds(2));
        ScriptedServers.Watch other = only(rig, BEAT);
        assertThat(rig.client.freshness().age()).isEqualTo(Duration.ofSeconds(2));
        other.sends(shown("t1"));
        assertThat(rig.client.freshness()).isEqualTo(new Freshness(Freshness.Source.SERVER, false, Duration.ZERO));
    }

    @Test
    void an_old_token_is_discarded() {
        ClientRig rig = rig("a");
        ScriptedServers.Watch watch = only(rig);
        rig.servers.answerWatches("a", LOST);
        watch.sends(snapshot("t1", ONE), LOST);
        rig.advance(Duration.ofMinutes(11));
        rig.servers.takeWatches();
        rig.advance(Duration.ofMinutes(1));
        assertThat(rig.servers.takeWatches())
                .isNotEmpty()
                .allSatisfy(each -> assertThat(each.since).isNull());
    }

    @Test
    void a_poll_answer_after_a_newer_snapshot_has_no_effect() {
        ClientRig rig = new ClientRig(ClientSettings.builder().server("http://a/eureka/"), servers -> {
            servers.list("a", ONE);
            servers.answerWatches("a", OPENED);
            servers.hold();
        });
        rig.client.refreshAsync();
        rig.loop.settle();
        only(rig, snapshot("t1", ONE, TWO));
        rig.servers.release();
        rig.loop.settle();
        assertThat(rig.client.application("ORDERS")).containsExactly(ONE, TWO);
    }

    @Test
    void a_watch_returns_to_the_preferred_server_with_its_token() {
        ClientRig rig = rig("a", "b");
        ScriptedServers.Watch watch = only(rig, snapshot("t1", ONE), LOST);
        rig.advance(Duration.ofMillis(200));
        ScriptedServers.Watch other = only(rig, shown("t1"));
        other.beats(Duration.ofMinutes(6));

        ScriptedServers.Watch home = rig.servers.takeWatches().get(0);
        assertThat(home.host).isEqualTo(watch.host);
        assertThat(home.since).isEqualTo("t1");
        assertThat(other.closed).isTrue();
    }

    @Test
    void watching_can_be_turned_off() {
        ClientRig rig = ClientRig.listing(ClientSettings.builder().withoutWatch(), ONE);
        assertThat(rig.servers.takeWatches()).isEmpty();
        assertThat(rig.servers.takeRequests()).containsExactly(FULL);
    }

    @Test
    void close_ends_the_stream_and_every_timer() {
        ClientRig rig = rig("a");
        ScriptedServers.Watch watch = only(rig, snapshot("t1", ONE));
        rig.close();
        assertThat(watch.closed).isTrue();
        watch.sends(gone("t2", ONE));
        rig.advance(Duration.ofHours(1));
        assertThat(rig.client.application("ORDERS")).containsExactly(ONE);
        assertThat(rig.servers.takeWatches()).isEmpty();
        assertThat(rig.loop.waiting()).isZero();
    }
}
