package io.rollcall.server.registry.view;

import static io.rollcall.server.registry.view.ViewFixtures.seeded;
import static io.rollcall.server.registry.view.ViewFixtures.shown;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.registry.view.changes.ChangeTimes;
import io.rollcall.testkit.random.Repetitions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Compares the recent changes with a plain list of changes, and checks their memory. */
class RecentChangesTest {
    private static final long RETENTION = 10_000;

    private record Change(LiveInstance changed, long at) {}

    private static LiveInstance change(int id, ActionType action, long updated) {
        return shown("APP", "i" + id, InstanceStatus.UP, action, updated);
    }

    private static LiveInstance change(int id, long updated) {
        return change(id, ActionType.MODIFIED, updated);
    }

    private static Map<InstanceKey, LiveInstance> last(List<LiveInstance> changes) {
        Map<InstanceKey, LiveInstance> last = new HashMap<>();
        changes.forEach(change -> last.put(change.key(), change));
        return last;
    }

    /** The expected changes: each instance in its last state. */
    private static Map<InstanceKey, LiveInstance> expected(List<Change> changes) {
        return last(changes.stream().map(Change::changed).toList());
    }

    private static RecentChanges with(RecentChanges recent, LiveInstance changed) {
        ApplicationIndex others = ApplicationIndex.EMPTY.with(Map.of());
        return recent.with(ChangeBatch.of(List.of(changed)), others, others);
    }

    private static List<LiveInstance> listed(RecentChanges recent) {
        return recent.inRow(ApplicationIndex.row("APP")).stream()
                .flatMap(List::stream)
                .flatMap(block -> block.instances().stream())
                .toList();
    }

    @Test
    void recent_changes_equal_those_of_a_plain_list_after_any_changes_and_expiries() {
        for (long seed : Repetitions.seeds(3)) {
            RandomGenerator random = seeded(seed);
            int instances = random.nextInt(1, 6_000);
            AtomicLong now = new AtomicLong();
            ViewPublisher publisher =
                    new ViewPublisher(now::get, Duration.ofNanos(RETENTION), new HeapBudget(1L << 30));
            List<Change> plain = new ArrayList<>();
            BitSet shown = new BitSet();
            for (int step = 0; step < 12_000; step++) {
                now.addAndGet(random.nextInt(4));
                int id = random.nextInt(instances);
                boolean leaves = shown.get(id) && random.nextInt(3) > 0;
                shown.set(id, !leaves);
                LiveInstance changed = change(id, leaves ? ActionType.DELETED : ActionType.MODIFIED, step);
                publisher.changed(changed);
                plain.add(new Change(changed, now.get()));
                if (random.nextInt(500) == 0) {
                    publisher.expireChanges();
                    plain.removeIf(each -> each.at < now.get() - RETENTION);
                    List<LiveInstance> listed =
                            listed(publisher.own(Namespace.PUBLIC).recent());
                    assertThat(last(listed)).as("seed %d, step %d", seed, step).isEqualTo(expected(plain));
                    assertThat(listed).hasSize(expected(plain).size());
                }
            }
        }
    }

    @Test
    void one_call_removes_all_expired_changes_in_several_batches() {
        AtomicLong now = new AtomicLong();
        ViewPublisher publisher = new ViewPublisher(now::get, Duration.ofNanos(RETENTION), new HeapBudget(1L << 30));
        for (int i = 0; i < 20_000; i++) {
            now.set(i < 19_999 ? 1 : 2);
            publisher.changed(change(i, i));
        }
        now.set(RETENTION + 1);
        RegistryView before = publisher.own(Namespace.PUBLIC);
        publisher.expireChanges();
        assertThat(publisher.own(Namespace.PUBLIC)).isSameAs(before);

        now.set(RETENTION + 2);
        publisher.expireChanges();
        assertThat(listed(publisher.own(Namespace.PUBLIC).recent())).hasSize(1);
        assertThat(listed(before.recent())).as("an older view is unchanged").hasSize(20_000);
    }

    @Test
    void removed_instances_are_listed_before_added_ones() {
        RecentChanges recent =
                with(with(with(RecentChanges.NONE, change(1, 1)), change(2, 2)), change(1, ActionType.DELETED, 3));
        assertThat(listed(recent))
                .extracting(LiveInstance::action)
                .containsExactly(ActionType.DELETED, ActionType.MODIFIED);
    }

    @Test
    void the_age_of_an_instance_counts_from_its_last_change() {
        ChangeTimes times = new ChangeTimes();
        InstanceKey first = new InstanceKey("APP", "first");
        InstanceKey second = new InstanceKey("APP", "second");
        times.changed(first, 1);
        times.changed(second, 2);
        times.changed(first, 3);
        assertThat(times.expired(2, 9)).isEmpty();
        assertThat(times.expired(3, 9)).containsExactly(second);
        assertThat(times.expired(4, 9)).containsExactly(first);
    }

    /**
     * Each replaced change would keep about a kilobyte, so a burst of changes could double the memory of the registry.
     */
    @Test
    void only_one_change_is_kept_for_each_instance() {
        ChangeTimes times = new ChangeTimes();
        RecentChanges recent = RecentChanges.NONE;
        for (int i = 0; i < 10_000; i++) {
            LiveInstance changed = change(i % 1_000, i);
            times.changed(changed.key(), i);
            recent = with(recent, changed);
        }
        assertThat(times.expired(Long.MAX_VALUE, Integer.MAX_VALUE)).hasSize(1_000);
        assertThat(listed(recent)).hasSize(1_000);
    }
}
