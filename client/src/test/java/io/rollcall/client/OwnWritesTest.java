package io.rollcall.client;

import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.model.InstanceStatus;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The timestamp by which a client ties its drains, overrides and cancels to its registration. */
class OwnWritesTest {
    private static final Duration WAIT = Duration.ofSeconds(10);
    private static final Drained DRAINED = new Drained(1, 0, 0, Duration.ZERO, true);

    private final ClientRig rig = new ClientRig(
            ClientSettings.builder()
                    .server("http://a/eureka")
                    .instance(up("SHOP", "shop-1"))
                    .withoutLookUp(),
            servers -> servers.acceptAllBut("a", RegistryRequest.Drain.class, new RegistryReply.Told(DRAINED)));

    private long takeNewestTimestamp() {
        return rig.servers.takeRequests().stream()
                .filter(RegistryRequest.Register.class::isInstance)
                .mapToLong(request ->
                        ((RegistryRequest.Register) request).instance().lastDirtyTimestamp())
                .max()
                .orElseThrow();
    }

    @Test
    void each_write_names_the_newest_registration() {
        long first = takeNewestTimestamp();
        assertThat(rig.ended(rig.client.overrideStatusAsync(InstanceStatus.DOWN)))
                .isTrue();
        assertThat(rig.ended(rig.client.removeOverrideAsync())).isTrue();
        assertThat(rig.settled(rig.client.drainAsync(WAIT))).isCompleted();
        assertThat(rig.ended(rig.client.undrainAsync())).isTrue();
        long second = takeNewestTimestamp();
        rig.close();

        assertThat(second).isGreaterThan(first);
        assertThat(rig.servers.named).containsExactly(first, first, first, second, second);
    }

    @Test
    void a_refused_drain_is_repeated_without_the_timestamp() {
        rig.servers.answer("a", request -> {
            rig.servers.answer("a", new RegistryReply.Told(DRAINED));
            return new RegistryReply.Refused(412);
        });

        assertThat(rig.settled(rig.client.drainAsync(WAIT))).isCompletedWithValue(DRAINED);
        assertThat(rig.servers.named).hasSize(1);
    }

    @Test
    void a_refused_drain_is_not_repeated_after_the_cancel() {
        rig.servers.acceptAllBut("a", RegistryRequest.Drain.class, new RegistryReply.Refused(412));
        rig.servers.hold("a");
        var drain = rig.settled(rig.client.drainAsync(WAIT));
        rig.servers.hold("no server");
        assertThat(rig.ended(rig.client.deregisterAsync())).isTrue();
        rig.servers.takeRequests();

        rig.servers.release();

        assertThat(rig.settled(drain)).isCompletedExceptionally();
        assertThat(rig.servers.takeRequests()).isEmpty();
    }
}
