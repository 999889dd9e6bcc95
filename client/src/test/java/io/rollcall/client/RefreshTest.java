package io.rollcall.client;

import static io.rollcall.client.ClientFixtures.added;
import static io.rollcall.client.ClientFixtures.answer;
import static io.rollcall.client.ClientFixtures.deleted;
import static io.rollcall.client.ClientFixtures.full;
import static io.rollcall.client.ClientFixtures.hash;
import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.internal.Applications;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Polling: full lists, deltas, and lists that are not accepted. */
class RefreshTest {
    private static final RegistryRequest FULL = new RegistryRequest.FetchAll();
    private static final RegistryRequest DELTA = new RegistryRequest.FetchDelta();
    private static final RegistryReply DOWN = new RegistryReply.Unreachable("refused");
    private static final RegistryReply WEB_PAGE = new RegistryReply.Unreadable("<html>");

    private static final Instance ONE = up("ORDERS", "o-1");
    private static final Instance TWO = up("ORDERS", "o-2");
    private static final Instance STOCK = up("STOCK", "s-1");

    /** Tests that need another first list replace it. */
    private ClientRig rig = rig(listed(full(ONE)));

    private static ClientSettings.Builder settings() {
        return ClientSettings.builder().server("http://a/eureka/");
    }

    private static ClientRig rig(RegistryReply full) {
        return new ClientRig(settings(), servers -> answers(servers, full, DOWN));
    }

    private static void answers(ScriptedServers servers, RegistryReply full, RegistryReply delta) {
        servers.answer("a", request -> request.equals(FULL) ? full : delta);
    }

    private void answers(RegistryReply full, RegistryReply delta) {
        answers(rig.servers, full, delta);
        rig.servers.takeRequests();
    }

    private static RegistryReply listed(Applications applications) {
        return new RegistryReply.Listed(applications);
    }

    @Test
    void a_client_reads_the_full_list_first_and_is_ready_then() {
        rig = rig(listed(full(ONE, TWO, STOCK)));

        assertThat(rig.servers.takeRequests()).containsExactly(FULL);
        assertThat(rig.client.application("orders")).containsExactly(ONE, TWO);
        assertThat(rig.client.directory().applicationNames()).containsExactly("ORDERS", "STOCK");
        assertThat(rig.ended(rig.client.readyAsync())).isTrue();
        assertThat(rig.client.freshness()).isEqualTo(new Freshness(Freshness.Source.SERVER, false, Duration.ZERO));
    }

    @Test
    void a_client_reads_a_delta_each_interval() {
        rig = rig(listed(full(ONE, STOCK)));
        Instance downNow = ONE.withStatus(InstanceStatus.DOWN).withLastDirtyTimestamp(7);
        answers(DOWN, listed(answer(hash(downNow, TWO), added(downNow), added(TWO), deleted(STOCK))));

        rig.advance(Duration.ofSeconds(30));

        assertThat(rig.servers.takeRequests()).containsExactly(DELTA);
        assertThat(rig.client.application("ORDERS")).containsExactly(TWO);
        assertThat(rig.client.directory().applicationNames()).containsExactly("ORDERS");
        assertThat(rig.client.directory().instance(ONE.key()).orElseThrow().instance())
                .isEqualTo(downNow);
        assertThat(rig.client.counts().deltas()).isEqualTo(1);

        rig.advance(Duration.ofMinutes(5));
        assertThat(rig.servers.takeRequests()).hasSizeBetween(10, 12).containsOnly(DELTA);
    }

    @Test
    void repeated_changes_in_a_delta_have_no_effect() {
        rig = rig(listed(full(ONE, STOCK)));
        Directory before = rig.client.directory();
        answers(DOWN, listed(answer(hash(ONE, STOCK), added(ONE), deleted(TWO))));

        rig.advance(Duration.ofSeconds(30));

        assertThat(rig.client.directory()).isSameAs(before);
        assertThat(rig.client.freshness().age()).isLessThan(Duration.ofSeconds(5));
    }

