package io.rollcall.server.registry.read;

import static io.rollcall.server.registry.view.ViewFixtures.GZIP;
import static io.rollcall.server.registry.view.ViewFixtures.PLAIN;
import static io.rollcall.server.registry.view.ViewFixtures.applied;
import static io.rollcall.server.registry.view.ViewFixtures.byKey;
import static io.rollcall.server.registry.view.ViewFixtures.hash;
import static io.rollcall.server.registry.view.ViewFixtures.inParallel;
import static io.rollcall.server.registry.view.ViewFixtures.read;
import static io.rollcall.server.registry.view.ViewFixtures.reader;
import static io.rollcall.server.registry.view.ViewFixtures.seeded;
import static io.rollcall.server.registry.view.ViewFixtures.shown;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.internal.Applications;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.registry.format.Rendering;
import io.rollcall.server.registry.view.ViewPublisher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Checks that an older full list plus a delta equals the current full list. */
class DeltaTest {
    private static final long SECOND = 1_000_000_000L;
    private static final InstanceStatus[] STATUSES = InstanceStatus.values();

    private final AtomicLong nanos = new AtomicLong();
    private final ViewPublisher publisher =
            new ViewPublisher(nanos::get, Duration.ofMinutes(3), new HeapBudget(1L << 30));
    private final RegistryReader reader = reader(publisher);
    private final AtomicLong updates = new AtomicLong();

    /** Adds, changes or removes one of 20 instances. */
    private void change(RandomGenerator random, String app, Map<InstanceKey, LiveInstance> model) {
        long updated = updates.incrementAndGet();
        LiveInstance shown = shown(
                app,
                "i" + random.nextInt(20),
                STATUSES[random.nextInt(STATUSES.length)],
                random.nextBoolean() ? ActionType.ADDED : ActionType.MODIFIED,
                updated);
        LiveInstance stored = model.get(shown.key());
        if (stored != null && random.nextInt(3) == 0) {
            model.remove(stored.key());
            publisher.changed(stored.deleted(updated));
        } else {
            model.put(shown.key(), shown);
            publisher.changed(shown);
        }
    }

    private record Moment(long at, Map<InstanceKey, RegisteredInstance> instances) {}

    @Test
    void a_delta_updates_any_full_list_of_the_last_three_minutes_to_the_current_one() {
        RandomGenerator random = seeded(11);
        TreeMap<InstanceKey, LiveInstance> model = new TreeMap<>();
        List<Moment> moments = new ArrayList<>();
        for (int step = 0; step < 200; step++) {
            nanos.addAndGet(random.nextLong(20 * SECOND));
            if (random.nextInt(4) > 0) {
                change(random, "APP" + random.nextInt(5), model);
            }
            publisher.expireChanges();
            Rendering rendering = random.nextBoolean() ? PLAIN : GZIP;
            Applications full = read(reader, Query.ALL, rendering);
            Applications delta = read(reader, Query.DELTA, rendering);
            Map<InstanceKey, RegisteredInstance> now = byKey(full);
            assertThat(now.keySet()).isEqualTo(model.keySet());
            assertThat(full.appsHashCode()).isEqualTo(hash(now));
            assertThat(delta.appsHashCode()).isEqualTo(full.appsHashCode());
            moments.removeIf(moment -> moment.at < nanos.get() - 180 * SECOND);
            for (Moment older : moments) {
                assertThat(applied(delta, older.instances)).as("step %d", step).isEqualTo(now);
            }
            moments.add(new Moment(nanos.get(), now));
        }
    }

    @Test
    void a_delta_lists_removed_instances_first() {
        LiveInstance old = shown("APP", "old", InstanceStatus.UP);
        publisher.changed(old);
        publisher.changed(shown("APP", "between", InstanceStatus.UP));
        publisher.changed(old.deleted(9));
        publisher.changed(shown("APP", "new", InstanceStatus.UP));

        Applications delta = read(reader, Query.DELTA, PLAIN);

        assertThat(delta.applications().get(0).instances())
                .extracting(instance -> instance.key().id())
                .containsExactly("old", "between", "new");
    }

