package io.rollcall.client;

import static io.rollcall.client.ClientFixtures.answer;
import static io.rollcall.client.ClientFixtures.deleted;
import static io.rollcall.client.ClientFixtures.full;
import static io.rollcall.client.ClientFixtures.hash;
import static io.rollcall.client.ClientFixtures.shown;
import static io.rollcall.client.ClientFixtures.snapshot;
import static io.rollcall.testkit.Instances.up;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.rollcall.client.internal.directory.RecentPeak;
import io.rollcall.client.internal.settings.Distrust;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.internal.transport.WatchSignal;
import io.rollcall.client.model.Destination;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.testkit.Instances;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Protection against lists that suddenly empty. Lists that shrink gradually are accepted. */
class EmptyingTest {
    private static final Instance[] TWENTY = many("n", 20);

    private static Instance[] many(String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> up("ORDERS", prefix + "-" + i))
                .toArray(Instance[]::new);
    }

    private static ClientRig watching(ClientSettings.Builder settings, Instance... instances) {
        ClientRig rig = new ClientRig(
                settings.server("http://a/eureka/"), servers -> servers.answerWatches("a", new WatchSignal.Opened()));
        send(rig, snapshot("t", instances));
        return rig;
    }

    private static ClientRig watching(Instance... instances) {
        return watching(ClientSettings.builder(), instances);
    }

    private static void send(ClientRig rig, WatchSignal signal) {
        rig.servers.newestWatch().sends(signal);
    }

    private static WatchSignal gone(Instance[] instances, int from, int to) {
        return ClientFixtures.gone("t", Arrays.copyOfRange(instances, from, to));
    }

    @Test
    void changes_that_remove_most_instances_at_once_are_accepted_after_two_minutes() {
        ClientRig rig = watching(TWENTY);
        send(rig, gone(TWENTY, 0, 11));
        assertThat(rig.client.application("ORDERS")).hasSize(20);
        assertThat(rig.client.freshness().stale()).isTrue();
        assertThat(rig.client.counts().distrustedAnswers()).isEqualTo(1);

        rig.servers.newestWatch().beats(Duration.ofSeconds(115));
        assertThat(rig.client.application("ORDERS")).hasSize(20);
        assertThat(rig.client.freshness())
                .isEqualTo(new Freshness(Freshness.Source.SERVER, true, Duration.ofSeconds(115)));

        rig.servers.newestWatch().beats(Duration.ofSeconds(10));
        assertThat(rig.client.application("ORDERS")).hasSize(9);
        assertThat(rig.client.freshness().stale()).isFalse();
        assertThat(rig.client.counts().distrustedAnswers()).isEqualTo(1);
    }

    @Test
    void in_the_meantime_new_instances_are_added_and_removed_ones_are_kept() {
        ClientRig rig = watching(TWENTY);
        send(rig, gone(TWENTY, 0, 15));
        send(rig, shown("t", up("ORDERS", "new")));
        send(rig, gone(TWENTY, 15, 16));
        assertThat(rig.client.application("ORDERS")).hasSize(21).contains(up("ORDERS", "new"));

        rig.servers.newestWatch().beats(Duration.ofMinutes(2));
        assertThat(rig.client.application("ORDERS")).hasSize(5).contains(up("ORDERS", "new"));
    }

    @Test
    void the_smaller_list_is_accepted_when_half_of_the_instances_are_back() {
        ClientRig rig = watching(TWENTY);
        send(rig, gone(TWENTY, 0, 20));
        send(rig, shown("t", Arrays.copyOf(TWENTY, 9)));
        assertThat(rig.client.application("ORDERS")).hasSize(20);
        send(rig, shown("t", TWENTY[9]));
        assertThat(rig.client.application("ORDERS")).hasSize(10);
        assertThat(rig.client.freshness().stale()).isFalse();
    }

    @Test
    void gradual_cancellations_are_accepted_at_once() {
        ClientRig rig = watching(TWENTY);
        for (int i = 0; i < TWENTY.length; i++) {
            rig.servers.newestWatch().beats(Duration.ofSeconds(5));
            send(rig, gone(TWENTY, i, i + 1));
            assertThat(rig.client.application("ORDERS")).hasSize(TWENTY.length - i - 1);
            assertThat(rig.client.freshness().stale()).isFalse();
        }
    }

    @Test
    void small_changes_in_quick_succession_are_added_up() {
        ClientRig rig = watching(TWENTY);
        for (int i = 0; i < TWENTY.length; i++) {
            send(rig, gone(TWENTY, i, i + 1));
            rig.advance(Duration.ofMillis(100));
        }
        assertThat(rig.client.application("ORDERS")).hasSize(10);
        assertThat(rig.client.freshness().stale()).isTrue();
    }

    @Test
    void a_few_or_replaced_instances_may_disappear_at_once() {
        ClientRig few = watching(many("n", 5));
        send(few, gone(many("n", 5), 0, 5));
        assertThat(few.client.application("ORDERS")).isEmpty();

        ClientRig replaced = watching(TWENTY);
        send(replaced, shown("t", many("blue", 20)));
        send(replaced, gone(TWENTY, 0, 20));
        assertThat(replaced.client.application("ORDERS")).hasSize(20);
        assertThat(replaced.client.freshness().stale()).isFalse();
    }

    @Test
    void a_much_smaller_snapshot_is_doubtful_even_with_few_known_instances() {
        ClientRig rig = watching(many("n", 3));
        send(rig, snapshot("t", TWENTY[0]));
        assertThat(rig.client.application("ORDERS")).hasSize(4 - 1);
        assertThat(rig.client.freshness().stale()).isTrue();
        rig.servers.newestWatch().beats(Duration.ofMinutes(2));
        assertThat(rig.client.application("ORDERS")).containsExactly(TWENTY[0]);
    }

    @Test
    void silence_never_empties_the_list() {
        ClientRig rig = watching(TWENTY);
        send(rig, gone(TWENTY, 0, 20));
        rig.servers.answerWatches("a", new WatchSignal.Broken("down"));
        send(rig, new WatchSignal.Broken("down"));
        rig.advance(Duration.ofHours(1));
        assertThat(rig.client.application("ORDERS")).hasSize(20);
        assertThat(rig.client.freshness().stale()).isTrue();
    }

    @Test
    void an_outage_between_two_empty_answers_does_not_count() {
        ClientRig rig = ClientRig.listing(ClientSettings.builder().withoutWatch(), TWENTY);
        rig.servers.list("a");
        rig.advance(Duration.ofSeconds(30));
        assertThat(rig.client.counts().distrustedAnswers()).isPositive();
        rig.servers.answer("a", new RegistryReply.Unreachable("down"));
        rig.advance(Duration.ofMinutes(10));

        rig.servers.list("a");
        rig.advance(Duration.ofSeconds(80));
        assertThat(rig.client.application("ORDERS")).hasSize(20);
        rig.advance(Duration.ofSeconds(80));
        assertThat(rig.client.application("ORDERS")).isEmpty();
    }

    @Test
    void a_smaller_list_of_one_server_is_accepted_while_another_is_down() {
        ClientRig rig = new ClientRig(
                ClientSettings.builder()
                        .server("http://a/eureka/")
                        .server("http://b/eureka/")
                        .withoutWatch(),
                servers -> servers.list("a", TWENTY));
        assertThat(rig.client.application("ORDERS")).hasSize(20);
        rig.servers.list("a", TWENTY[0]);
        rig.advance(Duration.ofMinutes(4));
        assertThat(rig.client.application("ORDERS")).containsExactly(TWENTY[0]);
    }

    @Test
    void the_rule_can_be_changed_or_turned_off() {
        ClientRig off = watching(ClientSettings.builder().distrust(Duration.ZERO), TWENTY);
        send(off, gone(TWENTY, 0, 20));
        assertThat(off.client.application("ORDERS")).isEmpty();
        assertThat(off.client.freshness().stale()).isFalse();

        Distrust rule = new Distrust(Duration.ofSeconds(10), Duration.ofSeconds(1), 15);
        ClientRig other = watching(ClientSettings.builder().distrust(rule), TWENTY);
        send(other, gone(TWENTY, 0, 15));
        assertThat(other.client.application("ORDERS")).hasSize(5);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Distrust(Duration.ofSeconds(-1), Duration.ofSeconds(1), 0));
        assertThatIllegalArgumentException().isThrownBy(() -> new Distrust(Duration.ZERO, Duration.ZERO, 0));
        assertThatIllegalArgumentException().isThrownBy(() -> new Distrust(Duration.ZERO, Duration.ofSeconds(1), -1));
    }

    @Test
    void a_delta_that_removes_most_instances_must_be_confirmed_by_full_lists() {
        ClientRig rig = ClientRig.listing(ClientSettings.builder().withoutWatch(), TWENTY);
        Instance[] left = Arrays.copyOf(TWENTY, 8);
        RegisteredInstance[] deleted =
                Arrays.stream(TWENTY, 8, 20).map(one -> deleted(one)).toArray(RegisteredInstance[]::new);
        rig.servers.answer(
                "a",
                request -> new RegistryReply.Listed(
                        request instanceof RegistryRequest.FetchAll ? full(left) : answer(hash(left), deleted)));
        rig.servers.takeRequests();

        rig.advance(Duration.ofSeconds(30));
        assertThat(rig.servers.takeRequests())
                .startsWith(new RegistryRequest.FetchDelta(), new RegistryRequest.FetchAll());
        assertThat(rig.client.application("ORDERS")).hasSize(20);
        assertThat(rig.client.freshness().stale()).isTrue();

        rig.advance(Duration.ofMinutes(3));
        assertThat(rig.client.application("ORDERS")).hasSize(8);
        assertThat(rig.client.freshness().stale()).isFalse();
    }

    @Test
    void the_recent_peak_covers_one_to_two_windows() {
        RecentPeak peak = new RecentPeak(Duration.ofNanos(10), 0);
        peak.note(5, 1);
        peak.note(3, 9);
        assertThat(List.of(peak.at(9), peak.at(19), peak.at(25), peak.at(45))).containsExactly(5, 5, 3, 3);
        peak.note(1, 46);
        assertThat(peak.at(90)).isEqualTo(1);
    }

    @Test
    void a_distrusted_list_with_joined_instances_removes_none_of_either_origin() {
        Instance[] all = IntStream.range(0, 12)
                .mapToObj(id -> Instances.up("ORDERS", "i" + id)
                        .withMetadata(id % 2 == 0 ? Map.of() : Map.of(Destination.ORIGIN, "old")))
                .toArray(Instance[]::new);
        ClientRig joined = ClientRig.listing(all);

        joined.servers.list("a", all[0], all[1]);
        joined.advance(Duration.ofSeconds(31));

        assertThat(joined.client.application("ORDERS")).containsExactlyInAnyOrder(all);
    }

    @Test
    void a_failover_replaces_the_instances_also_in_a_list_that_is_distrusted() {
        ClientRig east = ClientRig.listing(IntStream.range(0, 12)
                .mapToObj(id -> Instances.up(id < 10 ? "ORDERS" : "DB", "east-" + id))
                .toArray(Instance[]::new));
        Instance borrowed = Instances.up("ORDERS", "west").withMetadata(Map.of(Destination.ORIGIN, "west"));

        east.servers.list("a", borrowed);
        east.advance(Duration.ofSeconds(31));

        assertThat(east.client.application("ORDERS")).containsExactly(borrowed);
        assertThat(east.client.application("DB")).hasSize(2);
    }
}
