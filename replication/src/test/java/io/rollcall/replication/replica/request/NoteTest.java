package io.rollcall.replication.replica.request;

import static io.rollcall.client.model.InstanceStatus.DOWN;
import static io.rollcall.client.model.InstanceStatus.OUT_OF_SERVICE;
import static io.rollcall.client.model.InstanceStatus.UP;
import static io.rollcall.replication.InstanceFixtures.key;
import static io.rollcall.replication.InstanceFixtures.up;
import static io.rollcall.testkit.Instances.registered;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.distro.Reconciler;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.replica.PersistentKeysFake;
import io.rollcall.replication.replica.ReadStreams;
import io.rollcall.replication.replica.TestNode;
import io.rollcall.replication.replica.state.ReplicaSettings;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What health checks find of entries that are kept elsewhere. */
class NoteTest {
    private static final NodeId PEER = new NodeId("b", 1);

    private final TestNode node = new TestNode();
    private final PersistentKeysFake elsewhere = node.persistentKeys.keep("a");

    private OverrideRecord record() {
        return ReadStreams.override(node, "a").orElseThrow();
    }

    private void live40Minutes() {
        node.pass(ReplicaSettings.DEFAULT.orphanTtl().plusMinutes(10));
    }

    @Test
    void it_is_the_record_that_an_override_is_and_shows_no_instance() {
        node.replica.entryKeys().note(key("a"), DOWN);
        assertThat(node.replica.entryKeys().noted(key("a"))).isEqualTo(DOWN);
        assertThat(record().status()).isEqualTo(DOWN);
        assertThat(node.has("a")).isFalse();
        assertThat(node.changes).isEmpty();
        assertThat(elsewhere.noted).containsExactly(key("a"));
    }

    @Test
    void an_unchanged_note_is_not_written_again() {
        node.replica.entryKeys().note(key("a"), null);
        assertThat(node.replica.peering().lastSeq()).isZero();
        node.replica.entryKeys().note(key("a"), DOWN);
        node.replica.entryKeys().note(key("a"), DOWN);
        assertThat(node.replica.peering().lastSeq()).isOne();
        node.replica.entryKeys().note(key("a"), UP);
        assertThat(node.replica.peering().lastSeq()).isEqualTo(2);
        assertThat(elsewhere.noted).hasSize(2);
    }

    @Test
    void nothing_is_noted_of_a_key_that_is_not_kept_elsewhere() {
        node.register(up("mine"));
        node.replica.entryKeys().note(key("mine"), DOWN);
        node.replica.entryKeys().note(key("unknown"), DOWN);
        assertThat(node.status("mine")).isEqualTo(UP);
        assertThat(node.replica.entryKeys().noted(key("unknown"))).isNull();
    }

    @Test
    void an_operators_override_of_an_instance_is_not_removed_as_a_note() {
        node.register(up("mine"));
        node.setStatus("mine", OUT_OF_SERVICE);
        node.replica.entryKeys().note(key("mine"), null);
        assertThat(node.status("mine")).isEqualTo(OUT_OF_SERVICE);
        assertThat(elsewhere.noted).isEmpty();
    }

    @Test
    void nodes_that_remove_one_agree_and_what_was_noted_since_stays() {
        TestNode second = new TestNode("b");
        TestNode third = new TestNode("c");
        second.persistentKeys.keep("a");
        third.persistentKeys.keep("a");
        node.replica.entryKeys().note(key("a"), DOWN);
        long stamp = record().stamp();
        second.merge(ReadStreams.all(node));
        third.merge(ReadStreams.all(node));
        third.time.advance(Duration.ofMillis(1));
        third.replica.entryKeys().note(key("a"), OUT_OF_SERVICE);
        node.time.advance(Duration.ofMinutes(1));
        second.time.advance(Duration.ofMinutes(2));

        node.replica.entryKeys().note(key("a"), null);
        second.replica.entryKeys().note(key("a"), null);
        assertThat(record().stamp()).isEqualTo(stamp);
        node.merge(ReadStreams.all(second));
        second.merge(ReadStreams.all(node));
        assertThat(second.replica.peering().callLocked(Reconciler::new).root())
                .isEqualTo(node.replica.peering().callLocked(Reconciler::new).root());
        assertThat(node.replica.entryKeys().noted(key("a"))).isNull();

        node.merge(ReadStreams.all(third));
        third.merge(ReadStreams.all(second));
        assertThat(node.replica.entryKeys().noted(key("a"))).isEqualTo(OUT_OF_SERVICE);
        assertThat(third.replica.entryKeys().noted(key("a"))).isEqualTo(OUT_OF_SERVICE);
    }

