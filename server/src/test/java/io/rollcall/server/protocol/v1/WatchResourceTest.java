package io.rollcall.server.protocol.v1;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.ClientSettings;
import io.rollcall.client.RegistryClient;
import io.rollcall.client.internal.transport.ClientEnvironment;
import io.rollcall.client.internal.transport.RegistryReply;
import io.rollcall.client.internal.transport.RegistryTransport;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Vips;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.logging.CapturedLog;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.HttpConnection;
import io.rollcall.testkit.ManualLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the events that a watcher of a single node receives. */
class WatchResourceTest {
    @AutoClose
    private final LocalNode node = new LocalNode("limits.watchers=60", "limits.watchers-per-address=55");

    private WatchReader watch(String query) {
        return new WatchReader(node.port(), query).begun();
    }

    private static Instance changed(Instance instance) {
        return instance.withMoreMetadata(Map.of("zone", "b")).withLastDirtyTimestamp(instance.lastDirtyTimestamp() + 1);
    }

    @Test
    void all_instances_come_first_and_then_each_change_once_in_order() {
        node.register("SHOP", "shop-1");
        WatchReader reader = watch("");
        assertThat(reader.shown()).containsOnlyKeys("SHOP/shop-1");
        assertThat(reader.events()).hasSize(1);

        InstanceKey two = node.register("SHOP", "shop-2");
        reader.awaitChanges("ADDED SHOP/shop-2 UP");
        node.renew(two);
        node.register(LocalNode.instance("SHOP", "shop-2"));
        node.register(changed(LocalNode.instance("SHOP", "shop-2")));
        reader.awaitChanges("ADDED SHOP/shop-2 UP", "MODIFIED SHOP/shop-2 UP");
        node.override(two, InstanceStatus.OUT_OF_SERVICE);
        reader.awaitChanges("ADDED SHOP/shop-2 UP", "MODIFIED SHOP/shop-2 UP", "MODIFIED SHOP/shop-2 OUT_OF_SERVICE");
        node.cancel(two);
        reader.awaitChanges(
                "ADDED SHOP/shop-2 UP",
                "MODIFIED SHOP/shop-2 UP",
                "MODIFIED SHOP/shop-2 OUT_OF_SERVICE",
                "DELETED SHOP/shop-2");
        node.pass(Duration.ofSeconds(91));
        Eventually.until(() -> reader.shown().isEmpty());
    }

    @Test
    void the_stream_contains_persistent_entries_and_the_results_of_their_health_checks() {
        WatchReader reader = watch("");

        node.persist(LocalNode.instance("LEDGER", "l-1"));
        InstanceKey key = new InstanceKey("LEDGER", "l-1");
        reader.awaitChanges("ADDED LEDGER/l-1 UP");
        node.healthStatus(key, InstanceStatus.DOWN);
        reader.awaitChanges("ADDED LEDGER/l-1 UP", "MODIFIED LEDGER/l-1 DOWN");
        node.healthStatus(key, InstanceStatus.UP);
        reader.awaitChanges("ADDED LEDGER/l-1 UP", "MODIFIED LEDGER/l-1 DOWN", "MODIFIED LEDGER/l-1 UP");
        node.delete("/api/v1/instances/LEDGER/l-1").expect(200);
        reader.awaitChanges(
                "ADDED LEDGER/l-1 UP", "MODIFIED LEDGER/l-1 DOWN", "MODIFIED LEDGER/l-1 UP", "DELETED LEDGER/l-1");
    }

