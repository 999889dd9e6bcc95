package io.rollcall.raft.group;

import static io.rollcall.raft.Stores.NEVER;
import static io.rollcall.raft.Stores.committed;
import static io.rollcall.raft.Stores.register;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.raft.RaftStore;
import io.rollcall.raft.Stores;
import io.rollcall.raft.engine.Engine;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.StoreStatus.Role;
import io.rollcall.raft.model.StoreStatus.State;
import io.rollcall.raft.transport.MemberRpc;
import io.rollcall.testkit.ManualLoop;
import io.rollcall.testkit.TcpProxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The followers' own election timeouts are longer than any test waits. */
@Tag("system")
class LostLeaderTest {
    @AutoClose
    private final Stores stores;

    LostLeaderTest(@TempDir Path directory) {
        stores = new Stores(directory, 3);
    }

    private void start() {
        // A leader steps down after a stall of twice this time, and these followers would never elect another.
        stores.election(Duration.ofSeconds(2)).start("n0");
        stores.election(NEVER);
        stores.start("n1");
        stores.start("n2");
        assertThat(stores.leader()).isSameAs(stores.get("n0"));
        stores.all().forEach(store -> Stores.await(store, State.RUNNING));
        committed(stores.get("n1"), register("before"));
        committed(stores.get("n2"), register("too"));
    }

    @Test
    void a_leader_that_has_ended_is_replaced_before_the_election_timeout() {
        start();
        stores.stop("n0");
        RaftStore next = stores.leader();
        assertThat(committed(next, register("after")).seq()).isEqualTo(3);
    }

    @Test
    void a_leader_whose_port_refuses_only_one_follower_goes_on() {
        List<Member> members = stores.members();
        TcpProxy firewall = new TcpProxy(members.get(0).port());
        try (stores;
                firewall;
                TcpProxy toFollower = new TcpProxy(members.get(1).port())) {
            stores.election(NEVER).start("n1", List.of(behind(firewall, "n0"), members.get(1), members.get(2)));
            stores.start("n2");
            stores.election(Duration.ofSeconds(2))
                    .start("n0", List.of(members.get(0), behind(toFollower, "n1"), members.get(2)));
            committed(stores.leader(), register("before"));
            stores.all().forEach(store -> Stores.awaitSeq(store, 1));
            RaftStore follower = stores.get("n1");
            long term = follower.status().term();
            MemberRpc rpc = engine("n1").rpc();
            firewall.close();
            toFollower.cut();
            Stores.await(() -> rpc.isGone(RaftPeerId.valueOf("n0")) && !rpc.isCalledBy("n0"));

            ManualLoop loop = new ManualLoop();
            new LostLeader(loop, follower::engine).disconnected("n0");
            for (int probe = 0; probe < 5; probe++) {
                Stores.await(() -> {
                    loop.settle();
                    return loop.waiting() == 1;
                });
                loop.advance(Duration.ofSeconds(1));
            }

            assertThat(wouldReplace("n1", "n2")).isFalse();
            committed(stores.get("n2"), register("after"));
            assertThat(stores.all()).allMatch(store -> store.status().term() == term);
        }
    }

    @Test
    void a_follower_that_lacks_entries_leaves_the_election_to_the_other() {
        List<Member> members = stores.members();
        // While this proxy accepts connections, n2 cannot tell that the leader has ended.
        TcpProxy toLeader = new TcpProxy(members.get(0).port());
        try (stores;
                toLeader;
                TcpProxy toLagging = new TcpProxy(members.get(1).port())) {
            stores.election(NEVER).start("n1");
            stores.start("n2", List.of(behind(toLeader, "n0"), members.get(1), members.get(2)));
            stores.election(Duration.ofSeconds(2))
                    .start("n0", List.of(members.get(0), behind(toLagging, "n1"), members.get(2)));
            committed(stores.leader(), register("before"));
            stores.all().forEach(store -> Stores.awaitSeq(store, 1));
            toLagging.cut();
            committed(stores.get("n2"), register("missed"));
            endLeader();

            assertThat(wouldReplace("n1", "n2")).isFalse();

            toLeader.close();
            assertThat(stores.leader()).isSameAs(stores.get("n2"));
            assertThat(committed(stores.get("n2"), register("after")).seq()).isEqualTo(3);
        }
    }

    /** The turns alone do not prevent a split vote, because a busy disk can delay a vote for longer than a turn. */
    @Test
    void only_one_of_two_followers_may_ask_for_votes() {
        try (stores;
                TcpProxy toLeader = new TcpProxy(stores.members().get(0).port())) {
            endLeaderBehind(toLeader);

            assertThat(List.of(wouldReplace("n1", "n2"), wouldReplace("n2", "n1")))
                    .containsExactlyInAnyOrder(true, false);
        }
    }

    @Test
    void a_follower_probes_for_as_long_as_it_follows_the_disconnected_leader() {
        TcpProxy toLeader = new TcpProxy(stores.members().get(0).port());
        try (stores;
                toLeader) {
            endLeaderBehind(toLeader);
            ManualLoop loop = new ManualLoop();
            LostLeader watch = new LostLeader(loop, stores.get("n1")::engine);
            watch.disconnected("n2");
            loop.settle();
            assertThat(loop.waiting()).as("probes after the end of a follower").isZero();

            watch.disconnected("n0");
            loop.advance(Duration.ofMinutes(1));
            assertThat(loop.waiting()).isEqualTo(1);

            toLeader.close();
            committed(stores.leader(), register("after"));
            loop.advance(Duration.ofMinutes(1));
            assertThat(loop.waiting()).isZero();
        }
    }

    /** While the proxy accepts connections, no follower can tell that the leader has ended. */
    private void endLeaderBehind(TcpProxy proxy) {
        List<Member> members = stores.members();
        List<Member> seen = List.of(behind(proxy, "n0"), members.get(1), members.get(2));
        stores.election(NEVER).start("n1", seen);
        stores.start("n2", seen);
        stores.election(Duration.ofSeconds(2)).start("n0");
        committed(stores.leader(), register("before"));
        stores.all().forEach(store -> Stores.awaitSeq(store, 1));
        endLeader();
    }

    private void endLeader() {
        stores.stop("n0");
        Stores.await(() ->
                !engine("n1").rpc().isCalledBy("n0") && !engine("n2").rpc().isCalledBy("n0"));
    }

    private boolean wouldReplace(String candidate, String voter) {
        return engine(candidate)
                .client()
                .wouldReplace(RaftPeerId.valueOf(voter), RaftPeerId.valueOf("n0"))
                .join();
    }

    private Engine engine(String id) {
        return stores.get(id).engine().orElseThrow();
    }

    private static Member behind(TcpProxy proxy, String id) {
        return new Member(id, "127.0.0.1", proxy.port());
    }

    @Test
    void a_leader_that_only_lost_a_connection_goes_on() {
        start();
        RaftStore follower = stores.get("n1");
        long term = follower.status().term();
        ManualLoop loop = new ManualLoop();

        new LostLeader(loop, follower::engine).disconnected("n0");
        loop.settle();
        assertThat(loop.waiting())
                .as("probes after the leader has connected again")
                .isZero();
        assertThat(follower.status().role()).isEqualTo(Role.FOLLOWER);
        committed(follower, register("after"));
        assertThat(follower.status().term()).isEqualTo(term);
    }
}
