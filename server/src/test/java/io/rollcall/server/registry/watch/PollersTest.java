package io.rollcall.server.registry.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PollersTest {
    private static final InetAddress ADDRESS = InetAddress.getLoopbackAddress();

    private final AtomicLong nanos = new AtomicLong(1);
    private final Pollers pollers = new Pollers(nanos::get);

    private void pass(int seconds) {
        nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
    }

    @Test
    void two_clients_behind_one_address_do_not_shorten_the_reported_interval() {
        for (int i = 0; i < 3; i++) {
            pollers.polled(ADDRESS);
            pass(1);
            pollers.polled(ADDRESS);
            pass(29);
        }

        assertThat(pollers.count()).isEqualTo(new Pollers.Polling(1, Duration.ofSeconds(30)));
    }

    @Test
    void a_longer_interval_than_the_default_is_reported() {
        pollers.polled(ADDRESS);
        pass(45);
        pollers.polled(ADDRESS);

        assertThat(pollers.count().slowest()).isEqualTo(Duration.ofSeconds(45));
    }

    @Test
    void the_interval_of_a_long_poll_starts_with_its_answer() {
        pollers.polled(ADDRESS, Duration.ofSeconds(60));
        pass(60);
        pollers.polled(ADDRESS, Duration.ofSeconds(60));
        pass(59);

        assertThat(pollers.count()).isEqualTo(new Pollers.Polling(1, Duration.ofSeconds(30)));
    }

    @Test
    void an_address_counts_while_it_may_cache_an_answer() {
        pollers.polledAndCaches(ADDRESS, Duration.ofHours(1));
        pollers.polled(ADDRESS);
        pass(600);

        assertThat(pollers.count()).isEqualTo(new Pollers.Polling(1, Duration.ofMinutes(50)));
    }

    @Test
    void a_new_poller_evicts_expired_addresses_from_a_full_table() throws UnknownHostException {
        for (int i = 0; i < Pollers.MAX_ADDRESSES; i++) {
            pollers.polled(InetAddress.getByAddress(new byte[] {10, 0, (byte) (i >> 8), (byte) i}));
        }
        pass(301);

        pollers.polled(ADDRESS);

        assertThat(pollers.count().addresses()).isOne();
    }

    @Test
    void an_address_without_requests_is_forgotten_after_five_minutes() {
        pollers.polled(ADDRESS);
        pass(301);

        assertThat(pollers.count()).isEqualTo(new Pollers.Polling(0, Duration.ZERO));
    }

    @Test
    void a_stopped_caller_does_not_lengthen_the_reported_interval() {
        pollers.polled(ADDRESS);
        pass(200);

        assertThat(pollers.count().slowest()).isEqualTo(Duration.ofSeconds(30));
    }
}
