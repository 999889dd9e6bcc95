package io.rollcall.client;

import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** The registration of the client's own instance, with every kind of answer. */
class RegistrationTest {
    private static final RegistryReply ACCEPTED = new RegistryReply.Accepted();
    private static final RegistryReply DOWN = new RegistryReply.Unreachable("refused");

    private static final Instance OWN = up("SHOP", "shop-1").withLease(new LeaseTerms(10, 30));

    private final ClientRig rig = rig(ACCEPTED);
    private final Instance initial = onlyRegistration(rig);

    private static ClientRig rig(RegistryReply answer) {
        return new ClientRig(
                ClientSettings.builder().server("http://a/eureka").instance(OWN).withoutLookUp(),
                servers -> servers.answer("a", answer));
    }

    private static Instance registered(RegistryRequest request) {
        assertThat(request).isInstanceOf(RegistryRequest.Register.class);
        return ((RegistryRequest.Register) request).instance();
    }

    private static Instance onlyRegistration(ClientRig rig) {
        List<RegistryRequest> requests = rig.servers.takeRequests();
        assertThat(requests).hasSize(1);
        return registered(requests.get(0));
    }

    @Test
    void the_first_registration_has_the_current_time_as_version() {
        assertThat(initial.lastDirtyTimestamp()).isEqualTo(1_700_000_000_000L);
        assertThat(initial.withLastDirtyTimestamp(0)).isEqualTo(OWN);
        assertThat(rig.ended(rig.client.readyAsync())).isTrue();
    }

    @Test
    void renewals_follow_the_lease_terms_and_have_status_and_version() {
        rig.advance(Duration.ofMillis(9_999));
        assertThat(rig.servers.takeRequests()).isEmpty();
        rig.advance(Duration.ofMillis(1));
        assertThat(rig.servers.takeRequests())
                .containsExactly(new RegistryRequest.Renew(OWN.key(), InstanceStatus.UP, 1_700_000_000_000L));

        rig.advance(Duration.ofSeconds(60));
        assertThat(rig.servers.takeRequests()).hasSize(6);
        assertThat(rig.client.counts().renewals()).isEqualTo(7);
    }

    @Test
    void a_slow_answer_does_not_delay_the_next_renewal() {
        rig.servers.hold();
        rig.advance(Duration.ofSeconds(14));
        assertThat(rig.servers.takeRequests()).hasSize(1);

        rig.servers.release();
        rig.advance(Duration.ofSeconds(6));
        assertThat(rig.servers.takeRequests()).hasSize(1);
    }

    @Test
    void a_renewal_of_an_unknown_lease_registers_again_with_a_newer_version() {
        rig.servers.acceptAllBut("a", RegistryRequest.Renew.class, new RegistryReply.Unknown());

        rig.advance(Duration.ofSeconds(10));

        List<RegistryRequest> requests = rig.servers.takeRequests();
        assertThat(requests).hasSize(2);
        assertThat(registered(requests.get(1)).lastDirtyTimestamp()).isGreaterThan(initial.lastDirtyTimestamp());
        assertThat(rig.client.counts().lostLeases()).isEqualTo(1);
    }

    @Test
    void the_version_increases_even_if_the_clock_goes_back() {
        rig.loop.timeOfDay(Instant.ofEpochMilli(5));

        rig.client.changeStatusAsync(InstanceStatus.DOWN);
        rig.loop.settle();

        assertThat(onlyRegistration(rig).lastDirtyTimestamp()).isEqualTo(initial.lastDirtyTimestamp() + 1);
    }

    @Test
    void after_a_conflict_the_client_registers_with_a_higher_version() {
        rig.servers.acceptAllBut("a", RegistryRequest.Renew.class, new RegistryReply.Newer(1_900_000_000_000L));

        rig.advance(Duration.ofSeconds(10));

        List<RegistryRequest> requests = rig.servers.takeRequests();
        assertThat(registered(requests.get(1)).lastDirtyTimestamp()).isEqualTo(1_900_000_000_001L);
    }

