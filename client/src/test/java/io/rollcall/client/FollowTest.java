package io.rollcall.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rollcall.client.internal.EventLoops;
import io.rollcall.client.internal.transport.Interest;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryRequest;
import io.rollcall.client.internal.transport.WatchSignal;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Vips;
import io.rollcall.client.model.internal.InstanceUpdate;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.Instances;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client that follows some applications, in virtual time. */
class FollowTest {
    private static final Instance ORDER = Instances.up("ORDERS", "o1");
    private static final Instance DB = Instances.up("DB", "d1");

    private static ClientSettings.Builder onDemand() {
        return ClientSettings.builder().onDemand(Eventually.PATIENCE).applications("orders");
    }

    /** Starts a client that has one instance of ORDERS from a registry of 100. */
    private static ClientRig watching(ClientSettings.Builder settings) {
        ClientRig rig = new ClientRig(
                settings.server("http://a/eureka/,http://b/eureka/"),
                servers -> Stream.of("a", "b").forEach(host -> servers.answerWatches(host, new WatchSignal.Opened())));
        snapshot(rig, 100, ORDER);
        return rig;
    }

    private static WatchSignal.Overview size(int instances) {
        return new WatchSignal.Overview(instances, false, List.of(), List.of());
    }

    private static List<RegisteredInstance> listed(Instance... instances) {
        return Stream.of(instances).map(Instances::registered).toList();
    }

    private static void snapshot(ClientRig rig, int registrySize, Instance... instances) {
        rig.loop.settle();
        rig.servers.newestWatch().sends(size(registrySize), new WatchSignal.Snapshot(listed(instances), true, "token"));
    }

    private static Interest interest(String... names) {
        return new Interest(new TreeSet<>(List.of(names)), false);
    }

    @Test
    void a_client_with_names_asks_for_no_other_one() {
        ClientRig rig = watching(ClientSettings.builder().applications("orders, Billing"));

        assertThat(rig.client.application("orders")).containsExactly(ORDER);
        assertThat(rig.client.choose("db")).isEmpty();
        rig.loop.settle();

        assertThat(rig.servers.takeWatches())
                .extracting(watch -> watch.interest)
                .containsExactly(interest("BILLING", "ORDERS"));
    }

    @Test
    void new_names_replace_the_stream_once_and_keep_the_others_meanwhile() {
        ClientRig rig = watching(onDemand());
        ScriptedServers.Watch first = rig.servers.takeWatches().get(0);

        CompletionStage<Void> db = rig.client.followAsync("db");
        assertThat(rig.ended(rig.client.followAsync("mail"))).isFalse();

        assertThat(first.closed).isFalse();
        assertThat(rig.servers.watches()).isOne();
        assertThat(rig.servers.newestWatch().interest).isEqualTo(interest("DB", "MAIL", "ORDERS"));
        assertThat(rig.client.application("orders")).containsExactly(ORDER);

        snapshot(rig, 99, DB);

        assertThat(first.closed).isTrue();

        assertThat(rig.ended(db)).isTrue();
        assertThat(rig.client.vip("Db")).containsExactly(DB);
        assertThat(rig.client.application("orders")).isEmpty();
    }

    @Test
    void a_first_look_up_waits_although_a_followed_instance_has_the_name_as_its_virtual_address() {
        Instance canary = Instances.up("ORDERS", "o2").withVips(new Vips("orders,db", null));
        ClientRig rig = watching(onDemand());
        snapshot(rig, 100, canary);

        CompletionStage<Void> db = rig.client.followAsync("db");
        assertThat(rig.ended(db)).isFalse();
        snapshot(rig, 100, canary, DB);

        assertThat(rig.ended(db)).isTrue();
        assertThat(rig.client.application("db")).containsExactly(DB);
    }

    @Test
    void an_older_answer_for_a_new_name_leaves_the_watched_names_alone() {
        ClientRig rig = watching(onDemand());
        for (String host : List.of("a", "b")) {
            rig.servers.answerWatches(host, new WatchSignal.Refused(503, Duration.ofMinutes(1)));
            rig.servers.answer(
                    host, new RegistryReply.Selected(listed(Instances.up("ORDERS", "drained"), DB), size(100)));
        }

        assertThat(rig.ended(rig.client.followAsync("db"))).isTrue();

        assertThat(rig.client.application("db")).containsExactly(DB);
        assertThat(rig.client.application("orders")).containsExactly(ORDER);
    }

