package io.rollcall.server.registry.restart;

import static io.rollcall.client.model.InstanceStatus.OUT_OF_SERVICE;
import static io.rollcall.client.model.InstanceStatus.UP;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.wire.EncodedInstance;
import io.rollcall.replication.record.RegistryRecord;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.platform.files.UnsavedFiles;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.server.registry.routing.Backends;
import io.rollcall.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A single node that restarts with its last list. */
class LastListTest {
    private static final String CATALOG = "/v1/health/service/shop";

    @TempDir
    Path folder = Path.of(".");

    private final VirtualTime time = new VirtualTime();
    private final List<LocalNode> started = new ArrayList<>();
    private int port = Ports.free();

    @AfterEach
    void stopNodes() {
        started.forEach(LocalNode::close);
    }

    private LocalNode start(String... more) {
        return start(LocalNode.with(settings(more)));
    }

    private Map<String, String> settings(String... more) {
        Map<String, String> all =
                LocalNode.settings("port=" + port, "data-dir=" + folder.resolve("data"), "consul.enabled=true");
        all.putAll(LocalNode.settings(more));
        return all;
    }

    private LocalNode start(LocalNode.Setup setup) {
        LocalNode node = setup.on(time).start();
        started.add(node);
        time.pass(Duration.ZERO);
        return node;
    }

    private LocalNode restart(LocalNode node, String... more) {
        node.close();
        time.pass(ofSeconds(1));
        return start(more);
    }

    /** Leaves the file as it was before the node could write its last changes. */
    private void kill(LocalNode node) throws IOException {
        byte[] before = Files.readAllBytes(file());
        node.close();
        Files.write(file(), before);
    }

    private Path file() {
        return folder.resolve("data/steered+list");
    }

    /** The instances of Eureka's full list, as "id status". */
    static List<String> listed(LocalNode node) {
        List<String> all = new ArrayList<>();
        for (JsonNode application :
                node.json("/eureka/apps").path("applications").path("application")) {
            application
                    .path("instance")
                    .forEach(each -> all.add(each.path("instanceId").asText() + " "
                            + each.path("status").asText()));
        }
        return all;
    }

    private static Instance withLease(String id, int seconds) {
        return LocalNode.instance("SHOP", id).withLease(new LeaseTerms(30, seconds));
    }

    @Test
    void the_history_calls_the_first_request_after_a_restart_a_return() {
        Instance shop = LocalNode.instance("SHOP", "a");
        LocalNode first = start();
        first.register(shop);
        LocalNode restarted = restart(first);

        restarted.register(shop);

        assertThat(CommandRun.at(restarted, "why", "shop", "a").out())
                .contains("returned to node steered after that node's restart")
                .doesNotContain("moved to");
    }

    @Test
    void a_restart_keeps_instances_and_drains_in_every_namespace() {
        LocalNode first = start();
        Instance sent = LocalNode.instance("SHOP", "a").withMoreMetadata(Map.of("note", "größe"));
        InstanceKey a = first.register(sent);
        first.override(first.register("SHOP", "b"), OUT_OF_SERVICE);
        first.cancel(first.register("SHOP", "cancelled"));
        InstanceKey dev = first.register(Backends.in("dev", LocalNode.instance("SHOP", "c")));
        EncodedInstance statement = first.stored(a).encoded();

        LocalNode node = restart(first);

        assertThat(listed(node)).containsExactly("a UP", "b OUT_OF_SERVICE");
        assertThat(node.stored(a).encoded()).isEqualTo(statement);
        assertThat(node.stored(a).lease().registeredAtMillis()).isEqualTo(LocalNode.START.toEpochMilli());
        assertThat(node.stored(dev).status()).isEqualTo(UP);
        assertThat(node.json("/eureka/vips/" + sent.vips().plain()).findValuesAsText("instanceId"))
                .contains("a");
        assertThat(node.json(CATALOG + "?passing")).hasSize(1);
        assertThat(node.json("/v1/health/service/unknown")).isEmpty();
        assertThat(node.get("/metrics").text()).contains("registry_instances_remembered 3.0");
    }

