package io.rollcall.server.conformance.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.conformance.kit.Item.Action;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the target only logs the old server's other answers to one item. */
@ConformanceKit(value = "6. Other answers to one item", sending = true)
class FailedItemsTest extends KitFixture {
    @ParameterizedTest(name = "{0}")
    @ValueSource(ints = {404, 500})
    void a_registration_that_failed_is_not_repeated_and_the_next_heartbeat_repairs_it(int status) {
        peer.answersNext(Action.REGISTER, shop, status);
        target.register(shop);
        peer.awaitAllSentBy(target);
        peer.awaitActions(shop, Action.REGISTER);

        target.renew(shop);

        peer.awaitActions(shop, Action.REGISTER, Action.HEARTBEAT, Action.REGISTER);
        assertThat(peer.holds(shop)).isTrue();
    }

    @Test
    void a_heartbeat_that_failed_is_not_repeated() {
        registeredOnBothSides(shop);
        peer.answersNext(Action.HEARTBEAT, shop, 500);

        target.renew(shop);
        peer.awaitAllSentBy(target);

        peer.awaitActions(shop, Action.REGISTER, Action.HEARTBEAT);
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(ints = {404, 500})
    void a_cancel_that_failed_is_not_repeated(int status) {
        registeredOnBothSides(shop);
        peer.answersNext(Action.CANCEL, shop, status);

        target.cancel(shop);
        peer.awaitAllSentBy(target);

        peer.awaitActions(shop, Action.REGISTER, Action.CANCEL);
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(ints = {404, 500})
    void a_status_update_that_failed_is_not_repeated_and_the_next_heartbeat_carries_it(int status) {
        registeredOnBothSides(shop);
        peer.answersNext(Action.STATUS_UPDATE, shop, status);
        target.setStatus(shop, "OUT_OF_SERVICE");
        peer.awaitAllSentBy(target);
        peer.awaitActions(shop, Action.REGISTER, Action.STATUS_UPDATE);

        target.renew(shop);

        Item heartbeat = peer.awaitLast(Action.HEARTBEAT, shop);
        assertThat(heartbeat.json().path("overriddenStatus").asText()).isEqualTo("OUT_OF_SERVICE");
    }
}
