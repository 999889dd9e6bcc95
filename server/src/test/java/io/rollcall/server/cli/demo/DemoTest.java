package io.rollcall.server.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.ActionType;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.replication.record.DigestKey;
import io.rollcall.replication.record.NodeId;
import io.rollcall.replication.replica.Replica;
import io.rollcall.replication.replica.state.LiveInstance;
import io.rollcall.replication.replica.state.ReplicaSettings;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.replica.values.OperatorValue;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.config.rules.AddressRules;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.registry.AddressGuard;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.server.registry.ConsistencyRules;
import io.rollcall.server.registry.Registry;
import io.rollcall.server.registry.history.InstanceHistory;
import io.rollcall.server.registry.history.RegistrationSources;
import io.rollcall.server.registry.persistent.PersistentEntries;
import io.rollcall.server.registry.view.ViewFixtures;
import io.rollcall.testkit.ManualLoop;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Ten minutes of the demo pass in a moment here, on the registry that a node has. */
class DemoTest {
    private static final Duration TICK = Duration.ofMillis(200);

    private final ManualLoop loop = new ManualLoop();
    private final InstantSource wall = () -> VirtualTime.START.plusNanos(loop.nanos());
    private final List<LiveInstance> changes = new ArrayList<>();
    private final Replica replica = new Replica(
            new NodeId("demo", 1), ReplicaSettings.DEFAULT, wall, loop::nanos, new DigestKey(1, 2), changes::add);
    private final InstanceHistory history = new InstanceHistory(wall, 0);
    private final HeapBudget budget = new HeapBudget(1L << 30);
    private final Registry registry = new Registry(
            replica,
            new PersistentEntries(ViewFixtures.publisher(), loop, history),
            new ConsistencyRules(List.of()),
            caller -> true,
            history,
            new AddressGuard(AddressRules.NONE, replica, history, new RegistrationSources(wall, 0)),
            budget);
    private final Demo demo =
            new Demo(registry, read -> {}, loop, new SplittableRandom(14), wall, Demo.Share.ALL, OptionalInt.empty());

    private void tick() {
        replica.expiry().tick();
        loop.after(TICK, this::tick);
    }

    private void run(Duration duration) {
        loop.execute(this::tick);
        demo.start();
        loop.advance(duration);
    }

    @Test
    void some_fifty_instances_of_a_dozen_applications_are_up_within_seconds() {
        run(Duration.ofSeconds(10));

        Set<String> applications = new HashSet<>();
        changes.forEach(change -> applications.add(change.key().app()));
        assertThat(applications).hasSize(17).contains("STAGING/ORDERS");
        assertThat(registry.size()).isEqualTo(57);
        assertThat(changes).anyMatch(change -> change.status() == InstanceStatus.UP);
    }

    @Test
    void instances_fail_are_taken_out_leave_come_back_and_change_their_metadata() {
        run(Duration.ofMinutes(10));

        Set<InstanceStatus> statuses = EnumSet.noneOf(InstanceStatus.class);
        Set<InstanceKey> gone = new HashSet<>();
        Set<InstanceKey> back = new HashSet<>();
        Set<String> versions = new HashSet<>();
        for (LiveInstance change : changes) {
            statuses.add(change.status());
            versions.add(change.encoded().instance().metadata().get("version"));
            if (change.action() == ActionType.DELETED) {
                gone.add(change.key());
            } else if (gone.contains(change.key())) {
                back.add(change.key());
            }
        }
        assertThat(statuses)
                .contains(
                        InstanceStatus.UP, InstanceStatus.DOWN, InstanceStatus.STARTING, InstanceStatus.OUT_OF_SERVICE);
        assertThat(changes)
                .anyMatch(change -> change.overriddenStatus() == InstanceStatus.OUT_OF_SERVICE)
                .hasSizeGreaterThan(200);
        assertThat(back).hasSizeGreaterThan(20);
        assertThat(versions).hasSizeGreaterThan(10);
        assertThat(replica.counters().of(ReplicationCounter.RENEWED_HOME)).isGreaterThan(3_000);
    }

    @Test
    void a_zone_that_is_cut_off_is_held_and_let_go_when_it_is_back() {
        run(Duration.ZERO);
        boolean held = false;
        boolean letGo = false;
        for (int second = 0; second < 120; second++) {
            loop.advance(Duration.ofSeconds(1));
            held |= replica.expiry().protection().active();
            letGo |= held && !replica.expiry().protection().active();
        }

        assertThat(held).isTrue();
        assertThat(letGo).isTrue();
        assertThat(registry.size()).isGreaterThan(35);
    }

