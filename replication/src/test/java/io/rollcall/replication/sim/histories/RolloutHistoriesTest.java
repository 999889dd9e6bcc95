package io.rollcall.replication.sim.histories;

import static io.rollcall.replication.InstanceFixtures.up;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.settings.Settings;
import io.rollcall.replication.peer.ClusterView;
import io.rollcall.replication.replica.state.ReplicationCounter;
import io.rollcall.replication.sim.Chance;
import io.rollcall.replication.sim.SimSettings;
import io.rollcall.replication.wire.PeerRequest.Kind;
import io.rollcall.testkit.random.Repetitions;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Self-preservation in a cluster of three, where an instance and its replacement may have different homes. */
@Tag("system")
class RolloutHistoriesTest {
    private static final int LEASE = 90;
    private static final int INTERVAL = 30;

    private Story story = Story.of(3, SimSettings.PRODUCTION);

    /** The clients that renew, in the order of their start. */
    private final Map<String, Client> clients = new LinkedHashMap<>();

    private int second;

    private record Client(int node, int startedAt) {}

    private void limitHoldsTo(Duration longest) {
        SimSettings production = SimSettings.PRODUCTION;
        story = Story.of(
                3,
                new SimSettings(Settings.with(production.replica(), "longestHold", longest), production.replicator()));
    }

    private void start(String id, int node) {
        story.register(story.machine(node), up(id));
        clients.put(id, new Client(node, second));
    }

    private void live(int seconds) {
        for (int end = second + seconds; second < end; ) {
            story.pass(1.001);
            second++;
            clients.forEach((id, client) -> {
                if ((second - client.startedAt) % INTERVAL == 0) {
                    story.renew(story.machine(client.node), id);
                }
            });
        }
    }

    /** Starts instances at the nodes in turn, and lets them renew until they no longer count as new. */
    private void startOld(int count) {
        for (int i = 0; i < count; i++) {
            start("old-" + i, i % 3);
            live(i % 2);
        }
        live(3 * LEASE);
    }

    /** Each node holds ten instances after this. */
    private void holdThirty() {
        startOld(30);
        clients.keySet().removeIf(id -> id.startsWith("old-"));
        live(LEASE + 5);
        assertThat(held()).isEqualTo(30);
    }

    private int held() {
        return story.machines().stream()
                .mapToInt(machine ->
                        machine.replica().expiry().protection().held().size())
                .sum();
    }

    private long count(ReplicationCounter event) {
        return story.machines().stream()
                .mapToLong(machine -> story.count(machine, event))
                .sum();
    }

    static long[] seeds() {
        return Repetitions.seeds(2);
    }

    /** The seed decides the speed, how far the new instances are ahead, and their homes. */
    @ParameterizedTest
    @MethodSource("seeds")
    void a_rollout_with_killed_instances_leaves_no_dead_one_after_two_leases(long seed) {
        Chance chance = new Chance(seed);
        int size = 90;
        int pause = chance.below(5);
        int ahead = chance.below(10);
        startOld(size);

        for (int i = 0; i < size + ahead; i++) {
            if (i < size) {
                start("new-" + i, chance.below(3));
            }
            live(pause);
            clients.remove("old-" + (i - ahead));
        }
        live(2 * LEASE);

        assertThat(count(ReplicationCounter.HOLD_REPLACED)).as("replaced").isPositive();
        assertThat(IntStream.range(0, size).filter(i -> !story.shownNowhere("old-" + i)))
                .as("dead")
                .isEmpty();
        assertThat(clients.keySet()).hasSize(size).allMatch(story::shownEverywhere);
        story.allAgree();
    }

