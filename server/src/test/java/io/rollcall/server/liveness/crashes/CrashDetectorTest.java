package io.rollcall.server.liveness.crashes;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.lease.ImportMark;
import io.rollcall.replication.record.HoldReason;
import io.rollcall.replication.record.Version;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.server.CommandRun;
import io.rollcall.server.liveness.crashes.Workload.Program;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualPorts;
import io.rollcall.server.platform.memory.Allocations;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.platform.network.ClientConnection;
import io.rollcall.server.platform.network.PortConnector.Result;
import io.rollcall.server.protocol.v1.ClusterResource;
import io.rollcall.testkit.Instances;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The rules at one home, in virtual time. */
class CrashDetectorTest {
    @AutoClose
    private final LocalNode node = LocalNode.withHeap(1L << 30, "health.ephemeral=true", "limits.instances=30000");

    private final Workload fleet = new Workload(node.time);
    private final Program witness = fleet.startWitness(node);
    private final Program shop = fleet.start(node, "SHOP", "10.0.0.1");

    @BeforeEach
    void settle() {
        fleet.pass(3);
    }

    private Map<InstanceKey, HoldReason> held() {
        return node.node.liveness().crashes().findings().held();
    }

    private int skipped() {
        return node.node.reader().holds().byApplication().values().stream()
                .mapToInt(ids -> ids.skipped().size())
                .sum();
    }

    private Version version() {
        return Objects.requireNonNull(node.replica.holds().live(shop.key)).version();
    }

    private void passWithoutHold(int seconds) {
        fleet.passChecking(seconds, () -> assertThat(held()).isEmpty());
    }

    @Test
    void the_state_of_the_cluster_visits_no_instance_at_each_poll() {
        ClusterResource cluster = new ClusterResource(node.node);
        long empty = Allocations.ofReadAfter(round -> {}, () -> cluster.document(null));
        IntStream.range(0, 10_000).forEach(i -> node.register("MANY", "m" + i));

        assertThat(Allocations.ofReadAfter(round -> node.register("MANY", "n" + round), () -> cluster.document(null)))
                .isLessThan(2 * empty);
    }

    @Test
    void a_count_of_two_thousand_instances_is_reused_for_two_seconds() {
        IntStream.range(0, 2_000).forEach(i -> node.register("MANY", "m" + i));
        Map<String, Integer> first = node.node.liveness().crashes().coverage();
        node.register("MANY", "late");

        fleet.pass(1);
        assertThat(node.node.liveness().crashes().coverage()).isEqualTo(first);
        fleet.pass(1);
        assertThat(node.node.liveness().crashes().coverage().values().stream()
                        .mapToInt(count -> count)
                        .sum())
                .isEqualTo(2_003);
    }

    @Tag("system")
    @Test
    void beyond_their_budget_the_probes_and_the_skip_take_longer_and_doctor_says_so() {
        assertThat(CommandRun.at(node, "doctor").out()).doesNotContain("probes");
        List<Program> many = startMany(1, 2_000);
        many.forEach(each -> {
            each.keepsConnection = false;
            each.renew();
        });
        fleet.pass(20);
        assertThat(CommandRun.at(node, "doctor").out()).containsPattern("probes an instance only every (9|10) s");

        // The probes need over 10 s to show that more than half are cut off.
        many.subList(0, 1_200).forEach(each -> each.fallSilent(Result.UNANSWERED));
        fleet.passChecking(40, () -> assertThat(skipped()).isZero());
        assertThat(held()).hasSize(1_200);
    }

    @Test
    void a_killed_process_is_found_within_two_seconds_and_a_renewal_ends_the_hold() {
        shop.kill();
        fleet.pass(2);
        assertThat(held()).isEqualTo(Map.of(shop.key, HoldReason.CRASHED));
        assertThat(node.get("/metrics").text())
                .contains(
                        "registry_connects_total{result=\"refused\"} 1",
                        "registry_crash_detection_instances{state=\"covered\"} 2");

        shop.renew();
        node.pass(Duration.ofMillis(300));
        assertThat(held()).isEmpty();
    }

    @ParameterizedTest(name = "another application registers the port: {0}")
    @CsvSource({"false, 22", "true, 2"})
    void a_port_that_accepts_again_counts_until_a_renewal_is_missed_or_a_rival_registers(
            boolean hasRival, int seconds) {
        shop.kill();
        fleet.pass(5);
        shop.setPort(Result.ACCEPTED);
        fleet.pass(4);
        assertThat(shop.hold()).isEqualTo(HoldReason.REOPENED);

        if (hasRival) {
            fleet.start(node, "BILLING", "10.0.0.1");
        }
        fleet.pass(seconds);

        assertThat(shop.hold()).isEqualTo(HoldReason.CRASHED);
    }

