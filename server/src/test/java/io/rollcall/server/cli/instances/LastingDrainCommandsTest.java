package io.rollcall.server.cli.instances;

import static io.rollcall.client.model.InstanceStatus.DOWN;
import static io.rollcall.client.model.InstanceStatus.OUT_OF_SERVICE;
import static io.rollcall.client.model.InstanceStatus.UP;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.WireMock;
import com.github.tomakehurst.wiremock.core.WireMockConfiguration;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.http.AccessList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LastingDrainCommandsTest {
    private static final String STORY = "maintenance of --host web-1, set 2026-03-01T12:00:00Z by 127.0.0.1 (disk&fan)";
    private static final String DRAIN = "/api/v1/hosts/web-1/drain?lasting=true&take-last=true";

    @AutoClose
    private final LocalNode node = new LocalNode();

    private final InstanceKey shop = node.register(on("Web-1.", "SHOP", "1"));
    private final InstanceKey spare = node.register(on("web-2", "SHOP", "2"));

    private static Instance on(String host, String app, String id) {
        return Instance.of(app, id, host, host.equals("web-2") ? "10.0.0.2" : "10.0.0.1", new Port(80, true));
    }

    private CommandRun run(String line) {
        return CommandRun.at(node, line.split(" ", -1));
    }

    private static List<InstanceStatus> statuses(LocalNode at, InstanceKey... keys) {
        return Stream.of(keys)
                .map(key -> Objects.requireNonNull(
                                at.node.reader().list(Namespace.of(key)).find(key))
                        .status())
                .toList();
    }

    @Test
    void the_drain_covers_later_instances_of_each_kind_and_changes_no_record() {
        assertThat(run("drain --host web-1 --lasting").expect(0).out().lines())
                .containsExactly(
                        "APPLICATION  INSTANCE  STATUS  ADDRESS      CHANGE",
                        "SHOP         1         up      10.0.0.1:80  drain",
                        "The drain has changed 1 instance on web-1.",
                        "The drain lasts through a reboot, and covers instances that register later.",
                        "Watchers that know of the drain: 0.",
                        "To put the host back: rollcall undrain --host web-1");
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
        run("undrain --host web-1").expect(0);
        assertThat(statuses(node, shop, db, longNames)).containsOnly(UP);
    }

    @Test
    void the_commands_say_who_when_and_why_also_without_an_instance() {
        run("drain --host web-1 --lasting --reason disk&fan").expect(0);
        for (String command : List.of("why shop 1", "why shop", "get shop 1", "ls shop")) {
            assertThat(run(command).out()).as(command).contains(STORY);
        }
        assertThat(run("undrain shop 1").err()).contains(STORY, "rollcall maintenance off --host web-1");
        node.cancel(shop);
        assertThat(run("ls").err()).contains(STORY);
        assertThat(run("ls --host WEB-1").err()).contains(STORY);
        assertThat(run("doctor").expect(0).out()).contains(STORY);
        assertThat(node.get("/metrics").text())
                .contains("registry_host_drained{host=\"web-1\",registry_namespace=\"public\"} 1.0");
        run("undrain --host web-1").expect(0);
        assertThat(run("ls").err()).isEmpty();
    }

    @Test
    void an_undrain_keeps_overrides_and_wider_drains() {
        run("drain --host web-1 --lasting --all-namespaces").expect(0);
        assertThat(run("undrain --host web-1").expect(3).err())
                .contains("rollcall undrain --host web-1 --all-namespaces");
        run("undrain --host 10.0.0.1 --all-namespaces").expect(3);
        run("drain --host web-1").expect(0);
        assertThat(run("undrain --host web-1 --all-namespaces").expect(0).err()).contains("a second undrain ends: 1");
        assertThat(statuses(node, shop)).containsExactly(OUT_OF_SERVICE);
        run("undrain --host web-1").expect(0);
        assertThat(statuses(node, shop)).containsExactly(UP);
    }

    @Test
    void an_undrain_fails_if_a_node_has_not_confirmed_it() {
        run("drain --host web-1 --lasting").expect(0);
        String answer = node.json("/api/v1/hosts/web-1/undrain")
                .toString()
                .replace("\"unconfirmed\":[]", "\"unconfirmed\":[\"c\"]");
        WireMockServer cutOff = new WireMockServer(
                WireMockConfiguration.options().bindAddress("127.0.0.1").dynamicPort());
        cutOff.start();
        try {
            cutOff.stubFor(WireMock.any(WireMock.anyUrl()).willReturn(WireMock.okJson(answer)));
            assertThat(CommandRun.of("undrain", "--host", "web-1", "--at", "http://127.0.0.1:" + cutOff.port())
                            .expect(1)
                            .err())
                    .contains("some nodes may keep the host drained");
        } finally {
            cutOff.stop();
        }
    }

    @Test
    void a_drain_ends_after_its_time() {
        assertThat(run("drain --host 10.0.0.1 --lasting --dry-run").err()).contains("--for");
        assertThat(run("drain --host Web-3. --lasting --for 2h").expect(0).out())
                .contains("The drain ends at 2026-03-01T14:00:00Z.");
        assertThat(run("drain --host 10.0.0.1 --lasting --for 30s").expect(0).out())
                .contains("The drain ends at 2026-03-01T12:00:30Z.");
        node.pass(Duration.ofSeconds(29));
        assertThat(statuses(node, shop)).containsExactly(OUT_OF_SERVICE);
        node.pass(Duration.ofSeconds(2));
        assertThat(statuses(node, shop)).containsExactly(UP);
    }

    @Test
    void a_drained_host_that_is_switched_off_starts_no_self_preservation_and_no_outage() {
        IntStream.range(0, 10).forEach(number -> node.register(on("web-1", "CART", "c" + number)));
        run("drain --host web-1 --lasting --take-last").expect(0);
        node.register(on("web-1", "CART", "c0").withStatus(DOWN));
        node.pass(Duration.ofSeconds(100));
        assertThat(node.registry.size()).isZero();
        assertThat(run("why cart").out()).contains("CART is stopped", "maintenance of --host web-1");
    }

    @Test
    void a_refused_drain_changes_nothing() {
        run("drain shop 1 --lasting").expectFailure(2, "needs --host");
        run("drain --host web-1 --for 1h").expectFailure(2, "needs --lasting");
        run("drain --host web-1 --lasting --reason " + "x".repeat(201)).expectFailure(1, "200 characters");
        run("drain --host web-* --lasting").expectFailure(1, "without a port or a star");
        run("drain --host web-1:80 --lasting").expectFailure(1, "without a port or a star");
        node.post(DRAIN + "&for=soon", "").expect(400);
        node.post(
                        DRAIN + "&plan="
                                + node.json("/api/v1/hosts/web-1/drain")
                                        .path("plan")
                                        .asText(),
                        "")
                .expect(412);
        node.cancel(spare);
        node.post("/api/v1/hosts/web-1/drain?lasting=true", "").expect(409);
        assertThat(node.registry.lastingDrains().bytes()).isZero();
    }

    @Test
    void a_host_without_instances_is_drained_with_a_warning() {
        assertThat(run("drain --host wep-1 --lasting").expect(0).err())
                .contains("did you mean web-1?", "rollcall maintenance on");
    }

    @Test
    void a_login_changes_and_sees_only_the_drains_of_its_namespaces(@TempDir Path folder) {
        try (LocalNode secured = new AccessList(folder)
                .add("dev", "operate@dev")
                .add("app", "register@dev=*")
                .add("reader", "read")
                .node()) {
            InstanceKey open = secured.register(on("web-1", "SHOP", "1"));
            InstanceKey dev = secured.register(on("web-1", "DEV/SHOP", "1"));
            secured.send("POST", "/ns/dev" + DRAIN, "", login("app")).expect(403);
            secured.send("POST", "/ns/dev" + DRAIN + "&all-namespaces=true", "", login("dev"))
                    .expect(200);
            assertThat(secured.send("POST", "/ns/dev/api/v1/hosts/web-1/undrain", "", login("app"))
                            .json()
                            .path("remaining")
                            .asInt())
                    .isEqualTo(1);

            assertThat(statuses(secured, open, dev)).containsExactly(UP, OUT_OF_SERVICE);
            assertThat(Stream.of("dev", "app", "reader").map(name -> secured.get("/api/v1/host-drains", login(name))
                            .expect(200)
                            .json()
                            .findValuesAsText("by")))
                    .containsExactly(List.of("dev at 127.0.0.1"), List.of(""), List.of());
            assertThat(secured.get("/metrics", login("reader")).expect(200).text())
                    .doesNotContain("web-1");
        }
    }

    private static String[] login(String name) {
        return new String[] {"Authorization", AccessList.basic(name)};
    }

    @Test
    void a_single_node_reports_a_failed_write_and_repeats_it(@TempDir Path folder) throws IOException {
        Path obstacle = Files.createDirectories(folder.resolve("steered+hosts.part/obstacle"));
        try (LocalNode first = new LocalNode("data-dir=" + folder)) {
            first.post(DRAIN, "").expect(507);
            assertThat(CommandRun.at(first, "doctor").expect(1).out()).contains("cannot save the maintenance rules");
            Files.delete(obstacle);
            first.pass(Duration.ofSeconds(2));
        }
        try (LocalNode second = new LocalNode("data-dir=" + folder)) {
            assertThat(statuses(second, second.register(on("web-1", "SHOP", "1"))))
                    .containsExactly(OUT_OF_SERVICE);
        }
    }

    @Test
    void a_node_with_eureka_peers_refuses_the_drain_in_public() {
        try (LocalNode mixed = new LocalNode("eureka-peers=" + node.serviceUrl())) {
            mixed.time.passUntil(mixed.node::mayBeRead);
            assertThat(mixed.post(DRAIN, "").expect(409).text()).contains("eureka-peers");
            mixed.post("/ns/dev" + DRAIN, "").expect(200);
        }
    }
}