    @Test
    void a_killed_node_has_the_changes_that_are_half_a_second_old() throws IOException {
        LocalNode first = start();
        first.register("SHOP", "a");
        InstanceKey b = first.register("SHOP", "b");
        InstanceKey c = first.register("SHOP", "c");
        time.pass(ListKeeper.DELAY);
        first.cancel(b);
        first.override(c, OUT_OF_SERVICE);
        time.pass(ListKeeper.DELAY);
        first.register("SHOP", "too-late");
        kill(first);
        // The start of an append that the kill interrupted.
        Files.write(file(), new byte[] {0, 4, 'S'}, StandardOpenOption.APPEND);

        assertThat(listed(start())).containsExactly("a UP", "c OUT_OF_SERVICE");
    }

    @Test
    void a_remembered_instance_gets_404_and_keeps_its_drain_when_it_registers() {
        LocalNode first = start();
        first.override(first.register("SHOP", "a"), OUT_OF_SERVICE);
        LocalNode node = restart(first, "proxies.restart-grace=0s");
        assertThat(node.json("/api/v1/applications/SHOP").findValuesAsText("remembered"))
                .containsExactly("true");

        node.put("/eureka/apps/SHOP/a").expect(404);
        node.register("SHOP", "a");

        node.put("/eureka/apps/SHOP/a").expect(200);
        assertThat(listed(node)).containsExactly("a OUT_OF_SERVICE");
        assertThat(node.json("/api/v1/applications/SHOP").findValuesAsText("remembered"))
                .containsExactly("false");
        assertThat(node.replica.lastList().rememberedCount()).isZero();
    }

    @Test
    void a_remembered_instance_can_be_drained_put_back_and_cancelled() {
        LocalNode first = start();
        first.register("SHOP", "a");
        LocalNode node = restart(first);

        node.post("/api/v1/instances/SHOP/a/drain", "").expect(200);
        assertThat(listed(node)).containsExactly("a OUT_OF_SERVICE");
        node = restart(node);
        assertThat(listed(node)).containsExactly("a OUT_OF_SERVICE");
        node.delete("/api/v1/instances/SHOP/a/override").expect(204);
        assertThat(listed(node)).containsExactly("a UP");
        node.delete("/eureka/apps/SHOP/a").expect(200);
        assertThat(listed(node)).isEmpty();
        assertThat(listed(restart(node))).isEmpty();
    }

    @Tag("system")
    @ParameterizedTest
    @CsvSource({"10, 90s, 90", "200, 90s, 200", "40, 0s, 40"})
    void remembered_instances_stay_for_a_lease_or_the_grace_and_are_then_skipped(int lease, String grace, int seconds) {
        LocalNode first = start();
        IntStream.range(0, 20)
                .forEach(i -> first.register(withLease("i" + i, lease).withLease(new LeaseTerms(5, lease))));
        time.pass(ofSeconds(5));
        LocalNode node = restart(first, "proxies.restart-grace=" + grace);

        time.pass(ofSeconds(seconds - 1));
        assertThat(listed(node)).hasSize(20).allMatch(each -> each.endsWith(" UP"));
        time.pass(ofSeconds(2));
        assertThat(listed(node)).hasSize(20).allMatch(each -> each.endsWith(" UNKNOWN"));
        time.pass(ofMinutes(10).minusSeconds(seconds));

        assertThat(listed(node)).isEmpty();
        assertThat(node.registry.protection().active()).isFalse();
        assertThat(node.replica.records()).hasSize(20).noneMatch(RegistryRecord::isLive);
        assertThat(node.get("/api/v1/instances/SHOP/i0/history").text()).contains("did not register again");
    }