    @Test
    void a_connect_ends_no_lease_or_drain_and_the_hold_goes_with_the_instance() {
        node.override(shop.key, InstanceStatus.OUT_OF_SERVICE);
        LiveInstance before = node.stored(shop.key);
        Version version = version();
        shop.kill();
        fleet.pass(85);
        assertThat(node.stored(shop.key)).isSameAs(before);
        assertThat(version()).isEqualTo(version);
        assertThat(shop.connects()).isEqualTo(5);

        node.cancel(shop.key);
        passWithoutHold(1);
        assertThat(((ClientRequests) node.registry.requests()).all()).hasSize(1);
    }

    @Test
    void clients_that_keep_their_connection_get_no_regular_probe_even_if_they_renew_slowly() {
        fleet.start(node, "SHOP", "10.0.0.3").intervalSeconds = 60;
        fleet.pass(130);
        int before = node.ports.connects();

        passWithoutHold(300);

        assertThat(node.ports.connects()).isEqualTo(before);
        assertThat(shop.connects()).isOne();
    }

    @Test
    void a_client_that_keeps_no_connection_gets_a_probe_every_three_seconds() {
        shop.keepsConnection = false;
        fleet.pass(57);
        int before = shop.connects();
        passWithoutHold(30);
        assertThat(shop.connects() - before).isBetween(9, 10);

        shop.kill();
        fleet.pass(6);
        assertThat(shop.hold()).isEqualTo(HoldReason.UNREACHABLE);
        fleet.pass(29);
        assertThat(shop.hold()).as("once it is late").isEqualTo(HoldReason.CRASHED);
    }

    @Test
    void a_lost_host_is_held_within_nine_seconds_and_until_its_port_accepts() {
        shop.losePower();
        fleet.pass(9);
        assertThat(shop.hold()).isEqualTo(HoldReason.UNREACHABLE);

        shop.setPort(Result.ACCEPTED);
        fleet.pass(3);
        assertThat(held()).isEmpty();
    }

    @Test
    void a_client_on_localhost_may_register_an_address_of_the_machine_but_no_other() {
        Program local = fleet.start(node, Workload.instance("LOCAL", VirtualPorts.OWN_ADDRESS), "127.0.0.1");
        Program foreign = fleet.start(node, Workload.instance("FOREIGN", "10.0.1.1"), "127.0.0.1");
        fleet.pass(3);

        local.kill();
        fleet.pass(2);

        assertThat(local.hold()).isEqualTo(HoldReason.CRASHED);
        assertThat(foreign.connects()).isZero();
    }

    @Test
    void a_reset_proves_no_crash() {
        shop.fallSilent(Result.REFUSED);
        shop.connection.end(ClientConnection.State.BROKEN);
        fleet.pass(4);
        assertThat(shop.hold()).isEqualTo(HoldReason.UNREACHABLE);
    }

    @Test
    void an_earlier_close_delays_no_crash_once_the_client_keeps_a_connection() {
        shop.connection.closedByClient();
        fleet.pass(65);
        shop.kill();
        fleet.pass(2);
        assertThat(shop.hold()).isEqualTo(HoldReason.CRASHED);
    }

    @Test
    void a_second_name_that_registers_again_is_no_rival() {
        Program twin = fleet.start(node, "BILLING", "10.0.0.1");
        fleet.pass(1);
        shop.renew();
        shop.renews = false;
        fleet.pass(1);
        node.cancel(twin.key);
        fleet.start(node, "BILLING", "10.0.0.1");
        passWithoutHold(60);
    }

    @Test
    void regular_probes_stay_within_their_budget() {
        List<Program> many = startMany(1, 2_000);
        many.forEach(each -> each.connection.closedByClient());
        fleet.pass(10);
        int before = node.ports.connects();

        passWithoutHold(10);

        assertThat(node.ports.connects() - before).isBetween(1_500, 2_000);
    }

    @Tag("system")
    @Test
    void the_lost_third_of_a_home_with_seven_thousand_instances_is_skipped_within_twenty_seconds() {
        List<Program> lost = startMany(1, 7_000).subList(0, 2_333);
        fleet.pass(16);

        lost.forEach(Program::losePower);
        fleet.pass(20);

        assertThat(skipped()).isEqualTo(lost.size());
    }

