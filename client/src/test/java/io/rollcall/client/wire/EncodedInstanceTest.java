package io.rollcall.client.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EncodedInstanceTest {
    private final Instance instance = Instance.of("ORDERS", "a", "h", "1.1.1.1", new Port(1, true))
            .withLastDirtyTimestamp(5)
            .withLease(new LeaseTerms(7, 21));

    @Test
    void an_encoded_instance_decodes_to_the_instance_it_was_created_from() {
        assertThat(EncodedInstance.of(instance).instance()).isEqualTo(instance);
        assertThat(EncodedInstance.of(instance).withStatus(InstanceStatus.DOWN).instance())
                .isEqualTo(instance.withStatus(InstanceStatus.DOWN));
    }

    @Test
    void equal_instances_have_equal_hashes() {
        assertThat(EncodedInstance.of(instance))
                .isEqualTo(EncodedInstance.of(instance))
                .hasSameHashCodeAs(EncodedInstance.of(instance));
        assertThat(EncodedInstance.of(instance).contentHash())
                .isEqualTo(EncodedInstance.of(instance).contentHash());
    }

    /** Nodes with different instances of the same hash would never detect the difference. */
    @Test
    void instances_that_differ_only_in_status_or_lease_have_different_hashes() {
        Set<Long> hashes = new HashSet<>();
        int encoded = 0;
        for (int renewal = 1; renewal <= 60; renewal++) {
            for (int duration = 1; duration <= 200; duration++) {
                EncodedInstance leased = EncodedInstance.of(instance.withLease(new LeaseTerms(renewal, duration)));
                for (InstanceStatus status : InstanceStatus.values()) {
                    hashes.add(leased.withStatus(status).contentHash());
                    encoded++;
                }
            }
        }
        assertThat(hashes).hasSize(encoded);
    }
}
