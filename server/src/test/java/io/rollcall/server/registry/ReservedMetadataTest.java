package io.rollcall.server.registry;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.model.Instance;
import io.rollcall.replication.replica.values.OperatorValue;
import io.rollcall.replication.replica.values.ValueEdit;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.registry.routing.Backends;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReservedMetadataTest {
    private static final Instance SHOP = Backends.at("SHOP", "shop-1", "10.0.0.1", 80);

    @AutoClose
    private final LocalNode node = new LocalNode();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rollcall.origin",
                "rollcall.weight",
                "rollcall.values",
                "rollcall.reported",
                "rollcall.registered-from"
            })
    void a_registration_loses_a_mark_of_the_registry_and_an_update_of_it_is_refused(String mark) {
        node.registry.apply(new Change.Register(SHOP.withMetadata(Map.of(mark, "0", "a", "b")), null), Caller.NODE);

        node.put("/eureka/apps/SHOP/shop-1/metadata?" + mark + "=0").expect(400);

        assertThat(requireNonNull(node.registry.registered(SHOP.key()))
                        .encoded()
                        .instance()
                        .metadata())
                .isEqualTo(Map.of("a", "b"));
    }

    @Test
    void a_node_with_eureka_peers_refuses_only_the_weight_zero() {
        node.registry.replicatesToEureka(true);
        node.register(SHOP);

        setWeight(0.5);

        assertThatThrownBy(() -> setWeight(0)).hasMessageContaining("drain it instead");
        assertThat(node.registry.values(SHOP.key()))
                .extracting(OperatorValue::text)
                .containsExactly("0.5");
    }

    private void setWeight(double weight) {
        ValueEdit edit = ValueRules.withWeight(new ValueEdit(Map.of(), Set.of(), false), weight);
        node.registry.apply(new Change.SetValues(SHOP.key(), edit), Caller.NODE);
    }
}
