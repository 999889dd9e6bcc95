package io.rollcall.server.conformance.kit;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.http.Fault;
import io.rollcall.server.conformance.kit.Item.Action;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the target continues after each possible answer to a whole batch. */
@ConformanceKit(value = "4. What becomes of a batch, by its answer", sending = true)
class PeerOutcomesTest extends KitFixture {

    @Test
    void an_acknowledged_item_is_not_sent_again() {
        registeredOnBothSides(shop);
        peer.awaitAllSentBy(target);

        peer.awaitActions(shop, Action.REGISTER);
    }

    // ---- sent again --------------------------------------------------------------------------------

    @Test
    void at_503_the_batch_is_sent_again_until_it_is_taken() {
        assertSentAgain(aResponse().withStatus(503));
    }

    @Test
    void at_no_answer_in_time_the_batch_is_sent_again() {
        peer.fallsSilent();
        target.register(shop);
        peer.awaitAttempts(shop, 1);
        peer.recovers();
        peer.awaitStored(shop);
    }

    @ParameterizedTest(name = "{0}")
    @EnumSource(
            value = Fault.class,
            names = {"CONNECTION_RESET_BY_PEER", "EMPTY_RESPONSE"})
    void when_the_connection_breaks_the_batch_is_sent_again(Fault fault) {
        assertSentAgain(aResponse().withFault(fault));
    }

    @Test
    void no_item_is_lost_while_the_peer_is_down() {
        peer.stopsListening();
        target.register(shop);
        Sample other = Sample.up();
        target.register(other);

        peer.listensAgain();

        peer.awaitStored(shop);
        peer.awaitStored(other);
    }

    @Test
    void an_item_older_than_its_renewal_interval_is_dropped() {
        assertThat(peer.holds(registeredAndGivenUp())).isFalse();
    }

    @Test
    void the_next_heartbeat_repairs_a_dropped_item() {
        Sample brief = registeredAndGivenUp();

        target.renew(brief);

        peer.awaitStored(brief);
    }

    /** Returns an instance with a short renewal interval, whose item the peer refused for longer than that. */
    private Sample registeredAndGivenUp() {
        Sample brief = Sample.up().renewedEvery(1);
        peer.answersBatchesWith(aResponse().withStatus(503));
        target.register(brief);
        target.register(shop);
        peer.awaitAttempts(brief, 1);
        peer.await(
                "a batch with the one and without the other",
                () -> peer.batches().stream().anyMatch(batch -> batch.has(shop) && !batch.has(brief)));
        peer.recovers();
        peer.awaitStored(shop);
        return brief;
    }

    // ---- not sent again ----------------------------------------------------------------------------

    @ParameterizedTest(name = "{0}")
    @ValueSource(ints = {400, 401, 403, 404, 429, 500})
    void at_any_other_status_the_batch_is_dropped_and_the_next_heartbeat_repairs_it(int status) {
        assertDroppedAndRepaired(aResponse().withStatus(status));
    }

    @Test
    void a_redirection_is_not_followed() {
        assertDroppedAndRepaired(
                aResponse().withStatus(302).withHeader("Location", peer.url() + "peerreplication/batch/?elsewhere"));

        assertThat(peer.batches()).noneMatch(batch -> batch.path().contains("elsewhere"));
    }

    @ParameterizedTest(name = "`{0}`")
    @ValueSource(
            strings = {
                "{\"responseList\":[]}",
                "{\"responseList\":[{\"statusCode\":404},{\"statusCode\":404},{\"statusCode\":404}]}"
            })
    void a_reply_of_the_wrong_length_is_not_believed_and_the_next_heartbeat_repairs_it(String reply) {
        assertDroppedAndRepaired(okJson(reply));
    }

    @ParameterizedTest(name = "`{0}`")
    @ValueSource(
            strings = {
                "",
                "no JSON",
                "[]",
                "{\"responseList\":\"200\"}",
                "{\"responseList\":[7]}",
                "{\"responseList\":[{\"statusCode\":\"fine\"}]}"
            })
    void an_unreadable_reply_acknowledges_nothing_and_the_next_heartbeat_repairs_the_item(String reply) {
        peer.answersBatchesWith(okJson(reply));
        target.register(shop);
        peer.awaitAttempts(shop, 1);
        peer.recovers();

        target.renew(shop);

        peer.awaitStored(shop);
    }

    /** Lets the peer answer two attempts in this way, and then accept the batch. */
    private void assertSentAgain(ResponseDefinitionBuilder answer) {
        peer.answersBatchesWith(answer);
        target.register(shop);
        peer.awaitAttempts(shop, 2);
        peer.recovers();
        peer.awaitStored(shop);
    }

    private void assertDroppedAndRepaired(ResponseDefinitionBuilder answer) {
        peer.answersBatchesWith(answer);
        target.register(shop);
        peer.awaitAttempts(shop, 1);
        peer.recovers();
        peer.awaitAllSentBy(target);
        assertThat(peer.holds(shop)).isFalse();
        assertThat(peer.actions(shop)).containsExactly(Action.REGISTER);

        target.renew(shop);

        peer.awaitStored(shop);
        assertThat(peer.actions(shop)).containsExactly(Action.REGISTER, Action.HEARTBEAT, Action.REGISTER);
    }
}