    @Test
    void a_watcher_that_returns_with_a_token_gets_only_the_missed_changes() {
        node.register("SHOP", "shop-1");
        InstanceKey two = node.register("SHOP", "shop-2");
        node.persist(LocalNode.instance("LEDGER", "l-1"));
        WatchReader reader = watch("");
        reader.close();
        node.cancel(two);
        node.register("SHOP", "shop-3");
        node.persist(LocalNode.instance("LEDGER", "l-2"));

        WatchReader back = reader.goOn(node.port(), "").begun();

        assertThat(back.events()).hasSize(1);
        assertThat(back.changes())
                .containsExactlyInAnyOrder("DELETED SHOP/shop-2", "MODIFIED SHOP/shop-3 UP", "MODIFIED LEDGER/l-2 UP");
        assertThat(back.shown()).containsOnlyKeys("SHOP/shop-1", "SHOP/shop-3", "LEDGER/l-1", "LEDGER/l-2");
    }

    @Test
    void a_watcher_that_missed_nothing_gets_an_empty_list_of_changes() {
        node.register("SHOP", "shop-1");
        WatchReader reader = watch("");
        reader.close();

        WatchReader back = reader.goOn(node.port(), "").begun();

        assertThat(back.events()).hasSize(1);
        assertThat(back.events().get(0).type()).isEqualTo("changes");
        assertThat(back.changes()).isEmpty();
    }

    @Test
    void a_token_that_is_too_old_or_has_another_filter_leads_to_a_snapshot() {
        InstanceKey one = node.register("SHOP", "shop-1");
        WatchReader reader = watch("");
        reader.close();
        assertThat(reader.goOn(node.port(), "apps=SHOP").begun().events().get(0).type())
                .isEqualTo("snapshot");
        node.cancel(one);
        node.pass(Duration.ofMinutes(16));

        WatchReader back = reader.goOn(node.port(), "").begun();

        assertThat(back.events().get(0).type()).isEqualTo("snapshot");
        Eventually.until(() -> back.shown().isEmpty());
    }

    @Test
    void a_filter_selects_applications_prefixes_and_virtual_addresses() {
        Instance shop = LocalNode.instance("SHOP", "shop-1").withVips(new Vips("shop,store", "tls"));
        node.register(shop);
        node.register(LocalNode.instance("SHOPPING", "s-1").withVips(new Vips("other", null)));
        node.register(LocalNode.instance("CART", "cart-1").withVips(new Vips("store", null)));

        assertThat(watch("?apps=shop").shown()).containsOnlyKeys("SHOP/shop-1");
        assertThat(watch("?prefix=SHOP").shown()).containsOnlyKeys("SHOP/shop-1", "SHOPPING/s-1");
        assertThat(watch("?vips=store").shown()).containsOnlyKeys("SHOP/shop-1", "CART/cart-1");
        assertThat(watch("?vips=tls,other").shown()).containsOnlyKeys("SHOP/shop-1", "SHOPPING/s-1");
        assertThat(watch("?vips=store&apps=CART,SHOPPING").shown()).containsOnlyKeys("CART/cart-1");
    }

    @Test
    void an_instance_that_no_longer_matches_the_filter_is_deleted_for_that_watcher() {
        Instance shop = LocalNode.instance("SHOP", "shop-1").withVips(new Vips("shop", null));
        node.register(shop);
        WatchReader reader = watch("?vips=shop");
        WatchReader away = watch("?vips=shop");
        away.close();

        node.register(shop.withVips(new Vips("store", null)).withLastDirtyTimestamp(shop.lastDirtyTimestamp() + 1));

        reader.awaitChanges("DELETED SHOP/shop-1");
        assertThat(away.goOn(node.port(), "vips=shop").begun().shown()).isEmpty();
        node.register(shop.withLastDirtyTimestamp(shop.lastDirtyTimestamp() + 2));
        reader.awaitChanges("DELETED SHOP/shop-1", "ADDED SHOP/shop-1 UP");
        node.register("OTHER", "other-1");
        node.cancel(shop.key());
        reader.awaitChanges("DELETED SHOP/shop-1", "ADDED SHOP/shop-1 UP", "DELETED SHOP/shop-1");
    }