    @Test
    void a_delta_with_a_wrong_hash_is_dropped_and_the_full_list_is_read() {
        answers(listed(full(ONE, STOCK)), listed(answer("UP_2_", deleted(ONE))));

        rig.advance(Duration.ofSeconds(30));

        assertThat(rig.servers.takeRequests()).containsExactly(DELTA, FULL);
        assertThat(rig.client.directory().size()).isEqualTo(2);
        assertThat(rig.client.counts().hashMismatches()).isEqualTo(1);
    }

    @Test
    void a_delta_with_a_wrong_hash_leaves_no_trace_if_the_full_list_fails() {
        rig = rig(listed(full(ONE, TWO)));
        answers(DOWN, listed(answer("UP_5_", deleted(ONE))));

        rig.advance(Duration.ofSeconds(30));

        assertThat(rig.client.application("ORDERS")).containsExactly(ONE, TWO);
        assertThat(rig.client.freshness().stale()).isTrue();
    }

    @Test
    void a_server_without_deltas_is_asked_for_the_full_list() {
        for (RegistryReply none : new RegistryReply[] {new RegistryReply.Refused(403), new RegistryReply.Unknown()}) {
            answers(listed(full(ONE, TWO)), none);
            rig.advance(Duration.ofSeconds(30));
            assertThat(rig.servers.takeRequests()).containsExactly(DELTA, FULL);
            assertThat(rig.client.freshness().stale()).isFalse();
        }
    }

    @Test
    void failing_servers_are_not_asked_for_the_full_list() {
        answers(new RegistryReply.Refused(503), new RegistryReply.Refused(503));
        rig.advance(Duration.ofSeconds(30));
        assertThat(rig.servers.takeRequests()).containsOnly(DELTA);
    }

    @Test
    void an_invalid_answer_keeps_the_known_instances() {
        rig = rig(listed(full(ONE, TWO)));
        Directory before = rig.client.directory();
        answers(WEB_PAGE, WEB_PAGE);

        rig.advance(Duration.ofMinutes(10));

        assertThat(rig.client.directory()).isSameAs(before);
        assertThat(rig.client.freshness().stale()).isTrue();
        assertThat(rig.client.counts().unreadableAnswers()).isPositive();
    }

    @Test
    void look_ups_continue_and_report_the_age_while_every_server_is_down() {
        rig = rig(listed(full(ONE, TWO)));
        answers(DOWN, DOWN);

        rig.advance(Duration.ofHours(2));

        assertThat(rig.client.application("ORDERS")).containsExactly(ONE, TWO);
        assertThat(rig.client.freshness()).isEqualTo(new Freshness(Freshness.Source.SERVER, true, Duration.ofHours(2)));
        assertThat(rig.client.counts().failedRefreshes()).isBetween(200L, 600L);
    }

    @Test
    void the_full_list_is_read_after_an_outage_longer_than_the_delta_history() {
        answers(DOWN, DOWN);
        rig.advance(Duration.ofMinutes(3));

        answers(listed(full(TWO)), listed(answer(hash(ONE))));
        rig.advance(Duration.ofSeconds(30));

        assertThat(rig.servers.takeRequests().get(0)).isEqualTo(FULL);
        assertThat(rig.client.application("ORDERS")).containsExactly(TWO);
    }

    @Test
    void a_failed_refresh_is_retried_before_the_next_interval() {
        rig = rig(DOWN);
        assertThat(rig.client.freshness().source()).isEqualTo(Freshness.Source.NONE);
        answers(listed(full(ONE)), DOWN);

        rig.advance(Duration.ofSeconds(1));

        assertThat(rig.client.application("ORDERS")).containsExactly(ONE);
    }

    @Test
    void a_suddenly_empty_list_is_accepted_only_after_two_minutes() {
        answers(listed(full()), listed(answer("")));

        rig.advance(Duration.ofMinutes(2));
        assertThat(rig.client.application("ORDERS")).containsExactly(ONE);
        assertThat(rig.client.freshness().stale()).isTrue();
        assertThat(rig.client.counts().distrustedAnswers()).isGreaterThan(5);

        rig.advance(Duration.ofMinutes(1));
        assertThat(rig.client.application("ORDERS")).isEmpty();
        assertThat(rig.client.freshness().stale()).isFalse();
    }

