package io.rollcall.raft.group;

import static io.rollcall.raft.Stores.register;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.raft.RaftStore;
import io.rollcall.raft.Stores;
import io.rollcall.raft.model.StoreStatus.State;
import io.rollcall.testkit.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class MinorityLeaderTest {
    @Test
    void a_leader_without_a_majority_steps_down_although_writes_keep_arriving(@TempDir Path directory) {
        try (Stores stores = new Stores(directory, 3)) {
            stores.election(Stores.NEVER).start("n1");
            stores.start("n2");
            RaftStore leader = stores.election(Duration.ofSeconds(2)).start("n0");
            stores.all().forEach(store -> Stores.await(store, State.RUNNING));
            Stores.committed(leader, register("before"));

            stores.stop("n1");
            stores.stop("n2");
            Eventually.until("n0 steps down", () -> {
                Stores.proposeWithin(Duration.ofMillis(100), leader, register("refused"));
                return leader.status().leader() == null;
            });

            stores.election(Stores.NEVER).start("n1");
            Stores.eventually(leader, register("after"));
            assertThat(leader.status().leader()).isEqualTo("n0");
        }
    }
}
