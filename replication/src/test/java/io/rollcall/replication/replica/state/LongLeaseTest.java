package io.rollcall.replication.replica.state;

import static io.rollcall.replication.InstanceFixtures.START;
import static io.rollcall.replication.InstanceFixtures.buried;
import static io.rollcall.replication.InstanceFixtures.key;
import static io.rollcall.replication.InstanceFixtures.up;
import static io.rollcall.replication.InstanceFixtures.version;
import static io.rollcall.replication.InstanceFixtures.written;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.TombstoneReason;
import io.rollcall.replication.replica.TestNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Leases that outlast the usual time of a tombstone, at one node. */
class LongLeaseTest {
    private static final long TOMBSTONE_SECONDS =
            ReplicaSettings.DEFAULT.tombstoneTtl().toSeconds();
    private static final NodeId PEER = new NodeId("b", START);

    private final TestNode node = new TestNode();

    private List<String> recordIds() {
        return node.replica.records().stream().map(record -> record.key().id()).toList();
    }

    private void assertKeptFor(long seconds) {
        node.passSeconds(seconds - 1);
        assertThat(recordIds()).containsExactly("a");
        node.passSeconds(2);
        assertThat(recordIds()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"10000, 10000, 10000", "30, 86400, 86400", "30, 2147483647, 86400"})
    @Tag("system")
    void a_lease_lasts_as_long_as_asked_up_to_a_day(int interval, int asked, int lasts) {
        node.register(up("a", interval, asked));

        node.passSeconds(lasts - 1);
        assertThat(node.has("a")).isTrue();
        node.passSeconds(1);
        assertThat(node.has("a")).isFalse();
    }

    @Test
    void only_the_tombstone_of_a_long_lease_stays_longer() {
        node.register(up("a", 3_600, 3_600));
        node.register(up("b", 30, 600));
        node.cancel("a");
        node.cancel("b");

        node.passSeconds(TOMBSTONE_SECONDS);
        assertThat(recordIds()).containsExactly("a");
        assertKeptFor(3_600);
    }

    @Test
    void long_tombstones_beyond_their_part_of_the_heap_stay_for_the_usual_time_only() {
        node.replica.limitBy(new GrowthLimits() {
            @Override
            public long longTombstoneBytes() {
                return 1_000;
            }
        });
        for (int hours = 1; hours <= 5; hours++) {
            node.register(up("h" + hours, 30, hours * 3_600));
            node.cancel("h" + hours);
        }
        assertThat(node.replica.bytes()).isGreaterThan(2_000);

        node.passSeconds(TOMBSTONE_SECONDS + 1);

        assertThat(recordIds()).containsExactlyInAnyOrder("h4", "h5");
        assertThat(node.replica.bytes()).isLessThanOrEqualTo(1_000);
    }

    @Test
    void a_doubled_lease_counts_with_its_whole_length() {
        TestNode doubling = TestNode.withEurekaDouble();
        doubling.register(up("a", 30, 600));
        doubling.cancel("a");

        doubling.passSeconds(1_200 + TOMBSTONE_SECONDS - 1);

        assertThat(doubling.replica.records()).hasSize(1);
    }

    @Test
    void a_short_lease_in_between_does_not_shorten_the_tombstone() {
        node.register(up("a", 3_600, 3_600));
        node.cancel("a");
        node.register(up("a", 30, 90));
        node.cancel("a");

        assertKeptFor(3_600 + TOMBSTONE_SECONDS);
    }

    @Test
    void a_node_that_never_knew_the_instance_keeps_the_tombstone_until_the_lease_is_over() {
        TestNode peer = new TestNode("b");
        peer.register(up("a", 3_600, 3_600));
        peer.cancel("a");
        node.passSeconds(600);

        node.merge(peer.replica.records());

        assertKeptFor(3_000 + TOMBSTONE_SECONDS);
    }

    @Test
    void a_node_that_knew_the_lease_keeps_the_tombstone_of_an_earlier_release_as_long() {
        node.merge(written(PEER, up("a", 3_600, 3_600), 0, 1));

        node.merge(buried("a", version(PEER, 0, true, 0), TombstoneReason.EVICT, new Dot(PEER, 2)));

        assertKeptFor(3_600 + TOMBSTONE_SECONDS);
    }

    @Test
    @Tag("system")
    void a_tombstone_from_a_wrong_clock_does_not_stay_for_ever() {
        node.merge(buried("a", version(PEER, 0, true, Long.MAX_VALUE), TombstoneReason.EVICT, new Dot(PEER, 1)));

        // After a day, this node writes the records of the silent peer again, which starts a second day.
        node.pass(Duration.ofDays(2).plusSeconds(2 * TOMBSTONE_SECONDS));

        assertThat(recordIds()).isEmpty();
    }

    @Test
    void the_home_does_not_refute_the_cancel_that_a_eureka_server_sent_to_another_node() {
        TestNode peer = new TestNode("b");
        node.register(up("a", 3_600, 3_600));
        peer.merge(node.replica.records());

        peer.replica.cancel(key("a"), RequestOrigin.EUREKA_PEER);
        node.merge(peer.replica.records());

        assertThat(node.has("a")).isFalse();
    }
}
