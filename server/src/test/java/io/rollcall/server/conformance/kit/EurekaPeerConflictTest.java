package io.rollcall.server.conformance.kit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rollcall.server.conformance.kit.Item.Action;
import io.rollcall.testkit.JsonText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** WireMock plays a Eureka server that answers a heartbeat with 404 (register again) or 409 (take my newer copy). */
@ConformanceKit(value = "5. Conflicts: 404 and 409", sending = true)
class EurekaPeerConflictTest extends KitFixture {

    /**
     * Renews the instance, lets the peer answer 409 with {@code entity}, and waits until the target has processed that
     * answer.
     */
    private void renewedWithConflict(ObjectNode entity) {
        peer.answersNextHeartbeatWithConflict(shop, entity);
        target.renew(shop);
        peer.awaitLast(Action.HEARTBEAT, shop);
        peer.awaitAllSentBy(target);
    }

    private void awaitNote(String note) {
        peer.await("the target's copy says " + note, () -> target.note(shop).equals(note));
    }

    // ---- 404 ---------------------------------------------------------------------------------------

    @Test
    void after_404_to_a_heartbeat_the_instance_is_registered_again() {
        registeredOnBothSides(shop);
        peer.forgets(shop);

        target.renew(shop);

        peer.awaitActions(shop, Action.REGISTER, Action.HEARTBEAT, Action.REGISTER);
        assertThat(peer.holds(shop)).isTrue();
    }

    @Test
    void after_404_to_a_heartbeat_the_override_comes_with_the_registration() {
        registeredOnBothSides(shop);
        target.setStatus(shop, "OUT_OF_SERVICE");
        peer.awaitLast(Action.STATUS_UPDATE, shop);
        peer.forgets(shop);

        target.renew(shop);

        Item again = peer.awaitLast(Action.REGISTER, shop);
        assertThat(again.json().at("/instanceInfo/overriddenStatus").asText()).isEqualTo("OUT_OF_SERVICE");
    }

    // ---- 409 ---------------------------------------------------------------------------------------

    @Test
    void at_409_with_a_newer_instance_that_is_pulled_back() {
        registeredOnBothSides(shop);

        renewedWithConflict(shop.newer().note("newer").json());

        awaitNote("newer");
        assertThat(target.field(shop, "lastDirtyTimestamp"))
                .isEqualTo(String.valueOf(shop.newer().dirty()));
    }

    @Test
    void at_409_with_a_newer_instance_its_override_is_taken_too() {
        registeredOnBothSides(shop);
        ObjectNode overridden = shop.newer().status("OUT_OF_SERVICE").json().put("overriddenStatus", "OUT_OF_SERVICE");

        renewedWithConflict(overridden);

        peer.await(
                "the override arrives",
                () -> target.field(shop, "overriddenStatus").equals("OUT_OF_SERVICE"));
        assertThat(target.field(shop, "status")).isEqualTo("OUT_OF_SERVICE");
    }

    @Test
    void a_copy_from_a_409_is_not_sent_on() {
        registeredOnBothSides(shop);

        renewedWithConflict(shop.newer().note("newer").json());

        awaitNote("newer");
        peer.awaitAllSentBy(target);
        peer.awaitActions(shop, Action.REGISTER, Action.HEARTBEAT);
    }

    @Test
    @EurekaDiffers("takes the peer's copy, so two servers can swap their copies")
    void at_409_with_an_equally_new_instance_ours_stays() {
        registeredOnBothSides(shop);

        renewedWithConflict(shop.note("equally new").json());

        assertThat(target.note(shop)).isEqualTo("first");
    }

    @Test
    void at_409_with_an_older_instance_ours_stays() {
        registeredOnBothSides(shop);

        renewedWithConflict(shop.older().note("older").json());

        assertThat(target.note(shop)).isEqualTo("first");
    }

    @Test
    void at_409_with_another_instance_ours_stays() {
        registeredOnBothSides(shop);

        renewedWithConflict(Sample.up().note("stray").json());

        assertThat(target.note(shop)).isEqualTo("first");
    }

    @ParameterizedTest(name = "`{0}`")
    @ValueSource(strings = {"{}", "{\"instanceId\":7}", "{\"port\":\"none\",\"lastDirtyTimestamp\":\"soon\"}"})
    void at_409_with_an_invalid_instance_the_local_copy_stays(String entity) {
        registeredOnBothSides(shop);

        renewedWithConflict((ObjectNode) JsonText.read(entity));

        assertThat(target.note(shop)).isEqualTo("first");
        target.renew(shop);
        peer.awaitActions(shop, Action.REGISTER, Action.HEARTBEAT, Action.HEARTBEAT);
    }

    @Test
    void at_409_without_an_instance_ours_stays() {
        registeredOnBothSides(shop);
        peer.answersNext(Action.HEARTBEAT, shop, 409);

        target.renew(shop);
        peer.awaitAllSentBy(target);

        assertThat(target.note(shop)).isEqualTo("first");
        peer.awaitActions(shop, Action.REGISTER, Action.HEARTBEAT);
    }

    @Test
    void one_conflict_in_a_batch_leaves_the_others_alone() {
        Sample other = Sample.up();
        registeredOnBothSides(shop);
        registeredOnBothSides(other);
        peer.forgets(other);
        peer.answersNextHeartbeatWithConflict(shop, shop.newer().note("newer").json());

        target.renew(shop);
        target.renew(other);

        awaitNote("newer");
        peer.awaitActions(other, Action.REGISTER, Action.HEARTBEAT, Action.REGISTER);
    }
}
