package io.rollcall.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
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
}
