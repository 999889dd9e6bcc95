package io.rollcall.server.registry;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.replication.lease.ImportMark;
import io.rollcall.replication.replica.values.OperatorValue;
import io.rollcall.replication.replica.values.ValueEdit;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.access.Identity;
import io.rollcall.server.registry.routing.Backends;
import io.rollcall.testkit.Instances;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReservedMetadataTest {
    private static final Instance SHOP = Backends.at("SHOP", "shop-1", "10.0.0.1", 80);

    private static final String METADATA = "/eureka/apps/SHOP/shop-1/metadata?";

    @AutoClose
    private final LocalNode node = new LocalNode().trustingEurekaServers();

    @ParameterizedTest
    @ValueSource(strings = {"rollcall.origin", "rollcall.values", "rollcall.reported", "rollcall.registered-from"})
    void a_registration_loses_a_mark_of_the_registry_and_an_update_of_it_is_refused(String mark) {
        node.registry.apply(new Change.Register(SHOP.withMetadata(Map.of(mark, "0", "a", "b")), null), Caller.NODE);

        node.put(METADATA + mark + "=0").expect(400);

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
        node.put(METADATA + "rollcall.weight=0").expectProblem(400, "drain it instead");
        RegisteredInstance imported =
                ImportMark.addTo(Instances.registered(SHOP.withMoreMetadata(Map.of(Destination.OPERATOR_WEIGHT, "0"))));
        assertThatThrownBy(() -> node.register(imported)).hasMessageContaining("drain it instead");
        assertThat(node.registry.values(SHOP.key()))
                .extracting(OperatorValue::text)
                .containsExactly("0.5");
    }

    @ParameterizedTest
    @EnumSource(Mode.class)
    void the_metadata_route_sets_and_removes_the_weight_of_an_operator(Mode mode) {
        register(mode, Map.of());

        node.put(METADATA + "rollcall.weight=3&a=b&rollcall.protocol=own").expect(200);
        node.put(METADATA + "rollcall.weight=heavy&a=c").expectProblem(400, "rollcall.weight is 'heavy'");
        node.put(METADATA + "rollcall.weight=4&rollcall.origin=west").expect(400);
        assertThat(shown()).containsEntry("rollcall.weight", "3").containsEntry("a", "b");

        register(mode, Map.of());
        assertThat(shown()).containsEntry("rollcall.weight", "3").doesNotContainKey("a");
        node.put(METADATA + "rollcall.weight=20000").expect(200);
        assertThat(shown()).containsEntry("rollcall.weight", "10000");
        node.put(METADATA + "rollcall.weight=").expect(200);
        assertThat(shown()).doesNotContainKey("rollcall.weight");
    }

    @Test
    void a_reader_and_a_eureka_server_cannot_set_a_weight() {
        node.register(SHOP);
        Caller reader = Caller.client("Test", Identity.parse("someone", "read"), InetAddress.getLoopbackAddress());

        Outcome outcome =
                node.registry.apply(new Change.PutMetadata(SHOP.key(), Map.of("rollcall.weight", "3")), reader);
        node.put(METADATA + "rollcall.weight=3", "x-netflix-discovery-replication", "true")
                .expect(400);

        assertThat(outcome).isInstanceOf(Outcome.Refused.class);
        assertThat(shown()).doesNotContainKey("rollcall.weight");
    }

    @Test
    void a_persistent_entry_has_the_weight_of_its_last_registration_until_an_operator_sets_one() {
        register(Mode.PERSISTENT, Map.of("rollcall.weight", "2"));
        assertThat(shown()).containsEntry("rollcall.weight", "2");
        register(Mode.PERSISTENT, Map.of());
        assertThat(shown()).doesNotContainKey("rollcall.weight");

        register(Mode.PERSISTENT, Map.of("rollcall.weight", "3"));
        setWeight(3);
        register(Mode.PERSISTENT, Map.of("rollcall.weight", "4"));
        assertThat(shown()).containsEntry("rollcall.weight", "3");
    }

    @Test
    void only_a_caller_who_changes_the_check_becomes_the_registrar() throws UnknownHostException {
        Caller owner = Caller.client("Test", null, InetAddress.getByName("127.0.0.2"));
        Caller other = Caller.client("Test", null, InetAddress.getByName("127.0.0.3"));
        Map<String, String> off = Map.of("rollcall.check", "none");
        apply(new Change.Register(SHOP.withMetadata(off), Mode.PERSISTENT), owner);

        apply(new Change.SetValues(SHOP.key(), ValueRules.metadata(off, Set.of(), true)), other);
        assertThat(shown()).containsEntry("rollcall.registered-from", "127.0.0.2");
        apply(new Change.SetValues(SHOP.key(), ValueRules.metadata(Map.of(), off.keySet(), true)), other);
        assertThat(shown())
                .containsEntry("rollcall.registered-from", "127.0.0.3")
                .doesNotContainKey("rollcall.check");
    }

    @Test
    void a_persistent_entry_takes_metadata_beyond_the_limits_of_values_and_keeps_it_as_ephemeral() {
        register(Mode.PERSISTENT, Map.of());
        Map<String, String> large = Map.of("a", "x".repeat(5_000), "b", "y".repeat(5_000));

        apply(new Change.SetValues(SHOP.key(), ValueRules.metadata(large, Set.of(), false)), Caller.NODE);
        assertThat(shown()).containsAllEntriesOf(large);
        node.post("/api/v1/instances/SHOP/shop-1/mode?ephemeral=true", "").expect(200);
        assertThat(shown()).isEqualTo(large);
    }

    private void apply(Change change, Caller caller) {
        assertThat(node.registry.apply(change, caller).settled().join()).matches(Outcome::isSuccess);
    }

    private void register(Mode mode, Map<String, String> metadata) {
        apply(new Change.Register(SHOP.withMetadata(metadata), mode), Caller.NODE);
    }

    private Map<String, String> shown() {
        return requireNonNull(node.registry.own(SHOP.key()))
                .encoded()
                .instance()
                .metadata();
    }

    private void setWeight(double weight) {
        ValueEdit edit = ValueRules.withWeight(ValueEdit.NONE, weight);
        apply(new Change.SetValues(SHOP.key(), edit), Caller.NODE);
    }
}
