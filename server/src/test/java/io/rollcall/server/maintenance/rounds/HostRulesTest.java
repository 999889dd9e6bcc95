package io.rollcall.server.maintenance.rounds;

import static io.rollcall.client.model.InstanceStatus.DOWN;
import static io.rollcall.client.model.InstanceStatus.OUT_OF_SERVICE;
import static io.rollcall.client.model.InstanceStatus.UP;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import io.rollcall.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests rules for a whole host, through the commands. */
@Tag("system")
class HostRulesTest {
    private static final String STORY =
            "maintenance of --host web-1, set 2026-03-01T12:\\S+ by 127.0.0.1 \\(disk&fan\\)";

    private static final String ON = "/api/v1/maintenance/on?host=web-1&expect=0&wait=0s";

    @AutoClose
    private final LocalNode node = new LocalNode("maintenance.delay=0s");

    private final InstanceKey shop = node.register(on("Web-1.", "SHOP", "1"));
    private final InstanceKey spare = node.register(on("web-2", "SHOP", "2"));

    private static Instance on(String host, String app, String id) {
        return Instance.of(app, id, host, host.equals("web-2") ? "10.0.0.2" : "10.0.0.1", new Port(80, true));
    }

    private CommandRun run(String line) {
        return CommandRun.at(node, line.split(" ", -1));
    }

    /** Keeps the virtual clock running, because the node waits for its watchers. */
    private CommandRun maintenance(String line) {
        var run = CompletableFuture.supplyAsync(() -> run("maintenance " + line), task -> new Thread(task).start());
        Eventually.until(() -> {
            node.pass(Duration.ofMillis(10));
            return run.isDone();
        });
        return run.join();
    }

    private static List<InstanceStatus> statuses(LocalNode at, InstanceKey... keys) {
        return Stream.of(keys)
                .map(key -> Objects.requireNonNull(
                                at.node.reader().list(Namespace.of(key)).find(key))
                        .status())
                .toList();
    }

    @Test
    void the_rule_covers_later_instances_of_each_kind_and_changes_no_record() {
        maintenance("on --host web-1").expect(0);
        node.cancel(shop);
        node.register(on("web-1", "SHOP", "1"));
        run("override shop 1 up");
        InstanceKey db = node.persist(on("web-1", "DB", "1"));
        InstanceKey longNames = node.register(on("web-1", "A".repeat(200), "x".repeat(200)));
        InstanceKey other = node.register(on("web-1", "DEV/SHOP", "1"));
        node.register(on("web-2", "SHOP", "2").withMetadata(Map.of("hostName", "web-1")));

        assertThat(statuses(node, shop, db, longNames)).containsOnly(OUT_OF_SERVICE);
        assertThat(statuses(node, spare, other)).containsOnly(UP);
        assertThat(Stream.of(shop, db).map(key -> node.stored(key).status())).containsOnly(UP);
        maintenance("off --host web-1 --force").expect(0);
        assertThat(statuses(node, shop, db, longNames)).containsOnly(UP);
    }

    @Test
    void the_commands_say_who_when_and_why_also_without_an_instance() {
        maintenance("on --host web-1 --reason disk&fan").expect(0);
        for (String command : List.of("why shop 1", "why shop", "get shop 1", "ls shop")) {
            assertThat(run(command).out()).as(command).containsPattern(STORY);
        }
        assertThat(run("undrain shop 1").err())
                .containsPattern(STORY)
                .contains("rollcall maintenance off --host web-1");
        node.cancel(shop);
        assertThat(run("ls").err()).containsPattern(STORY);
        assertThat(run("ls --host WEB-1").err()).containsPattern(STORY);
        assertThat(run("doctor").expect(0).out()).containsPattern(STORY);
        assertThat(node.get("/metrics").text())
                .contains("registry_host_drained{host=\"web-1\",registry_namespace=\"public\"} 1.0");
        maintenance("off --host web-1 --reason disk&fan --force").expect(0);
        assertThat(run("ls").err()).isEmpty();
    }

