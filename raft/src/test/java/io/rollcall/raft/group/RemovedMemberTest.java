package io.rollcall.raft.group;

import static io.rollcall.raft.Stores.await;
import static io.rollcall.raft.Stores.committed;
import static io.rollcall.raft.Stores.eventually;
import static io.rollcall.raft.Stores.propose;
import static io.rollcall.raft.Stores.register;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.rollcall.raft.RaftLogLines;
import io.rollcall.raft.RaftStore;
import io.rollcall.raft.Stores;
import io.rollcall.raft.engine.Engine;
import io.rollcall.raft.entry.ProposeResult;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.RaftSettings;
import io.rollcall.raft.model.StoreStatus;
import io.rollcall.raft.model.StoreStatus.MemberAt;
import io.rollcall.raft.model.StoreStatus.State;
import io.rollcall.testkit.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The status of a member that was removed while it was down, and of one whose group has no majority, says what to do.
 */
@Tag("system")
class RemovedMemberTest {
    @AutoClose
    private final Stores stores;

    RemovedMemberTest(@TempDir Path directory) {
        this.stores = new Stores(directory, 3);
    }

    @Test
    void a_member_that_was_removed_while_it_was_down_waits_with_the_command_and_goes_on_once_added() {
        stores.withNodes(member -> Optional.of("http://" + member + ".example:8761"))
                .startAll();
        committed(stores.leader(), register("before"));
        Member member = member(stores.follower());
        stores.stop(member.id());
        stores.change(leader -> leader.remove(member.id()));

        StoreStatus led = stores.leader().status();

        RaftStore removed = stores.start(member.id());

        await(removed, State.JOINING);
        String why = removed.status().why();
        // On a busy machine, the other member may have led meanwhile.
        boolean isSameTerm = stores.get(led.self()).status().term() == led.term();
        Stream<String> leaders =
                isSameTerm ? Stream.of(led.self()) : led.members().stream().map(MemberAt::id);
        assertThat(leaders.map(leader -> "this member, " + member.id() + ", was removed from the group that " + leader
                        + " leads. To add it again, run 'rollcall raft add " + member.id() + "@" + member.address()
                        + " --at http://" + leader
                        + ".example:8761'; to keep it out, delete raft.members from its settings"))
                .contains(why);
        Awaitility.await("it says so as long as it waits")
                .during(Duration.ofSeconds(6))
                .atMost(1, TimeUnit.MINUTES)
                .until(() -> removed.status().state() == State.JOINING
                        && removed.status().why().equals(why));
        assertThat(propose(removed, register("refused")))
                .isInstanceOfSatisfying(
                        ProposeResult.NoQuorum.class,
                        none -> assertThat(none.why()).isEqualTo(why));

        await(() -> removed.engine().filter(Engine::isAlive).isPresent());
        stores.change(leader -> leader.add(member));
        await(removed, State.RUNNING);
        assertThat(removed.status().why()).isEmpty();
        committed(removed, register("after"));

        // Needs two of three votes, so the member takes part in elections again.
        stores.stop(stores.leader().status().self());
        eventually(removed, register("with its vote"));
    }

    @Test
    void a_member_that_is_removed_while_it_runs_says_so_in_one_line_and_goes_on_once_added() {
        // Each member reads the free space of its disk whenever it checks its engine.
        Queue<Path> checks = new ConcurrentLinkedQueue<>();
        stores.cluster("removal").withDisk(path -> {
            checks.add(path);
            return Long.MAX_VALUE;
        });
        stores.startAll();
        eventually(stores.leader(), register("before"));
        RaftStore removed = stores.follower();
        Member member = member(removed);
        RaftLogLines logged = new RaftLogLines();
        stores.change(leader -> leader.remove(member.id()));

        await(removed, State.JOINING);
        // The engine may close after the removal. Another one then starts.
        Eventually.until("an engine outlives two checks", () -> {
            Engine engine = Eventually.present("an engine runs", removed::engine);
            checks.clear();
            await(() -> Collections.frequency(checks, stores.directory(member.id())) >= 2);
            return engine.isAlive();
        });
        logged.close();
        String group = RaftSettings.groupId("removal").toString().substring(24).toUpperCase(Locale.ROOT);
        assertThat(logged.lines())
                .filteredOn(text -> text.contains(member.address()) || text.contains(group))
                .singleElement(STRING)
                .startsWith("INFO")
                .contains(member.id() + ", was removed from the group", "rollcall raft add " + member.id());

        stores.stop(member.id());
        RaftStore restarted = stores.start(member.id());
        await(restarted, State.JOINING);
        assertThat(restarted.status().why()).contains(member.id() + ", was removed from its group");

        stores.eventuallyChange(leader -> leader.add(member));
        await(restarted, State.RUNNING);
        eventually(restarted, register("after"));
    }

    private Member member(RaftStore store) {
        return stores.settings(store.status().self(), stores.members())
                .selfMember()
                .orElseThrow();
    }

    @Test
    void a_member_without_a_majority_names_the_members_that_do_not_answer() {
        stores.startAll();
        committed(stores.leader(), register("before"));
        List.of("n0", "n2").forEach(stores::stop);
        RaftStore left = stores.get("n1");

        await(() -> left.status()
                .why()
                .equals("no leader is known: 2 of 3 members have to run, and n0, n2 do not respond"));
        assertThat(left.status().state()).isEqualTo(State.RUNNING);
        assertThat(propose(left, register("lost")))
                .isInstanceOfSatisfying(
                        ProposeResult.NoQuorum.class,
                        none -> assertThat(none.why()).contains("n0, n2 do not respond"));

        stores.start("n0");
        eventually(left, register("after"));
        await(() -> left.status().why().isEmpty());
    }

    @Test
    void a_member_that_stopped_before_its_first_entry_has_no_vote_and_the_status_says_so() {
        stores.election(Stores.NEVER).members().forEach(member -> stores.start(member.id()));
        stores.all().forEach(store -> await(store, State.RUNNING));
        stores.stopAll();
        RaftStore left = stores.election(Stores.ELECTION).start("n1");
        stores.start("n2");
        eventually(left, register("before"));
        stores.stop("n2");
        await(() -> left.status().why().endsWith("n0, n2 do not respond"));

        RaftStore empty = stores.start("n0");

        String why = "no leader is known: 2 of 3 members have to run with their data, but n0 has none and n2 does not"
                + " respond";
        Eventually.asserted(() -> assertThat(stores.all())
                .extracting(store -> store.status().why())
                .containsExactly(why, why));
        // On a busy machine, n0 may answer too late for a moment.
        Eventually.asserted(() -> assertThat(propose(left, register("lost")))
                .isEqualTo(new ProposeResult.NoQuorum(why, ProposeResult.Fate.NEVER_SENT)));

        stores.start("n2");
        assertThat(eventually(empty, register("after")).seq()).isEqualTo(2);
    }
}