    @Test
    void retries_have_growing_delays_up_to_the_renewal_interval() {
        ClientRig cutOff = rig(DOWN);
        assertThat(cutOff.servers.takeRequests()).hasSize(1);
        assertThat(cutOff.ended(cutOff.client.readyAsync())).isFalse();

        // Waits of at most 1, 2, 4, 8, 10, 10... s, and at least half of each.
        cutOff.advance(Duration.ofSeconds(15));
        assertThat(cutOff.servers.takeRequests().size()).isBetween(4, 6);
        cutOff.advance(Duration.ofSeconds(100));
        // More than ten: the longest delay still has jitter, so that clients do not retry together.
        assertThat(cutOff.servers.takeRequests().size()).isBetween(11, 20);

        cutOff.servers.answer("a", ACCEPTED);
        cutOff.advance(Duration.ofSeconds(10));
        assertThat(cutOff.ended(cutOff.client.readyAsync())).isTrue();
        assertThat(cutOff.client.counts().registrations()).isEqualTo(1);
    }

    @Test
    void a_failed_renewal_is_retried_before_the_next_interval() {
        rig.servers.answer("a", DOWN);
        rig.advance(Duration.ofSeconds(10));
        rig.servers.takeRequests();

        rig.servers.answer("a", ACCEPTED);
        rig.advance(Duration.ofSeconds(1));
        assertThat(rig.servers.takeRequests()).hasSize(1).first().isInstanceOf(RegistryRequest.Renew.class);
    }

    @Test
    void a_status_change_is_sent_at_once_and_completes_when_a_server_accepts_it() {
        rig.servers.hold();

        CompletionStage<Void> change = rig.client.changeStatusAsync(InstanceStatus.DOWN);
        assertThat(rig.ended(change)).isFalse();
        rig.servers.release();
        assertThat(rig.ended(change)).isTrue();
        assertThat(rig.failed(change)).isFalse();
        assertThat(onlyRegistration(rig).status()).isEqualTo(InstanceStatus.DOWN);

        rig.advance(Duration.ofSeconds(10));
        assertThat(rig.servers.takeRequests())
                .singleElement()
                .extracting(request -> ((RegistryRequest.Renew) request).status())
                .isEqualTo(InstanceStatus.DOWN);
    }

    @Test
    void changes_between_up_and_out_of_service_pass_through_down() {
        CompletionStage<Void> out = rig.client.changeStatusAsync(InstanceStatus.OUT_OF_SERVICE);
        assertThat(rig.ended(out)).isTrue();
        List<RegistryRequest> there = rig.servers.takeRequests();
        assertThat(there)
                .extracting(request -> registered(request).status())
                .containsExactly(InstanceStatus.DOWN, InstanceStatus.OUT_OF_SERVICE);
        assertThat(registered(there.get(1)).lastDirtyTimestamp())
                .isGreaterThan(registered(there.get(0)).lastDirtyTimestamp());

        assertThat(rig.ended(rig.client.changeStatusAsync(InstanceStatus.UP))).isTrue();
        assertThat(rig.servers.takeRequests())
                .extracting(request -> registered(request).status())
                .containsExactly(InstanceStatus.DOWN, InstanceStatus.UP);
    }

    @Test
    void each_registration_names_the_same_process() {
        rig.servers.takeRequests();
        rig.ended(rig.client.changeStatusAsync(InstanceStatus.OUT_OF_SERVICE));

        List<RegistryRequest.Register> sent = rig.servers.takeRequests().stream()
                .map(RegistryRequest.Register.class::cast)
                .toList();
        assertThat(sent)
                .hasSize(2)
                .allSatisfy(each -> assertThat(each.process())
                        .isPositive()
                        .isEqualTo(sent.get(0).process())
                        .isLessThan(each.instance().lastDirtyTimestamp()));
    }

    @Test
    void a_change_does_not_complete_with_the_intermediate_status_down() {
        rig.servers.answer(
                "a",
                request -> request instanceof RegistryRequest.Register sent
                                && sent.instance().status() != InstanceStatus.DOWN
                        ? DOWN
                        : ACCEPTED);

        CompletionStage<Void> out = rig.client.changeStatusAsync(InstanceStatus.OUT_OF_SERVICE);
        assertThat(rig.ended(out)).isFalse();
        rig.servers.answer("a", ACCEPTED);
        rig.advance(Duration.ofSeconds(1));
        assertThat(rig.ended(out)).isTrue();
    }

