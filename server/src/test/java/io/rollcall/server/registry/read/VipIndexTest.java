package io.rollcall.server.registry.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.view.ViewFixtures;
import io.rollcall.server.registry.view.ViewPublisher;
import org.junit.jupiter.api.Test;

class VipIndexTest {
    private final ViewPublisher publisher = ViewFixtures.publisher();
    private final RegistryReader reader = ViewFixtures.reader(publisher);

    @Test
    void a_virtual_address_is_found_without_room_for_the_index() {
        for (int i = 0; i < 3_000; i++) {
            LiveInstance shown = ViewFixtures.shown("APP" + i, "one", InstanceStatus.UP);
            publisher.changed(shown.withEncoded(
                    EncodedInstance.of(shown.encoded().instance().withVips(new Vips("host-" + i + ":8080", null)))));
        }
        publisher.budget().take(Share.READS, publisher.budget().limitBytes());

        Query address = new Query.VirtualAddress(Namespace.PUBLIC, "host-7:8080", false);

        assertThat(ViewFixtures.byKey(ViewFixtures.read(reader, address, ViewFixtures.GZIP)))
                .containsOnlyKeys(new InstanceKey("APP7", "one"));
        assertThat(publisher.budget().refusals(Share.READS)).isPositive();
    }
}
