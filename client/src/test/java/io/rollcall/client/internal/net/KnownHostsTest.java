package io.rollcall.client.internal.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.model.internal.HostAndPort;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KnownHostsTest {
    private static final InetAddress OLD = HostAndPort.ipAddress("127.0.0.2").orElseThrow();
    private static final InetAddress NEW = HostAndPort.ipAddress("127.0.0.1").orElseThrow();

    private final Map<String, List<InetAddress>> dns = new HashMap<>(Map.of("a", List.of(OLD)));
    private final List<Runnable> hanging = new ArrayList<>();
    private boolean hangs;
    private int lookUps;
    private long nanos;
    private final KnownHosts hosts = new KnownHosts(this::resolve, this::run, () -> nanos);

    private List<InetAddress> resolve(String host) throws UnknownHostException {
        lookUps++;
        return Optional.ofNullable(dns.get(host)).orElseThrow(UnknownHostException::new);
    }

    private void run(Runnable lookUp) {
        if (hangs) {
            hanging.add(lookUp);
        } else {
            lookUp.run();
        }
    }

    private List<InetAddress> addressesAfter(Duration time) throws IOException {
        nanos += time.toNanos();
        return hosts.addresses("a", Duration.ZERO);
    }

    @Test
    void the_last_address_stays_in_use_until_dns_has_a_new_one() throws IOException {
        hosts.prepare("a");
        dns.clear();
        assertThat(addressesAfter(Duration.ofDays(7))).containsExactly(OLD);
        assertThat(hosts.failures()).isEqualTo(Map.of("a", List.of(OLD)));

        dns.put("a", List.of(NEW));
        assertThat(addressesAfter(KnownHosts.REFRESH)).containsExactly(NEW);
        assertThat(hosts.failures()).isEmpty();
    }

    @Test
    void a_hanging_look_up_takes_one_thread_and_holds_no_caller() throws IOException {
        hosts.prepare("a");
        hangs = true;
        assertThat(addressesAfter(KnownHosts.REFRESH)).containsExactly(OLD);
        assertThat(hosts.failures()).isEmpty();

        nanos += Duration.ofHours(1).toNanos();
        assertThat(hosts.addresses("a", Duration.ofDays(1))).containsExactly(OLD);
        assertThat(hanging).hasSize(1);
        assertThat(hosts.failures()).containsOnlyKeys("a");
    }

    @Test
    void a_late_first_answer_serves_the_next_caller() throws IOException {
        hangs = true;
        assertThatThrownBy(() -> addressesAfter(Duration.ZERO))
                .isInstanceOf(UnknownHostException.class)
                .hasMessage("DNS does not respond for a");

        hanging.remove(0).run();
        assertThat(addressesAfter(Duration.ofSeconds(10))).containsExactly(OLD);
    }

    @Test
    void an_unknown_host_is_reported_only_while_it_is_in_use() {
        dns.clear();
        assertThatThrownBy(() -> addressesAfter(Duration.ZERO)).hasMessage("DNS has no address for a");
        assertThat(hosts.failures()).isEqualTo(Map.of("a", List.of()));

        nanos += Duration.ofMinutes(3).toNanos();
        assertThat(hosts.failures()).isEmpty();
    }

    @Test
    void requests_share_a_look_up_and_ip_addresses_need_none() throws IOException {
        addressesAfter(Duration.ZERO);
        addressesAfter(KnownHosts.REFRESH.minusMillis(1));

        assertThat(hosts.addresses("127.0.0.1", Duration.ZERO)).containsExactly(NEW);
        assertThat(hosts.addresses("[::1]", Duration.ZERO))
                .containsExactly(HostAndPort.ipAddress("::1").orElseThrow());
        assertThat(lookUps).isOne();
    }

    @Test
    void the_address_that_accepts_a_connection_becomes_the_first() throws IOException {
        dns.put("a", List.of(OLD, NEW));
        try (ServerSocket server = new ServerSocket(0, 1, NEW);
                SocketChannel channel = hosts.connect("a", server.getLocalPort(), Eventually.PATIENCE)) {
            assertThat(channel.socket().getInetAddress()).isEqualTo(NEW);
            assertThat(hosts.candidates("a", server.getLocalPort(), Duration.ZERO))
                    .containsExactly(NEW, OLD);
        }
    }

    @Test
    void a_failed_address_stays_last_at_its_port_even_if_dns_rotates() throws IOException {
        InetAddress third = HostAndPort.ipAddress("127.0.0.3").orElseThrow();
        dns.put("a", List.of(OLD, NEW, third));
        hosts.prepare("a");
        hosts.demote("a", OLD, 1);
        hosts.demote("a", NEW, 1);
        dns.put("a", List.of(NEW, third, OLD));

        assertThat(addressesAfter(KnownHosts.REFRESH)).containsExactly(OLD, NEW, third);
        assertThat(hosts.candidates("a", 1, Duration.ZERO)).containsExactly(third, OLD, NEW);
        assertThat(hosts.candidates("a", 2, Duration.ZERO)).containsExactly(OLD, NEW, third);
    }

    @Test
    void a_saved_address_applies_only_until_dns_answers() throws IOException {
        dns.clear();
        hosts.restore(Map.of("a", List.of(OLD)));
        assertThat(addressesAfter(Duration.ZERO)).containsExactly(OLD);
        assertThat(hosts.failures()).isEqualTo(Map.of("a", List.of(OLD)));

        dns.put("a", List.of(NEW));
        assertThat(addressesAfter(KnownHosts.REFRESH)).containsExactly(NEW);
        dns.clear();
        assertThat(addressesAfter(KnownHosts.REFRESH)).containsExactly(NEW);
    }

    @Test
    void a_slow_look_up_has_five_seconds_before_a_saved_address_applies() throws IOException {
        hangs = true;
        hosts.restore(Map.of("a", List.of(OLD)));
        hosts.prepare("a");
        assertThatThrownBy(() -> addressesAfter(Duration.ofSeconds(5))).hasMessage("DNS does not respond for a");

        nanos++;
        assertThat(hosts.addresses("a", Duration.ofDays(1))).containsExactly(OLD);
    }
}
