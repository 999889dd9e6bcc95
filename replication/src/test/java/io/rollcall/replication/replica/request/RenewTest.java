package io.rollcall.replication.replica.request;

import static io.rollcall.replication.InstanceFixtures.START;
import static io.rollcall.replication.InstanceFixtures.key;
import static io.rollcall.replication.InstanceFixtures.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.replica.ReadStreams;
import io.rollcall.replication.replica.TestNode;
import io.rollcall.replication.replica.state.RequestOrigin;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** The table of answers to a heartbeat, cell by cell. */
class RenewTest {
    private static final OptionalLong OLDER = OptionalLong.of(START - 1);
    private static final OptionalLong NEWER = OptionalLong.of(START + 1);
    private static final OptionalLong EQUAL = OptionalLong.of(START);

    private final TestNode node = new TestNode();

    private RequestOutcome renewClaiming(OptionalLong dirty, RequestOrigin origin) {
        return node.replica.renew(key("a"), dirty, InstanceStatus.OUT_OF_SERVICE, origin);
    }

    @Test
    void renew_of_an_unknown_cancelled_or_evicted_instance_answers_unknown() {
        assertThat(node.renew("a")).as("never registered").isEqualTo(RequestOutcome.NOT_FOUND);
        node.register(up("cancelled"));
        node.register(up("evicted"));
        node.cancel("cancelled");
        assertThat(node.renew("cancelled")).isEqualTo(RequestOutcome.NOT_FOUND);
        node.passSeconds(91);
        assertThat(node.renew("evicted")).isEqualTo(RequestOutcome.NOT_FOUND);
    }

    @Test
    void the_same_stamp_or_none_renews() {
        node.register(up("a"));
        assertThat(node.renew("a")).isEqualTo(RequestOutcome.DONE);
        assertThat(node.renew("a", START, RequestOrigin.CLIENT)).isEqualTo(RequestOutcome.DONE);
        assertThat(node.renew("a", START, RequestOrigin.EUREKA_PEER)).isEqualTo(RequestOutcome.DONE);
    }

    @Test
    void a_newer_stamp_must_register_again_from_whomever_it_comes() {
        node.register(up("a"));
        assertThat(node.renew("a", START + 1, RequestOrigin.CLIENT)).isEqualTo(RequestOutcome.NOT_FOUND);
        assertThat(node.renew("a", START + 1, RequestOrigin.EUREKA_PEER)).isEqualTo(RequestOutcome.NOT_FOUND);
    }

    @Test
    void a_client_with_an_older_stamp_is_never_told_of_a_conflict() {
        node.register(up("a"));
        assertThat(node.renew("a", START - 1, RequestOrigin.CLIENT)).isEqualTo(RequestOutcome.OUTDATED);
    }

    @Test
    void a_peer_with_an_older_stamp_gets_the_newer_statement() {
        node.register(up("a"));
        assertThat(node.renew("a", START - 1, RequestOrigin.EUREKA_PEER))
                .isEqualTo(new RequestOutcome.Conflict(node.shown("a")));
    }

    @Test
    void a_stamp_that_does_not_match_has_renewed_the_lease_nevertheless() {
        node.register(up("a"));
        node.passSeconds(60);
        node.renew("a", START + 1, RequestOrigin.CLIENT);
        node.passSeconds(89);
        node.renew("a", START - 1, RequestOrigin.EUREKA_PEER);
        node.passSeconds(89);
        assertThat(node.has("a")).isTrue();
    }

    @Test
    void an_override_that_a_newer_peer_knows_is_taken() {
        node.register(up("a"));
        assertThat(renewClaiming(NEWER, RequestOrigin.EUREKA_PEER)).isEqualTo(RequestOutcome.NOT_FOUND);
        assertThat(node.status("a")).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
        assertThat(node.lastChange().status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
    }

    @Test
    void an_override_is_taken_in_no_other_case() {
        node.register(up("a"));
        renewClaiming(EQUAL, RequestOrigin.EUREKA_PEER);
        renewClaiming(OLDER, RequestOrigin.EUREKA_PEER);
        renewClaiming(OptionalLong.empty(), RequestOrigin.EUREKA_PEER);
        renewClaiming(NEWER, RequestOrigin.CLIENT);
        node.replica.renew(key("a"), NEWER, InstanceStatus.UNKNOWN, RequestOrigin.EUREKA_PEER);
        assertThat(node.shown("a").overriddenStatus()).isEqualTo(InstanceStatus.UNKNOWN);
        assertThat(node.changes).hasSize(1);
    }

    @Test
    void a_renewal_is_no_change() {
        node.register(up("a"));
        node.passSeconds(10);
        node.renew("a");
        assertThat(node.changes).hasSize(1);
        assertThat(node.shown("a").lastUpdatedMillis()).isEqualTo(START);
        assertThat(ReadStreams.all(node)).hasSize(1);
        assertThat(node.replica.leases().renewedAtMillis(node.shown("a").lease()))
                .isEqualTo(START + 10_000);
    }

    @Test
    void an_instance_of_unknown_status_must_register_again() {
        node.register(up("a").withStatus(InstanceStatus.UNKNOWN));
        assertThat(node.renew("a")).isEqualTo(RequestOutcome.NOT_FOUND);
    }
}