    @Test
    void a_rule_ends_after_its_time() {
        assertThat(maintenance("on --host 10.0.0.1 --dry-run").err()).contains("--for");
        maintenance("on --host 10.0.0.1 --for 10m").expect(0);
        InstanceKey db = node.persist(on("web-1", "DB", "1"));

        node.pass(Duration.ofMinutes(9));
        assertThat(statuses(node, db)).containsExactly(OUT_OF_SERVICE);
        node.pass(Duration.ofSeconds(61));
        assertThat(statuses(node, db)).containsExactly(UP);
    }

    @Test
    void a_host_that_is_switched_off_starts_no_self_preservation_and_no_outage() {
        IntStream.range(0, 10).forEach(number -> node.register(on("web-1", "CART", "c" + number)));
        maintenance("on --host web-1 --take-last").expect(0);
        node.register(on("web-1", "CART", "c0").withStatus(DOWN));
        node.pass(Duration.ofSeconds(100));
        assertThat(node.registry.size()).isZero();
        assertThat(run("why cart").out()).contains("CART is stopped", "maintenance of --host web-1");
    }

    @Test
    void a_refused_rule_changes_nothing() {
        maintenance("on --host web-1 --reason " + "x".repeat(201)).expectFailure(2, "200 characters");
        maintenance("on --host web-3").expectFailure(1, "--expect 0");
        maintenance("on --host web-3 --expect 1").expectFailure(2, "needs an application");
        maintenance("on --host web-* --expect 0").expectFailure(2, "without a port or a star");
        maintenance("on --host web-1:80 --expect 0").expectFailure(2, "without a port or a star");
        assertThat(node.node.maintenance().rules().bytes()).isZero();
    }

    @Test
    void expect_0_permits_a_host_without_instances_and_warns_of_a_similar_name() {
        assertThat(maintenance("on --host wep-1 --expect 0").expect(0).err()).contains("did you mean web-1?");
        maintenance("on --host 2001:db8::a --expect 0").expect(0);
        assertThat(maintenance("off --host 2001:db8::a --dry-run").out()).contains("add --force");

        InstanceKey later = node.register(on("wep-1", "SHOP", "3").withLastDirtyTimestamp(node.time.millis() + 1_000));
        assertThat(statuses(node, later)).containsExactly(OUT_OF_SERVICE);
        maintenance("off --host wep-1 --stable 0s").expect(0);
        assertThat(statuses(node, later)).containsExactly(UP);
    }

    @Test
    void expect_0_still_waits_for_the_instances_that_the_host_has() {
        maintenance("on shop --host web-1 --expect 0").expect(0);
        node.cancel(shop);

        assertThat(maintenance("off shop --host web-1 --dry-run").out()).contains("0 of 1");
    }

    @Test
    void a_reader_sees_no_rule_of_another_namespace_in_the_metrics(@TempDir Path folder) {
        try (LocalNode secured = new AccessList(folder)
                .add("dev", "operate@dev")
                .add("reader", "read")
                .node()) {
            secured.send("POST", "/ns/dev" + ON, "", "Authorization", AccessList.basic("dev"))
                    .expect(429);

            assertThat(secured.get("/metrics", "Authorization", AccessList.basic("reader"))
                            .expect(200)
                            .text())
                    .doesNotContain("web-1");
        }
    }

    @Test
    void a_single_node_reports_a_failed_write_and_repeats_it(@TempDir Path folder) throws IOException {
        Path obstacle = Files.createDirectories(folder.resolve("steered+hosts.part/obstacle"));
        try (LocalNode first = new LocalNode("data-dir=" + folder)) {
            first.post(ON, "").expect(507);
            assertThat(CommandRun.at(first, "doctor").expect(1).out()).contains("cannot save the maintenance rules");
            Files.delete(obstacle);
            first.pass(Duration.ofSeconds(2));
        }
        try (LocalNode second = new LocalNode("data-dir=" + folder)) {
            assertThat(statuses(second, second.register(on("web-1", "SHOP", "1"))))
                    .containsExactly(OUT_OF_SERVICE);
        }
    }
}
