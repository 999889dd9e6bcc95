package io.rollcall.client.service;

import static io.rollcall.testkit.Instances.up;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.ClientRig;
import io.rollcall.client.ClientSettings;
import io.rollcall.client.Drained;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class GracefulStopTest {
    private static final Instance OWN = up("SHOP", "shop-1");
    private static final Duration LIMIT = ofSeconds(100);

    private InstanceStatus override = InstanceStatus.UNKNOWN;
    private RegistryReply toDrain = told(Duration.ZERO, true);

    private final ClientRig rig = new ClientRig(
            ClientSettings.builder().server("http://a/eureka/").withoutLookUp().instance(OWN),
            servers -> servers.answer("a", this::answer));

    private static RegistryReply told(Duration slowestPoll, boolean complete) {
        return new RegistryReply.Told(new Drained(1, 1, slowestPoll.isZero() ? 0 : 1, slowestPoll, complete));
    }

    private RegistryReply answer(RegistryRequest request) {
        if (request instanceof RegistryRequest.FetchInstance) {
            return new RegistryReply.Found(
                    new RegisteredInstance(OWN, new Registration(override, 0, 0, 0, 0, 0, ActionType.ADDED, false)));
        }
        return request instanceof RegistryRequest.Drain ? toDrain : new RegistryReply.Accepted();
    }

    private CompletableFuture<Boolean> stop() {
        rig.servers.takeAsked();
        CompletableFuture<Boolean> result = rig.client.drainAndCloseAsync(LIMIT).toCompletableFuture();
        rig.advance(Duration.ZERO);
        return result;
    }

    private List<String> requests() {
        return rig.servers.takeAsked().stream()
                .map(asked -> asked.request().getClass().getSimpleName())
                .toList();
    }

    private void assertEndsAfter(Duration time, CompletableFuture<Boolean> result, boolean hasLeft) {
        rig.advance(time.minusMillis(1));
        assertThat(result).isNotDone();
        rig.advance(ofMillis(1));
        assertThat(result).isCompletedWithValue(hasLeft);
        assertThat(rig.closed).isTrue();
    }

    @Test
    void without_pollers_it_ends_at_once() {
        assertThat(stop()).isCompletedWithValue(true);
        assertThat(requests()).containsExactly("FetchInstance", "Register", "Drain", "Cancel");
        assertThat(rig.closed).isTrue();
    }

    @Test
    void it_reports_its_status_and_asks_for_no_override_that_a_kill_would_leave() {
        var unused = stop();

        var asked = rig.servers.takeAsked().stream().map(each -> each.request()).toList();
        assertThat(asked.get(1).toString()).contains("status=DOWN");
        assertThat(asked.get(2)).isEqualTo(new RegistryRequest.Drain(OWN.key(), ofSeconds(5), true));
    }

    @Test
    void the_cancellation_comes_before_the_wait_for_pollers() {
        toDrain = told(ofSeconds(70), true);

        var result = stop();

        assertThat(requests()).endsWith("Drain", "Cancel");
        assertEndsAfter(ofSeconds(70), result, true);
        assertThat(requests()).isEmpty();
    }

    @Test
    void the_limit_ends_the_wait_for_pollers() {
        toDrain = told(Duration.ofMinutes(5), true);
        assertEndsAfter(LIMIT, stop(), false);
    }

    @Test
    void a_watcher_that_has_not_confirmed_gets_the_whole_limit() {
        toDrain = told(Duration.ZERO, false);
        assertEndsAfter(LIMIT, stop(), false);
    }

    @Test
    void at_a_eureka_server_it_waits_for_one_poll() {
        toDrain = new RegistryReply.Unknown();
        assertEndsAfter(ofSeconds(30), stop(), true);
    }

    @Test
    void without_a_server_it_closes_after_the_limit() {
        rig.servers.answer("a", new RegistryReply.Unreachable("down"));
        assertEndsAfter(LIMIT, stop(), false);
    }

    @Test
    void the_drain_of_an_operator_stays() {
        override = InstanceStatus.OUT_OF_SERVICE;

        assertThat(stop()).isCompletedWithValue(true);
        assertThat(requests()).containsExactly("FetchInstance", "Drain");
    }

    @Test
    void its_own_earlier_drain_ends() {
        var unused = rig.client.drainAsync(ofSeconds(1));
        rig.loop.settle();
        override = InstanceStatus.OUT_OF_SERVICE;

        assertThat(stop()).isCompletedWithValue(true);
        assertThat(requests()).endsWith("Cancel");
    }

    @Test
    void a_client_without_an_instance_only_closes() {
        ClientRig caller = ClientRig.listing();
        var result = caller.client.drainAndCloseAsync(LIMIT).toCompletableFuture();
        caller.loop.settle();

        assertThat(result).isCompletedWithValue(true);
        assertThat(caller.closed).isTrue();
    }
}
