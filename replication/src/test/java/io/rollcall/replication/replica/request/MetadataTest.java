package io.rollcall.replication.replica.request;

import static io.rollcall.replication.InstanceFixtures.START;
import static io.rollcall.replication.InstanceFixtures.key;
import static io.rollcall.replication.InstanceFixtures.saying;
import static io.rollcall.replication.InstanceFixtures.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.ActionType;
import io.rollcall.replication.replica.ReadStreams;
import io.rollcall.replication.replica.TestNode;
import io.rollcall.replication.replica.state.RequestOrigin;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MetadataTest {
    private final TestNode node = new TestNode();

    @Test
    void metadata_of_an_unknown_instance_answers_unknown() {
        assertThat(node.replica.putMetadata(key("a"), Map.of("k", "v"), RequestOrigin.CLIENT))
                .isEqualTo(RequestOutcome.NOT_FOUND);
    }

    @Test
    void pairs_are_merged_into_the_metadata_and_the_timestamp_stays() {
        node.register(saying(up("a"), "hello"));
        assertThat(node.replica.putMetadata(key("a"), Map.of("k", "v"), RequestOrigin.CLIENT))
                .isEqualTo(RequestOutcome.DONE);
        assertThat(node.said("a").metadata())
                .containsEntry("says", "hello")
                .containsEntry("k", "v")
                .hasSize(2);
        assertThat(node.renew("a", START, RequestOrigin.CLIENT)).isEqualTo(RequestOutcome.DONE);
        assertThat(node.lastChange().action()).isEqualTo(ActionType.ADDED);
        assertThat(ReadStreams.instance(node, "a").encoded())
                .isEqualTo(node.shown("a").encoded());
    }

    @Test
    void a_new_lease_starts() {
        node.register(up("a"));
        node.passSeconds(80);
        node.replica.putMetadata(key("a"), Map.of("k", "v"), RequestOrigin.CLIENT);
        assertThat(node.shown("a").lease().registeredAtMillis()).isEqualTo(START + 80_000);
        node.passSeconds(80);
        assertThat(node.has("a")).isTrue();
    }

    @Test
    void the_next_registration_wipes_it() {
        node.register(up("a"));
        node.replica.putMetadata(key("a"), Map.of("k", "v"), RequestOrigin.CLIENT);
        node.register(up("a"));
        assertThat(node.said("a").metadata()).isEmpty();
    }
}
