package io.rollcall.client.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.ClientSettings;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InvalidInstanceException;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The instance that a program describes with a name and a port. */
class OwnInstanceTest {
    @Test
    void it_has_the_address_towards_the_servers_a_stable_id_and_the_zone() {
        ClientSettings settings = ClientSettings.builder()
                .instance("orders", 8080, own -> own.withMoreMetadata(Map.of("weight", "3")))
                .zone("east")
                .server("http://127.0.0.1:8761")
                .build();

        Instance own = Objects.requireNonNull(settings.instance());
        assertThat(own.key()).hasToString("ORDERS/127.0.0.1:orders:8080");
        assertThat(own.hostName()).isEqualTo(own.ipAddr()).isEqualTo("127.0.0.1");
        assertThat(own.port()).isEqualTo(new Port(8080, true));
        assertThat(own.metadata()).isEqualTo(Map.of("zone", "east", "weight", "3"));
        assertThat(settings.lookUp().scope().caller()).isEqualTo("ORDERS");
    }

    @Test
    void invalid_values_are_refused() {
        assertThatThrownBy(() -> ClientSettings.builder()
                        .server("http://127.0.0.1:8761")
                        .instance("orders", 0)
                        .build())
                .isInstanceOf(InvalidInstanceException.class)
                .hasMessageContaining("port 0");
        assertThatThrownBy(() -> Instance.of("ORDERS", "o-1", "h", "h", new Port(0, true)))
                .hasMessageContaining("port 0");
        assertThatThrownBy(() -> new LeaseTerms(-5, 90)).hasMessageContaining("-5 s and 90 s");
        assertThatThrownBy(() -> new LeaseTerms(30, 0)).hasMessageContaining("30 s and 0 s");
        assertThatThrownBy(() -> ClientSettings.builder().instance("orders", 80).build())
                .hasMessage("no server is given");
    }
}
