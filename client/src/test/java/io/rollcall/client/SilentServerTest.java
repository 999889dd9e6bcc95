package io.rollcall.client;

import static io.rollcall.client.ClientFixtures.full;
import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.model.InstanceStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SilentServerTest {
    private final ClientRig rig = new ClientRig(
            ClientSettings.builder()
                    .server("http://a/eureka")
                    .serverOfZone("far", "http://b/eureka")
                    .instance(up("SHOP", "shop-1")),
            servers -> servers.acceptAllBut("a", RegistryRequest.FetchAll.class, new RegistryReply.Listed(full())));

    @ParameterizedTest(name = "after {0} s")
    @ValueSource(ints = {0, 31})
    void close_cancels_at_the_second_server_also_during_a_renewal(int seconds) {
        rig.servers.hold("a");
        rig.servers.answer("b", new RegistryReply.Accepted());
        rig.advance(Duration.ofSeconds(seconds));

        rig.close();
        rig.advance(Duration.ofMillis(4_900));

        assertThat(rig.servers.takeAsked())
                .anyMatch(asked -> asked.host().equals("b") && asked.request() instanceof RegistryRequest.Cancel);
    }

    @Test
    void close_fails_each_open_stage() {
        rig.servers.hold();
        List<CompletionStage<?>> stages = List.of(
                rig.client.refreshAsync(),
                rig.client.drainAsync(Duration.ofMinutes(1)),
                rig.client.overrideStatusAsync(InstanceStatus.DOWN),
                rig.client.changeStatusAsync(InstanceStatus.DOWN),
                rig.client.undrainAsync());

        rig.close();
        rig.advance(Duration.ofSeconds(5));

        assertThat(stages).allMatch(stage -> stage.toCompletableFuture().isCompletedExceptionally());
    }
}