    @Test
    void a_long_lease_keeps_what_it_had_left_and_its_drain_through_several_restarts() throws IOException {
        LocalNode first = start();
        InstanceKey key = first.register(withLease("a", 3_600));
        first.override(key, OUT_OF_SERVICE);
        time.pass(ofMinutes(5));
        first.renew(key);
        time.pass(ofMinutes(10));
        kill(first);
        time.pass(ofMinutes(30));

        LocalNode second = start();
        time.pass(ofMinutes(35));
        LocalNode node = restart(second);
        time.pass(ofMinutes(15).minusSeconds(1));

        assertThat(listed(node)).containsExactly("a OUT_OF_SERVICE");
        time.pass(ofSeconds(2));
        assertThat(listed(node)).isEmpty();
    }

    @Test
    void a_registration_after_the_remembered_instance_has_expired_ends_its_drain() {
        LocalNode first = start();
        first.override(first.register("SHOP", "a"), OUT_OF_SERVICE);
        LocalNode node = restart(first);
        time.pass(ofSeconds(91));

        node.register("SHOP", "a");
        time.pass(ofSeconds(1));

        assertThat(listed(node)).containsExactly("a UP");
    }

    @Tag("system")
    @ParameterizedTest
    @ValueSource(strings = {"self-preservation.skip-held=false", "self-preservation.enabled=false"})
    void remembered_instances_go_after_their_stay_at_a_node_that_cannot_skip(String setting) {
        LocalNode first = start();
        first.register("SHOP", "a");
        LocalNode node = restart(first, setting);

        time.pass(ofSeconds(91));

        assertThat(listed(node)).isEmpty();
    }

    @Test
    void remembered_instances_that_are_held_are_explained_and_can_be_evicted() {
        LocalNode first = start();
        first.register("SHOP", "a");
        LocalNode node = restart(first);
        time.pass(ofSeconds(92));
        assertThat(CommandRun.at(node, "why", "SHOP", "a").out())
                .contains("restart")
                .doesNotContain("silent");
        assertThat(CommandRun.at(node, "doctor").out()).contains("have not returned since a restart");

        node.post("/api/v1/eviction", "").expect(200);
        time.pass(ofSeconds(2));

        assertThat(listed(node)).isEmpty();
        assertThat(listed(restart(node))).isEmpty();
    }

    @Test
    void a_remembered_instance_registers_although_its_namespace_is_full() {
        Instance only = Backends.in("dev", LocalNode.instance("SHOP", "a"));
        LocalNode first = start("limits.instances-per-namespace=1");
        first.register(only);
        LocalNode node = restart(first, "limits.instances-per-namespace=1");

        node.register(only.withMoreMetadata(Map.of("more", "data")));

        assertThat(node.replica.get(only.key())).isNotNull();
    }

    @Test
    void a_persistent_entry_replaces_a_remembered_instance_for_good() {
        LocalNode first = start();
        first.override(first.register("SHOP", "a"), OUT_OF_SERVICE);
        LocalNode node = restart(first);

        InstanceKey key = node.persist(LocalNode.instance("SHOP", "a"));
        time.pass(ofSeconds(1));
        assertThat(listed(node)).containsExactly("a UP");
        node.delete("/api/v1/instances/SHOP/a").expect(200);

        assertThat(node.registry.registered(key)).isNull();
        assertThat(listed(restart(node))).isEmpty();
    }

    @Test
    void a_watcher_learns_that_a_remembered_instance_has_expired_while_it_was_away() {
        LocalNode first = start();
        first.register("SHOP", "a");
        LocalNode node = restart(first);
        JsonNode snapshot = node.json("/api/v1/watch");
        assertThat(snapshot.findValuesAsText("instanceId")).containsExactly("a");

        time.pass(ofSeconds(601));

        JsonNode next =
                node.json("/api/v1/watch?since=" + snapshot.path("token").asText());
        assertThat(next.path("type")).isEqualTo(snapshot.path("type"));
        assertThat(next.findValuesAsText("instanceId")).isEmpty();
    }

