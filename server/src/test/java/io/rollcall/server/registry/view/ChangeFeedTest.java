package io.rollcall.server.registry.view;

import static io.rollcall.server.registry.view.ViewFixtures.shown;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.registry.read.RegistryReader;
import io.rollcall.server.registry.view.changes.ChangeFeed;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangeFeedTest {

    private static final Namespace DEV = new Namespace("Dev");

    private final ViewPublisher publisher = ViewFixtures.publisher();
    private final RegistryReader reader = ViewFixtures.reader(publisher);

    @Test
    void each_subscriber_gets_each_change_until_it_closes() {
        List<String> first = new ArrayList<>();
        List<String> second = new ArrayList<>();
        ChangeFeed.Subscription closing = reader.changes().subscribe(key -> first.add(key.id()));
        reader.changes().subscribe(key -> second.add(key.id()));

        publisher.changed(shown("ORDERS", "a", InstanceStatus.UP));
        closing.close();
        publisher.changed(shown("ORDERS", "b", InstanceStatus.UP));

        assertThat(first).containsExactly("a");
        assertThat(second).containsExactly("a", "b");
    }

    @Test
    void a_failing_subscriber_stops_neither_the_write_nor_the_other_subscribers() {
        List<String> seen = new ArrayList<>();
        reader.changes().subscribe(key -> {
            throw new IllegalStateException("planned failure");
        });
        reader.changes().subscribe(key -> seen.add(key.id()));

        publisher.changed(shown("ORDERS", "a", InstanceStatus.UP));

        assertThat(seen).containsExactly("a");
    }

    @Test
    void endpoints_are_the_same_object_until_their_application_changes() {
        publisher.changed(shown("ORDERS", "a", InstanceStatus.UP));
        List<Endpoint> before = reader.list(Namespace.PUBLIC).endpoints("orders");

        publisher.changed(shown("BILLING", "b", InstanceStatus.UP));
        assertThat(reader.list(Namespace.PUBLIC).endpoints("ORDERS")).isSameAs(before);

        publisher.changed(shown("ORDERS", "a", InstanceStatus.DOWN));
        assertThat(reader.list(Namespace.PUBLIC).endpoints("ORDERS"))
                .singleElement()
                .satisfies(endpoint -> {
                    assertThat(endpoint.status()).isEqualTo(InstanceStatus.DOWN);
                    assertThat(endpoint.hostName()).isEqualTo("host-a");
                    assertThat(endpoint.port().number()).isEqualTo(8080);
                    assertThat(endpoint.ephemeral()).isTrue();
                });
    }

    @Test
    void namespaces_have_their_own_applications_and_endpoints() {
        publisher.changed(shown("ORDERS", "a", InstanceStatus.UP));
        publisher.changed(shown(DEV.stored("billing"), "b", InstanceStatus.UP));

        assertThat(reader.list(DEV).applications()).containsExactly("BILLING");
        assertThat(reader.list(Namespace.PUBLIC).applications()).containsExactly("ORDERS");
        assertThat(reader.list(DEV).endpoints("billing"))
                .extracting(Endpoint::application)
                .containsExactly("BILLING");
        assertThat(reader.list(DEV).endpoints("orders")).isEmpty();
        assertThat(reader.list(Namespace.PUBLIC).endpoints("DEV/BILLING")).isEmpty();
        assertThat(reader.own().namespaces()).containsOnlyKeys(DEV, Namespace.PUBLIC);

        publisher.changed(shown(DEV.stored("billing"), "b", InstanceStatus.UP).deleted(2));
        assertThat(reader.own().namespaces()).containsOnlyKeys(Namespace.PUBLIC);
    }
}
