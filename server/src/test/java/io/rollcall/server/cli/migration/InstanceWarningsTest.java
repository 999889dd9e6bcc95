package io.rollcall.server.cli.migration;

import static io.rollcall.server.cli.migration.Listings.NOW;
import static io.rollcall.server.cli.migration.Listings.shown;
import static io.rollcall.server.cli.migration.Listings.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The warnings of a dry run. */
class InstanceWarningsTest {
    private static List<String> of(RegisteredInstance... instances) {
        return InstanceWarnings.of(List.of(instances), Instant.ofEpochMilli(NOW)).stream()
                .map(oddity -> oddity.key() + ": " + oddity.what())
                .toList();
    }

    private static String only(RegisteredInstance... instances) {
        List<String> warnings = of(instances);
        assertThat(warnings).hasSize(1);
        return warnings.get(0);
    }

    private static RegisteredInstance at(String host, String address) {
        return shown(
                Instance.of("ORDERS", "o", host, address, new Port(80, true)).withLastDirtyTimestamp(NOW));
    }

    private static RegisteredInstance leased(int interval, int duration) {
        return shown(up("ORDERS", "o").instance().withLease(new LeaseTerms(interval, duration)));
    }

    @Test
    void ordinary_instances_give_no_warning() {
        assertThat(of(up("ORDERS", "o-1"), up("ORDERS", "o-2"), up("STOCK", "s-1")))
                .isEmpty();
    }

    @Test
    void an_id_in_two_applications_gives_a_warning() {
        assertThat(only(up("ORDERS", "host:8080"), up("STOCK", "host:8080")))
                .startsWith("STOCK/host:8080: application ORDERS has the same id");
    }

    @Test
    void ids_that_differ_only_in_case_give_a_warning() {
        assertThat(only(up("ORDERS", "Host:8080"), up("ORDERS", "host:8080"), up("STOCK", "HOST:8080")))
                .startsWith("ORDERS/host:8080: its id differs only in upper and lower case from Host:8080");
    }

    @Test
    void an_instance_that_is_listed_twice_gives_one_warning() {
        assertThat(only(up("ORDERS", "o"), up("ORDERS", "o"))).contains("listed twice");
    }

    @ParameterizedTest
    @CsvSource({
        "localhost,192.0.2.1",
        "LOCALHOST,192.0.2.1",
        "localhost.localdomain,192.0.2.1",
        "127.0.0.1,192.0.2.1",
        "shop.example,127.0.1.1",
        "shop.example,::1"
    })
    void a_loopback_host_gives_a_warning(String host, String address) {
        assertThat(only(at(host, address))).contains("each caller's own machine");
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhosts.example", "127.example", "10.127.0.1"})
    void other_hosts_give_no_warning(String host) {
        assertThat(of(at(host, "192.0.2.1"))).isEmpty();
    }

    @Test
    void very_short_and_long_leases_and_slow_renewals_give_warnings() {
        assertThat(only(leased(3, 9))).contains("its lease is 9 s");
        assertThat(of(leased(3, 10))).isEmpty();
        assertThat(only(leased(30, 86_401))).contains("lease.longest");
        assertThat(only(leased(30, 29))).contains("lease.eureka-double");
        assertThat(of(leased(30, 30))).isEmpty();
    }

    @Test
    void an_instance_kept_only_by_self_preservation_gives_a_warning() {
        Registration silent = new Registration(
                InstanceStatus.UNKNOWN, NOW - 900_000, NOW - 300_000, 0, 0, NOW, ActionType.ADDED, false);

        assertThat(only(new RegisteredInstance(up("ORDERS", "o").instance(), silent)))
                .contains("lease is 90 s, but it has sent no heartbeat for 300 s");
    }

    @Test
    void timestamps_in_the_future_give_a_warning() {
        Instance instance = up("ORDERS", "o").instance();

        assertThat(of(shown(instance.withLastDirtyTimestamp(NOW + 1_000)))).isEmpty();
        assertThat(only(shown(instance.withLastDirtyTimestamp(NOW + 20_000))))
                .contains("20 s ahead", "compare the clocks");
        assertThat(only(shown(instance.withLastDirtyTimestamp(NOW + 3_600_000))))
                .contains("3600 s ahead", "clock.max-skew");
    }

    @Test
    void a_registry_that_lists_itself_gives_a_warning() {
        assertThat(InstanceWarnings.of(
                        Listings.snapshot(Listings.recorded()).instances(), Instant.ofEpochMilli(1_795_333_990_000L)))
                .filteredOn(oddity -> oddity.what().contains("the registry itself"))
                .extracting(oddity -> oddity.key().toString())
                .containsExactly("EUREKA/192.0.2.2:eureka:18761");
    }
}
