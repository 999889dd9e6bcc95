package io.rollcall.spring.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;
import io.rollcall.testkit.Ports;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.info.Info;

class RegistryMetricsTest {
    /** Sends no request, because it looks up nothing. */
    private final RegistryClient client = RegistryClient.start(ClientSettings.builder()
            .server("http://127.0.0.1:" + Ports.refusing())
            .withoutLookUp()
            .build());

    @Test
    void metrics_and_info_show_what_the_client_knows() {
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        new RegistryMetrics(client).bindTo(meters);
        assertThat(meters.get("rollcall.client.watching").gauge().value()).isZero();
        assertThat(meters.get("rollcall.client.renewals").functionCounter().count())
                .isZero();

        Info.Builder info = new Info.Builder();
        new RegistryInfo(client).contribute(info);
        assertThat(info.build().get("rollcall").toString()).contains("source=NONE", "stale=true", "instances=0");
        client.close();
    }
}