    @Test
    void the_canary_gets_its_weight_again_after_it_was_removed() {
        InstanceKey canary = new InstanceKey("ORDERS", "orders-canary");
        run(Duration.ofSeconds(10));
        registry.apply(new Change.Cancel(canary), Caller.NODE);
        assertThat(registry.values(canary)).isEmpty();

        loop.advance(Duration.ofSeconds(10));

        assertThat(registry.values(canary)).extracting(OperatorValue::text).containsExactly("0.25");
    }

    @Test
    void the_same_seed_gives_the_same_demo() {
        run(Duration.ofMinutes(3));
        DemoTest other = new DemoTest();
        other.run(Duration.ofMinutes(3));

        assertThat(changes.stream().map(DemoTest::told).toList())
                .isEqualTo(other.changes.stream().map(DemoTest::told).toList());
    }

    @Test
    void three_nodes_share_the_fleet_and_each_has_a_zone_of_its_own() {
        List<InstanceKey> shared = new ArrayList<>();
        for (int number = 0; number < 3; number++) {
            List<Instance> share = new Demo.Share(number, 3).instances();
            assertThat(share).hasSizeBetween(16, 17);
            assertThat(share.stream().map(instance -> instance.metadata().get("zone")))
                    .containsOnly("zone-" + "abc".charAt(number));
            share.forEach(instance -> shared.add(instance.key()));
        }

        assertThat(shared).doesNotHaveDuplicates().hasSize(50);
    }

    private static String told(LiveInstance change) {
        return change.lastUpdatedMillis() + " " + change.key() + " " + change.status() + " " + change.action();
    }

    @Test
    void once_stopped_nothing_happens_any_more_and_nothing_waits() {
        demo.start();
        loop.advance(Duration.ofSeconds(30));
        demo.stop();
        int before = changes.size();
        long renewals = replica.counters().of(ReplicationCounter.RENEWED_HOME);

        loop.advance(Duration.ofMinutes(2));

        assertThat(changes).hasSize(before);
        assertThat(replica.counters().of(ReplicationCounter.RENEWED_HOME)).isEqualTo(renewals);
        assertThat(loop.waiting()).isZero();
    }

    @Test
    void the_demo_says_when_it_stages_an_outage() {
        demo.start();
        loop.advance(Duration.ofSeconds(39));
        assertThat(demo.outage()).isEmpty();

        loop.advance(Duration.ofSeconds(11));
        assertThat(demo.outage().orElseThrow()).matches("Staged outage: zone-. is cut off for another 20 s[.]");

        loop.advance(Duration.ofSeconds(20));
        assertThat(demo.outage()).isEmpty();
    }

    @Test
    void each_host_has_several_applications_on_different_ports() {
        var byHost = SampleFleet.instances().stream().collect(Collectors.groupingBy(Instance::hostName));

        assertThat(byHost.values())
                .hasSize(9)
                .allSatisfy(instances -> assertThat(instances)
                        .extracting(Instance::port)
                        .hasSizeGreaterThan(3)
                        .doesNotHaveDuplicates());
    }

    @Test
    void an_application_with_a_caller_loses_its_host_and_returns() {
        try (LocalNode node = new LocalNode()) {
            new Demo(
                            node.registry,
                            node.watches.callers()::read,
                            node.node.environment().loop("demo"),
                            new SplittableRandom(14),
                            node.node.environment().wall(),
                            Demo.Share.ALL,
                            OptionalInt.empty())
                    .start();
            node.pass(Duration.ofSeconds(25));

            assertThat(CommandRun.at(node, "why", "coupons").out())
                    .startsWith("COUPONS is unavailable")
                    .contains("on host vm-c4.shop.example", "also lost instances of SEARCH", "called by CHECKOUT.");

            node.pass(Duration.ofMinutes(11));
            assertThat(CommandRun.at(node, "why", "coupons").out()).startsWith("COUPONS is healthy");
            assertThat(node.json("/api/v1/verdicts").findValuesAsText("verdict"))
                    .filteredOn("FLAPPING"::equals)
                    .hasSizeLessThan(3);
        }
    }
}
