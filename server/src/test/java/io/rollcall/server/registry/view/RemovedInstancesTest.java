package io.rollcall.server.registry.view;

import static io.rollcall.server.registry.view.ViewFixtures.PLAIN;
import static io.rollcall.server.registry.view.ViewFixtures.applied;
import static io.rollcall.server.registry.view.ViewFixtures.byKey;
import static io.rollcall.server.registry.view.ViewFixtures.hash;
import static io.rollcall.server.registry.view.ViewFixtures.shown;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.internal.Applications;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.read.Query;
import io.rollcall.server.registry.read.RegistryReader;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RemovedInstancesTest {
    private final AtomicLong nanos = new AtomicLong();
    private final HeapBudget budget = new HeapBudget(4 << 20);
    private final ViewPublisher publisher = new ViewPublisher(nanos::get, Duration.ofMinutes(3), budget);
    private final RegistryReader reader = ViewFixtures.reader(publisher);

    private void churn(int from, int to) {
        for (int i = from; i < to; i++) {
            LiveInstance job = shown("JOB", "job-" + i, InstanceStatus.UP);
            publisher.changed(job);
            publisher.changed(job.deleted(2));
        }
    }

    private Map<InstanceKey, RegisteredInstance> read(Query query) {
        return byKey(ViewFixtures.read(reader, query, PLAIN));
    }

    @Test
    void the_oldest_removals_leave_the_deltas_when_their_share_is_full() {
        churn(0, 1_000);

        assertThat(budget.used(Share.DELTAS))
                .isBetween(budget.capacity(Share.DELTAS) / 2, budget.capacity(Share.DELTAS));
        assertThat(read(Query.DELTA))
                .containsKey(new InstanceKey("JOB", "job-999"))
                .doesNotContainKey(new InstanceKey("JOB", "job-0"));
    }

    @Test
    void a_client_that_misses_a_dropped_removal_notices_it_by_the_hash_code() {
        LiveInstance old = shown("SHOP", "old", InstanceStatus.UP);
        publisher.changed(old);
        Map<InstanceKey, RegisteredInstance> known = read(Query.ALL);
        publisher.changed(shown("SHOP", "new", InstanceStatus.UP));
        publisher.changed(old.deleted(2));
        churn(0, 1_000);

        Applications delta = ViewFixtures.read(reader, Query.DELTA, PLAIN);

        assertThat(hash(applied(delta, known))).isEqualTo("UP_2_");
        assertThat(hash(read(Query.ALL))).isEqualTo("UP_1_");
    }

    @Test
    void removals_give_way_to_instances_and_leave_nothing_when_they_expire() {
        churn(0, 100);
        budget.take(Share.REGISTRY, budget.limitBytes());
        publisher.expireChanges();
        assertThat(read(Query.DELTA)).hasSizeBetween(1, 20);

        nanos.set(Duration.ofMinutes(4).toNanos());
        publisher.expireChanges();
        assertThat(budget.used(Share.DELTAS)).isZero();
    }
}