    @Test
    void watchers_get_nothing_while_the_node_is_not_synchronized() {
        node.register("SHOP", "shop-1");
        WatchReader reader = watch("");
        node.state.mayBeRead(false);

        HttpAnswer refused = node.get("/api/v1/watch");
        assertThat(refused.status()).isEqualTo(503);
        assertThat(refused.header("Retry-After")).isEqualTo("2");
        node.cancel(new InstanceKey("SHOP", "shop-1"));
        node.pass(Duration.ofSeconds(12));
        Eventually.until(() -> reader.comments() >= 2);
        assertThat(reader.shown()).hasSize(1);
        node.register("SHOP", "shop-1");
        node.register("SHOP", "shop-2");
        node.state.mayBeRead(true);
        node.pass(Duration.ofMillis(200));
        Eventually.until(() -> reader.shown().size() == 2);
        assertThat(reader.changes()).containsExactly("ADDED SHOP/shop-2 UP");
    }

    private static String token(byte... content) {
        CRC32 sum = new CRC32();
        sum.update(content);
        byte[] all = Arrays.copyOf(content, content.length + 4);
        for (int i = 0; i < 4; i++) {
            all[content.length + i] = (byte) (sum.getValue() >>> (24 - 8 * i));
        }
        return Base64.getUrlEncoder().withoutPadding().encodeToString(all);
    }

    @Test
    void invalid_tokens_are_refused_or_lead_to_a_snapshot() {
        byte[] huge = new byte[40];
        Arrays.fill(huge, (byte) 0xff);
        huge[0] = 1;
        byte[] zeros = new byte[64];
        zeros[0] = 1;
        for (byte[] content : List.of(new byte[] {1}, huge, zeros, new byte[] {1, 2, 3})) {
            node.get("/api/v1/watch?since=" + token(content)).expect(400);
        }
        node.get("/api/v1/watch?since=" + "A".repeat(7_000)).expect(400);
        for (String other : List.of(token((byte) 0), token((byte) 9, (byte) 1))) {
            assertThat(watch("?since=" + other).events().get(0).type()).isEqualTo("snapshot");
        }
        String good = watch("").token();
        for (int at = 0; at < good.length(); at++) {
            char wrong = good.charAt(at) == 'A' ? 'B' : 'A';
            String broken = good.substring(0, at) + wrong + good.substring(at + 1);
            // Some bits of the last character have no meaning.
            if (at < good.length() - 1) {
                node.get("/api/v1/watch?since=" + broken).expect(400);
            }
        }
    }

    @Test
    void the_number_of_watchers_is_limited() {
        for (int i = 0; i < 55; i++) {
            new WatchReader(node.port(), "");
        }
        Eventually.until(() -> node.watches.watchers() == 55);

        HttpAnswer refused = node.get("/api/v1/watch").expectProblem(503, "55 watchers of your address");
        assertThat(refused.header("Retry-After")).isNotEmpty();
        assertThat(node.watches.watchers()).isEqualTo(55);
    }

    @Test
    void a_client_that_adds_names_stays_one_watcher() {
        node.register(LocalNode.instance("DB", "db-1"));
        ClientSettings settings = ClientSettings.builder()
                .server(node.url())
                .onDemand(Eventually.PATIENCE)
                .build();

        try (RegistryClient client = RegistryClient.start(settings)) {
            assertThat(Stream.of("mail", "orders", "db").flatMap(name -> client.application(name).stream()))
                    .extracting(Instance::id)
                    .containsExactly("db-1");

            // The node's clock stands still, so no beat reveals the closed streams.
            Eventually.until(() -> node.watches.watchers() == 1);
            node.register(LocalNode.instance("MAIL", "mail-1"));
            Eventually.until(() -> client.choose("mail").isPresent());
        }
    }

