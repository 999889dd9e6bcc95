package io.rollcall.client.faults;

import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.ClientRig;
import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistrationRefusedException;
import io.rollcall.client.ScriptedServers;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RefusedChangesTest {
    private static final RegistryReply ACCEPTED = new RegistryReply.Accepted();

    private final ClientRig rig = new ClientRig(
            ClientSettings.builder()
                    .server("http://a/eureka")
                    .withoutLookUp()
                    .instance(up("SHOP", "shop-1").withLease(new LeaseTerms(10, 30))),
            servers -> servers.answer("a", ACCEPTED));
    private final List<Instance> stored = new ArrayList<>();

    private CompletableFuture<Void> changeThatGets(int status) {
        rig.servers.answer("a", request -> {
            if (request instanceof RegistryRequest.Register register) {
                if (register.instance().metadata().containsKey("huge")) {
                    return new RegistryReply.Refused(status);
                }
                stored.add(register.instance());
            }
            return ACCEPTED;
        });
        return rig.client.changeMetadataAsync(Map.of("huge", "value")).toCompletableFuture();
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 403, 409, 413})
    void a_refused_change_fails_and_renewals_go_on_without_it(int status) {
        CompletableFuture<Void> change = changeThatGets(status);
        rig.loop.settle();
        assertThatThrownBy(() -> change.getNow(null))
                .hasCauseInstanceOf(RegistrationRefusedException.class)
                .hasMessageContaining("http://a/eureka/: it responded with " + status);

        rig.servers.takeAsked();
        rig.advance(Duration.ofMinutes(1));
        assertThat(rig.servers.takeAsked())
                .extracting(ScriptedServers.Asked::request)
                .hasSize(6)
                .hasOnlyElementsOfType(RegistryRequest.Renew.class);
    }

    @Test
    void changes_after_a_refused_one_stay() {
        CompletableFuture<Void> refused = changeThatGets(413);
        CompletionStage<Void> colour = rig.client.changeMetadataAsync(Map.of("colour", "blue"));
        CompletionStage<Void> down = rig.client.changeStatusAsync(InstanceStatus.DOWN);
        rig.loop.settle();

        assertThat(refused).isCompletedExceptionally();
        assertThat(colour.toCompletableFuture()).isCompleted();
        assertThat(down.toCompletableFuture()).isCompleted();
        assertThat(stored)
                .singleElement()
                .returns(Map.of("colour", "blue"), Instance::metadata)
                .returns(InstanceStatus.DOWN, Instance::status);
    }

    @Test
    void renewals_go_on_while_a_full_node_delays_a_change() {
        CompletableFuture<Void> change = changeThatGets(503);
        rig.advance(Duration.ofMinutes(1));
        assertThat(rig.client.counts().renewals()).isGreaterThanOrEqualTo(6);
        assertThat(change).isNotDone();

        rig.servers.answer("a", ACCEPTED);
        rig.advance(Duration.ofSeconds(10));
        assertThat(change).isCompleted();
    }
}
