package io.rollcall.server.registry.view;

import static io.rollcall.server.registry.view.ViewFixtures.seeded;
import static io.rollcall.server.registry.view.ViewFixtures.shown;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.internal.StatusCounts;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.testkit.random.Repetitions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Applies random changes to one application and compares it with a sorted map. */
class ApplicationViewTest {
    private static final InstanceStatus[] STATUSES = InstanceStatus.values();

    private @Nullable ApplicationView view;
    private final TreeMap<String, LiveInstance> model = new TreeMap<>();

    private void put(LiveInstance shown) {
        view = view == null ? ApplicationView.of(List.of(shown)) : view.with(List.of(shown));
        model.put(shown.key().id(), shown);
    }

    private void remove(String id) {
        if (view != null) {
            view = view.without(Set.of(id));
            model.remove(id);
        }
    }

    static StatusCounts recount(Collection<LiveInstance> instances) {
        return StatusCounts.of(instances.stream().map(LiveInstance::status));
    }

    private void check(String when) {
        if (model.isEmpty()) {
            assertThat(view).as(when).isNull();
            return;
        }
        ApplicationView stored = Objects.requireNonNull(view, when);
        assertThat(stored.instances()).as(when).isEqualTo(List.copyOf(model.values()));
        assertThat(stored.counts()).as(when).isEqualTo(recount(model.values()));
        List<LiveInstance> inBlocks = new ArrayList<>();
        for (Block block : stored.blocks()) {
            assertThat(block.size()).as(when).isBetween(1, Block.CAPACITY);
            assertThat(block.counts()).as(when).isEqualTo(recount(block.instances()));
            inBlocks.addAll(block.instances());
        }
        assertThat(inBlocks).as(when).isEqualTo(List.copyOf(model.values()));
    }

    @Test
    void blocks_contain_every_instance_in_order_after_any_sequence_of_changes() {
        for (long seed = 1; seed <= 12; seed++) {
            RandomGenerator random = seeded(seed);
            int ids = 1 + random.nextInt(400);
            for (int step = 0; step < 1_200; step++) {
                // The application grows for 300 steps, shrinks for 300 steps, and so on.
                boolean grows = step / 300 % 2 == 0;
                String id = "i" + random.nextInt(ids);
                if (random.nextInt(10) < (grows ? 8 : 2)) {
                    put(shown("APP", id, STATUSES[random.nextInt(STATUSES.length)]));
                } else {
                    remove(id);
                }
                if (step % 7 == 0) {
                    check("seed " + seed + ", step " + step);
                }
                LiveInstance found = view == null ? null : view.get(id);
                assertThat(found).isSameAs(model.get(id));
            }
            List.copyOf(model.keySet()).forEach(this::remove);
            check("seed " + seed + ", emptied");
        }
    }

    @Test
    void changes_can_be_added_together() {
        for (long seed : Repetitions.seeds(15)) {
            RandomGenerator random = seeded(seed);
            for (int round = 0; round < 8; round++) {
                TreeMap<String, LiveInstance> batch = new TreeMap<>();
                for (int i = random.nextInt(1, 300); i > 0; i--) {
                    String id = "i" + random.nextInt(1_000);
                    batch.put(id, shown("APP", id, STATUSES[random.nextInt(STATUSES.length)]));
                }
                List<LiveInstance> changed = List.copyOf(batch.values());
                view = view == null ? ApplicationView.of(changed) : view.with(changed);
                model.putAll(batch);
                check("seed " + seed + ", round " + round);
            }
            view = null;
            model.clear();
        }
    }

    @Test
    void small_neighbouring_blocks_are_merged() {
        for (int i = 0; i < 2_000; i++) {
            put(shown("APP", String.format("%05d", i), InstanceStatus.UP));
        }
        for (int i = 0; i < 2_000; i++) {
            if (i % 40 != 0) {
                remove(String.format("%05d", i));
            }
        }
        check("50 left of 2000");
        assertThat(view == null ? 0 : view.blocks().size()).isBetween(1, 4);
    }

    @Test
    void removing_an_unknown_instance_changes_nothing() {
        put(shown("APP", "b", InstanceStatus.UP));
        remove("a");
        remove("c");
        assertThat(view == null ? 0 : view.instances().size()).isEqualTo(1);
    }
}
