package io.rollcall.raft.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.raft.RaftStore;
import io.rollcall.raft.Stores;
import io.rollcall.raft.engine.Lifecycle;
import io.rollcall.raft.model.Member;
import io.rollcall.raft.model.MembershipResult;
import io.rollcall.raft.model.StoreStatus;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.ManualLoop;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator reads when the engine refuses a change of the members. */
@Tag("system")
class MembershipChangesTest {
    private static String why(MembershipResult result) {
        return ((MembershipResult.Refused) result).why();
    }

    @Test
    void a_new_member_that_does_not_run_is_the_named_cause(@TempDir Path directory) {
        try (Stores stores = new Stores(directory, 3).startAll()) {
            Member absent = new Member("absent", "127.0.0.1", Ports.free(1).get(0));

            // On a busy machine, the leader may change first.
            Eventually.asserted(() -> assertThat(why(stores.leader().add(absent).join()))
                    .startsWith("the new member does not respond at " + absent.address() + " (cannot connect"));

            assertThat(stores.leader().status().members()).hasSize(3);
        }
    }

    @Test
    void a_long_add_says_that_it_goes_on_and_a_repeated_request_waits_for_the_same_one(@TempDir Path directory) {
        try (Stores stores = new Stores(directory, 2)) {
            List<Member> members = stores.members();
            RaftStore leader = stores.start("n0", members.subList(0, 1));
            Stores.eventually(leader, Stores.register("x"));
            Stores.await(stores.start("n1"), StoreStatus.State.JOINING);
            ManualLoop requests = new ManualLoop();
            ManualLoop timers = new ManualLoop();
            MembershipChanges changes = new MembershipChanges(
                    stores.settings("n0", members), new Lifecycle(), leader::engine, requests, timers);

            CompletableFuture<MembershipResult> first = changes.add(members.get(1));
            timers.advance(MembershipChanges.ADD_WAIT);
            CompletableFuture<MembershipResult> repeated = changes.add(members.get(1));
            requests.settle();

            assertThat(first.join()).isEqualTo(new MembershipResult.CatchingUp());
            assertThat(repeated.join()).isEqualTo(new MembershipResult.Done(List.of("n0", "n1")));
        }
    }

    @Test
    void a_running_member_under_a_second_name_is_refused(@TempDir Path directory) {
        try (Stores stores = new Stores(directory, 2).startAll()) {
            int port = stores.members().get(1).port();

            Eventually.asserted(() -> assertThat(why(stores.get("n0")
                            .add(new Member("twice", "localhost", port))
                            .join()))
                    .startsWith("the member at localhost:" + port + " is n1, not twice"));

            assertThat(stores.leader().status().members()).hasSize(2);
        }
    }

    @Test
    void a_node_with_a_log_of_its_own_is_refused_and_keeps_its_entries(@TempDir Path directory) {
        try (Stores stores = new Stores(directory, 2)) {
            for (String id : List.of("n0", "n1")) {
                Stores.committed(stores.start(id, List.of()), Stores.register("at-" + id));
            }
            stores.stopAll();
            stores.startAll();
            Stores.await(() -> stores.all().stream()
                    .allMatch(store -> store.status().group().identity().isPresent()));

            assertThat(why(stores.get("n0").add(stores.members().get(1)).join()))
                    .startsWith("n1 has a log of its own (n1 and n0 belong to groups that were formed separately)");

            assertThat(stores.get("n0").status().members()).hasSize(1);
            assertThat(stores.get("n1").copy().entries())
                    .extracting(entry -> entry.key().id())
                    .containsExactly("at-n1");
        }
    }

    @Test
    void a_node_whose_own_log_has_no_identity_is_refused(@TempDir Path directory) {
        try (Stores stores = new Stores(directory, 2)) {
            // A node without other members writes no identity, like a member of an older release.
            for (Member member : stores.members()) {
                Stores.committed(stores.start(member.id(), List.of(member)), Stores.register("at-" + member.id()));
            }

            assertThat(why(stores.get("n0").add(stores.members().get(1)).join()))
                    .startsWith("n1 has a log of its own (n1 and n0 have applied different writes)");
        }
    }

    @Test
    void every_change_of_the_leader_has_the_same_advice() {
        RaftGroupMemberId member = RaftGroupMemberId.valueOf(RaftPeerId.valueOf("a"), RaftGroupId.emptyGroupId());

        assertThat(List.<Exception>of(
                        new NotLeaderException(member, null, List.of()),
                        new LeaderNotReadyException(member),
                        new LeaderSteppingDownException("a is stepping down")))
                .extracting(failure -> why(MembershipChanges.refused(failure)))
                .containsOnly(
                        "the leader changed meanwhile; repeat the command unless 'rollcall raft status' shows the change");
    }

    @Test
    void a_change_during_another_one_must_wait() {
        assertThat(why(MembershipChanges.refused(new ReconfigurationInProgressException("conf: 7"))))
                .startsWith("another change of the members is in progress");
    }

    @Test
    void other_failures_keep_their_message() {
        assertThat(why(MembershipChanges.refused(new IOException("no response in time"))))
                .isEqualTo("no response in time");
    }
}
