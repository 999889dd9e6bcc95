package io.rollcall.server.registry.view;

import static io.rollcall.server.registry.view.ViewFixtures.seeded;
import static io.rollcall.server.registry.view.ViewFixtures.shown;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.replica.state.LiveInstance;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class RegistryViewTest {
    private static final InstanceStatus[] STATUSES = InstanceStatus.values();

    /** Uses more applications than the index has rows, so that some rows have several. */
    @Test
    void counts_and_applications_are_correct_after_any_changes() {
        RandomGenerator random = seeded(3);
        RegistryView view = RegistryView.EMPTY;
        TreeMap<String, LiveInstance> model = new TreeMap<>();
        for (int step = 0; step < 6_000; step++) {
            String app = "APP" + random.nextInt(700);
            String id = "i" + random.nextInt(3);
            LiveInstance shown = shown(app, id, STATUSES[random.nextInt(STATUSES.length)]);
            long before = view.version();
            if (random.nextInt(3) > 0) {
                view = with(view, shown);
                model.put(app + "/" + id, shown);
                assertThat(view.version()).isGreaterThan(before);
            } else if (model.remove(app + "/" + id) != null) {
                view = with(view, shown.deleted(2));
                assertThat(view.version()).isGreaterThan(before);
            }
            if (step % 200 == 0) {
                check(view, model);
            }
        }
        for (LiveInstance left : List.copyOf(model.values())) {
            view = with(view, left.deleted(2));
        }
        check(view, new TreeMap<>());
    }

    private static RegistryView with(RegistryView view, LiveInstance changed) {
        return view.with(ChangeBatch.of(List.of(changed)));
    }

    private static void check(RegistryView view, Map<String, LiveInstance> model) {
        assertThat(view.applications().counts()).isEqualTo(ApplicationViewTest.recount(model.values()));
        TreeMap<String, LiveInstance> found = new TreeMap<>();
        for (ApplicationView application : view.applications().all()) {
            assertThat(view.applications().get(application.name())).isSameAs(application);
            for (LiveInstance shown : application.instances()) {
                found.put(shown.key().toString(), shown);
            }
        }
        assertThat(found).isEqualTo(model);
    }

    @Test
    void an_unknown_application_is_not_found() {
        assertThat(RegistryView.EMPTY.applications().get("NONE")).isNull();
        assertThat(RegistryView.EMPTY
                        .applications()
                        .without(Map.of("NONE", Set.of("i")))
                        .all())
                .isEmpty();
    }
}
