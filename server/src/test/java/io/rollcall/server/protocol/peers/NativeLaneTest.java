package io.rollcall.server.protocol.peers;

import static io.rollcall.server.protocol.peers.OddCluster.DIRTY;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.replication.peer.PeerTransport;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.wire.PeerRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Node n sends its writes to a peer that fails to accept them for a while. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("system")
class NativeLaneTest {
    private static final String BATCH = PeerHeaders.BASE + "batch";

    private final AtomicBoolean twice = new AtomicBoolean();
    private final AtomicInteger secondCopies = new AtomicInteger();

    @AutoClose
    @SuppressWarnings("NullAway.Init")
    private OddCluster nodes;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        nodes = new OddCluster(folder, this::maybeTwice);
    }

    /** While enabled, sends every message twice, the second time as a new request. */
    private PeerTransport maybeTwice(PeerTransport sending) {
        return (to, kind, request, whenDone) -> {
            sending.send(to, kind, request, whenDone);
            if (twice.get()) {
                sending.send(to, kind, request, reply -> secondCopies.incrementAndGet());
            }
        };
    }

    @BeforeEach
    void settle() {
        nodes.behave();
        nodes.settle();
    }

    private long seqOfNode() {
        for (JsonNode one : OddCluster.cluster(nodes.node).path("nodes")) {
            if (one.path("self").asBoolean()) {
                return one.path("seq").asLong();
            }
        }
        throw new AssertionError("node n does not know itself");
    }

    @ParameterizedTest
    @EnumSource(Misbehaviour.class)
    void no_write_is_lost_the_queue_is_bounded_and_the_healthy_peer_stays_fast(Misbehaviour misbehaviour) {
        String id = misbehaviour.name().toLowerCase(Locale.ROOT);
        nodes.misbehave(BATCH, misbehaviour);
        long failuresBefore = nodes.failures(PeerRequest.Kind.BATCH);
        for (int i = 0; i < 500; i++) {
            nodes.registerAtNode(id, DIRTY + i, "write " + i);
        }
        for (int i = 0; i < 20; i++) {
            nodes.registerAtNode(id + "-" + i, DIRTY, "first");
        }
        nodes.assertHealthyStaysFast();
        nodes.awaitSaid(nodes.healthy, id, "write 499");
        nodes.awaitSaid(nodes.healthy, id + "-19", "first");

        nodes.time.passUntil(() -> nodes.failures(PeerRequest.Kind.BATCH) > failuresBefore);
        JsonNode link = nodes.oddLink();
        assertThat(link.path("queued").asInt()).as("%s", link).isLessThan(100);

        nodes.behave();
        nodes.time.passUntil(
                "the odd node has all",
                () -> nodes.odd.size() == nodes.node.node.registry().size()
                        && "write 499".equals(OddCluster.said(nodes.odd.get(OddCluster.key(id)))));
        nodes.time.passUntil(
                "and nothing waits any more",
                () -> nodes.oddLink().path("queued").asInt() == 0);
        assertThat(nodes.counters().getOrDefault("digest.repair", 0L)).isZero();
        assertThat(nodes.counters().getOrDefault("lane.dropped", 0L)).isZero();
    }

    @Test
    void a_registration_a_change_and_a_cancel_each_reach_a_peer_within_100_ms() {
        for (int i = 0; i < 2; i++) {
            nodes.registerAtNode("quick", DIRTY + i, "write " + i);
            nodes.time.pass(Duration.ofMillis(100));
            assertThat(OddCluster.said(nodes.healthy.find("SHOP", "quick"))).isEqualTo("write " + i);
        }

        nodes.node.cancel(OddCluster.key("quick"));
        nodes.time.pass(Duration.ofMillis(100));
        assertThat(nodes.healthy.find("SHOP", "quick")).isNull();
    }

    @Test
    void two_idle_nodes_exchange_less_than_four_kilobytes_a_second() {
        for (int i = 0; i < 1_000; i++) {
            nodes.registerAtNode("idle-" + i, DIRTY, "first");
        }
        nodes.awaitSaid(nodes.healthy, "idle-999", "first");
        nodes.settle();
        nodes.bytesOfThePair();
        nodes.time.pass(Duration.ofSeconds(10));

        long bytes = nodes.bytesOfThePair();

        assertThat(bytes / 10.0).as("bytes a second, HTTP headers included").isBetween(500.0, 4_000.0);
    }

    @Test
    void a_duplicate_message_is_merged_once_and_not_forwarded() {
        long before = seqOfNode();
        twice.set(true);
        int size = nodes.node.node.registry().size();
        for (int i = 0; i < 20; i++) {
            nodes.odd.register(OddCluster.instance("twice-" + i, DIRTY, "first"), RequestOrigin.CLIENT);
            nodes.odd.register(OddCluster.instance("twice-" + i, DIRTY + 1, "second"), RequestOrigin.CLIENT);
        }
        nodes.odd.cancel(OddCluster.key("twice-0"), RequestOrigin.CLIENT);
        nodes.awaitSaid(nodes.node, "twice-19", "second");
        nodes.awaitSaid(nodes.healthy, "twice-19", "second");
        nodes.time.passUntil(() -> nodes.node.node.registry().size() == size + 19);

        twice.set(false);
        assertThat(secondCopies.get()).isPositive();
        assertThat(nodes.node.find("SHOP", "twice-0")).isNull();
        assertThat(seqOfNode()).as("writes of node n's own").isEqualTo(before);
        assertThat(nodes.counters().getOrDefault("refuted", 0L)).isZero();
    }
}
