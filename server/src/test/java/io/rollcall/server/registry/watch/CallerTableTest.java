package io.rollcall.server.registry.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.wire.Namespace;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CallerTableTest {
    private final AtomicLong nanos = new AtomicLong(-5);

    /** Has room for two reads. */
    private final CallerTable table = new CallerTable(nanos::get, 700);

    private void read(String name, Duration lasts) {
        table.read(
                CallerTable.Interest.of(Namespace.PUBLIC, name, InetAddress.getLoopbackAddress(), null, "DNS"), lasts);
    }

    private Map<String, Long> agesAfter(int seconds) {
        nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
        Map<String, Long> ages = new TreeMap<>();
        table.forEachRead((interest, age) -> ages.put(interest.name(), age.toSeconds()));
        return ages;
    }

    @Test
    void a_read_is_forgotten_five_minutes_after_its_last_answer_has_expired() {
        read("a", Duration.ZERO);
        read("b", Duration.ofHours(1));
        assertThat(agesAfter(200)).isEqualTo(Map.of("A", 200L, "B", 200L));
        read("A", Duration.ZERO);
        read("B", Duration.ZERO);

        assertThat(agesAfter(300)).isEqualTo(Map.of("A", 300L, "B", 300L));
        assertThat(agesAfter(1)).containsOnlyKeys("B");
        assertThat(agesAfter(3_400)).isEmpty();
    }

    @Test
    void the_name_of_a_client_takes_room() {
        table.read(CallerTable.Interest.of(Namespace.PUBLIC, "a", InetAddress.getLoopbackAddress(), null, "Eureka")
                .by(CallerTable.Claim.of("shop")));
        read("b", Duration.ZERO);

        assertThat(agesAfter(0)).containsOnlyKeys("A");
    }

    @Test
    void a_full_table_says_that_it_leaves_reads_out_until_old_ones_expire() {
        read("a", Duration.ZERO);
        read("b", Duration.ZERO);
        assertThat(table.isComplete()).isTrue();
        read("c", Duration.ZERO);

        assertThat(table.isComplete()).isFalse();
        assertThat(agesAfter(0)).containsOnlyKeys("A", "B");
        assertThat(agesAfter(301)).isEmpty();
        read("c", Duration.ZERO);
        assertThat(agesAfter(0)).containsOnlyKeys("C");
        assertThat(table.isComplete()).isTrue();
    }
}
