package io.rollcall.raft.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.raft.RaftStore;
import io.rollcall.raft.Stores;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.StoreStatus.State;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.TcpProxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class ReconnectorTest {
    private final AtomicInteger checks = new AtomicInteger();

    @Test
    void a_member_without_a_leader_keeps_a_connection_that_answers_and_renews_a_silent_one(@TempDir Path directory) {
        try (Stores stores = new Stores(directory, 2).election(Stores.NEVER);
                TcpProxy toOther = new TcpProxy(stores.members().get(1).port())) {
            stores.start("n1");
            Stores.await(startWatched(stores, toOther), State.RUNNING);

            awaitLastingConnection(toOther, 5);

            long working = toOther.connections();
            toOther.drop(TcpProxy.Way.values());
            Eventually.until("n0 connects again", () -> toOther.connections() > working);
        }
    }

    @Test
    void a_leader_with_a_long_election_timeout_keeps_its_connection_between_heartbeats(@TempDir Path directory) {
        try (Stores stores = new Stores(directory, 3);
                TcpProxy toFollower = new TcpProxy(stores.members().get(1).port())) {
            stores.election(Duration.ofSeconds(2)).start("n2");
            stores.election(Stores.NEVER).start("n1");
            RaftStore successor = startWatched(stores, toFollower);
            Stores.committed(stores.leader(), Stores.register("before"));
            stores.eventuallyLeads("n0");
            stores.stop("n2");

            awaitLastingConnection(toFollower, 8);

            assertThat(Stores.committed(successor, Stores.register("after")).seq())
                    .isEqualTo(2);
        }
    }

    /** Starts n0, which reaches n1 through the proxy. It reads the free space of its disk at each check. */
    private RaftStore startWatched(Stores stores, TcpProxy proxy) {
        stores.withDisk(_ -> {
            checks.incrementAndGet();
            return Long.MAX_VALUE;
        });
        List<Member> seen = new ArrayList<>(stores.members());
        seen.set(1, new Member("n1", "127.0.0.1", proxy.port()));
        return stores.start("n0", seen);
    }

    /** Tries again after a new connection, because an answer may be late on a busy machine. */
    private void awaitLastingConnection(TcpProxy proxy, int count) {
        Eventually.until("a connection outlives " + count + " checks", () -> {
            long before = proxy.connections();
            checks.set(0);
            Stores.await(() -> checks.get() >= count);
            return proxy.connections() == before;
        });
    }
}
