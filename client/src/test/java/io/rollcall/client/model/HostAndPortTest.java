package io.rollcall.client.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostAndPortTest {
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
