package io.rollcall.server.registry.selectors;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.DataCenter;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.network.Placement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class TargetIndexTest {
    private static final List<String> TEXTS =
            List.of("a", "B", "é😀", "}", "x\\", "\"},\"metadata\":{\"", "zone", "hostName", "availability-zone");

    private final Random random = new Random(1);

    private String text() {
        return TEXTS.get(random.nextInt(TEXTS.size()));
    }

    private Map<String, String> pairs(Supplier<String> names) {
        Map<String, String> pairs = new HashMap<>();
        IntStream.range(0, random.nextInt(4)).forEach(each -> pairs.put(names.get(), text()));
        return pairs;
    }

    private String conditionName() {
        return List.of(
                        RuleTarget.APP,
                        RuleTarget.ID,
                        RuleTarget.HOST,
                        RuleTarget.ZONE,
                        RuleTarget.METADATA + text(),
                        "later")
                .get(random.nextInt(6));
    }

    private static boolean holds(String name, String value, Instance instance) {
        Placement placement = Placement.of(instance);
        return switch (name) {
            case RuleTarget.APP -> value.equals(Namespace.shown(instance.app()));
            case RuleTarget.ID -> value.equals(instance.id());
            case RuleTarget.HOST -> value.equals(placement.hostName()) || value.equals(placement.ipAddr());
            case RuleTarget.ZONE -> value.equals(placement.zone());
            default -> value.equals(instance.metadata().get(name.replace(RuleTarget.METADATA, "")));
        };
    }

    @Test
    void the_index_finds_what_a_search_of_decoded_instances_finds() {
        List<RuleTarget> targets = Stream.generate(() -> new RuleTarget(
                        pairs(this::conditionName),
                        List.of("*", "dev", "public").get(random.nextInt(3))))
                .limit(2_000)
                .distinct()
                .toList();
        TargetIndex index = new TargetIndex(targets);

        for (int round = 0; round < 500; round++) {
            Instance plain = Instance.of(
                            (random.nextBoolean() ? "DEV/" : "") + text(), text(), text(), text(), new Port(80, true))
                    .withMetadata(pairs(this::text));
            Instance instance = random.nextBoolean()
                    ? plain
                    : plain.withDataCenter(new DataCenter(DataCenter.Kind.AMAZON, "Amazon", pairs(this::text)));

            assertThat(index.matching(instance.key(), EncodedInstance.of(instance)))
                    .as("%s", instance)
                    .containsExactlyInAnyOrderElementsOf(targets.stream()
                            .filter(target -> target.covers(Namespace.of(instance.key()))
                                    && target.conditions().entrySet().stream()
                                            .allMatch(each -> holds(each.getKey(), each.getValue(), instance)))
                            .toList());
        }
    }
}
