package io.rollcall.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FleetTest {
    /** Otherwise a node takes a successor for a restart, or for a rival of a running instance. */
    @Test
    void a_successor_keeps_the_application_and_has_an_address_that_no_instance_had() {
        Fleet fleet = Fleet.of(1_000);
        List<String> addresses = new ArrayList<>();
        for (int rollouts = 0; rollouts < 3; rollouts++) {
            for (int i = 0; i < fleet.size(); i++) {
                Instance instance = fleet.onLoopback(i, rollouts, 8080);
                assertThat(instance.app()).isEqualTo(fleet.instance(i).app());
                addresses.add(instance.ipAddr());
            }
        }
        assertThat(addresses).hasSize(3_000).doesNotHaveDuplicates().allMatch(address -> address.startsWith("127."));
    }
}
