package io.rollcall.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.raft.entry.Command;
import io.rollcall.raft.entry.Expected;
import io.rollcall.server.platform.config.Config;
import io.rollcall.server.registry.persistent.MemoryStore;
import io.rollcall.testkit.ManualLoop;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** How long a starting node waits for the persistent entries that were committed before. */
class StoreCatchUpTest {
    private static final Config CONFIG = Config.of(Map.of(
            "raft.members", "a@127.0.0.1:1,b@127.0.0.1:2", "raft.election-timeout", "100ms", "sync.timeout", "5s"));

    private final ManualLoop loop = new ManualLoop();
    private final MemoryStore store = new MemoryStore("a", loop);
    private final StoreCatchUp catchUp = new StoreCatchUp(CONFIG, store, loop);

    private void hasEntries() {
        Instance instance = Instance.of("SHOP", "shop-1", "shop.example", "192.0.2.1", new Port(8080, true));
        assertThat(store.propose(Command.register(instance, Expected.ANYTHING))).isCompleted();
    }

    @Test
    void it_ends_with_the_first_fresh_read() {
        catchUp.start();

        assertThat(catchUp.isOver()).isTrue();
        assertThat(catchUp.isComplete()).isTrue();
    }

    @Test
    void without_a_majority_a_node_with_entries_goes_on_after_eight_election_timeouts() {
        hasEntries();
        store.simulate(MemoryStore.Fault.NO_QUORUM);
        catchUp.start();

        loop.advance(Duration.ofMillis(799));
        assertThat(catchUp.isOver()).isFalse();
        loop.advance(Duration.ofMillis(1));
        assertThat(catchUp.isOver()).isTrue();
        assertThat(catchUp.isComplete()).isFalse();
    }

    @Test
    void connected_to_a_majority_a_node_with_entries_waits_until_a_leader_finds_it() {
        hasEntries();
        store.simulate(MemoryStore.Fault.NO_LEADER);
        catchUp.start();

        loop.advance(Duration.ofMillis(4_900));
        assertThat(catchUp.isOver()).isFalse();
        store.simulate(MemoryStore.Fault.NONE);
        loop.advance(Duration.ofMillis(50));
        assertThat(catchUp.isComplete()).isTrue();
    }

    @Test
    void without_entries_a_node_waits_for_the_whole_timeout_and_still_catches_up_later() {
        store.simulate(MemoryStore.Fault.NO_QUORUM);
        catchUp.start();

        loop.advance(Duration.ofMillis(4_999));
        assertThat(catchUp.isOver()).isFalse();
        loop.advance(Duration.ofMillis(1));
        assertThat(catchUp.isOver()).isTrue();

        store.simulate(MemoryStore.Fault.NONE);
        loop.advance(Duration.ofSeconds(1));
        assertThat(catchUp.isComplete()).isTrue();
    }
}
