package io.rollcall.raft.disk;

import static io.rollcall.raft.Stores.await;
import static io.rollcall.raft.Stores.committed;
import static io.rollcall.raft.Stores.eventually;
import static io.rollcall.raft.Stores.key;
import static io.rollcall.raft.Stores.propose;
import static io.rollcall.raft.Stores.register;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.raft.RaftStore;
import io.rollcall.raft.Stores;
import io.rollcall.raft.engine.Engine;
import io.rollcall.raft.engine.EntryMachine;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.raft.model.StoreStatus;
import io.rollcall.raft.model.StoreStatus.State;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A full disk can leave a group member with a truncated vote file, or with an engine that refuses all writes. */
@Tag("system")
class FailedWritesTest {
    private final Path directory;

    @AutoClose
    private final Stores stores;

    FailedWritesTest(@TempDir Path directory) {
        this.directory = directory;
        this.stores = new Stores(directory, 3);
    }

    private Path voteFile(String id) throws IOException {
        return Stores.files(stores.directory(id), "raft-meta").get(0);
    }

    @Test
    void an_engine_whose_vote_was_not_written_whole_is_started_again_and_votes_in_no_term_that_it_knew()
            throws IOException {
        stores.startAll();
        RaftStore store = stores.follower();
        committed(store, register("x"));
        Path vote = voteFile(store.status().self());
        long term = store.status().term();
        Files.writeString(vote, "");

        Eventually.until(
                "it has voted for itself in the terms that it knew",
                () -> Files.readString(vote).contains("term="));
        assertThat(Files.readString(vote))
                .contains("votedFor=" + store.status().self() + "\n")
                .containsPattern("term=[0-9]+");
        assertThat(Long.parseLong(Files.readString(vote).replaceAll("(?s).*term=([0-9]+).*", "$1")))
                .isGreaterThanOrEqualTo(term);
        assertThat(store.get(key("x"))).as("nothing is hidden meanwhile").isNotNull();
        await(store, State.RUNNING);
        eventually(store, register("y"));
    }

    @Test
    void a_log_that_could_not_be_written_is_written_by_an_engine_that_is_started_again() {
        stores.startAll();
        RaftStore store = stores.follower();
        committed(store, register("x"));
        Engine before = store.engine().orElseThrow();
        before.machine().notifyLogFailed(new IOException("No space left on device"), null);

        StoreStatus stalled = Eventually.present(
                "it says why",
                () -> Optional.of(store.status()).filter(status -> status.why().contains("No space left on device")));
        assertThat(stalled.state()).isEqualTo(State.STALLED);
        await(() -> store.status().state() == State.RUNNING && store.engine().orElseThrow() != before);
        eventually(store, register("y"));
    }

    @Test
    void a_leader_whose_log_has_closed_is_looked_after_and_starts_again() throws IOException {
        stores.startAll();
        committed(stores.leader(), register("x"));
        RaftStore store = stores.leader();
        Engine before = store.engine().orElseThrow();
        EntryMachine machine = before.machine();
        Stores.server(store).getDivision(machine.getGroupId()).getRaftLog().close();
        machine.notifyLogFailed(new IOException("No space left on device"), null);

        await(() -> store.status().state() == State.RUNNING
                && store.engine().filter(now -> now != before).isPresent());
        eventually(store, register("y"));
    }

    @Test
    void a_member_repairs_its_truncated_vote_file_when_it_stops() throws IOException {
        stores.startAll();
        RaftStore store = stores.follower();
        committed(store, register("x"));
        String id = store.status().self();
        Engine engine = store.engine().orElseThrow();
        // Without a majority, no election rewrites the file.
        Stream.of("n0", "n1", "n2").filter(other -> !other.equals(id)).forEach(stores::stop);
        Files.writeString(voteFile(id), "");

        stores.stop(id);

        assertThat(voteFile(id))
                .hasContent("votedFor=" + id + "\nterm=" + engine.group().term() + "\n");
    }

    @Test
    void a_truncated_vote_file_stops_the_start_of_a_group_member() throws IOException {
        stores.startAll();
        String id = stores.follower().status().self();
        committed(stores.leader(), register("x"));
        stores.stop(id);
        Files.writeString(voteFile(id), "votedFor=n0\nterm=1");

        RaftStore store = stores.start(id);
        await(store, State.FAILED);
        assertThat(store.status().why()).contains("raft-meta", "is cut off", "Empty the node's data directory");
        assertThat(propose(store, register("y"))).isInstanceOf(ProposeResult.Refused.class);
    }

    @Test
    void a_data_directory_that_cannot_be_created_is_named_at_once_until_it_can() throws IOException {
        Path inTheWay = Files.writeString(directory.resolve("a"), "a file");
        RaftStore store = stores.start("a", List.of());
        String why = "the data directory " + inTheWay + " cannot be created: " + inTheWay + " is a file";
        assertThat(store.status().why()).as("before anybody writes").startsWith(why);

        for (int i = 0; i < 2; i++) {
            assertThat(store.propose(register("x")))
                    .as("without waiting for an engine that cannot start")
                    .succeedsWithin(Duration.ofMinutes(1))
                    .isInstanceOfSatisfying(
                            ProposeResult.Refused.class,
                            refused ->
                                    assertThat(refused.why()).startsWith(why).contains("set data-dir to a directory"));
        }
        assertThat(store.barrier()).isCompletedWithValueMatching(ProposeResult.Refused.class::isInstance);
        assertThat(store.status().state()).isEqualTo(State.STALLED);

        Files.delete(inTheWay);
        await(() -> propose(store, register("x")) instanceof ProposeResult.Committed);
        assertThat(store.status().why()).isEmpty();
    }
}
