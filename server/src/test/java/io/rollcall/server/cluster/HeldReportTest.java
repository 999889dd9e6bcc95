package io.rollcall.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.lease.HeldKeys;
import io.rollcall.server.platform.StoredName;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HeldReportTest {
    @Test
    void a_peer_reads_the_keys_with_their_namespaces() {
        List<InstanceKey> held = List.of(new InstanceKey("DEV/ORDERS", "\"Zürich\""), new InstanceKey("CART", "1"));

        assertThat(HeldReport.parse(
                        HeldReport.of("7", HeldKeys.copyOf(held), any -> true).text()))
                .isEqualTo(new HeldReport("7", HeldKeys.copyOf(held), false, Set.of()));
    }

    @Test
    void a_report_of_too_many_instances_names_only_their_applications() {
        List<InstanceKey> held = IntStream.range(0, 5_000)
                .mapToObj(number -> new InstanceKey("ORDERS", "x".repeat(200) + number))
                .toList();

        assertThat(HeldReport.parse(
                        HeldReport.of("7", HeldKeys.copyOf(held), any -> true).text()))
                .isEqualTo(new HeldReport("7", HeldKeys.NONE, true, Set.of(new StoredName("ORDERS"))));
    }
}
