package io.rollcall.server.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.replica.state.InstanceKind;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.registry.holds.HoldReason;
import io.rollcall.server.registry.holds.SkipWait;
import io.rollcall.server.registry.view.ViewFixtures;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KnownHoldsTest {
    private static final InstanceKey CART = new InstanceKey("CART", "1");

    /** Version 1 of the file. */
    private static final String SAVED =
            """
            {"stamp":"0","saved":["CART","1"],"changedAt":9,"details":[["UNREACHABLE",25,true,7]]}""";

    private static KnownHolds read(String text) {
        return KnownHolds.CODEC.decode(text).orElseThrow();
    }

    @Test
    void a_file_opens_with_and_without_the_fields_of_a_later_release() {
        var expected = new KnownHolds(
                true,
                9,
                9,
                Map.of(
                        CART,
                        new KnownHolds.Hold(HoldReason.UNREACHABLE, new SkipWait(Duration.ofSeconds(25), true), 7)));

        assertThat(KnownHolds.CODEC.encode(expected)).isEqualTo(SAVED.replace("\"stamp\":\"0\",", ""));
        assertThat(read(SAVED)).isEqualTo(expected);
        assertThat(read(SAVED.replace("7]]", "7,{}]],\"later\":[]"))).isEqualTo(expected);
    }

    @Test
    void a_saved_hold_applies_only_to_the_remembered_registration() {
        assertThat(holdOf(InstanceKind.REMEMBERED, 7)).isPresent();
        assertThat(holdOf(InstanceKind.REMEMBERED, 8)).isEmpty();
        assertThat(holdOf(InstanceKind.EPHEMERAL, 7)).isEmpty();
    }

    private static Optional<KnownHolds.Hold> holdOf(InstanceKind kind, long registration) {
        LiveInstance plain = ViewFixtures.shown("CART", "1", InstanceStatus.UP);
        EncodedInstance encoded = EncodedInstance.of(plain.encoded().instance().withLastDirtyTimestamp(registration));
        return KnownHolds.find(
                List.of(read(SAVED)),
                new LiveInstance(
                        CART,
                        kind,
                        encoded,
                        plain.status(),
                        plain.overriddenStatus(),
                        plain.lease(),
                        0,
                        plain.action()));
    }
}
