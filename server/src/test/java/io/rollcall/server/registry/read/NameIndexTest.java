package io.rollcall.server.registry.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.memory.Grant;
import io.rollcall.server.registry.view.ViewFixtures;
import io.rollcall.server.registry.view.ViewPublisher;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** In these tests, an application is indexed under the ids of its instances. */
class NameIndexTest {
    private final ViewPublisher publisher = ViewFixtures.publisher();
    private final RegistryReader reader = ViewFixtures.reader(publisher);
    private final List<String> read = new ArrayList<>();

    private CallerList change(String application, String id, ActionType action) {
        publisher.changed(ViewFixtures.shown(application, id, InstanceStatus.UP, action, 1));
        return reader.list(Namespace.PUBLIC);
    }

    private NameIndex<Integer> update(NameIndex<Integer> index, CallerList list) {
        read.clear();
        try (Grant grant = reader.grant()) {
            return index.updated(list, grant, application -> {
                read.add(application);
                int[] hashes = list.instances(application).stream()
                        .mapToInt(each -> each.key().id().hashCode())
                        .toArray();
                return new NameIndex.Names<>(hashes, hashes.length, 16);
            });
        }
    }

    @Test
    void an_update_reads_only_the_changed_application() {
        ViewFixtures.fill(publisher, 1_000, 1);
        NameIndex<Integer> before = update(NameIndex.empty(), change("CART", "a", ActionType.ADDED));

        NameIndex<Integer> now = update(before, change("CART", "b", ActionType.ADDED));

        assertThat(read).containsExactly("CART");
        assertThat(now.candidates("b".hashCode())).containsExactly("CART");
        assertThat(now.value("CART")).isEqualTo(2);
        assertThat(before.candidates("b".hashCode())).isEmpty();
    }

    @Test
    void an_update_to_any_older_or_newer_list_finds_the_names_of_that_list() {
        RandomGenerator random = ViewFixtures.seeded(1);
        List<CallerList> lists = new ArrayList<>();
        NameIndex<Integer> index = NameIndex.empty();
        for (int step = 0; step < 500; step++) {
            String id = "i" + random.nextInt(3);
            lists.add(change(
                    "APP-" + random.nextInt(60), id, random.nextBoolean() ? ActionType.ADDED : ActionType.DELETED));
            CallerList list = lists.get(random.nextInt(lists.size()));

            index = update(index, list);

            assertThat(index.candidates(id.hashCode()))
                    .containsExactlyInAnyOrderElementsOf(list.applications().stream()
                            .filter(name -> list.find(new InstanceKey(name, id)) != null)
                            .toList());
            assertThat(index.bytes()).isEqualTo(update(NameIndex.empty(), list).bytes());
        }
    }
}