    @Tag("system")
    @ParameterizedTest
    @ValueSource(strings = {"damaged", "old", "port"})
    void without_a_usable_list_the_grace_applies(String fault) throws IOException {
        LocalNode first = start();
        first.register("SHOP", "a");
        first.close();
        switch (fault) {
            case "damaged" -> Files.writeString(file(), "garbage");
            case "old" -> time.pass(ofMinutes(61));
            default -> port = Ports.free();
        }

        LocalNode node = start();

        assertThat(listed(node)).isEmpty();
        time.pass(ofSeconds(89));
        node.get(CATALOG).expectProblem(503, "proxies.restart-grace");
        time.pass(ofSeconds(1));
        assertThat(node.json(CATALOG)).isEmpty();
    }

    @Test
    void the_time_without_changes_before_a_kill_does_not_count_as_downtime() throws IOException {
        LocalNode first = start();
        first.register(withLease("a", 7_200));
        time.pass(ofMinutes(20));
        kill(first);
        time.pass(ofMinutes(58));

        assertThat(listed(start())).containsExactly("a UP");
    }

    @Tag("system")
    @Test
    void a_smaller_heap_takes_a_part_of_the_list_and_reports_no_application_as_missing() {
        LocalNode first = start();
        Map<String, String> large = Map.of("data", "x".repeat(50_000));
        IntStream.range(0, 200)
                .forEach(i -> first.register(LocalNode.instance("SHOP", "i" + i).withMoreMetadata(large)));
        first.close();

        LocalNode node = start(LocalNode.with(settings()).heap(32 << 20));

        assertThat(node.replica.lastList().rememberedCount()).isBetween(50, 199);
        assertThat(node.replica.bytes()).isLessThanOrEqualTo(node.budget.limitBytes());
        node.get("/v1/health/service/other").expectProblem(503, "proxies.restart-grace");
    }

    @Tag("system")
    @Test
    void the_file_stays_small_while_instances_come_and_go() throws IOException {
        LocalNode node = start();
        Map<String, String> large = Map.of("data", "x".repeat(50_000));
        node.register("SHOP", "stays");
        for (int i = 0; i < 100; i++) {
            InstanceKey key = node.register(LocalNode.instance("SHOP", "i" + i).withMoreMetadata(large));
            time.pass(ListKeeper.DELAY);
            node.cancel(key);
        }
        time.pass(ListKeeper.DELAY);
        kill(node);

        assertThat(Files.size(file())).isLessThan(1_200_000);
        assertThat(listed(start())).containsExactly("stays UP");
    }

    @Tag("system")
    @Test
    void a_burst_of_changes_is_written_whole() throws IOException {
        LocalNode node = start("limits.instances=5000");
        IntStream.range(0, 4_000).forEach(i -> node.register("SHOP", i + "x".repeat(240)));
        time.pass(ListKeeper.DELAY);
        kill(node);

        assertThat(start().replica.lastList().rememberedCount()).isEqualTo(4_000);
    }

    @Test
    void a_directory_that_cannot_be_written_gives_one_warning_until_it_can() throws IOException {
        Files.writeString(folder.resolve("data"), "a file in place of the directory");
        try (CapturedLog log = new CapturedLog(UnsavedFiles.class.getName())) {
            LocalNode node = start();
            node.register(withLease("a", 3_600));
            time.pass(ofMinutes(3));
            assertThat(log.linesWith("+list")).singleElement().asString().contains("cannot write", "set data-dir");

            Files.delete(folder.resolve("data"));
            time.pass(ListKeeper.HEARTBEAT);
            node.register("SHOP", "b");
            time.pass(ListKeeper.DELAY);
            kill(node);
        }

        assertThat(listed(start())).containsExactly("a UP", "b UP");
    }

    @ParameterizedTest
    @CsvSource({"consul.enabled=false, true", "remember=auto, true", "remember=false, false"})
    void the_settings_decide_whether_a_node_remembers(String settings, boolean remembers) {
        LocalNode first = start(settings.split(" "));
        first.register("SHOP", "a");

        assertThat(listed(restart(first, settings.split(" ")))).hasSize(remembers ? 1 : 0);
        assertThat(Files.exists(file())).isEqualTo(remembers);
    }
}