    @Test
    void a_look_up_without_an_answer_is_logged_with_its_cause() {
        ManualLoop loop = new ManualLoop();
        Random random = new Random(1);
        RegistryTransport refusing = (server, request, answer) -> answer.accept(new RegistryReply.Refused(401));
        try (CapturedLog log = new CapturedLog("io.rollcall.client")) {
            RegistryClient.start(
                            ClientSettings.builder()
                                    .server("http://a/")
                                    .onDemand()
                                    .build(),
                            new ClientEnvironment(
                                    loop, loop, random, () -> random, refusing, Runnable::run, Runnable::run, () -> {}))
                    .followAsync("ledger");
            loop.advance(Duration.ofSeconds(10));

            assertThat(log.linesWith("'LEDGER'"))
                    .singleElement()
                    .asString()
                    .contains("within 2000 ms", "server http://a/", "it responded with 401");
        }
    }

    @Test
    void disconnected_watchers_are_removed() throws Exception {
        WatchReader stays = watch("");
        try (HttpConnection poll = new HttpConnection(node.port())) {
            poll.trySending(HttpConnection.get("/api/v1/watch?wait=60s&since=" + stays.token()));
            Eventually.until(() -> node.watches.polls() == 1);
        }
        for (int i = 0; i < 5; i++) {
            watch("").close();
        }
        // The second write to a closed connection fails, and the node writes every 6 s.
        node.pass(Duration.ofSeconds(12));
        Eventually.until(() -> node.watches.watchers() == 1);
        assertThat(stays.hasEnded()).isFalse();
    }

    @Test
    void a_drain_is_answered_after_all_watchers_have_the_change_and_counts_polling_clients() throws Exception {
        node.register("SHOP", "shop-1");
        node.persist(LocalNode.instance("LEDGER", "l-1"));
        List<WatchReader> readers = List.of(watch(""), watch("?apps=OTHER"), watch("?apps=LEDGER"));
        node.getJson("/eureka/apps/delta");

        for (String path : List.of("SHOP/shop-1", "LEDGER/l-1")) {
            HttpAnswer drained = node.post("/api/v1/instances/" + path + "/drain?wait=60s", "");
            JsonNode report = drained.expect(200).json();
            assertThat(report.path("complete").asBoolean())
                    .as(report.toString())
                    .isTrue();
            assertThat(report.path("watchers").asInt()).isEqualTo(3);
            assertThat(report.path("pollers").asInt()).isEqualTo(1);
        }
        readers.get(0).awaitChanges("MODIFIED SHOP/shop-1 OUT_OF_SERVICE", "MODIFIED LEDGER/l-1 OUT_OF_SERVICE");
        node.post("/api/v1/instances/SHOP/none/drain", "").expect(404);
        node.post("/api/v1/instances/SHOP/shop-1/drain?wait=2h", "").expect(400);
    }

    @Test
    void watchers_are_notified_when_the_node_stops() {
        WatchReader reader = watch("");

        node.close();

        Eventually.until(reader::hasEnded);
        assertThat(reader.events().get(1).type()).isEqualTo("bye");
    }

    @Test
    void many_simultaneous_watchers_get_the_same_events() {
        for (int i = 0; i < 900; i++) {
            node.register("BIG" + i % 7, "b-" + i);
        }
        List<WatchReader> readers = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            readers.add(new WatchReader(node.port(), ""));
            node.register("LATE", "late-" + i);
        }
        for (WatchReader reader : readers) {
            Eventually.until(() -> reader.shown().size() == 920);
        }
        assertThat(readers.get(0).events().stream().filter(event -> event.type().equals("snapshot")))
                .hasSizeGreaterThan(2);
    }

    /** These requests change nothing, so they share a node. */
    @Nested
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    class Refused {
        @ParameterizedTest
        @ValueSource(
                strings = {
                    "since=x",
                    "since=%20",
                    "since=AAAA",
                    "since=AAAAAAAA",
                    "since=AQEBAQEBAQEBAQEBAQEBAQ",
                    "apps=",
                    "apps=A,,B",
                    "vips=%20",
                    "prefix=,"
                })
        void invalid_parameters_are_refused(String query) {
            node.get("/api/v1/watch?" + query).expectProblem(400);
            assertThat(node.watches.watchers()).isZero();
        }
    }
}
