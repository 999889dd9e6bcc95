package io.rollcall.server.platform.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlacementTest {
    @ParameterizedTest
    @CsvSource({
        "Web-3.Example.org., web-3.example.org",
        "[2001:DB8:0:0:0:0:0:07], 2001:db8::7",
        "1:0:0:2:0:0:0:3, 1:0:0:2::3",
        "1:0:2:3:4:5:6:7, 1:0:2:3:4:5:6:7",
        "0:0:0:0:0:0:0:1, ::1",
        "1:0:0:0:0:0:0:0, 1::",
        "::, ::",
        "fe80::1%eth0, fe80::1",
        "::ffff:10.0.0.3, 10.0.0.3",
        "web:80, web:80"
    })
    void a_host_has_one_spelling(String registered, String shown) {
        Placement placement = new Placement(registered, registered, "");

        assertThat(placement.host()).isEqualTo(shown);
        assertThat(placement.isOn(registered)).isTrue();
        assertThat(placement.isOn(shown)).isTrue();
    }

    @Test
    void the_address_replaces_the_host_name_localhost() {
        assertThat(new Placement("localhost", "10.0.0.3", "").host()).isEqualTo("10.0.0.3");
        assertThat(new Placement("localhost", "127.0.0.1", "").host()).isEqualTo("localhost");
    }

    @Test
    void instances_share_a_host_by_name_or_by_an_address_other_than_loopback() {
        Placement named = new Placement("web-3", "10.0.0.3", "");
        Placement local = new Placement("WEB-3", "127.0.0.1", "");

        assertThat(Placement.sharedHost(List.of(named, local))).contains("web-3");
        assertThat(Placement.sharedHost(List.of(named, new Placement("10.0.0.3", "10.0.0.3", ""))))
                .contains("10.0.0.3");
        assertThat(Placement.sharedHost(List.of(local, new Placement("web-4", "127.0.0.1", ""))))
                .isEmpty();
    }

    @Test
    void instances_without_a_zone_share_none() {
        assertThat(Placement.sharedZone(List.of(new Placement("a", "a", "EU"), new Placement("b", "b", "eu"))))
                .contains("eu");
        assertThat(Placement.sharedZone(List.of(new Placement("a", "a", "")))).isEmpty();
    }
}
