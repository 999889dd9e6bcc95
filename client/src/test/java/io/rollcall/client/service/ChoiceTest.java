package io.rollcall.client.service;

import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.rollcall.client.ClientRig;
import io.rollcall.client.ClientSettings;
import io.rollcall.client.model.Instance;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Choices after a caller has reported failures. */
class ChoiceTest {
    private static final int CHOICES = 6_000;

    private final Instance light = instance("light", "east", 1);
    private final Instance medium = instance("medium", "east", 3);
    private final Instance heavy = instance("heavy", "east", 6);
    private final Instance far = instance("far", "west", 1);

    private final ClientRig rig = new ClientRig(
            ClientSettings.builder().server("http://a/eureka/").zone("east"),
            servers -> servers.list("a", light, medium, heavy, far));

    private static Instance instance(String host, String zone, int weight) {
        return Instance.of("orders", host, 8080).withMetadata(Map.of("zone", zone, "weight", "" + weight));
    }

    private static Map<String, Long> counts(Supplier<Optional<Instance>> choice) {
        return Stream.generate(choice)
                .limit(CHOICES)
                .collect(Collectors.groupingBy(chosen -> chosen.orElseThrow().hostName(), Collectors.counting()));
    }

    private Map<String, Long> counts() {
        return counts(() -> rig.client.choose("orders"));
    }

    @Test
    void the_other_instances_share_the_calls_by_weight_for_ten_seconds() {
        rig.client.reportFailure(heavy);

        rig.advance(Duration.ofMillis(9_999));
        assertThat(counts()).containsOnlyKeys("light", "medium");
        assertThat(counts().get("light")).isCloseTo(CHOICES / 4L, within(120L));
        assertThat(counts(() -> rig.client.chooseByVip("orders"))).containsOnlyKeys("light", "medium");
        assertThat(rig.client.application("orders")).hasSize(4);

        rig.advance(Duration.ofMillis(1));
        assertThat(counts()).containsOnlyKeys("light", "medium", "heavy");
    }

    @Test
    void calls_leave_the_zone_when_all_its_instances_have_failed() {
        Stream.of(light, medium, heavy).forEach(rig.client::reportFailure);

        assertThat(counts()).containsOnlyKeys("far");
    }

    @Test
    void if_all_have_failed_those_of_the_last_second_come_last() {
        rig.client.reportFailure(far);
        rig.advance(Duration.ofSeconds(2));
        Stream.of(light, medium, heavy).forEach(rig.client::reportFailure);

        assertThat(counts()).containsOnlyKeys("far");
    }

    @Test
    void a_restart_ends_the_avoidance() {
        rig.client.reportFailure(heavy);
        rig.servers.list("a", light, medium, heavy.withLastDirtyTimestamp(7), far);
        var unused = rig.client.refreshAsync();
        rig.loop.settle();

        assertThat(counts()).containsKey("heavy");
    }

    @Test
    void a_filter_applies_before_the_zone() {
        assertThat(rig.client.choose("orders", far::equals)).contains(far);
        assertThat(rig.client.choose("orders", up("ORDERS", "other")::equals)).isEmpty();
    }
}
