package io.rollcall.replication.replica.cluster;

import static io.rollcall.replication.InstanceFixtures.START;
import static io.rollcall.replication.InstanceFixtures.summary;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.TestNode;
import io.rollcall.replication.wire.OutboxItem.Summary.Progress;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** A later life of this node's own name: the one before its clock was set back, or another process. */
class NamesakeTest {
    private static final NodeId PEER = new NodeId("b", 1);
    private static final NodeId LATER = new NodeId("a", START + 5_000);
    private static final NodeId LATEST = new NodeId("a", START + 9_000);

    private final TestNode node = new TestNode();

    /** Hears these writers for a time, whose beats may depend on the second. */
    private void hear(int seconds, IntFunction<List<Progress>> writers) {
        for (int second = 0; second < seconds; second++) {
            node.hear(PEER, summary(writers.apply(second).toArray(new Progress[0])));
            node.passSeconds(1);
        }
    }

    private void isNotFencedAndLaterThan(NodeId other) {
        assertThat(node.replica.fenced()).isEmpty();
        assertThat(node.replica.self().incarnation()).isGreaterThan(other.incarnation());
    }

    @Test
    void a_dead_namesake_that_was_first_reported_without_a_beat_does_not_fence_the_node() {
        node.replica.peering().runLocked(parts -> parts.identity.namesakeReported(LATER, 0));
        hear(15, second -> List.of(new Progress(LATER, 7, 50)));
        isNotFencedAndLaterThan(LATER);
    }

    @Test
    void one_that_is_dead_does_not_fence_it_though_two_nodes_heard_it_up_to_different_beats() {
        hear(15, second -> List.of(new Progress(LATER, 7, second < 6 ? 48 : 50)));
        isNotFencedAndLaterThan(LATER);
    }

    @Test
    void of_two_later_lives_that_are_over_the_last_one_counts() {
        hear(15, second -> List.of(new Progress(LATER, 7, 50), new Progress(LATEST, 7, 20)));
        isNotFencedAndLaterThan(LATEST);
    }

    @Test
    void one_that_goes_on_counting_fences_it() {
        hear(6, second -> List.of(new Progress(LATER, 7, 50 + second)));
        assertThat(node.replica.fenced()).isPresent();
    }
}