    @Test
    void cutting_a_third_of_the_clients_off_evicts_none_and_costs_no_message() {
        limitHoldsTo(Duration.ZERO);
        startOld(90);
        List<HandNetwork.Letter> claims =
                story.network.hold(letter -> letter.kind() == Kind.CLAIM).letters();
        Map<String, Client> all = new LinkedHashMap<>(clients);

        IntStream.range(0, 30).forEach(i -> clients.remove("old-" + i));
        live(1_200);
        assertThat(held()).isEqualTo(30);
        clients.putAll(all);
        live(LEASE);

        assertThat(held()).isZero();
        assertThat(count(ReplicationCounter.EVICTED)).isZero();
        assertThat(claims).isEmpty();
    }

    @Test
    void a_replacement_that_all_nodes_claim_counts_once() {
        limitHoldsTo(Duration.ZERO);
        holdThirty();

        IntStream.range(0, 4).forEach(i -> start("new-" + i, i % 3));
        live(10 * LEASE);

        assertThat(held()).isEqualTo(26);
    }

    @Test
    void a_replacement_does_not_count_again_at_a_new_home() {
        holdThirty();
        start("new", 0);
        live(2 * LEASE);
        assertThat(held()).isEqualTo(29);
        story.network.hold(letter -> letter.kind() == Kind.CLAIM);

        for (int node : new int[] {1, 2, 0}) {
            start("new", node);
            live(2 * LEASE);
        }

        assertThat(held()).isEqualTo(29);
    }

    @Test
    void a_node_that_could_not_claim_a_replacement_does_not_count_it_as_its_new_home() {
        holdThirty();
        HandNetwork.Hold claims = story.network.hold(letter -> letter.kind() == Kind.CLAIM);
        start("new", 0);
        live(2 * LEASE);

        start("new", 1);
        claims.lose();
        live(4 * LEASE);

        assertThat(held()).isEqualTo(29);
    }

    @Test
    void a_replacement_counts_if_it_starts_at_one_node_and_is_up_at_another() {
        holdThirty();
        story.register(story.machine(0), up("new").withStatus(InstanceStatus.STARTING));
        live(60);

        start("new", 1);
        live(LEASE);

        assertThat(held()).isEqualTo(29);
    }

    @Test
    void a_new_instance_that_another_node_holds_replaces_nothing() {
        holdThirty();
        start("new", 0);
        live(INTERVAL);
        clients.clear();

        live(10 * LEASE);

        assertThat(held()).isEqualTo(31);
    }

    @Test
    void a_lost_answer_neither_wastes_a_replacement_nor_breaks_the_link() {
        IntStream.range(0, 10).forEach(i -> start("old-" + i, 0));
        clients.clear();
        live(LEASE + 5);
        HandNetwork.Hold claims = story.network.hold(letter -> letter.kind() == Kind.CLAIM);
        start("new", 1);
        live(LEASE + 5);

        claims.letters().get(0).handle();
        // From now on, no other answer can mend the link.
        HandNetwork.Hold others =
                story.network.hold(letter -> letter.kind() != Kind.CLAIM && letter.from() == story.machine(0));
        live(1);
        claims.lose();
        live(2);

        assertThat(story.machine(0).running().replicator().view().peers())
                .allMatch(peer -> peer.link() == ClusterView.Link.UP);
        others.deliver();
        live(10);
        assertThat(held()).isEqualTo(9);
    }

    @Test
    void the_time_limit_keeps_an_application_of_which_all_nodes_hold_a_part() {
        limitHoldsTo(Duration.ofMinutes(5));
        holdThirty();

        live(1_200);

        assertThat(held()).isEqualTo(30);
    }

    @Test
    void the_time_limit_ends_the_holds_of_all_nodes_if_an_instance_renews_at_one() {
        limitHoldsTo(Duration.ofMinutes(5));
        start("survivor", 2);
        holdThirty();

        live(240);
        assertThat(held()).isEqualTo(30);
        live(65);

        assertThat(count(ReplicationCounter.HOLD_EXPIRED)).isEqualTo(30);
        assertThat(story.machine(0).replica().size()).isOne();
        story.allAgree();
    }
}
