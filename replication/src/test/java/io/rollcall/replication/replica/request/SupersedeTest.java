package io.rollcall.replication.replica.request;

import static io.rollcall.replication.InstanceFixtures.START;
import static io.rollcall.replication.InstanceFixtures.buried;
import static io.rollcall.replication.InstanceFixtures.key;
import static io.rollcall.replication.InstanceFixtures.summary;
import static io.rollcall.replication.InstanceFixtures.up;
import static io.rollcall.replication.InstanceFixtures.written;
import static io.rollcall.testkit.Instances.registered;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.distro.Reconciler;
import io.rollcall.replication.record.Dot;
import io.rollcall.replication.record.InstanceRecord;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.record.OverrideRecord;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.record.TombstoneReason;
import io.rollcall.replication.record.Version;
import io.rollcall.replication.replica.PersistentKeysFake;
import io.rollcall.replication.replica.ReadStreams;
import io.rollcall.replication.replica.TestNode;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.wire.OutboxItem.Summary.Progress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An entry that is kept elsewhere takes the place of an instance. */
class SupersedeTest {
    private static final NodeId PEER = new NodeId("b", 1);

    private final TestNode node = new TestNode();

    private static InstanceRecord atPeer(String id, long epoch, long seq) {
        return written(PEER, up(id), epoch, seq);
    }

    private void hearPeer() {
        node.hear(PEER, summary(new Progress(PEER, 0, node.time.millis() - START + 1)));
    }

    @Test
    void where_there_is_no_instance_nothing_is_written() {
        assertThat(node.replica.entryKeys().supersede(key("a"))).isFalse();
        assertThat(node.replica.peering().lastSeq()).isZero();
    }

    @Test
    void the_instance_is_gone_at_once_and_once() {
        node.register(up("a"));
        assertThat(node.replica.entryKeys().supersede(key("a"))).isTrue();
        assertThat(node.has("a")).isFalse();
        assertThat(node.lastChange().action()).isEqualTo(ActionType.DELETED);
        assertThat(ReadStreams.instance(node, "a").reason()).isEqualTo(TombstoneReason.MOVED);
        assertThat(node.renew("a")).isEqualTo(RequestOutcome.NOT_FOUND);

        long written = node.replica.peering().lastSeq();
        assertThat(node.replica.entryKeys().supersede(key("a"))).isFalse();
        assertThat(node.replica.peering().lastSeq()).isEqualTo(written);
        assertThat(node.changes).hasSize(2);
        assertThat(node.replica.counters().of(ReplicationCounter.SUPERSEDED)).isOne();
    }

    @Test
    void its_override_goes_with_it() {
        node.register(up("a"));
        node.setStatus("a", InstanceStatus.OUT_OF_SERVICE);
        List<RegistryRecord> written = new ArrayList<>();
        node.replica.peering().runLocked(parts -> parts.writer.onWrite(write -> written.add(write.record())));
        node.replica.entryKeys().supersede(key("a"));
        assertThat(ReadStreams.override(node, "a").map(OverrideRecord::isLive)).contains(false);
        assertThat(written.get(0))
                .as("no reader may see it without its override")
                .isInstanceOf(InstanceRecord.class);
    }

    @Test
    void its_client_said_nothing() {
        node.register(up("a"));
        List<ClientChange> words = new ArrayList<>();
        node.replica.onClientChange(words::add);
        node.replica.entryKeys().supersede(key("a"));
        assertThat(words).isEmpty();
        assertThat(node.replica.peering().compare(registered(up("a")))).isEqualTo(EurekaReconciliation.Result.AGREED);
    }

    @Test
    void a_registration_afterwards_passes_it_whatever_its_stamp() {
        node.register(up("a"));
        node.replica.entryKeys().supersede(key("a"));
        InstanceRecord tombstone = ReadStreams.instance(node, "a");
        node.register(up("a").withLastDirtyTimestamp(START - 60_000));
        assertThat(node.has("a")).isTrue();
        assertThat(ReadStreams.instance(node, "a").isNewerThan(tombstone)).isTrue();
    }

    @Test
    void one_whose_home_is_another_node_goes_too() {
        node.merge(atPeer("a", 0, 1));
        hearPeer();
        assertThat(node.has("a")).isTrue();
        assertThat(node.replica.entryKeys().supersede(key("a"))).isTrue();
        assertThat(node.has("a")).isFalse();
        assertThat(ReadStreams.instance(node, "a").version().home()).isEqualTo(PEER);
    }

    @Test
    void a_home_that_moves_meanwhile_is_no_newer() {
        node.merge(atPeer("a", 0, 1));
        node.replica.entryKeys().supersede(key("a"));
        node.merge(atPeer("a", 7, 2));
        assertThat(ReadStreams.instance(node, "a").isLive()).isFalse();
    }

    @Test
    void one_that_is_hidden_goes_without_a_word_as_it_was_gone_to_whoever_listens() {
        node.merge(atPeer("a", 0, 1));
        hearPeer();
        node.passSeconds(100);
        assertThat(node.has("a")).isFalse();
        int told = node.changes.size();

        assertThat(node.replica.entryKeys().supersede(key("a"))).isTrue();
        hearPeer();
        node.passSeconds(1);
        assertThat(node.has("a")).isFalse();
        assertThat(node.changes).hasSize(told);
    }

