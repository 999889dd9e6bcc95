package io.rollcall.server.registry.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.memory.Allocations;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.view.ViewFixtures;
import io.rollcall.server.registry.view.ViewPublisher;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In these tests, the instance ID has the host name host-ID, and all have the same IP address. */
class InstanceFinderTest {
    private final ViewPublisher publisher = ViewFixtures.publisher();
    private final RegistryReader reader = ViewFixtures.reader(publisher);

    private List<String> onHost(String host) {
        return reader.own()
                .onHosts(Namespace.PUBLIC, Set.of(host))
                .map(each -> each.key().app() + " " + each.key().id())
                .toList();
    }

    @Test
    void a_search_finds_the_current_instances_in_order_after_any_changes() {
        RandomGenerator random = ViewFixtures.seeded(1);
        SortedSet<String> all = new TreeSet<>();
        for (int step = 0; step < 1_000; step++) {
            String app = "APP" + (random.nextBoolean() ? 0 : random.nextInt(300));
            String id = "i" + random.nextInt(200);
            boolean isAdded = random.nextInt(4) > 0;
            publisher.changed(ViewFixtures.shown(
                    app, id, InstanceStatus.UP, isAdded ? ActionType.ADDED : ActionType.DELETED, step));
            all.remove(app + " " + id);
            if (isAdded) {
                all.add(app + " " + id);
            }

            assertThat(onHost("host-" + id))
                    .isEqualTo(
                            all.stream().filter(each -> each.endsWith(" " + id)).toList());
            assertThat(reader.firstWithId(Namespace.PUBLIC, id)
                            .map(found -> found.key().app() + " " + id))
                    .isEqualTo(
                            all.stream().filter(each -> each.endsWith(" " + id)).findFirst());
        }
        assertThat(onHost("10.0.0.1")).isEqualTo(List.copyOf(all));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100})
    void a_search_after_a_change_reads_few_instances(int applications) {
        long small = allocatedAmong(applications, 600);

        assertThat(allocatedAmong(applications, 6_000)).isLessThan(small * 4);
    }

    private long allocatedAmong(int applications, int instances) {
        ViewFixtures.fill(publisher, applications, instances);
        return Allocations.ofReadAfter(
                round -> publisher.changed(
                        ViewFixtures.shown("APP0", "00000", InstanceStatus.UP, ActionType.MODIFIED, round)),
                () -> assertThat(onHost("host-00000")).containsExactly("APP0 00000"));
    }

    @Test
    void a_search_works_without_room_for_the_index() {
        ViewFixtures.fill(publisher, 5_000, 5_000);
        publisher.budget().take(Share.READS, publisher.budget().limitBytes());

        assertThat(onHost("host-00007")).containsExactly("APP7 00007");
        assertThat(publisher.budget().refusals(Share.READS)).isPositive();
    }
}
