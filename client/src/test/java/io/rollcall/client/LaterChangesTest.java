package io.rollcall.client;

import static io.rollcall.client.model.InstanceStatus.DOWN;
import static io.rollcall.client.model.InstanceStatus.OUT_OF_SERVICE;
import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.internal.transport.WatchSignal;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.client.model.Vips;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Changes of a running client: its instance, the override of its status, and its servers. */
class LaterChangesTest {
    private static final Instance OWN = up("SHOP", "shop-1");
    private static final RegistryReply ACCEPTED = new RegistryReply.Accepted();

    private final ClientRig rig =
            new ClientRig(ClientSettings.builder().server("http://a/").instance(OWN), servers -> {
                for (String host : List.of("a", "b")) {
                    servers.answer(host, ACCEPTED);
                    servers.answerWatches(host, new WatchSignal.Opened());
                }
            });

    private List<String> requests() {
        return rig.servers.takeAsked().stream()
                .map(asked -> asked.host() + " " + asked.request().getClass().getSimpleName())
                .toList();
    }

    @Test
    void each_field_but_the_key_can_change() {
        rig.servers.takeRequests();
        Vips vips = new Vips("store", null);

        assertThat(rig.ended(rig.client.changeInstanceAsync(old -> OWN))).isTrue();
        assertThat(rig.failed(rig.client.changeInstanceAsync(old -> up("SHOP", "shop-2"))))
                .isTrue();
        assertThat(rig.ended(rig.client.changeInstanceAsync(old -> OWN.withVips(vips))))
                .isTrue();

        assertThat(rig.servers.takeRequests())
                .singleElement()
                .isInstanceOfSatisfying(
                        RegistryRequest.Register.class,
                        register -> assertThat(register.instance().vips()).isEqualTo(vips));
    }

    @Test
    void overrides_follow_the_own_status_in_order() {
        rig.servers.takeRequests();
        rig.servers.hold();
        var unusedStatus = rig.client.changeStatusAsync(DOWN);
        var unusedOverride = rig.client.overrideStatusAsync(OUT_OF_SERVICE);
        CompletionStage<Void> removed = rig.client.removeOverrideAsync();
        assertThat(rig.ended(removed)).isFalse();
        assertThat(requests()).containsExactly("a Register");

        rig.servers.release();

        assertThat(rig.ended(removed)).isTrue();
        assertThat(rig.failed(removed)).isFalse();
        assertThat(rig.servers.takeRequests())
                .startsWith(
                        new RegistryRequest.SetOverride(OWN.key(), OUT_OF_SERVICE),
                        new RegistryRequest.RemoveOverride(OWN.key(), DOWN));
    }

    @Test
    void a_refused_override_fails_and_renewals_continue() {
        rig.servers.takeRequests();
        rig.servers.acceptAllBut("a", RegistryRequest.SetOverride.class, new RegistryReply.Refused(403));

        assertThat(rig.failed(rig.client.overrideStatusAsync(OUT_OF_SERVICE))).isTrue();

        assertThat(requests()).containsExactly("a SetOverride", "a Renew");
    }

    @Test
    void a_read_returns_the_instance_of_the_server_or_nothing() {
        RegisteredInstance stored = new RegisteredInstance(OWN, Registration.NONE);
        rig.servers.answer("a", new RegistryReply.Found(stored));
        var found = rig.client.readInstanceAsync(Duration.ofSeconds(2));
        rig.loop.settle();
        rig.servers.answer("a", new RegistryReply.Unknown());
        var missing = rig.client.readInstanceAsync(Duration.ofSeconds(2));
        rig.loop.settle();

        assertThat(found).isCompletedWithValue(Optional.of(stored));
        assertThat(missing).isCompletedWithValue(Optional.empty());
    }

    @Test
    void a_read_asks_each_silent_server_and_fails_at_its_limit() {
        rig.client.changeServers(List.of(ServerAddress.parse("http://a/", ""), ServerAddress.parse("http://b/", "")));
        rig.loop.settle();
        rig.servers.takeRequests();
        rig.servers.hold();

        var read = rig.client.readInstanceAsync(Duration.ofSeconds(2));
        rig.advance(Duration.ofSeconds(1));
        assertThat(requests()).containsExactlyInAnyOrder("a FetchInstance", "b FetchInstance");
        assertThat(read).isNotDone();

        rig.advance(Duration.ofSeconds(1));
        assertThat(read).isCompletedExceptionally();
    }

    @Test
    void new_servers_must_be_in_the_namespace_of_the_client() {
        ClientRig inDev = new ClientRig(
                ClientSettings.builder().server("http://a/").namespace("dev").withoutLookUp(), servers -> {});

        assertThatThrownBy(() -> inDev.client.changeServers(List.of(ServerAddress.parse("http://b/ns/test/", ""))))
                .hasMessageContaining("is not in the namespace dev");
    }

    @Test
    void registration_and_watch_move_to_new_servers() {
        ScriptedServers.Watch old = rig.servers.newestWatch();
        rig.servers.takeRequests();

        rig.client.changeServers(List.of(ServerAddress.parse("http://b/", "")));
        rig.loop.settle();

        assertThat(old.closed).isTrue();
        assertThat(rig.servers.newestWatch().host).isEqualTo("b");
        assertThat(requests()).containsExactly("b Register");
        rig.advance(Duration.ofMinutes(1));
        assertThat(requests()).contains("b Renew").allMatch(request -> request.startsWith("b "));
        assertThatIllegalArgumentException().isThrownBy(() -> rig.client.changeServers(List.of()));
    }

    @Test
    void a_password_with_a_slash_does_not_become_a_path() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ServerAddress.parse("http://ann:123/made-up@a/eureka/", ""))
                .withMessageContaining("%2F")
                .withMessageNotContaining("made-up");
    }
}
