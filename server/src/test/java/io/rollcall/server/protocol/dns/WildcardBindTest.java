package io.rollcall.server.protocol.dns;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.cluster.settings.IneffectiveSetting;
import io.rollcall.server.platform.network.IpLiteral;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WildcardBindTest {

    @ParameterizedTest
    @CsvSource({"'10.0.0.5 10.0.0.6', true", "'10.0.0.5 127.0.0.1 169.254.0.1 fd00::1 fd00::2', false"})
    void only_a_second_ipv4_address_that_others_reach_counts(String addresses, boolean isFound) {
        List<InetAddress> own = Stream.of(addresses.split(" ", -1))
                .map(text -> IpLiteral.read(text).orElseThrow())
                .toList();

        assertThat(WildcardBind.finding("a", own).map(IneffectiveSetting::detail))
                .isEqualTo(Optional.of("The addresses are 10.0.0.5, 10.0.0.6.").filter(any -> isFound));
    }
}
