package io.rollcall.raft.group;

import static io.rollcall.raft.Stores.NEVER;
import static io.rollcall.raft.Stores.committed;
import static io.rollcall.raft.Stores.register;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.raft.RaftStore;
import io.rollcall.raft.Stores;
import io.rollcall.raft.engine.GroupState;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.StoreStatus.Role;
import io.rollcall.raft.model.StoreStatus.State;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.ManualLoop;
import io.rollcall.testkit.TcpProxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * n0 leads, and the test watches it for n1. The engine of n1 has an election timeout that is longer than any test, so it
 * starts no election by itself, and gives n2 no vote.
 */
@Tag("system")
class SilentLeaderTest {
    /** Long enough that n2 hears the leader in time on a busy machine. */
    private static final Duration OF_VOTER = Duration.ofSeconds(2);

    private static final Duration PATIENCE = Stores.ELECTION.multipliedBy(3).dividedBy(2);

    private final Stores stores;
    /** Key: the id of the calling member followed by that of the called one. */
    private final Map<String, TcpProxy> links = new HashMap<>();

    private final ManualLoop loop = new ManualLoop();

    SilentLeaderTest(@TempDir Path directory) {
        stores = new Stores(directory, 3);
    }

    @BeforeEach
    void start() {
        start("n1", NEVER);
        start("n2", NEVER);
        start("n0", Duration.ofSeconds(1));
        assertThat(stores.leader()).isSameAs(stores.get("n0"));
        stores.all().forEach(store -> Stores.await(store, State.RUNNING));
        stores.stop("n2");
        start("n2", OF_VOTER);
        Stores.await(stores.get("n2"), State.RUNNING);
        committed(stores.get("n1"), register("before"));
        Stores.awaitSeq(stores.get("n2"), 1);
        new SilentLeader(loop, stores.get("n1")::engine, Stores.ELECTION).watch();
        loop.advance(Duration.ZERO);
    }

    private void start(String id, Duration election) {
        List<Member> seen = stores.members().stream()
                .map(member -> member.id().equals(id) ? member : behindProxy(id, member))
                .toList();
        stores.election(election).start(id, seen);
    }

    private Member behindProxy(String from, Member to) {
        TcpProxy proxy = links.computeIfAbsent(from + to.id(), link -> new TcpProxy(to.port()));
        return new Member(to.id(), to.host(), proxy.port());
    }

    private TcpProxy link(String from, String to) {
        return Objects.requireNonNull(links.get(from + to));
    }

    private void separate(String one, String other) {
        link(one, other).drop(TcpProxy.Way.values());
        link(other, one).drop(TcpProxy.Way.values());
    }

    private void awaitSilence(String id, Duration time) {
        GroupState group = stores.get(id).engine().orElseThrow().group();
        Eventually.until(
                id + " hears no leader",
                () -> group.role() != Role.FOLLOWER || group.leaderSilence().compareTo(time) >= 0);
    }

    @AfterEach
    void stop() {
        links.values().forEach(TcpProxy::close);
        stores.close();
    }

    @Test
    void a_leader_that_no_follower_hears_is_replaced_before_the_engine_notices() {
        RaftStore follower = stores.get("n1");
        separate("n0", "n1");
        separate("n0", "n2");

        Eventually.until("n1 leads", () -> {
            loop.advance(Leadership.TURN);
            return follower.status().role() == Role.LEADER;
        });

        assertThat(Stores.eventually(follower, register("after")).seq()).isEqualTo(2);
    }

    @Test
    void a_leader_that_another_follower_still_hears_goes_on() {
        long term = stores.get("n0").status().term();
        TcpProxy toVoter = link("n1", "n2");
        separate("n0", "n1");
        awaitSilence("n1", PATIENCE);

        // The answer to each pre-vote arrives before that to the next one.
        for (int i = 0; i < 5; i++) {
            long answered = toVoter.bytes(TcpProxy.Way.BACK);
            Eventually.until("n2 answers", () -> {
                loop.advance(Leadership.TURN);
                return toVoter.bytes(TcpProxy.Way.BACK) > answered;
            });
        }
        loop.settle();

        assertThat(stores.get("n1").status().role()).isEqualTo(Role.FOLLOWER);
        assertThat(stores.all()).allMatch(store -> store.status().term() == term);
        assertThat(committed(stores.get("n2"), register("after")).seq()).isEqualTo(2);
    }
}
