package io.rollcall.server.registry.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.DataCenter;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Labels;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Links;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.Vips;
import io.rollcall.client.wire.EncodedInstance;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InstanceAddressTest {
    @ParameterizedTest
    @CsvSource({
        "true, true, ' west ', east, 80, west",
        "false, true, '', east, 443, east",
        "false, false, , , 0, ''",
        "true, false, 'a\"ö', , 80, 'a\"ö'"
    })
    void the_encoded_and_the_decoded_instance_have_the_same_address(
            boolean plain,
            boolean secure,
            @Nullable String zone,
            @Nullable String amazonZone,
            int port,
            String shownZone) {
        Instance instance = new Instance(
                new InstanceKey("SHOP", "1"),
                true,
                "vm-1",
                "10.0.0.1",
                InstanceStatus.UP,
                new Port(80, plain),
                new Port(443, secure),
                amazonZone == null
                        ? DataCenter.MY_OWN
                        : new DataCenter(
                                DataCenter.Kind.AMAZON,
                                "Amazon",
                                new TreeMap<>(Map.of("ami-id", "1", "availability-zone", amazonZone, "zone", "wrong"))),
                LeaseTerms.DEFAULT,
                zone == null ? Map.of() : new TreeMap<>(Map.of("port", "1", "zone", zone)),
                Links.NONE,
                new Vips("shop", null),
                Labels.NONE,
                1);

        assertThat(InstanceAddress.decode(EncodedInstance.of(instance)))
                .isEqualTo(InstanceAddress.of(instance))
                .isEqualTo(new InstanceAddress("vm-1", "10.0.0.1", port, shownZone));
    }
}
