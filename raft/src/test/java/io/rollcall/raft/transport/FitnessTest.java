package io.rollcall.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FitnessTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "it serves more members, true, 3, true, 1, true",
        "it serves as many, true, 4, true, 4, false",
        "it could win no election, true, 2, true, 1, false",
        "its disk is full, false, 5, true, 1, false",
        "only it has room, true, 3, false, 5, true",
        "both are full, false, 5, false, 3, false"
    })
    void only_a_better_follower_replaces_the_leader_of_five(
            String situation, boolean hasRoom, int served, boolean leaderHasRoom, int servedByLeader, boolean isBetter)
            throws IOException {
        Fitness follower = Fitness.read(new Fitness(hasRoom, served).toBytes());
        Fitness leader = new Fitness(leaderHasRoom, servedByLeader);

        assertThat(follower.isBetterThan(leader, 5)).isEqualTo(isBetter);
        assertThat(isBetter && leader.isBetterThan(follower, 5)).isFalse();
    }

    @Test
    void a_member_of_an_earlier_release_replaces_only_a_leader_with_a_full_disk() throws IOException {
        Fitness earlier = Fitness.read(
                RaftRpcReplyProto.newBuilder().setSuccess(true).build().toByteArray());

        assertThat(earlier.isBetterThan(new Fitness(false, 3), 3)).isTrue();
        assertThat(earlier.isBetterThan(new Fitness(true, 1), 3)).isFalse();
    }
}
