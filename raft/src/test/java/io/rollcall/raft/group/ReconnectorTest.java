package io.rollcall.raft.group;

import io.rollcall.raft.RaftStore;
import io.rollcall.raft.Stores;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.StoreStatus.State;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.TcpProxy;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class ReconnectorTest {
    @Test
    void a_member_without_a_leader_keeps_a_connection_that_answers_and_renews_a_silent_one(@TempDir Path directory) {
        AtomicInteger checks = new AtomicInteger();
        try (Stores stores = new Stores(directory, 2).election(Stores.NEVER);
                TcpProxy toOther = new TcpProxy(stores.members().get(1).port())) {
            stores.start("n1");
            // n0 reads the free space of its disk at each check.
            stores.withDisk(path -> {
                checks.incrementAndGet();
                return Long.MAX_VALUE;
            });
            RaftStore member =
                    stores.start("n0", List.of(stores.members().get(0), new Member("n1", "127.0.0.1", toOther.port())));
            Stores.await(member, State.RUNNING);

            // On a busy machine, an answer may be late.
            Eventually.until("a connection outlives five checks", () -> {
                long before = toOther.connections();
                checks.set(0);
                Stores.await(() -> checks.get() >= 5);
                return toOther.connections() == before;
            });

            long working = toOther.connections();
            toOther.drop(TcpProxy.Way.values());
            Eventually.until("n0 connects again", () -> toOther.connections() > working);
        }
    }
}
