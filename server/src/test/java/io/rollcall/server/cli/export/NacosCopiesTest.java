package io.rollcall.server.cli.export;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.protocol.nacos.mapping.CopyMark;
import io.rollcall.server.protocol.nacos.mapping.NacosInstance;
import io.rollcall.server.protocol.nacos.mapping.ServiceName;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NacosCopiesTest {
    private final MemoryNacos nacos = new MemoryNacos();
    private final AtomicLong nanos = new AtomicLong();
    private final Map<ServiceName, List<NacosInstance>> wanted = new LinkedHashMap<>();
    private final NacosCopies export = start();

    private NacosCopies start() {
        return new NacosCopies(attempt -> nacos.connect(), Map.copyOf(wanted), nanos::get);
    }

    private static NacosInstance original(int port) {
        return new NacosInstance("10.0.0.1", port, "", 1, true, true, true, Map.of());
    }

    private static NacosInstance copy(int port) {
        return CopyMark.copyOf(original(port));
    }

    private static NacosInstance tooLong(int port) {
        return CopyMark.copyOf(original(port).withMetadata(Map.of("note", "x".repeat(MemoryNacos.MAX_METADATA))));
    }

    private void change(String service, NacosInstance... copies) {
        wanted.put(new ServiceName("", service), List.of(copies));
        wanted.values().removeIf(List::isEmpty);
        export.want(new LinkedHashMap<>(wanted));
    }

    private void want(String service, NacosInstance... copies) {
        change(service, copies);
        pass(Duration.ZERO);
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
        for (int rounds = 0; export.work(); rounds++) {
            assertThat(rounds).as("rounds without a pause").isLessThan(1_000);
        }
    }

    private void wantHundredServices() {
        IntStream.range(0, 100).forEach(number -> want("s" + number, copy(1)));
    }

    private List<String> problems() {
        return export.status().problems();
    }

    @Test
    void a_service_returns_after_its_last_instance_has_left() {
        want("shop", copy(1));
        want("shop");
        assertThat(nacos.ports("shop")).isEmpty();

        want("shop", copy(1));

        assertThat(nacos.ports("shop")).containsExactly(1);
    }

    @Test
    void the_periodic_comparison_writes_only_the_service_that_nacos_has_lost() {
        wantHundredServices();
        nacos.writes.clear();
        nacos.connections.get(0).batches.remove("s7");

        pass(ConnectionCopies.PERIOD);

        assertThat(nacos.writes).containsExactly("s7");
        assertThat(nacos.ports("s7")).containsExactly(1);
        assertThat(problems()).singleElement().asString().contains("s7: 10.0.0.1:1", "does not list it");

        pass(ConnectionCopies.PERIOD);
        assertThat(problems()).isEmpty();
    }

    @Test
    void a_copy_gives_way_while_a_nacos_client_has_its_address() {
        want("shop", copy(1));
        MemoryNacos.Connection client = nacos.connect();
        client.batches.put("shop", List.of(original(1)));

        pass(ConnectionCopies.PERIOD);
        assertThat(nacos.list("shop")).containsExactly(original(1));
        assertThat(export.status().line()).isEqualTo("1 instance of 1 service: 0 copied; 1 registered at Nacos itself");

        client.close();
        pass(ConnectionCopies.SHORT_PERIOD);
        assertThat(nacos.list("shop")).containsExactly(copy(1));
    }

    @Test
    void the_unhealthy_leftover_of_a_moved_process_does_not_keep_its_copy_out() {
        nacos.connect().batches.put("shop", List.of(original(1).unhealthy()));

        want("shop", copy(1));

        assertThat(nacos.list("shop")).contains(copy(1));
    }

    @Test
    void a_second_export_registers_the_copies_although_nacos_lists_them() {
        want("shop", copy(1));
        start().work();

        export.close();

        assertThat(nacos.ports("shop")).containsExactly(1);
    }

    @Test
    void after_a_restart_of_nacos_the_copies_return_and_a_change_goes_first() {
        wantHundredServices();
        nacos.connections.clear();
        pass(Duration.ZERO);
        assertThat(export.status().line()).contains("no connection to Nacos");
        nanos.addAndGet(NacosCopies.RECONNECT.toNanos());
        export.work();

        change("s99", copy(2));
        export.work();

        assertThat(nacos.ports("s99")).containsExactly(2);
        assertThat(nacos.ports("s98")).isEmpty();
        pass(Duration.ZERO);
        assertThat(export.status().line()).isEqualTo("100 instances of 100 services: 100 copied");
    }

    @Test
    void a_slow_nacos_keeps_the_copies_until_the_next_connection_has_them_all() {
        wantHundredServices();
        nacos.isSilent = true;
        want("s0");
        pass(Duration.ofMinutes(1));
        nacos.isSilent = false;
        nanos.addAndGet(NacosCopies.RECONNECT.toNanos());

        while (export.work()) {
            assertThat(nacos.ports("s99")).containsExactly(1);
        }

        assertThat(nacos.connections).hasSize(1);
        assertThat(nacos.ports("s0")).isEmpty();
    }

    @Test
    void the_previous_connection_keeps_the_copies_while_the_next_one_cannot_log_in() {
        wantHundredServices();
        nacos.isSilent = true;
        want("s0");

        nacos.isSilent = false;
        nacos.failsLogins = true;
        pass(NacosCopies.RECONNECT);
        assertThat(nacos.ports("s99")).containsExactly(1);

        nacos.failsLogins = false;
        nanos.addAndGet(ConnectionCopies.SHORT_PERIOD.toNanos());
        while (export.work()) {
            assertThat(nacos.ports("s99")).containsExactly(1);
        }
        assertThat(nacos.connections).hasSize(1);
    }

    @Test
    void a_copy_that_a_stopped_member_has_left_is_named_until_nacos_drops_it() {
        want("shop", copy(1), copy(2));
        nacos.connections.clear();
        MemoryNacos.Connection keptByPeers = nacos.connect();
        keptByPeers.batches.put("shop", List.of(copy(1), copy(2)));
        want("shop");
        pass(NacosCopies.RECONNECT);
        assertThat(problems()).isEmpty();

        pass(ConnectionCopies.SHORT_PERIOD);
        assertThat(problems())
                .singleElement()
                .asString()
                .startsWith("shop: 10.0.0.1:1 and 1 more: Nacos still lists a copy");

        keptByPeers.close();
        pass(ConnectionCopies.SHORT_PERIOD);
        assertThat(problems()).isEmpty();
    }

    @Test
    void an_idle_export_notices_a_silent_server() {
        nacos.isSilent = true;

        pass(Duration.ofSeconds(3));

        assertThat(problems()).containsExactly("no response");
    }

    @Test
    void an_invalid_copy_is_named_and_keeps_no_other_copy_out() {
        want(
                "shop",
                IntStream.range(0, 500)
                        .mapToObj(port -> port == 77 ? tooLong(port) : copy(port))
                        .toArray(NacosInstance[]::new));

        assertThat(nacos.ports("shop")).hasSize(499).doesNotContain(77);
        assertThat(nacos.writes).hasSizeLessThan(40);
        assertThat(problems()).containsExactly("shop: 10.0.0.1:77: Nacos responds with 400. It says: too long");

        want("shop", copy(77));
        assertThat(nacos.ports("shop")).containsExactly(77);
        assertThat(problems()).isEmpty();
    }

    @Test
    void refused_metadata_delays_neither_a_removal_nor_a_change_of_health() {
        want("shop", copy(1), copy(2), copy(3));

        change("shop", tooLong(1), tooLong(2).unhealthy());
        export.work();
        export.work();

        assertThat(nacos.list("shop")).containsExactly(copy(1), copy(2).unhealthy());
    }

    @Test
    void a_refused_service_is_tried_again_and_blocks_no_other() {
        nacos.forbidden.add("pay");
        change("pay", copy(1));
        want("shop", copy(2));
        assertThat(nacos.ports("shop")).containsExactly(2);
        assertThat(problems()).containsExactly("pay: Nacos responds with 403. It says: no right");

        nacos.forbidden.clear();
        pass(ConnectionCopies.SHORT_PERIOD);

        assertThat(nacos.ports("pay")).containsExactly(1);
        assertThat(problems()).isEmpty();
    }
}
