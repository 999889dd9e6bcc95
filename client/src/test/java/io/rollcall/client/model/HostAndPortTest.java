package io.rollcall.client.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.internal.HostAndPort;
import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostAndPortTest {
    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "10.0.100.7", "255.255.255.255", "128.200.20.1"})
    void four_decimal_bytes_are_an_address(String text) {
        assertThat(HostAndPort.ipAddress(text).map(InetAddress::getHostAddress)).contains(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "127.1",
                "1.2.3.",
                ".1.2.3",
                "1..2.3",
                "1.2.3.4.",
                "1.2.3.4.5",
                "01.2.3.4",
                "1.2.3.00",
                "256.1.1.1",
                "1.1.1.256",
                "1.1.1.4294967297",
                "1.2.3.4 ",
                "1.2.3.-4",
                "1.2.3.\u0664",
                "a.b.c.d",
                "1.2.3.4:80"
            })
    void other_forms_are_no_address(String text) {
        assertThat(HostAndPort.ipAddress(text)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "db.example, db.example:80",
        "10.0.0.7, 10.0.0.7:80",
        "2001:db8::2, [2001:db8::2]:80",
        "[2001:db8::2], [2001:db8::2]:80",
        "::ffff:10.0.0.7, [::ffff:10.0.0.7]:80"
    })
    void only_an_ipv6_address_gets_brackets_and_only_once(String host, String joined) {
        assertThat(HostAndPort.join(host, 80)).isEqualTo(joined);
    }
}
