package io.rollcall.client.faults;

import static io.rollcall.client.ClientFixtures.answer;
import static io.rollcall.client.ClientFixtures.full;
import static io.rollcall.client.ClientFixtures.hash;
import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.ClientRig;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.model.Instance;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClockJumpTest {
    @ParameterizedTest
    @CsvSource({"PT1H, after", "PT-1H, after", "PT1S, before"})
    void only_a_jump_of_the_wall_clock_makes_a_poll_read_the_full_list(Duration jump, String listed) {
        ClientRig rig = ClientRig.listing(up("ORDERS", "before"));
        Instance after = up("ORDERS", "after");
        rig.servers.answer(
                "a",
                request -> new RegistryReply.Listed(
                        request instanceof RegistryRequest.FetchAll ? full(after) : answer(hash(after))));

        rig.loop.timeOfDay(rig.loop.instant().plus(jump));
        rig.advance(Duration.ofSeconds(30));

        assertThat(rig.client.application("ORDERS")).extracting(Instance::id).containsExactly(listed);
    }
}