    @Test
    void a_look_up_skips_a_server_that_has_lost_its_instances() {
        ClientRig rig = new ClientRig(
                onDemand().withoutWatch().server("http://a/").serverOfZone("far", "http://b/"),
                servers -> servers.answer("a", new RegistryReply.Selected(listed(ORDER), size(100))));
        rig.servers.answer("a", new RegistryReply.Selected(List.of(), size(0)));
        rig.servers.answer("b", new RegistryReply.Selected(listed(DB), size(100)));

        assertThat(rig.ended(rig.client.followAsync("db"))).isTrue();

        assertThat(rig.client.directory().applicationNames()).containsExactly("DB", "ORDERS");
    }

    @Test
    void a_loaded_name_does_not_wait_for_a_new_one() {
        ClientRig rig = watching(onDemand().applications("without-instances"));

        assertThat(rig.ended(rig.client.followAsync("db"))).isFalse();

        assertThat(rig.client.followAsync("orders")).isCompleted();
        assertThat(rig.client.followAsync("without-instances")).isCompleted();
    }

    @Test
    void only_the_first_look_ups_wait_during_an_outage() {
        ClientRig rig =
                new ClientRig(ClientSettings.builder().server("http://a/").onDemand(), servers -> {});

        CompletionStage<Void> first = rig.client.followAsync("db");
        rig.advance(Duration.ofMillis(1_900));
        assertThat(rig.ended(first)).isFalse();
        rig.advance(Duration.ofMillis(200));

        assertThat(first).isCompleted();
        assertThat(rig.client.followAsync("DB")).isCompleted();
    }

    @Test
    void close_ends_each_wait() {
        ClientRig rig = watching(onDemand());
        CompletionStage<Void> open = rig.client.followAsync("db");

        rig.close();

        assertThat(open).isCompleted();
        assertThat(rig.client.followAsync("mail")).isCompleted();
    }

    @Test
    void a_look_up_on_an_event_loop_starts_to_follow_without_a_wait() {
        ClientRig rig = watching(onDemand());

        assertThat(CompletableFuture.supplyAsync(
                                () -> rig.client.choose("db"), task -> new Thread(task, EventLoops.CLIENT_LOOP).start())
                        .join())
                .isEmpty();

        rig.loop.settle();
        assertThat(rig.servers.newestWatch().interest).isEqualTo(interest("DB", "ORDERS"));
        assertThat(rig.client.followAsync("db"))
                .as("the time of the wait is not used up")
                .isNotDone();
    }

    @Test
    void the_first_call_of_a_listener_has_the_loaded_instances() {
        ClientRig rig = watching(onDemand());
        List<List<Instance>> calls = new ArrayList<>();

        Subscription unused = rig.client.listen("db", calls::add);
        snapshot(rig, 100, ORDER, DB);

        assertThat(calls).containsExactly(List.of(DB));
    }

    @Test
    void the_client_resumes_at_another_server_and_stays_there_for_a_new_name() {
        ClientRig rig = watching(onDemand());
        ScriptedServers.Watch first = rig.servers.newestWatch();

        first.sends(new WatchSignal.Broken("reset"));
        rig.advance(Duration.ofMillis(300));

        ScriptedServers.Watch next = rig.servers.newestWatch();
        assertThat(next.host).isNotEqualTo(first.host);
        assertThat(next.since).isEqualTo("token");
        assertThat(next.interest).isEqualTo(interest("ORDERS"));

        snapshot(rig, 100, ORDER);
        next.beats(Duration.ofMinutes(1));
        assertThat(rig.ended(rig.client.followAsync("db"))).isFalse();
        assertThat(rig.servers.newestWatch().host).isEqualTo(next.host);
    }

    @ParameterizedTest
    @CsvSource({"200, 130, 0", "71, 1, 0", "200, 20, 70"})
    void all_instances_of_an_application_may_go_unless_most_others_go_too(int before, int after, int kept) {
        ClientRig rig = watching(onDemand());
        Instance[] orders = IntStream.range(0, 70)
                .mapToObj(id -> Instances.up("ORDERS", "o" + id))
                .toArray(Instance[]::new);
        snapshot(rig, before, orders);
        List<InstanceUpdate> gone = Stream.of(orders)
                .<InstanceUpdate>map(each -> new InstanceUpdate.Gone(each.key()))
                .toList();

        rig.servers.newestWatch().sends(size(after), new WatchSignal.Changes(gone, true, "later"));

        assertThat(rig.client.application("orders")).hasSize(kept);
    }

