package io.rollcall.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class FleetTest {
    @Test
    void tiny_applications_have_one_or_two_instances_with_addresses_of_their_own() {
        Fleet fleet = Fleet.of(1_000, Fleet.Shape.TINY);

        assertThat(sizes(fleet)).hasSize(667).containsOnly(1L, 2L);
        assertThat(fleet.all()).extracting(Instance::ipAddr).doesNotHaveDuplicates();
    }

    @Test
    void the_other_shapes_have_one_application_or_applications_of_100() {
        assertThat(sizes(Fleet.of(300, Fleet.Shape.HUGE))).containsExactly(300L);
        assertThat(sizes(Fleet.of(300, Fleet.Shape.USUAL))).containsExactly(100L, 100L, 100L);
        assertThat(sizes(Fleet.of(300, Fleet.Shape.DUBBO))).containsExactly(100L, 100L, 100L);
    }

    @Test
    void a_dubbo_instance_has_2_kb_of_metadata() {
        assertThat(Fleet.of(100, Fleet.Shape.DUBBO).instance(0).metadata().toString())
                .hasSizeBetween(1_900, 2_200);
    }

    private static Collection<Long> sizes(Fleet fleet) {
        return fleet.all().stream()
                .collect(Collectors.groupingBy(Instance::app, Collectors.counting()))
                .values();
    }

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
