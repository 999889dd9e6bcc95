package io.rollcall.spring.balancing;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.spring.RollcallServiceInstance;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

class RefusedInstancesTest {
    private final Instance one = instance("o-1", 8081);
    private final Instance other = instance("o-2", 8082);
    private final List<ServiceInstance> both = List.of(shown(one), shown(other));
    private long nanos;
    private final RefusedInstances refused = new RefusedInstances(() -> nanos);

    private static Instance instance(String id, int port) {
        return Instance.of("ORDERS", id, "localhost", "127.0.0.1", new Port(port, true));
    }

    private static ServiceInstance shown(Instance instance) {
        return new RollcallServiceInstance(instance);
    }

    /** Reports the instance with another class and without its id, as the servlet gateway does. */
    private void refuse(Instance instance) {
        refused.without(both);
        refused.add(new DefaultServiceInstance(
                "", "ORDERS", instance.hostName(), instance.port().number(), false));
    }

    @Test
    void a_refused_instance_is_left_out_for_ten_seconds() {
        assertThat(refused.without(both)).isSameAs(both);
        refuse(one);
        assertThat(refused.without(both)).containsExactly(shown(other));
        nanos = Duration.ofSeconds(10).toNanos() - 1;
        assertThat(refused.without(both)).containsExactly(shown(other));
        nanos++;
        assertThat(refused.without(both)).isEqualTo(both);
    }

    @Test
    void a_changed_entry_ends_the_refusal() {
        refuse(one);
        List<ServiceInstance> restarted = List.of(shown(one.withLastDirtyTimestamp(7)), shown(other));
        assertThat(refused.without(restarted)).isEqualTo(restarted);
    }

    @Test
    void if_all_refused_all_are_tried() {
        refuse(one);
        refuse(other);
        assertThat(refused.without(both)).isEqualTo(both);
    }
}
