package io.rollcall.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.Drained;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How long a stop waits for clients that poll or cache. */
class RollcallServiceRegistryTest {
    @ParameterizedTest
    @CsvSource({
        "PT0S,  PT2M, PT35S", // no poller, but Spring Cloud Alibaba caches a pushed list
        "PT0S,  PT0S, PT0S",
        "PT30S, PT2M, PT65S", // one poll, and the list that its load balancer keeps
        "PT30S, PT5S, PT5S",
        "PT30S, PT0S, PT0S"
    })
    void a_stop_waits_until_no_caller_has_the_old_list(Duration slowestPoll, Duration limit, Duration wait) {
        Drained drained = new Drained(0, 1, 1, slowestPoll, true);

        assertThat(RollcallServiceRegistry.untilCachesExpire(drained, limit)).isEqualTo(wait);
    }
}
