package io.rollcall.replication.sim.histories;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The traffic between nodes while nothing changes. */
class SteadyTrafficTest {
    private static final int SECONDS = 120;

    /** Returns the size of all requests while clients renew at their homes. */
    private static long bytesWith(int instances) {
        Story story = Story.of(3);
        String[] ids = new String[instances];
        for (int number = 0; number < instances; number++) {
            ids[number] = "i" + number;
            story.register(story.machine(number % 3), ids[number], Story.START, ids[number]);
        }
        story.pass(10);
        long[] bytes = new long[1];
        story.network.observe(letter -> bytes[0] += letter.length());
        for (int second = 0; second < SECONDS; second++) {
            story.pass(1);
            for (int number = second % 30; number < instances; number += 30) {
                story.renew(story.machine(number % 3), ids[number]);
            }
        }
        assertThat(story.machine(0).replica().size()).isEqualTo(instances);
        return bytes[0];
    }

    @Test
    void the_traffic_does_not_grow_with_the_number_of_instances() {
        long few = bytesWith(30);
        long many = bytesWith(3_000);
        assertThat((double) many / few)
                .as("%d bytes, and with a hundred times as much %d", few, many)
                .isBetween(0.9, 1.1);
        assertThat(few / SECONDS / 6).as("bytes a second from node to node").isLessThan(1_000);
    }
}
