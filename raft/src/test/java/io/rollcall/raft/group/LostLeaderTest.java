package io.rollcall.raft.group;

import static io.rollcall.raft.Stores.NEVER;
import static io.rollcall.raft.Stores.committed;
import static io.rollcall.raft.Stores.register;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.raft.RaftStore;
import io.rollcall.raft.Stores;
import io.rollcall.raft.engine.Engine;
import io.rollcall.raft.engine.EngineClient;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.StoreStatus.Role;
import io.rollcall.raft.model.StoreStatus.State;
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
            Leadership followed =
                    Leadership.followedBy(follower.engine().orElseThrow()).orElseThrow();
            EngineClient client = followed.running().client();
            firewall.close();
            toFollower.cut();
            Stores.await(() -> followed.running().rpc().isGone(followed.leader()));

            ManualLoop loop = new ManualLoop();
            new LostLeader(loop, follower::engine).disconnected("n0");
            for (int probe = 1; probe < LostLeader.PROBES; probe++) {
                Stores.await(() -> {
                    loop.settle();
                    return loop.waiting() == 1;
                });
                loop.advance(LostLeader.PROBE_INTERVAL);
            }

            assertThat(client.wouldReplace(RaftPeerId.valueOf("n2"), followed.leader())
                            .join())
                    .isFalse();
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
            Engine lagging = stores.get("n1").engine().orElseThrow();
            Engine ahead = stores.get("n2").engine().orElseThrow();
            toLagging.cut();
            committed(stores.get("n2"), register("missed"));
            stores.stop("n0");
            Stores.await(() -> !ahead.rpc().isCalledBy("n0") && !lagging.rpc().isCalledBy("n0"));

            assertThat(lagging.client()
                            .wouldReplace(RaftPeerId.valueOf("n2"), RaftPeerId.valueOf("n0"))
                            .join())
                    .isFalse();

            toLeader.close();
            ManualLoop loop = new ManualLoop();
            RaftStore next = stores.get("n2");
            new LostLeader(loop, next::engine).disconnected("n0");
            Stores.await(() -> {
                loop.advance(Leadership.TURN);
                return next.status().role() == Role.LEADER;
            });
            assertThat(committed(stores.leader(), register("after")).seq()).isEqualTo(3);
        }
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
        LostLeader watch = new LostLeader(loop, follower::engine);

        watch.disconnected("n0");
        loop.settle();
        assertThat(loop.waiting()).isEqualTo(1);
        loop.advance(Duration.ofSeconds(5));
        assertThat(loop.waiting()).isZero();
        assertThat(follower.status().role()).isEqualTo(Role.FOLLOWER);

        // Only the end of the leader matters.
        stores.stop("n2");
        watch.disconnected("n2");
        loop.settle();
        assertThat(loop.waiting()).isZero();
        committed(follower, register("after"));
        assertThat(follower.status().term()).isEqualTo(term);
    }
}
