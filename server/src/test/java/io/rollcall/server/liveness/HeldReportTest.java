package io.rollcall.server.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.replication.lease.HeldKeys;
import io.rollcall.server.platform.StoredName;
import io.rollcall.server.registry.holds.HoldReason;
import io.rollcall.server.registry.holds.PortFindings;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HeldReportTest {
    private static final InstanceKey ORDER = new InstanceKey("DEV/ORDERS", "\"Zürich\"");
    private static final InstanceKey CART = new InstanceKey("CART", "1");

    private static HeldReport received(List<InstanceKey> held, PortFindings findings) {
        HeldReport sent = HeldReport.of("7", 41, HeldKeys.copyOf(held), findings, any -> true);
        return HeldReport.CODEC.decode(HeldReport.CODEC.encode(sent)).orElseThrow();
    }

    @Test
    void a_peer_reads_the_keys_with_their_namespaces_and_reasons() {
        var findings = new PortFindings(Map.of(ORDER, HoldReason.CRASHED), Set.of(new InstanceKey("CART", "2")));

        assertThat(received(List.of(ORDER, CART), findings))
                .isEqualTo(new HeldReport("7", 41, HeldKeys.copyOf(List.of(ORDER, CART)), false, Set.of(), findings));
    }

    @Test
    void a_reason_of_a_later_release_counts_as_an_expired_lease() {
        assertThat(HeldReport.CODEC.decode("{\"stamp\":\"7\",\"held\":[\"CART\",\"1\"],\"reasons\":[\"LATER\"]}"))
                .contains(new HeldReport("7", 0, HeldKeys.copyOf(List.of(CART)), false, Set.of(), PortFindings.NONE));
    }

    @Test
    void a_report_of_too_many_instances_names_only_their_applications() {
        List<InstanceKey> held = IntStream.range(0, 10_000)
                .mapToObj(number -> new InstanceKey("ORDERS", "x".repeat(200) + number))
                .toList();

        assertThat(received(held, PortFindings.NONE))
                .isEqualTo(new HeldReport(
                        "7", 41, HeldKeys.NONE, true, Set.of(new StoredName("ORDERS")), PortFindings.NONE));
    }
}
