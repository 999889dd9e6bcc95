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
    private final Pollers pollers = new Pollers(nanos::get, Duration.ofSeconds(70));

    private void pass(int seconds) {
        nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
    }

    @Test
    void the_wait_is_the_delay_however_often_an_address_asks() {
        pollers.polled(ADDRESS);
        pass(200);
        pollers.polled(ADDRESS);

        assertThat(pollers.count()).isEqualTo(new Pollers.Polling(1, Duration.ofSeconds(70)));
    }

    @Test
    void the_wait_covers_one_poll_even_without_a_delay() {
        Pollers hasty = new Pollers(nanos::get, Duration.ZERO);
        hasty.polled(ADDRESS);

        assertThat(hasty.count().slowest()).isEqualTo(Duration.ofSeconds(30));
    }

    @Test
    void a_slow_poller_counts_for_the_whole_of_a_long_delay() {
        Pollers patient = new Pollers(nanos::get, Duration.ofMinutes(10));
        patient.polled(ADDRESS);
        pass(599);

        assertThat(patient.count()).isEqualTo(new Pollers.Polling(1, Duration.ofMinutes(10)));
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
}
