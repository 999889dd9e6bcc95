package io.rollcall.server.registry.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.cli.why.Machines;
import io.rollcall.server.platform.network.IpLiteral;
import java.net.InetAddress;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

class RegistrationSourcesTest {
    @Test
    void a_storm_stays_within_the_limit_and_leaves_the_notable_source() {
        RegistrationSources sources = new RegistrationSources(InstantSource.fixed(Instant.EPOCH), 10_000);
        InetAddress from = IpLiteral.read("10.0.3.7").orElseThrow();
        Instance local = Machines.shop("local", "localhost", "127.0.0.1");
        sources.registered(local, from, false);

        for (int i = 0; i < 1_000; i++) {
            sources.registered(Machines.shop("s-" + i, "x".repeat(i + 1), "10.0.3.7"), from, false);
            assertThat(sources.bytes()).isLessThanOrEqualTo(10_000);
        }

        assertThat(sources.notable()).containsExactly(local.key());
        assertThat(sources.of(new InstanceKey("SHOP", "s-999"))).hasSize(1);
        assertThat(sources.of(new InstanceKey("SHOP", "s-1"))).isEmpty();
    }
}