    @Test
    void an_instance_that_renews_punctually_on_an_open_connection_is_never_held() {
        shop.setPort(Result.REFUSED);
        passWithoutHold(200);
    }

    @Test
    void a_living_process_with_a_closed_port_is_held_only_once() {
        shop.keepsConnection = false;
        shop.setPort(Result.REFUSED);
        fleet.pass(30);
        assertThat(shop.hold()).isEqualTo(HoldReason.CRASHED);
        shop.renew();
        passWithoutHold(200);
        assertThat(shop.connects()).isLessThan(12);
    }

    @ParameterizedTest
    @EnumSource(names = {"REFUSED", "UNANSWERED"})
    void a_whole_fleet_that_loses_the_node_is_not_held(Result ports) {
        shop.fallSilent(ports);
        witness.fallSilent(ports);
        shop.connection.end(ClientConnection.State.BROKEN);
        passWithoutHold(40);

        shop.setPort(Result.ACCEPTED);
        witness.setPort(Result.ACCEPTED);
        passWithoutHold(10);
    }

    @Test
    void a_paused_process_is_not_held() {
        shop.fallSilent(Result.ACCEPTED);
        passWithoutHold(80);
    }

    @Test
    void an_operator_neither_hides_lateness_nor_ends_a_hold() {
        shop.fallSilent(Result.UNANSWERED);
        fleet.pass(25);
        node.override(shop.key, InstanceStatus.OUT_OF_SERVICE);
        fleet.pass(10);
        assertThat(shop.hold()).isEqualTo(HoldReason.UNREACHABLE);

        node.clearOverride(shop.key, InstanceStatus.UP);
        node.put("/eureka/apps/" + shop.key + "/metadata?colour=red").expect(200);
        node.register(ImportMark.addTo(Instances.registered(shop.instance)));
        fleet.pass(2);
        assertThat(shop.hold()).isEqualTo(HoldReason.UNREACHABLE);
    }

    @Test
    void a_refusal_proves_a_crash_only_after_a_close() {
        shop.fallSilent(Result.REFUSED);
        fleet.pass(34);
        assertThat(shop.hold()).isEqualTo(HoldReason.UNREACHABLE);
        shop.kill();
        fleet.pass(2);
        assertThat(shop.hold()).isEqualTo(HoldReason.CRASHED);
    }

    @Test
    void a_vanished_container_is_unreachable_until_another_one_registers_its_address() {
        shop.kill();
        shop.setPort(Result.UNANSWERED);
        fleet.pass(6);
        assertThat(shop.hold()).isEqualTo(HoldReason.UNREACHABLE);

        fleet.start(node, "BILLING", "10.0.0.1");
        fleet.pass(3);
        assertThat(held()).isEqualTo(Map.of(shop.key, HoldReason.ADDRESS_REUSED));
    }

