package io.rollcall.server.registry.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LateInstancesTest {
    private static final int FLEET = 20_000;

    @Test
    void a_rollout_leaves_few_notes_of_ended_instances() {
        LateInstances late = new LateInstances();
        Set<InstanceKey> live = new HashSet<>();
        for (int i = 0; i < 2 * FLEET; i++) {
            live.remove(key(i - FLEET));
            live.add(key(i));
            late.admitted(key(i), 2);
            late.forgetEnded(live::contains);
        }

        Set<InstanceKey> noted = new HashSet<>(late.reserved("DB", 1));

        assertThat(noted.containsAll(live)).isTrue();
        assertThat(noted.size()).isLessThan(FLEET + FLEET / 8);
        assertThat(late.bytes()).isEqualTo(64L * noted.size());
    }

    private static InstanceKey key(int number) {
        return new InstanceKey("SHOP", "i" + number);
    }
}
