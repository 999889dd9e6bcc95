package io.rollcall.client;

import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.InvalidInstanceException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Instances that are registered after the start of the client, and leave before its end. */
class LaterRegistrationTest {
    private static final Instance OWN = up("SHOP", "shop-1");
    private static final RegistryRequest CANCEL = new RegistryRequest.Cancel(OWN.key());

    private final ClientRig rig = new ClientRig(
            ClientSettings.builder().server("http://a/").withoutLookUp(),
            servers -> servers.answer("a", new RegistryReply.Accepted()));

    private List<String> requests() {
        return rig.servers.takeRequests().stream()
                .map(request -> request.getClass().getSimpleName())
                .toList();
    }

    @Test
    void an_instance_is_registered_renewed_and_cancelled_at_the_end() {
        assertThat(requests()).isEmpty();
        assertThat(rig.settled(rig.client.registerAsync(OWN))).isCompleted();
        rig.advance(Duration.ofSeconds(30));
        assertThat(requests()).containsExactly("Register", "Renew");
        assertThat(rig.settled(rig.client.changeStatusAsync(InstanceStatus.DOWN)))
                .isCompleted();
        assertThat(rig.settled(rig.client.closeAsync())).isCompleted();
        assertThat(requests()).containsExactly("Register", "Cancel");
    }

    @Test
    void an_instance_can_leave_and_return() {
        assertThat(rig.settled(rig.client.registerAsync(OWN))).isCompleted();
        assertThat(rig.settled(rig.client.deregisterAsync())).isCompleted();
        rig.advance(Duration.ofMinutes(5));
        assertThat(requests()).containsExactly("Register", "Cancel");
        assertThatIllegalStateException().isThrownBy(() -> rig.client.changeStatusAsync(InstanceStatus.DOWN));
        assertThatIllegalStateException().isThrownBy(() -> rig.client.deregisterAsync());

        assertThat(rig.settled(rig.client.registerAsync(OWN))).isCompleted();
        rig.advance(Duration.ofSeconds(30));
        assertThat(requests()).containsExactly("Register", "Renew");
    }

    @Test
    void an_instance_that_is_no_longer_renewed_is_not_cancelled() {
        assertThat(rig.settled(rig.client.registerAsync(OWN))).isCompleted();
        rig.servers.hold();
        CompletionStage<Void> changed = rig.client.changeStatusAsync(InstanceStatus.DOWN);
        CompletionStage<Void> ended = rig.client.stopRenewingAsync();
        assertThat(rig.settled(ended)).isNotDone();

        rig.servers.release();
        assertThat(rig.settled(ended)).isCompleted();
        assertThat(rig.settled(changed)).isCompletedExceptionally();
        rig.advance(Duration.ofMinutes(5));
        assertThat(rig.settled(rig.client.closeAsync())).isCompleted();
        assertThat(requests()).containsExactly("Register", "Register");
    }

    @Test
    void a_returning_instance_waits_for_the_end_of_its_cancellation() {
        assertThat(rig.settled(rig.client.registerAsync(OWN))).isCompleted();
        rig.servers.hold();
        CompletionStage<Void> left = rig.client.deregisterAsync();
        CompletionStage<Void> returned = rig.client.registerAsync(OWN);
        assertThat(rig.settled(left)).isNotDone();
        assertThat(requests()).containsExactly("Register", "Cancel");

        rig.servers.release();
        assertThat(rig.settled(left)).isCompleted();
        assertThat(rig.settled(returned)).isCompleted();
        assertThat(requests()).containsExactly("Register");
    }

    @Test
    void a_second_instance_is_refused() {
        assertThat(rig.settled(rig.client.registerAsync(OWN))).isCompleted();
        assertThatIllegalStateException()
                .isThrownBy(() -> rig.client.registerAsync(up("SHOP", "shop-2")))
                .withMessageContaining("shop-1")
                .withMessageContaining("deregister");
        assertThat(requests()).containsExactly("Register");
    }

    @Test
    void an_instance_that_servers_reject_fails() {
        assertThatThrownBy(() -> rig.client.registerAsync(up("SHOP", "a/b")))
                .isInstanceOf(InvalidInstanceException.class);
        rig.servers.answer("a", new RegistryReply.Refused(400));
        assertThat(rig.settled(rig.client.registerAsync(OWN))).isCompletedExceptionally();
    }

    @Test
    void a_closed_client_registers_nothing() {
        CompletionStage<Void> closed = rig.client.closeAsync();
        CompletionStage<Void> late = rig.client.registerAsync(OWN);
        assertThat(rig.settled(closed)).isCompleted();
        assertThat(rig.settled(late)).isCompletedExceptionally();
        assertThat(rig.servers.takeRequests()).isSubsetOf(CANCEL);
    }
}