    @Test
    void only_the_newest_pending_update_is_sent() {
        rig.servers.hold();

        CompletionStage<Void> first = rig.client.changeMetadataAsync(Map.of("load", "1"));
        rig.loop.settle();
        CompletionStage<Void> second = rig.client.changeMetadataAsync(Map.of("load", "2"));
        CompletionStage<Void> third = rig.client.changeMetadataAsync(Map.of("load", "3", "colour", "blue"));
        rig.loop.settle();
        assertThat(onlyRegistration(rig).metadata()).containsExactly(Map.entry("load", "1"));

        rig.servers.release();
        assertThat(rig.ended(first)).isTrue();
        assertThat(onlyRegistration(rig).metadata()).containsOnly(Map.entry("load", "3"), Map.entry("colour", "blue"));
        assertThat(rig.ended(second)).isTrue();
        assertThat(rig.ended(third)).isTrue();
    }

    @Test
    void an_update_is_sent_again_after_a_failure() {
        rig.servers.answer("a", DOWN);

        CompletionStage<Void> status = rig.client.changeStatusAsync(InstanceStatus.DOWN);
        CompletionStage<Void> metadata = rig.client.changeMetadataAsync(Map.of("colour", "blue"));
        rig.advance(Duration.ofMinutes(2));
        assertThat(rig.ended(status)).isFalse();
        rig.servers.takeRequests();

        rig.servers.answer("a", ACCEPTED);
        rig.advance(Duration.ofSeconds(10));
        Instance sent = registered(rig.servers.takeRequests().get(0));
        assertThat(sent.status()).isEqualTo(InstanceStatus.DOWN);
        assertThat(sent.metadata()).containsEntry("colour", "blue");
        assertThat(rig.ended(status)).isTrue();
        assertThat(rig.ended(metadata)).isTrue();
    }

    @Test
    void an_update_without_effect_sends_nothing() {
        assertThat(rig.ended(rig.client.changeStatusAsync(InstanceStatus.UP))).isTrue();
        assertThat(rig.servers.takeRequests()).isEmpty();
    }

    @Test
    void close_cancels_the_lease_and_sends_nothing_more() {
        assertThat(rig.ended(rig.client.closeAsync())).isTrue();
        rig.advance(Duration.ofMinutes(5));

        assertThat(rig.servers.takeRequests()).containsExactly(new RegistryRequest.Cancel(OWN.key()));
        assertThat(rig.closed).isTrue();
        assertThat(rig.failed(rig.client.changeStatusAsync(InstanceStatus.DOWN)))
                .isTrue();
    }

    @Test
    void close_waits_for_a_running_registration_before_it_cancels() {
        rig.servers.hold();
        CompletionStage<Void> change = rig.client.changeStatusAsync(InstanceStatus.DOWN);
        rig.loop.settle();

        CompletionStage<Void> closed = rig.client.closeAsync();
        assertThat(rig.ended(closed)).isFalse();
        assertThat(rig.servers.takeRequests()).hasSize(1).first().isInstanceOf(RegistryRequest.Register.class);
        assertThat(rig.failed(change)).isTrue();

        rig.servers.release();
        assertThat(rig.ended(closed)).isTrue();
        assertThat(rig.servers.takeRequests()).containsExactly(new RegistryRequest.Cancel(OWN.key()));
    }

    @Test
    void close_times_out_if_servers_do_not_answer() {
        rig.servers.hold();
        CompletionStage<Void> closed = rig.client.closeAsync();

        rig.advance(Duration.ofMillis(4_999));
        assertThat(rig.ended(closed)).isFalse();
        rig.advance(Duration.ofMillis(1));
        assertThat(rig.ended(closed)).isTrue();
        assertThat(rig.closed).isTrue();
    }

    @Test
    void a_client_without_an_instance_rejects_updates() {
        ClientRig reader = new ClientRig(ClientSettings.builder().server("http://a/"), servers -> {});

        assertThatThrownBy(() -> reader.client.changeStatusAsync(InstanceStatus.DOWN))
                .isInstanceOf(IllegalStateException.class);
    }
}
