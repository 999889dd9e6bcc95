package io.rollcall.server.protocol.nacos.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.cluster.ConfigClient;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ConfigClientsTest {
    private Duration now = Duration.ZERO;
    private final ConfigClients clients = new ConfigClients(() -> now.toNanos());

    /** Returns whether the client is new. */
    private boolean ask(int host, String dataId) throws UnknownHostException {
        return clients.saw(InetAddress.getByAddress(new byte[] {10, 9, 0, (byte) host}), new ConfigName(dataId, "G"))
                .isPresent();
    }

    @Test
    void a_client_is_listed_until_an_hour_after_its_last_request() throws UnknownHostException {
        assertThat(ask(1, "steady")).isTrue();
        ask(2, "gone");
        now = Duration.ofMinutes(59);
        assertThat(ask(1, "steady")).isFalse();
        assertThat(clients.list()).hasSize(2);

        now = Duration.ofMinutes(60);

        assertThat(clients.list()).containsExactly(new ConfigClient("10.9.0.1", "steady", "G", false, 60_000));
    }

    @Test
    void the_entries_and_their_texts_are_limited() throws UnknownHostException {
        for (int host = 0; host < 50; host++) {
            for (int name = 0; name < 10; name++) {
                ask(host, name + "\n" + "x".repeat(1_000));
            }
        }

        assertThat(ask(99, "late")).isFalse();
        assertThat(clients.list()).hasSize(200);
        assertThat(clients.list().get(0).dataId()).isEqualTo("0?" + "x".repeat(98) + "...");
        assertThat(clients.list())
                .filteredOn(client -> client.address().equals("10.9.0.0"))
                .hasSize(5);
    }
}