    @Test
    void the_list_of_a_restarted_server_is_accepted_when_half_of_the_instances_are_back() {
        Instance three = up("ORDERS", "o-3");
        rig = rig(listed(full(ONE, TWO, three)));
        answers(listed(full(STOCK)), listed(answer("UP_1_", added(STOCK))));
        rig.advance(Duration.ofMinutes(2));
        assertThat(rig.client.application("ORDERS")).hasSize(3);
        assertThat(rig.client.freshness().stale()).isTrue();

        answers(listed(full(STOCK, ONE)), listed(answer("UP_2_", added(STOCK), added(ONE))));
        rig.advance(Duration.ofSeconds(30));
        assertThat(rig.client.application("ORDERS")).containsExactly(ONE);
        assertThat(rig.client.freshness().stale()).isFalse();
    }

    @Test
    void a_delta_may_remove_a_few_instances_at_once() {
        rig = rig(listed(full(ONE, TWO, STOCK)));
        answers(DOWN, listed(answer("", deleted(ONE), deleted(TWO), deleted(STOCK))));
        rig.advance(Duration.ofSeconds(30));
        assertThat(rig.client.directory().size()).isZero();
    }

    @Test
    void the_time_of_distrust_restarts_after_an_accepted_list() {
        answers(listed(full()), listed(answer("")));
        rig.advance(Duration.ofSeconds(100));
        answers(listed(full(ONE)), DOWN);
        rig.advance(Duration.ofMinutes(1));
        answers(listed(full()), listed(answer("")));

        rig.advance(Duration.ofSeconds(100));

        assertThat(rig.client.application("ORDERS")).containsExactly(ONE);
    }

    @Test
    void a_client_without_data_accepts_an_empty_list_at_once() {
        rig = rig(listed(full()));

        assertThat(rig.ended(rig.client.readyAsync())).isTrue();
        assertThat(rig.client.freshness().stale()).isFalse();
    }

    @Test
    void another_server_is_asked_before_an_empty_list_counts() {
        rig = new ClientRig(settings().server("http://b/eureka/"), servers -> {
            servers.answer("a", listed(full(ONE)));
            servers.answer("b", listed(full(ONE)));
        });
        String first = rig.servers.takeAsked().get(0).host();
        String other = first.equals("a") ? "b" : "a";
        rig.servers.answer(first, listed(full()));
        rig.servers.answer(other, listed(full(ONE, TWO)));

        rig.advance(Duration.ofSeconds(30));

        assertThat(rig.client.application("ORDERS")).containsExactly(ONE, TWO);
        assertThat(rig.client.freshness().stale()).isFalse();
        assertThat(rig.client.counts().distrustedAnswers()).isZero();
    }

    @Test
    void a_manual_refresh_joins_the_current_round() {
        answers(DOWN, listed(answer("UP_1_")));
        rig.servers.hold();

        CompletionStage<Void> one = rig.client.refreshAsync();
        CompletionStage<Void> other = rig.client.refreshAsync();
        assertThat(rig.ended(one)).isFalse();
        rig.servers.release();

        assertThat(rig.ended(one)).isTrue();
        assertThat(rig.ended(other)).isTrue();
        assertThat(rig.servers.takeRequests()).containsExactly(DELTA);
    }

    @Test
    void a_manual_refresh_fails_if_no_server_answers() {
        answers(DOWN, DOWN);

        assertThat(rig.failed(rig.client.refreshAsync())).isTrue();
    }

    @Test
    void close_ends_polling_and_look_ups_continue() {
        rig.servers.takeRequests();
        rig.client.closeAsync();

        rig.advance(Duration.ofMinutes(5));

        assertThat(rig.servers.takeRequests()).isEmpty();
        assertThat(rig.client.application("ORDERS")).containsExactly(ONE);
    }

    @Test
    void an_answer_after_close_has_no_effect() {
        answers(DOWN, listed(answer("UP_2_", added(TWO))));
        rig.servers.hold();
        rig.client.refreshAsync();
        rig.loop.settle();
        rig.close();

        rig.servers.release();
        rig.loop.settle();

        assertThat(rig.client.application("ORDERS")).containsExactly(ONE);
    }
}
