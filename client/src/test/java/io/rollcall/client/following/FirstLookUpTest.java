package io.rollcall.client.following;

import static io.rollcall.testkit.Instances.up;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.Backoff;
import io.rollcall.client.ClientFixtures;
import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.following.SimulatedNodes.Condition;
import io.rollcall.client.internal.directory.DiskSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests first look-ups while nodes fail, in virtual time. The client follows the service S0 at node a. */
class FirstLookUpTest {

    private final SimulatedNodes nodes = new SimulatedNodes();
    private final SimulatedNodes.Link link = nodes.new Link();

    private RegistryClient start(ClientSettings.Builder settings) {
        IntStream.range(0, 250).forEach(number -> nodes.register(up("S" + number, "one")));
        RegistryClient client = link.start(settings.onDemand().applications("s0"), 1);
        nodes.loop.advance(ofSeconds(1));
        return client;
    }

    private RegistryClient start() {
        return start(ClientSettings.builder());
    }

    private void close(RegistryClient client) {
        client.closeAsync();
        nodes.loop.settle();
    }

    /** Looks up S1, S2 and so on, and asserts that each is found as soon as its look-up completes. */
    private void expectFound(RegistryClient client, int names, Duration gap) {
        List<CompletionStage<Integer>> found = new ArrayList<>();
        for (int number = 1; number <= names; number++) {
            String name = "s" + number;
            found.add(client.followAsync(name)
                    .thenApply(loaded -> client.application(name).size()));
            nodes.loop.advance(gap);
        }
        nodes.loop.advance(ofSeconds(2));
        assertThat(found).allSatisfy(each -> assertThat(each).isCompletedWithValue(1));
    }

    @Test
    void a_look_up_skips_two_silent_nodes_without_a_poll_that_would_prolong_drains() {
        RegistryClient client = start();
        nodes.set("a", Condition.SILENT);
        nodes.set("b", Condition.SILENT);

        expectFound(client, 1, Duration.ZERO);
        nodes.loop.advance(ofSeconds(15));

        assertThat(link.watchersOf("s1")).containsExactly("c");
        assertThat(link.polls).isZero();
    }

    /**
     * The limit of 4 s matters for a gateway with the discovery locator. It follows the whole registry, and waits only
     * 5 s for it at startup.
     */
    @Test
    void a_client_of_the_whole_registry_skips_a_silent_node_within_four_seconds() {
        nodes.register(up("S0", "one"));
        nodes.set("a", Condition.SILENT);
        RegistryClient client = link.start(ClientSettings.builder(), 1);

        nodes.loop.advance(ofSeconds(4));

        assertThat(client.application("s0")).hasSize(1);
    }

    @Test
    void new_names_do_not_keep_the_watch_at_a_silent_node() {
        RegistryClient client = start();
        nodes.set("a", Condition.SILENT);

        expectFound(client, 7, ofSeconds(1));

        assertThat(link.watchersOf("s0")).containsExactly("b");
    }

    @Test
    void a_series_of_names_opens_one_watch_at_a_time() {
        RegistryClient client = start();
        nodes.delays.put("a", ofMillis(150));

        expectFound(client, 80, ofMillis(40));

        assertThat(link.streams).isLessThanOrEqualTo(80 * 40 / 150 + 3);
    }

    @Test
    void names_in_quick_succession_are_found_over_a_link_that_takes_most_of_the_wait() {
        SimulatedNodes.HOSTS.forEach(host -> nodes.delays.put(host, ofMillis(1_600)));
        RegistryClient client = start();
        nodes.loop.advance(ofSeconds(1));

        expectFound(client, 8, ofMillis(1));
    }

    @Test
    void a_name_that_was_missed_in_an_outage_does_not_wait_for_the_next_watch() {
        RegistryClient client = start(ClientSettings.builder().retry(new Backoff(ofSeconds(30), ofSeconds(30))));
        SimulatedNodes.HOSTS.forEach(host -> nodes.set(host, Condition.DEAD));
        client.followAsync("s1");
        nodes.loop.advance(ofSeconds(5));
        nodes.set("c", Condition.HEALTHY);

        assertThat(client.application("s1")).isEmpty();
        nodes.loop.advance(ofMillis(100));

        assertThat(client.application("s1")).hasSize(1);
    }

