package io.rollcall.server.registry.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.wire.Namespace;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CallerTableTest {
    private final AtomicLong nanos = new AtomicLong(-5);

    /** Has room for two reads. */
    private final CallerTable table = new CallerTable(nanos::get, () -> 700);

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
    void a_named_read_displaces_a_reader_of_the_whole_list_but_not_the_reverse() {
        read(CallerTable.ALL, Duration.ZERO);
        read("a", Duration.ZERO);

        read("b", Duration.ZERO);
        assertThat(table.isComplete()).isFalse();
        read(CallerTable.ALL, Duration.ZERO);

        assertThat(agesAfter(0)).containsOnlyKeys("A", "B");
    }

    @ParameterizedTest
    @CsvSource({"128, 1000", "256, 10000", "1024, 100000"})
    void the_table_holds_the_fleet_that_the_heap_is_sized_for(long heapMib, int instances) {
        HeapBudget budget = new HeapBudget(heapMib << 20);
        budget.take(Share.REGISTRY, 2_000L * instances);
        CallerTable sized = new CallerTable(nanos::get, budget);

        readAs(sized, instances, CallerTable.ALL);

        assertThat(sized.isComplete()).isTrue();
    }

    @Test
    void a_growing_registry_takes_the_room_of_readers_of_the_whole_list_first() {
        HeapBudget budget = new HeapBudget(256 << 20);
        CallerTable sized = new CallerTable(nanos::get, budget);
        readAs(sized, 10_000, CallerTable.ALL);
        readAs(sized, 1_000, "CART");
        assertThat(budget.used(Share.CALLERS)).isPositive();

        budget.take(Share.REGISTRY, budget.room(Share.REGISTRY));
        sized.trim();

        List<String> names = new ArrayList<>();
        sized.forEachRead((interest, age) -> names.add(interest.name()));
        assertThat(Collections.frequency(names, "CART")).isEqualTo(1_000);
        assertThat(budget.used(Share.CALLERS)).isZero();
        assertThat(sized.isComplete()).isFalse();
    }

    private static void readAs(CallerTable into, int clients, String name) {
        for (int i = 0; i < clients; i++) {
            into.read(CallerTable.Interest.of(Namespace.PUBLIC, name, InetAddress.getLoopbackAddress(), null, "Eureka")
                    .by(CallerTable.Claim.of("orders-service-" + i)));
        }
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