    @Test
    void the_persistent_store_is_notified_of_a_hidden_instance_and_decides() {
        PersistentKeysFake elsewhere = node.persistentKeys.keep("a");
        hearPeer();
        node.passSeconds(100);
        node.merge(atPeer("a", 0, 1), atPeer("b", 0, 2));

        assertThat(node.changes).isEmpty();
        assertThat(elsewhere.hidden).containsExactly(key("a"));
        assertThat(node.replica.has(key("a"))).isTrue();
        assertThat(node.replica.entryKeys().supersede(key("a"))).isTrue();
        assertThat(node.replica.has(key("a"))).isFalse();
        assertThat(ReadStreams.instance(node, "b").isLive()).isTrue();
    }

    @ParameterizedTest(name = "this node remembers it too: {0}")
    @ValueSource(booleans = {true, false})
    void a_peer_that_lacks_the_entry_never_shows_a_remembered_instance_without_its_drain(boolean remembers) {
        TestNode beforeRestart = new TestNode("c");
        beforeRestart.register(up("a"));
        beforeRestart.setStatus("a", InstanceStatus.OUT_OF_SERVICE);

        TestNode peer = new TestNode("b");
        peer.startFrom(beforeRestart);
        if (remembers) {
            node.startFrom(beforeRestart);
        }
        node.merge(ReadStreams.all(peer));
        List<RegistryRecord> written = new ArrayList<>();
        node.replica.peering().runLocked(parts -> parts.writer.onWrite(write -> written.add(write.record())));

        node.replica.entryKeys().supersede(key("a"));
        peer.merge(written);

        assertThat(peer.changes).extracting(LiveInstance::status).containsOnly(InstanceStatus.OUT_OF_SERVICE);
        assertThat(peer.lastChange().action()).isEqualTo(ActionType.DELETED);
    }

    @Test
    void a_node_that_takes_no_writes_leaves_it_to_others() {
        node.register(up("a"));
        for (int second = 0; second < 6; second++) {
            node.hear(PEER, summary(new Progress(new NodeId("a", START + 5_000), 7, 50 + second)));
            node.passSeconds(1);
        }
        assertThat(node.replica.fenced()).isPresent();
        assertThat(node.replica.entryKeys().supersede(key("a"))).isFalse();
        assertThat(ReadStreams.instance(node, "a").isLive()).isTrue();
    }

    @Test
    void the_home_that_hears_it_does_not_refute_it() {
        node.register(up("a"));
        InstanceRecord live = ReadStreams.instance(node, "a");
        Version version = live.version();
        Version moved =
                new Version(version.dirty(), version.life() + 1, false, version.epoch(), true, 0, version.home());
        node.merge(buried("a", moved, TombstoneReason.MOVED, new Dot(PEER, 1)));

        assertThat(node.has("a")).isFalse();
        assertThat(node.renew("a")).isEqualTo(RequestOutcome.NOT_FOUND);
        assertThat(node.replica.counters().of(ReplicationCounter.REFUTED)).isZero();
    }

    @Test
    void nodes_that_do_it_at_once_come_to_the_same() {
        TestNode other = new TestNode("b");
        node.register(up("a"));
        node.setStatus("a", InstanceStatus.OUT_OF_SERVICE);
        other.merge(ReadStreams.all(node));
        other.time.advance(Duration.ofSeconds(3));
        assertThat(node.replica.entryKeys().supersede(key("a"))).isTrue();
        assertThat(other.replica.entryKeys().supersede(key("a"))).isTrue();

        List<RegistryRecord> here = ReadStreams.all(node);
        node.merge(ReadStreams.all(other));
        other.merge(here);
        assertThat(other.replica.peering().callLocked(Reconciler::new).root())
                .isEqualTo(node.replica.peering().callLocked(Reconciler::new).root());
        assertThat(ReadStreams.all(node)).containsExactlyInAnyOrderElementsOf(ReadStreams.all(other));
        assertThat(ReadStreams.all(node)).noneMatch(RegistryRecord::isLive);
    }

    @Test
    void a_notified_store_may_supersede_the_instance_from_another_thread_at_once() throws Exception {
        ExecutorService loop = Executors.newSingleThreadExecutor();
        List<TestNode> nodes = new CopyOnWriteArrayList<>();
        TestNode told = new TestNode("a", change -> {
            if (change.action() != ActionType.DELETED) {
                loop.execute(() -> nodes.get(0).replica.entryKeys().supersede(change.key()));
            }
        });
        nodes.add(told);
        try {
            for (int i = 0; i < 2_000; i++) {
                InstanceRecord arriving = atPeer("a", 0, i + 1);
                Version version = arriving.version();
                Version later = new Version(
                        START + 2L * i,
                        START + 2L * i,
                        false,
                        0,
                        false,
                        version.contentHash(),
                        i % 2 == 0 ? PEER : told.replica.self());
                told.merge(new InstanceRecord(key("a"), later, arriving.encoded(), null, new Dot(PEER, i + 1)));
                told.renew("a");
            }
        } finally {
            loop.shutdown();
            assertThat(loop.awaitTermination(2, TimeUnit.MINUTES)).isTrue();
        }
        assertThat(told.has("a")).isFalse();
        assertThat(told.lastChange().action()).isEqualTo(ActionType.DELETED);
        assertThat(ReadStreams.all(told)).noneMatch(RegistryRecord::isLive);
    }
}
