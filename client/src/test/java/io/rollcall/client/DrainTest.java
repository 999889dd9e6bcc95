package io.rollcall.client;

import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Drains, at servers that support them and at others. */
class DrainTest {
    private static final Duration WAIT = Duration.ofSeconds(10);
    private static final Instance OWN = up("SHOP", "shop-1");
    private static final RegistryRequest DRAIN = new RegistryRequest.Drain(OWN.key(), WAIT, false);
    private static final Drained ALL = new Drained(7, 3, 2, Duration.ofSeconds(30), true);

    private static ClientRig rig(String... hosts) {
        ClientSettings.Builder settings = ClientSettings.builder().instance(OWN).withoutLookUp();
        List.of(hosts).forEach(host -> settings.server("http://" + host + "/eureka/"));
        return new ClientRig(
                settings,
                servers -> List.of(hosts).forEach(host -> answers(servers, host, new RegistryReply.Unknown())));
    }

    private static void answers(ScriptedServers servers, String host, RegistryReply toDrain) {
        servers.acceptAllBut(host, RegistryRequest.Drain.class, toDrain);
    }

    private static CompletableFuture<Drained> drain(ClientRig rig) {
        return rig.settled(rig.client.drainAsync(WAIT));
    }

    private static List<InstanceStatus> registered(List<RegistryRequest> requests) {
        return requests.stream()
                .filter(RegistryRequest.Register.class::isInstance)
                .map(request -> ((RegistryRequest.Register) request).instance().status())
                .toList();
    }

    @Test
    void a_server_that_supports_drains_reports_the_notified_clients() {
        ClientRig rig = rig("a");
        answers(rig.servers, "a", new RegistryReply.Told(ALL));
        rig.servers.takeRequests();

        assertThat(drain(rig)).isCompletedWithValue(ALL);
        assertThat(rig.servers.takeRequests()).containsExactly(DRAIN);

        rig.advance(Duration.ofSeconds(30));
        assertThat(rig.servers.takeRequests())
                .singleElement()
                .isInstanceOfSatisfying(
                        RegistryRequest.Renew.class,
                        renew -> assertThat(renew.status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE));
    }

    @Test
    void a_repeated_registration_does_not_undo_a_drain() {
        ClientRig rig = rig("a");
        answers(rig.servers, "a", new RegistryReply.Told(ALL));
        assertThat(drain(rig)).isCompleted();
        rig.servers.takeRequests();
        rig.servers.acceptAllBut("a", RegistryRequest.Renew.class, new RegistryReply.Unknown());
        rig.advance(Duration.ofSeconds(30));
        assertThat(registered(rig.servers.takeRequests())).isNotEmpty().doesNotContain(InstanceStatus.UP);
    }

    @Test
    void without_support_the_status_changes_and_the_polling_interval_is_reported() {
        for (RegistryReply none :
                List.of(new RegistryReply.Unknown(), new RegistryReply.Refused(405), new RegistryReply.Refused(400))) {
            ClientRig rig = rig("a");
            answers(rig.servers, "a", none);
            rig.servers.takeRequests();
            assertThat(drain(rig)).isCompletedWithValue(new Drained(-1, -1, -1, Duration.ofSeconds(30), false));
            List<RegistryRequest> requests = rig.servers.takeRequests();
            assertThat(requests.get(0)).isEqualTo(DRAIN);
            assertThat(registered(requests)).containsExactly(InstanceStatus.DOWN, InstanceStatus.OUT_OF_SERVICE);
        }
    }

    @Test
    void a_server_that_supports_drains_is_found_among_several() {
        ClientRig rig = rig("a", "b");
        String first = rig.servers.takeAsked().get(0).host();
        answers(rig.servers, first.equals("a") ? "b" : "a", new RegistryReply.Told(ALL));
        assertThat(drain(rig)).isCompletedWithValue(ALL);
        assertThat(rig.servers.takeRequests()).containsExactly(DRAIN, DRAIN);
    }

    @Test
    void a_drain_waits_until_a_server_answers() {
        ClientRig rig = rig("a");
        rig.servers.answer("a", new RegistryReply.Unreachable("down"));
        CompletableFuture<Drained> outcome = drain(rig);
        rig.advance(Duration.ofMinutes(1));
        assertThat(outcome).isNotDone();
        answers(rig.servers, "a", new RegistryReply.Unknown());
        rig.advance(Duration.ofMinutes(1));
        assertThat(outcome).isCompleted();
    }

    @Test
    void undrain_registers_the_status_up_and_then_removes_the_override() {
        ClientRig rig = rig("a");
        answers(rig.servers, "a", new RegistryReply.Told(ALL));
        assertThat(drain(rig)).isCompleted();
        rig.servers.takeRequests();

        assertThat(rig.settled(rig.client.undrainAsync())).isCompleted();

        List<RegistryRequest> requests = rig.servers.takeRequests();
        assertThat(registered(requests)).containsExactly(InstanceStatus.DOWN, InstanceStatus.UP);
        assertThat(requests).hasSize(3).last().isEqualTo(new RegistryRequest.Undrain(OWN.key()));
        rig.advance(Duration.ofSeconds(30));
        assertThat(rig.servers.takeRequests())
                .singleElement()
                .isInstanceOfSatisfying(
                        RegistryRequest.Renew.class,
                        renew -> assertThat(renew.status()).isEqualTo(InstanceStatus.UP));
    }

    @Test
    void undrain_fails_if_no_server_accepts_it() {
        for (RegistryReply none : List.of(
                new RegistryReply.Unknown(), new RegistryReply.Refused(503), new RegistryReply.Unreachable("down"))) {
            ClientRig rig = rig("a", "b");
            for (String host : List.of("a", "b")) {
                rig.servers.acceptAllBut(host, RegistryRequest.Undrain.class, none);
            }
            assertThat(rig.settled(rig.client.undrainAsync())).isCompletedExceptionally();
        }
    }

    @Test
    void an_impossible_drain_fails_at_once() {
        ClientRig looker = ClientRig.listing();
        assertThatThrownBy(() -> looker.client.drainAsync(WAIT)).isInstanceOf(IllegalStateException.class);
        assertThatIllegalArgumentException().isThrownBy(() -> rig("a").client.drainAsync(Duration.ZERO));
        ClientRig closed = rig("a");
        closed.close();
        assertThat(drain(closed)).isCompletedExceptionally();
    }
}
