package io.rollcall.server.registry.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.read.CallerList;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.view.ViewFixtures;
import io.rollcall.server.registry.view.ViewPublisher;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ServicesTest {
    private final ViewPublisher publisher = ViewFixtures.publisher();
    private final RegistryReader reader = ViewFixtures.reader(publisher);
    private final Services services = new Services(reader);

    private CallerList show(String application) {
        publisher.changed(ViewFixtures.shown(application, "a", InstanceStatus.UP));
        return reader.list(Namespace.PUBLIC);
    }

    @Test
    void a_search_after_a_change_needs_memory_for_one_application_only() {
        IntStream.range(0, 3_000).forEach(number -> show("SHOP@@APP-" + number));
        assertThat(services.version(show("CART"), "gone")).isNull();
        publisher.budget().take(Share.READS, publisher.budget().limitBytes());

        CallerList list = show("SHOP@@CART");

        assertThat(services.version(list, "gone")).isNull();
        assertThat(services.endpoints(list, "cart.shop.group")).hasSize(1);
        assertThat(services.hasNamesBelow(list, "shop.group")).isTrue();
    }

    @Test
    void a_name_with_the_hash_of_an_alias_is_unknown() {
        CallerList list = show("AN@@CART");
        assertThat("B/").hasSameHashCodeAs("AN");

        assertThat(services.version(list, "cart.b/.group")).isNull();
        assertThat(services.hasNamesBelow(list, "b/.group")).isFalse();
    }
}