    @Test
    void the_empty_snapshot_of_a_restarted_server_is_distrusted_in_a_small_registry_too() {
        ClientRig rig = new ClientRig(
                onDemand().server("http://a/"), servers -> servers.answerWatches("a", new WatchSignal.Opened()));
        snapshot(rig, 5, ORDER);
        snapshot(rig, 2, ORDER);
        assertThat(rig.client.freshness().stale())
                .as("a few instances of other applications may go")
                .isFalse();

        snapshot(rig, 0);

        assertThat(rig.client.application("orders")).containsExactly(ORDER);
        assertThat(rig.client.freshness().stale()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"100, 99, false", "1, 0, false", "3, 1, false", "100, 3, true", "3, 0, true", "6, 1, true"})
    void a_polled_list_is_distrusted_by_the_size_of_the_registry(int before, int after, boolean isKept) {
        ClientRig rig = new ClientRig(
                onDemand().server("http://a/"),
                servers -> servers.answer("a", new RegistryReply.Selected(listed(ORDER), size(before))));

        rig.servers.answer("a", new RegistryReply.Selected(List.of(), size(after)));
        rig.advance(Duration.ofSeconds(31));

        assertThat(rig.client.application("orders")).hasSize(isKept ? 1 : 0);
        assertThat(rig.client.freshness().stale()).isEqualTo(isKept);
        rig.advance(Duration.ofMinutes(3));
        assertThat(rig.client.application("orders")).isEmpty();
    }

    @Test
    void a_name_that_is_added_during_a_poll_is_read_at_once() {
        ClientRig rig = new ClientRig(onDemand().server("http://a/"), ScriptedServers::hold);
        rig.servers.answer(
                "a",
                request -> new RegistryReply.Selected(
                        listed(Stream.of(ORDER, DB)
                                .filter(((RegistryRequest.FetchSome) request).interest()::includes)
                                .toArray(Instance[]::new)),
                        size(2)));
        CompletionStage<Void> db = rig.settled(rig.client.followAsync("db"));

        rig.servers.release();

        assertThat(rig.ended(db)).isTrue();
        assertThat(rig.client.application("db")).containsExactly(DB);
    }

    @Test
    void the_names_of_all_applications_arrive_from_the_first_call_on() {
        ClientRig rig = watching(onDemand());
        CompletableFuture<NavigableSet<String>> names = rig.settled(rig.client.applicationNamesAsync());
        ScriptedServers.Watch watch = rig.servers.newestWatch();
        assertThat(watch.interest).isEqualTo(new Interest(interest("ORDERS").names(), true));

        watch.sends(
                new WatchSignal.Overview(100, true, List.of("DB", "ORDERS"), List.of()),
                new WatchSignal.Snapshot(listed(ORDER), true, "first"));
        watch.sends(
                new WatchSignal.Overview(100, false, List.of("MAIL"), List.of("DB")),
                new WatchSignal.Changes(List.of(), true, "second"));

        assertThat(names.getNow(null)).containsExactly("DB", "ORDERS");
        assertThat(rig.client.applicationNames()).containsExactly("MAIL", "ORDERS");
    }

    @ParameterizedTest
    @CsvSource({"200, 1", "20, 250"})
    void a_client_with_too_many_names_follows_everything(int names, int length) {
        ClientRig rig = watching(onDemand());
        IntStream.range(0, names).forEach(number -> rig.client.followAsync("x".repeat(length) + number));
        CompletionStage<Void> db = rig.client.followAsync("db");
        assertThat(rig.ended(db)).isFalse();
        assertThat(rig.servers.newestWatch().interest).isNull();

        rig.servers.newestWatch().sends(new WatchSignal.Snapshot(listed(ORDER, DB), true, "all"));

        assertThat(db).isCompleted();
        assertThat(rig.client.applicationNames()).containsExactly("DB", "ORDERS");
    }

    @Test
    void the_snapshot_file_answers_without_a_server_and_without_a_wait(@TempDir Path folder) {
        Path file = folder.resolve("registry");
        ClientRig first = watching(onDemand().applications("db").snapshot(file));
        snapshot(first, 100, ORDER, DB);
        first.close();

        ClientRig later = new ClientRig(onDemand().server("http://a/").snapshot(file), servers -> {});
        ClientRig named = new ClientRig(
                ClientSettings.builder()
                        .applications("orders")
                        .server("http://a/")
                        .snapshot(file),
                servers -> {});

        assertThat(later.client.followAsync("db")).isCompleted();
        assertThat(later.client.application("db")).containsExactly(DB);
        assertThat(named.client.directory().applicationNames()).containsExactly("ORDERS");
    }

    @Test
    void an_empty_name_is_refused() {
        assertThatThrownBy(onDemand().server("http://a/").applications("db,,mail")::build)
                .hasMessage("applications: '' is not a name of 1 to 255 characters");
    }
}
