package io.rollcall.replication.distro;

import static io.rollcall.replication.InstanceFixtures.saying;
import static io.rollcall.replication.InstanceFixtures.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.TestNode;
import io.rollcall.replication.wire.PeerAnswer;
import io.rollcall.replication.wire.PeerCodec;
import io.rollcall.replication.wire.PeerRequest;
import io.rollcall.replication.wire.WireLimits;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Digest rounds with a node that has nothing yet. */
@Tag("system")
class LargeRepairTest {
    private static final int INSTANCES = 3_000;

    private final TestNode full = new TestNode("a");
    private final TestNode empty = new TestNode("b");

    /** A round that the first opens. */
    private static boolean isEqualAfterRound(Replica opening, Replica answering) {
        DigestRound round = new DigestRound(opening.peering().callLocked(Reconciler::new), true);
        PeerRequest request = round.open();
        while (true) {
            assertThat(PeerCodec.encode(opening.self(), request)).hasSizeLessThan(WireLimits.MESSAGE_BYTES / 2);
            PeerAnswer answer = answer(answering, request);
            assertThat(PeerCodec.encode(answering.self(), 0, answer)).hasSizeLessThan(WireLimits.MESSAGE_BYTES / 2);
            DigestRound.Step step = round.next(answering.self(), answer);
            if (step instanceof DigestRound.Step.Ended ended) {
                return ended.equal();
            }
            request = ((DigestRound.Step.Ask) step).request();
        }
    }

    private static PeerAnswer answer(Replica answering, PeerRequest request) {
        if (request instanceof PeerRequest.Digest) {
            return answering.peering().callLocked(Reconciler::new).root();
        }
        return request instanceof PeerRequest.Buckets buckets
                ? answering.peering().callLocked(Reconciler::new).list(buckets)
                : answering.peering().callLocked(Reconciler::new).repair((PeerRequest.Repair) request);
    }

    /** Returns the number of rounds until both have the same instances. */
    private int rounds(TestNode opening, TestNode answering) {
        for (int i = 0; i < INSTANCES; i++) {
            full.register(saying(up("i" + i), "much ".repeat(800)));
        }
        int rounds = 0;
        while (!isEqualAfterRound(opening.replica, answering.replica)) {
            assertThat(++rounds).isLessThan(20);
        }
        assertThat(empty.replica.size()).isEqualTo(INSTANCES);
        return rounds;
    }

    @Test
    void rounds_opened_by_the_full_node_end_and_respect_the_message_limit() {
        assertThat(rounds(full, empty)).isGreaterThan(3);
    }

    @Test
    void rounds_opened_by_the_empty_node_respect_the_message_limit() {
        assertThat(rounds(empty, full)).isPositive();
    }
}