    @Test
    void two_names_that_renew_at_one_address_are_not_held() {
        fleet.start(node, "BILLING", "10.0.0.1");
        passWithoutHold(200);
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1,127.0.0.1,NEW", "172.17.0.2,10.0.0.7,NEW", "10.0.0.7,10.0.0.7,DEV/NEW"})
    void an_address_is_not_reused_on_loopback_or_behind_nat_or_from_another_namespace(
            String address, String source, String app) {
        fleet.start(node, Workload.instance("OLD", address), source).renews = false;
        fleet.pass(3);
        Instance next = Workload.instance("NEW", address);
        fleet.start(node, next.withKey(new InstanceKey(app, "new")), source);
        passWithoutHold(60);
    }

    @Test
    void a_renewal_discards_the_result_of_a_running_connect() {
        shop.setPort(Result.UNANSWERED);
        shop.connection.closedByClient();
        fleet.pass(2);
        assertThat(shop.connects()).isEqualTo(2);
        shop.renew();
        passWithoutHold(10);
    }

    @Test
    void a_local_failure_or_a_pause_of_the_node_proves_nothing() {
        shop.setPort(Result.UNANSWERED);
        shop.connection.closedByClient();
        fleet.pass(2);
        node.pause();
        fleet.pass(5);
        shop.setPort(Result.LOCAL_FAILURE);
        node.resume();
        passWithoutHold(10);

        shop.kill();
        fleet.pass(3);
        assertThat(shop.hold()).isEqualTo(HoldReason.CRASHED);
    }

    @Test
    void a_close_during_a_pause_of_the_node_does_not_hide_a_later_crash() {
        node.pause();
        shop.connection.closedByClient();
        fleet.pass(10);
        node.resume();
        passWithoutHold(20);

        shop.kill();
        fleet.pass(2);
        assertThat(shop.hold()).isEqualTo(HoldReason.CRASHED);
    }

    @Test
    void a_new_process_is_not_held_before_its_port_has_accepted() {
        shop.kill();
        fleet.start(node, "SHOP", "10.0.0.1").kill();
        passWithoutHold(60);
    }

    @Test
    void forbidden_and_exempt_instances_get_no_connect_and_doctor_notes_the_gaps() {
        fleet.start(node, Workload.instance("NAT", "10.0.1.1"), "10.0.0.7");
        fleet.start(node, Workload.instance("LOOPBACK", "127.0.0.1"), "10.0.0.7");
        fleet.start(
                node, Workload.instance("NONE", "10.0.1.2").withMetadata(Map.of("rollcall.check", "none")), "10.0.1.2");
        fleet.start(node, Workload.instance("LONG", "10.0.1.3").withLease(new LeaseTerms(30, 86_400)), "10.0.1.3");
        fleet.pass(40);
        assertThat(node.ports.connects()).isEqualTo(2);

        assertThat(CommandRun.at(node, "doctor").out())
                .contains(
                        "no fast crash detection for 2 of its 6 instances: health.allow",
                        "address. Examples: LOOPBACK 127.0.0.1, NAT 10.0.1.1.",
                        "know of no problem");
    }

    @Test
    void behind_a_proxy_a_permitted_instance_is_held_within_six_seconds() {
        try (LocalNode wide = LocalNode.with("health.ephemeral=true", "health.allow=10.0.0.0/8")
                .on(node.time)
                .start()) {
            fleet.startWitness(wide);
            Program proxied = fleet.start(wide, Workload.instance("SHOP", "10.0.1.1"), "10.0.0.7");
            fleet.pass(3);
            proxied.kill();
            fleet.pass(6);
            assertThat(proxied.hold()).isEqualTo(HoldReason.UNREACHABLE);
        }
    }

    @ParameterizedTest
    @CsvSource({"true,auto,1", "false,auto,0", "true,false,0"})
    void the_setting_follows_health_enabled(String enabled, String ephemeral, int connects) {
        try (LocalNode other = LocalNode.with("health.enabled=" + enabled, "health.ephemeral=" + ephemeral)
                .on(node.time)
                .start()) {
            fleet.startWitness(other);
            fleet.pass(3);
            assertThat(other.ports.connects()).isEqualTo(connects);
        }
    }

    @Test
    void the_secure_port_counts_if_the_plain_one_is_disabled() {
        Instance secure = Instance.of("SHOP", "s", "host", "10.0.0.2", new Port(80, false))
                .withSecurePort(new Port(443, true));
        assertThat(InstancePort.of(EncodedInstance.of(secure))).hasToString("10.0.0.2:443");
        assertThat(InstancePort.of(EncodedInstance.of(Workload.instance("SHOP", "shop.example"))))
                .isNull();
    }

    @Test
    void tracked_instances_give_their_memory_to_a_nearly_full_registry() {
        fleet.start(node, Workload.instance("NAT", "10.0.1.1"), "10.0.0.7");
        shop.kill();
        fleet.pass(3);
        node.budget.take(Share.REGISTRY, node.budget.room(Share.REGISTRY) - 10_000);

        fleet.start(node, "SHOP", "10.0.0.2");
        fleet.pass(3);

        assertThat(node.node.liveness().crashes().coverage()).containsEntry("untracked", 3);
        assertThat(held()).containsOnlyKeys(shop.key);
    }

    @Tag("system")
    @Test
    void five_thousand_killed_processes_are_found_in_five_seconds_while_first_connects_wait() {
        List<Program> killed = startMany(1, 5_000);
        fleet.pass(13);
        startMany(2, 15_000).forEach(each -> each.setPort(Result.UNANSWERED));
        fleet.pass(2);
        assertThat(node.ports.connects()).isEqualTo(5_002 + 192);

        killed.forEach(Program::kill);
        fleet.pass(5);

        assertThat(held()).hasSize(5_000);
    }

    private List<Program> startMany(int network, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> fleet.start(node, "APP-" + i % 100, "10." + network + "." + i / 250 + "." + i % 250))
                .toList();
    }
}
