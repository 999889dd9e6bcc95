package io.rollcall.replication.replica.request;

import static io.rollcall.client.model.InstanceStatus.OUT_OF_SERVICE;
import static io.rollcall.client.model.InstanceStatus.UP;
import static io.rollcall.replication.InstanceFixtures.key;
import static io.rollcall.replication.InstanceFixtures.up;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.replication.replica.TestNode;
import io.rollcall.replication.replica.state.GrowthLimits;
import io.rollcall.replication.replica.state.RequestOrigin;
import io.rollcall.replication.replica.values.Piece;
import io.rollcall.replication.replica.values.ValueEdit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueOperationsTest {

    private static final String WEIGHT = Destination.OPERATOR_WEIGHT;

    private final TestNode node = TestNode.withoutSelfPreservation();
    private final Instance instance = up("a", 5, 20).withMetadata(Map.of("version", "1"));

    @BeforeEach
    void register() {
        node.register(instance);
    }

    private static void set(TestNode at, String name, String text) {
        at.replica.editValues(key("a"), new ValueEdit(Map.of(name, text), Set.of(), false));
    }

    private static Map<String, String> shown(TestNode at) {
        return at.lastChange().encoded().instance().metadata();
    }

    private static List<RegistryRecord> pieces(TestNode at) {
        return at.replica.records().stream()
                .filter(record -> Piece.isPiece(record.key()))
                .toList();
    }

    @Test
    void values_lie_over_each_registration_until_they_are_removed() {
        set(node, "version", "größe " + "x".repeat(1_000));
        node.register(instance.withMetadata(Map.of("version", "2", "zone", "east"))
                .withLastDirtyTimestamp(instance.lastDirtyTimestamp() + 1));

        assertThat(shown(node)).isEqualTo(Map.of("version", "größe " + "x".repeat(1_000), "zone", "east"));

        node.replica.editValues(key("a"), new ValueEdit(Map.of(), Set.of("version"), false));

        assertThat(shown(node)).isEqualTo(Map.of("version", "2", "zone", "east"));
    }

    @Test
    void a_removal_writes_no_more_tombstones_than_an_instance_can_have_values() {
        Set<String> names = new HashSet<>(Set.of("a".repeat(70_000)));
        IntStream.range(0, 1_000).forEach(number -> names.add("name" + number));

        node.replica.editValues(key("a"), new ValueEdit(Map.of(), names, false));

        assertThat(pieces(node)).hasSize(ValueEdit.MAX_VALUES).noneMatch(RegistryRecord::isLive);
    }

    @Test
    void the_weight_in_force_decides_whether_the_instance_is_in_service() {
        node.cancel("a");
        node.register(
                instance.withMetadata(Map.of(Destination.NACOS_WEIGHT, "0.0")).withStatus(OUT_OF_SERVICE));

        set(node, WEIGHT, "2");
        assertThat(node.lastChange().status()).isEqualTo(UP);

        set(node, WEIGHT, "0");
        assertThat(node.lastChange().status()).isEqualTo(OUT_OF_SERVICE);
    }

    @ParameterizedTest
    @CsvSource({"cancel, 5, false", "eviction, 5, false", "closed connection, 55, true", "closed connection, 65, false"
    })
    void values_end_as_an_override_does(String end, int seconds, boolean stay) {
        set(node, WEIGHT, "2");

        switch (end) {
            case "cancel" -> node.cancel("a");
            case "eviction" -> node.passSeconds(30);
            default -> node.replica.disconnect(key("a"), instance.lastDirtyTimestamp());
        }
        assertThat(node.has("a")).isFalse();
        node.passSeconds(seconds);
        if (end.equals("closed connection")) {
            registerAsNacosClient();
        } else {
            node.register(instance);
        }

        assertThat(shown(node).containsKey(WEIGHT)).isEqualTo(stay);
    }

    private void registerAsNacosClient() {
        RegisteredInstance incoming = new RegisteredInstance(
                instance.withMoreMetadata(Map.of(Destination.PROTOCOL, "nacos")), Registration.NONE);
        assertThat(node.replica
                        .prepareRegistration(incoming, RequestOrigin.CLIENT, RegistrationKind.CONNECTION)
                        .get())
                .isEqualTo(RequestOutcome.DONE);
    }

    @ParameterizedTest
    @CsvSource({"55, true", "65, false"})
    void lingering_values_and_their_drain_outlast_a_cancel_by_a_minute(int seconds, boolean stay) {
        node.replica.setOverride(key("a"), OUT_OF_SERVICE, RequestOrigin.CLIENT);
        node.replica.editValues(key("a"), new ValueEdit(Map.of(WEIGHT, "2"), Set.of(), true).withLingeringStatus());

        node.cancel("a");
        node.passSeconds(seconds);
        registerAsNacosClient();

        assertThat(shown(node).get(WEIGHT)).isEqualTo(stay ? "2" : null);
        assertThat(node.lastChange().status()).isEqualTo(stay ? OUT_OF_SERVICE : UP);
    }

    @Test
    void two_nodes_agree_on_the_later_value_in_any_order_of_its_pieces() {
        TestNode other = new TestNode("other");
        other.register(instance);
        set(node, "version", "early");
        set(node, "owner", "anna");
        other.passSeconds(1);
        set(other, "version", "late".repeat(200));

        List<RegistryRecord> reversed = new ArrayList<>(pieces(other));
        Collections.reverse(reversed);
        other.merge(pieces(node));
        node.merge(reversed);

        assertThat(shown(node))
                .isEqualTo(shown(other))
                .isEqualTo(Map.of("version", "late".repeat(200), "owner", "anna"));
    }

    @Test
    void the_values_of_an_instance_that_never_returns_free_their_heap() {
        set(node, WEIGHT, "2");

        node.pass(Duration.ofHours(1));

        assertThat(node.replica.records()).isEmpty();
        assertThat(node.replica.bytes()).isZero();
    }

    @Test
    void a_weight_that_keeps_changing_takes_bounded_heap_and_displaces_no_removal() {
        node.replica.limitBy(new GrowthLimits() {
            @Override
            public long valueTombstoneBytes() {
                return 20_000;
            }
        });
        set(node, "owner", "anna");
        List<InstanceKey> ofOwner =
                pieces(node).stream().map(RegistryRecord::key).toList();
        node.replica.editValues(key("a"), new ValueEdit(Map.of(), Set.of("owner"), false));

        for (int weight = 1; weight <= 500; weight++) {
            set(node, WEIGHT, Integer.toString(weight));
            node.renew("a");
            node.passSeconds(1);
        }

        assertThat(node.replica.bytes()).isBetween(15_000L, 25_000L);
        assertThat(shown(node)).isEqualTo(Map.of("version", "1", WEIGHT, "500"));
        assertThat(pieces(node)).extracting(RegistryRecord::key).containsAll(ofOwner);
    }

    @Test
    void the_removal_of_a_value_also_ends_an_older_one_that_arrives_later() {
        TestNode other = new TestNode("other");
        other.register(instance);
        set(other, WEIGHT, "0");
        node.passSeconds(1);
        set(node, WEIGHT, "5");
        node.replica.editValues(key("a"), new ValueEdit(Map.of(), Set.of(WEIGHT), false));

        node.merge(pieces(other));

        assertThat(node.replica.values(key("a"))).isEmpty();
        node.passSeconds(3);
        assertThat(pieces(node)).noneMatch(RegistryRecord::isLive);
    }

    @Test
    void too_large_values_are_refused_and_change_nothing() {
        assertThatThrownBy(() -> set(node, "a", "x".repeat(ValueEdit.MAX_CHARACTERS)))
                .isInstanceOf(InvalidInstanceException.class)
                .hasMessageContaining("8192 characters");
        assertThat(pieces(node)).isEmpty();
    }

    @Test
    void no_instance_can_have_the_id_of_a_piece() {
        assertThatThrownBy(() -> node.register(up(Piece.PREFIX + "a", 5, 20)))
                .hasMessageContaining("belong to the registry");
    }
}