    @Test
    void a_delta_drops_changes_after_the_retention_and_its_version_changes_with_its_content() {
        LiveInstance one = shown("APP", "one", InstanceStatus.UP);
        publisher.changed(one);
        nanos.addAndGet(100 * SECOND);
        publisher.changed(shown("APP", "two", InstanceStatus.UP));
        Applications both = read(reader, Query.DELTA, PLAIN);
        assertThat(byKey(both)).hasSize(2);
        nanos.addAndGet(80 * SECOND);
        publisher.expireChanges();
        assertThat(read(reader, Query.DELTA, PLAIN))
                .as("before the end of the retention")
                .isEqualTo(both);
        nanos.addAndGet(1);
        publisher.expireChanges();
        Applications younger = read(reader, Query.DELTA, PLAIN);
        assertThat(byKey(younger)).containsOnlyKeys(new InstanceKey("APP", "two"));
        assertThat(younger.version()).isNotEqualTo(both.version());
        publisher.changed(one.deleted(9));
        Applications deleted = read(reader, Query.DELTA, PLAIN);
        assertThat(deleted.version()).isNotEqualTo(younger.version());
        nanos.addAndGet(200 * SECOND);
        publisher.expireChanges();
        Applications none = read(reader, Query.DELTA, PLAIN);
        assertThat(none.applications()).isEmpty();
        assertThat(none.version()).isNotEqualTo(deleted.version());
        assertThat(none.appsHashCode()).isEqualTo("UP_1_");
    }

    @Test
    void a_full_list_always_has_version_1() {
        publisher.changed(shown("APP", "one", InstanceStatus.UP));
        assertThat(read(reader, Query.ALL, PLAIN).version()).isEqualTo("1");
    }

    /** The delta must not keep each of thousands of changes of a few instances. */
    @Test
    void an_instance_that_changes_often_is_listed_once_in_its_current_state() {
        for (int i = 0; i < 20_000; i++) {
            nanos.addAndGet(1_000_000);
            publisher.changed(shown("APP", "i" + i % 3, InstanceStatus.UP, ActionType.MODIFIED, i));
        }
        Applications delta = read(reader, Query.DELTA, PLAIN);
        assertThat(byKey(delta).values())
                .extracting(instance -> instance.registration().lastUpdatedAt())
                .containsExactlyInAnyOrder(19_999L, 19_998L, 19_997L);
        assertThat(read(reader, Query.ALL, PLAIN).appsHashCode()).isEqualTo(delta.appsHashCode());
    }

    @Test
    void full_list_and_delta_are_consistent_during_concurrent_writes() {
        AtomicInteger writing = new AtomicInteger(2);
        Set<InstanceKey> written = new ConcurrentSkipListSet<>();
        inParallel(4, i -> {
            if (i < 2) {
                compareListAndDelta(writing, i == 0 ? PLAIN : GZIP);
                return i;
            }
            TreeMap<InstanceKey, LiveInstance> own = new TreeMap<>();
            RandomGenerator random = seeded(i);
            try {
                for (int step = 0; step < 1_500; step++) {
                    change(random, "APP" + i, own);
                }
            } finally {
                writing.decrementAndGet();
            }
            written.addAll(own.keySet());
            return i;
        });

        assertThat(byKey(read(reader, Query.ALL, PLAIN)).keySet())
                .as("no concurrent write was lost")
                .isEqualTo(written);
    }

    private void compareListAndDelta(AtomicInteger writing, Rendering rendering) {
        for (int round = 0; writing.get() > 0 || round < 10; round++) {
            Applications full = read(reader, Query.ALL, rendering);
            Map<InstanceKey, RegisteredInstance> older = byKey(full);
            assertThat(full.appsHashCode()).isEqualTo(hash(older));
            Applications delta = read(reader, Query.DELTA, rendering);
            assertThat(hash(applied(delta, older))).isEqualTo(delta.appsHashCode());
        }
    }

    @Test
    void no_concurrent_change_is_lost() {
        int changes = 10_000;
        inParallel(2, writer -> {
            for (int i = 0; i < changes; i++) {
                publisher.changed(shown("APP" + writer, "i" + i, InstanceStatus.UP));
            }
            return writer;
        });
        assertThat(publisher.own(Namespace.PUBLIC).applications().counts().total())
                .isEqualTo(2 * changes);
    }
}