    @Test
    void more_names_than_a_watch_permits_are_found_despite_a_silent_node() {
        RegistryClient client = start();
        nodes.set("a", Condition.SILENT);

        expectFound(client, 249, ofMillis(1));
    }

    @Test
    void the_names_of_all_applications_load_despite_a_silent_node() {
        RegistryClient client = start();
        nodes.set("a", Condition.SILENT);

        CompletionStage<Integer> names = client.applicationNamesAsync().thenApply(Set::size);
        nodes.loop.advance(ofSeconds(1));

        assertThat(names).isCompletedWithValue(250);
    }

    @Test
    void a_drain_counts_the_client_while_it_loads_a_name() {
        RegistryClient client = start();
        nodes.delays.put("a", ofSeconds(3));
        expectFound(client, 1, Duration.ZERO);

        nodes.cancel(up("S0", "one"));
        nodes.loop.advance(SimulatedNodes.LATENCY);

        assertThat(link.watchersOf("s0")).containsExactly("a");
        assertThat(client.directory().applicationNames()).containsExactly("S1");
    }

    @Test
    void a_new_name_is_polled_beside_the_old_watch_if_no_node_has_room_for_another() {
        RegistryClient client = start();
        SimulatedNodes.HOSTS.forEach(host -> nodes.set(host, Condition.FULL));
        expectFound(client, 1, Duration.ZERO);

        nodes.register(up("S1", "two"));
        nodes.loop.advance(ofSeconds(30));

        assertThat(client.application("s1")).hasSize(2);
        assertThat(link.watchersOf("s0")).containsExactly("a");
    }

    @Test
    void the_names_of_the_last_run_are_followed_at_once_and_found_in_an_outage(@TempDir Path folder) {
        Path file = folder.resolve("snapshot");
        RegistryClient first = start(ClientSettings.builder().snapshot(file));
        expectFound(first, 1, Duration.ZERO);
        close(first);
        nodes.register(up("S1", "two"));
        close(start(ClientSettings.builder().snapshot(file)));
        SimulatedNodes.HOSTS.forEach(host -> nodes.set(host, Condition.DEAD));

        assertThat(start(ClientSettings.builder().snapshot(file)).application("s1"))
                .hasSize(2);
    }

    @Test
    void the_file_drops_a_name_that_no_run_has_used_for_a_week(@TempDir Path folder) {
        Path file = folder.resolve("snapshot");
        for (int names : new int[] {2, 1}) {
            RegistryClient client = start(ClientSettings.builder().snapshot(file));
            expectFound(client, names, Duration.ZERO);
            close(client);
            nodes.loop.timeOfDay(nodes.loop.instant().plus(Duration.ofDays(8)));
        }

        assertThat(start(ClientSettings.builder().snapshot(file)).directory().applicationNames())
                .containsExactly("S0", "S1");
    }

    @Test
    void too_many_unknown_names_do_not_make_the_next_run_follow_everything(@TempDir Path folder) {
        Path file = folder.resolve("snapshot");
        RegistryClient first = start(ClientSettings.builder().snapshot(file));
        IntStream.range(0, 300).forEach(number -> first.followAsync("unknown-" + number));
        expectFound(first, 1, Duration.ZERO);
        close(first);

        assertThat(start(ClientSettings.builder().snapshot(file)).directory().applicationNames())
                .containsExactly("S0", "S1");
    }

    @Test
    void the_applications_of_a_file_without_names_are_followed(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("snapshot");
        new DiskSnapshot(file, 1 << 20).write(new DiskSnapshot.Saved(ClientFixtures.full(up("S1", "old")), null, 0));

        assertThat(start(ClientSettings.builder().snapshot(file)).directory().application("s1"))
                .containsExactly(up("S1", "one"));
    }
}
