package io.rollcall.client.internal.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Labels;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.client.model.Vips;
import io.rollcall.client.model.internal.InstanceUpdate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class SharedValuesTest {
    private InstanceTable table = InstanceTable.EMPTY;

    private static Instance instance(String id, int port) {
        return Instance.of("ORDERS", id, "host-" + id, "10.0.0.1", new Port(port, true))
                .withMetadata(Map.of("management.port", String.valueOf(port), "pod", id));
    }

    private Instance stored(Instance instance) {
        var update = new InstanceUpdate.Shown(new RegisteredInstance(instance, Registration.NONE));
        table = table.with(table.changedBy(List.of(update)));
        return Objects.requireNonNull(table.of("ORDERS").get(instance.id())).instance();
    }

    @Test
    void instances_of_an_application_share_equal_values() {
        Instance first = stored(instance("a", 8080));
        Instance second = stored(instance("b", 8080));

        assertThat(second).isEqualTo(instance("b", 8080));
        assertThat(second.port()).isSameAs(first.port());
        assertThat(second.vips()).isSameAs(first.vips());
        assertThat(second.metadata().get("management.port"))
                .isSameAs(first.metadata().get("management.port"));
    }

    @Test
    void an_instance_keeps_the_values_that_differ() {
        stored(instance("a", 8080));
        Instance other = instance("b", 9090)
                .withSecurePort(new Port(9443, true))
                .withLease(new LeaseTerms(1, 3))
                .withVips(new Vips("canary", null))
                .withLabels(new Labels(null, 2, "SHOP", null))
                .withMoreMetadata(Map.of("weight", "5"));

        assertThat(stored(other)).isEqualTo(other);
    }
}
