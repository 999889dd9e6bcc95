package io.rollcall.raft.group;

import static io.rollcall.raft.Stores.committed;
import static io.rollcall.raft.Stores.register;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.raft.RaftStore;
import io.rollcall.raft.Stores;
import io.rollcall.raft.model.LinkState;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.StoreStatus.State;
import io.rollcall.testkit.TcpProxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests when a leader hands its role over. Member n0 leads at first, and the followers start no election by themselves.
 */
@Tag("system")
class UnfitLeaderTest {
    @AutoClose
    private final Stores stores;

    @AutoClose
    private final TcpProxy firewall;

    UnfitLeaderTest(@TempDir Path directory) {
        stores = new Stores(directory, 3);
        firewall = new TcpProxy(stores.members().get(0).port());
    }

    private void closeLeaderFor(String... followers) {
        List<Member> all = stores.members();
        List<Member> filtered = List.of(new Member("n0", "127.0.0.1", firewall.port()), all.get(1), all.get(2));
        for (String id : List.of("n1", "n2")) {
            stores.election(Stores.NEVER).start(id, List.of(followers).contains(id) ? filtered : all);
        }
        stores.election(Duration.ofSeconds(2)).start("n0");
        committed(stores.leader(), register("before"));
        stores.all().forEach(store -> Stores.awaitSeq(store, 1));
        stores.all().forEach(store -> Stores.await(store, State.RUNNING));
        firewall.drop(TcpProxy.Way.values());
    }

    @Test
    void a_leader_that_no_follower_can_call_hands_over_and_does_not_return() {
        closeLeaderFor("n1", "n2");

        committed(stores.get("n1"), register("after"));
        long term = stores.get("n1").status().term();
        RaftStore former = stores.get("n0");
        Stores.await(() -> former.status().why().matches("the leader, n[12], does not reach this member"));
        committed(stores.get("n2"), register("too"));
        assertThat(stores.get("n2").status().term()).isEqualTo(term);
        assertThat(former.status().group().member("n1").link()).isEqualTo(LinkState.ONLY_OUTGOING);
    }

    @Test
    void the_member_that_all_can_call_takes_over() {
        closeLeaderFor("n1");

        committed(stores.get("n1"), register("after"));

        assertThat(stores.get("n1").status().leader()).isEqualTo("n2");
    }
}