    @Test
    void it_stays_as_long_as_its_key_is_kept_elsewhere_and_goes_in_its_time_after_that() {
        node.replica.entryKeys().note(key("a"), DOWN);
        live40Minutes();
        live40Minutes();
        assertThat(node.replica.entryKeys().noted(key("a"))).isEqualTo(DOWN);
        assertThat(node.replica.peering().lastSeq()).isOne();

        elsewhere.kept.clear();
        node.pass(ReplicaSettings.DEFAULT.orphanTtl());
        assertThat(node.replica.entryKeys().noted(key("a"))).isNull();
        assertThat(elsewhere.noted).hasSize(2);
    }

    @Test
    void it_can_be_removed_once_its_key_is_not_kept_elsewhere_any_more() {
        node.replica.entryKeys().note(key("a"), DOWN);
        elsewhere.kept.clear();
        node.replica.entryKeys().note(key("a"), null);
        assertThat(node.replica.entryKeys().noted(key("a"))).isNull();
    }

    @Test
    void the_note_of_a_peer_is_reported() {
        OverrideRecord theirs = new OverrideRecord(key("a"), DOWN, node.time.millis(), new Dot(PEER, 1));
        node.merge(theirs);
        assertThat(elsewhere.noted).containsExactly(key("a"));
        assertThat(node.replica.entryKeys().noted(key("a"))).isEqualTo(DOWN);
        node.merge(new OverrideRecord(key("a"), null, theirs.stamp(), new Dot(PEER, 2)));
        assertThat(elsewhere.noted).hasSize(2);
        assertThat(node.replica.entryKeys().noted(key("a"))).isNull();
    }

    @Test
    void its_removal_is_forgotten_without_a_word() {
        node.replica.entryKeys().note(key("a"), DOWN);
        node.replica.entryKeys().note(key("a"), null);
        node.pass(ReplicaSettings.DEFAULT.tombstoneTtl());
        assertThat(node.replica.records()).isEmpty();
        assertThat(elsewhere.noted).hasSize(2);
    }

    @Test
    void an_instance_that_is_here_still_shows_it_until_it_is_superseded() {
        elsewhere.kept.clear();
        node.register(up("a"));
        elsewhere.keep("a");
        node.replica.entryKeys().note(key("a"), DOWN);
        assertThat(node.lastChange().overriddenStatus()).isEqualTo(DOWN);
        assertThat(elsewhere.noted).containsExactly(key("a"));

        node.replica.entryKeys().supersede(key("a"));
        assertThat(node.replica.entryKeys().noted(key("a"))).isNull();
        node.replica.entryKeys().note(key("a"), DOWN);
        assertThat(node.replica.entryKeys().noted(key("a"))).isEqualTo(DOWN);
    }

    @Test
    void no_other_record_of_the_key_need_ever_have_been_here() {
        node.replica.entryKeys().note(key("a"), DOWN);
        assertThat(ReadStreams.all(node)).noneMatch(InstanceRecord.class::isInstance);
        TestNode other = new TestNode("b");
        other.persistentKeys.keep("a");
        other.merge(ReadStreams.all(node));
        assertThat(other.replica.entryKeys().noted(key("a"))).isEqualTo(DOWN);
        assertThat(other.replica.records()).allMatch(RegistryRecord::isLive);
    }

    @Test
    void what_a_eureka_server_has_of_a_key_that_is_kept_elsewhere_is_no_news() {
        assertThat(node.replica.peering().compare(registered(up("a")))).isEqualTo(EurekaReconciliation.Result.AGREED);
        assertThat(node.replica.peering().compare(registered(up("other"))))
                .isEqualTo(EurekaReconciliation.Result.LACKED_HERE);
    }
}
