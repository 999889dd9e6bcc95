package io.rollcall.server.protocol.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.peer.PeerAddress;
import io.rollcall.replication.peer.PeerReply;
import io.rollcall.replication.record.NodeId;
import io.rollcall.server.cluster.ClusterReport;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PeerReleasesTest {

    private static final PeerAddress PEER = new PeerAddress("http://b.example:8761");
    private static final ClusterView ALONE =
            ClusterReport.alone(new NodeId("a", 1)).view();
    private static final OutgoingSession.State DOWN = new OutgoingSession.Closed(new PeerReply.Failed("refused"));

    private final PeerReleases support = new PeerReleases();

    private Optional<String> after(OutgoingSession.State hello) {
        support.greeted(PEER, hello);
        return support.obstacleToNamespaces(() -> ALONE);
    }

    private static OutgoingSession.State welcome(boolean knowsNamespaces) {
        return new OutgoingSession.Open("id", "challenge", new byte[0], new AtomicLong(), knowsNamespaces, false);
    }

    @Test
    void a_peer_of_an_earlier_release_is_an_obstacle_until_it_is_upgraded_or_removed() {
        support.configure(Set.of(PEER));

        assertThat(after(welcome(false))).get().asString().startsWith("upgrade the node at http://b.example:8761");
        assertThat(after(DOWN)).isPresent();
        assertThat(after(welcome(true))).isEmpty();
        assertThat(after(DOWN)).isEmpty();
        assertThat(after(welcome(false))).isPresent();

        support.configure(Set.of());
        assertThat(after(welcome(false))).isEmpty();
    }

    @Test
    void a_new_peer_is_an_obstacle_only_until_its_first_hello_ends() {
        assertThat(support.configure(Set.of(PEER))).containsExactly(PEER);
        assertThat(support.obstacleToNamespaces(() -> ALONE)).get().asString().contains("try again");

        assertThat(after(DOWN)).isEmpty();
        assertThat(support.configure(Set.of(PEER))).isEmpty();
    }

    @Test
    void a_raft_member_must_be_a_peer() {
        assertThat(PeerReleases.memberWithoutLink(List.of("a"), ALONE)).isEmpty();
        assertThat(PeerReleases.memberWithoutLink(List.of("a", "b"), ALONE))
                .get()
                .asString()
                .contains("member b");
    }
}
