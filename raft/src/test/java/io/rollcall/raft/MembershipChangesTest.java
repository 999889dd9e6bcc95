package io.rollcall.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator reads when the engine refuses a change of the members. */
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
                    .startsWith("the new member did not catch up in time; check that it runs"));

            assertThat(stores.leader().status().members()).hasSize(3);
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
    void a_change_during_another_one_is_told_to_wait() {
        assertThat(why(MembershipChanges.refused(new ReconfigurationInProgressException("conf: 7"))))
                .startsWith("another change of the members is in progress");
    }

    @Test
    void other_failures_keep_their_message() {
        assertThat(why(MembershipChanges.refused(new IOException("no answer in time"))))
                .isEqualTo("no answer in time");
    }
}
