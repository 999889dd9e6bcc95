package io.rollcall.server.remotes;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.client.wire.Namespace;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualNode;
import io.rollcall.server.node.VirtualNode.Link;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.registry.routing.Backends;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A missing copy is not an empty one. */
@Tag("system")
class MirrorTest {
    private static final String ORDERS = "/eureka/apps/ORDERS";

    private final LocalNode west = new LocalNode();
    private final InstanceKey inWest = west.register("ORDERS", "in-west");
    private final Path folder;

    MirrorTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @AfterEach
    void close() {
        west.close();
    }

    private VirtualCluster east(int nodes, Link link) {
        VirtualCluster east = new VirtualCluster(folder, nodes)
                .set("remotes=west=" + west.url(), "fallback=public=west", "remotes-keep=1m");
        east.members().forEach(member -> member.linkToRemotes(link));
        return nodes == 1 ? east.set("remember=true", "peers=") : east;
    }

    private static List<String> orders(LocalNode node) {
        return node.node.reader().list(Namespace.PUBLIC).instances("orders").stream()
                .map(shown -> shown.key().id())
                .toList();
    }

    private static LocalNode restart(VirtualNode member, Link link) {
        member.kill();
        member.linkToRemotes(link);
        return member.start();
    }

    @Test
    void a_node_waits_5_s_for_a_slow_remote_and_then_serves_its_saved_copy_until_that_is_too_old() {
        try (VirtualCluster east = east(1, Link.OPEN).start()) {
            east.member("a").linkToRemotes(Link.CUT);
            east.time.pass(Duration.ofSeconds(30));
            LocalNode node = restart(east.member("a"), Link.SLOW);

            node.pass(Duration.ofSeconds(4));
            node.get(ORDERS).expect(503);
            assertThat(node.get("/health/ready").expect(503).text()).contains("first copy of remote west");
            node.pass(Duration.ofMillis(1_200));
            node.get(ORDERS).expect(200);
            node.pass(Duration.ofSeconds(27));
            node.get(ORDERS).expect(404);
        }
    }

    @Test
    void the_first_reading_replaces_the_saved_copy() {
        try (VirtualCluster east = east(1, Link.OPEN).start()) {
            east.passSecond();
            west.cancel(inWest);
            LocalNode node = restart(east.member("a"), Link.OPEN);

            node.pass(Duration.ofMillis(300));
            node.get(ORDERS).expect(404);
        }
    }

    @Test
    void a_remote_with_other_urls_does_not_inherit_the_saved_copy() {
        try (VirtualCluster east = east(1, Link.OPEN).start()) {
            east.passSecond();
            assertThat(orders(restart(east.member("a"), Link.CUT))).containsExactly("in-west");

            east.set("remotes=west=" + west.url() + " namespace=other");
            assertThat(orders(restart(east.member("a"), Link.CUT))).isEmpty();
        }
    }

    @Test
    void without_any_copy_proxies_get_errors_only_for_unknown_applications() {
        try (VirtualCluster east = east(1, Link.SLOW).set("consul.enabled=true").start()) {
            LocalNode node = east.node("a");
            node.register("CART", "own");

            node.get("/v1/health/service/orders").expect(503);
            node.get("/v1/health/service/cart").expect(200);
            node.get("/v1/catalog/services").expect(200);
        }
    }

    @Test
    void a_node_without_a_link_takes_a_copy_of_several_pages_and_its_changes_from_a_peer() {
        for (int number = 0; number < 60; number++) {
            west.register(large("LARGE", number));
        }
        west.persist(Backends.at("DB", "stored", "10.0.0.2", 80, "place=Zürich\nwest"));
        try (VirtualCluster east = east(2, Link.OPEN).start()) {
            VirtualNode b = east.member("b");
            b.stop();
            b.replaceDisk();
            b.linkToRemotes(Link.CUT);
            east.time.passUntil(b.start().node::mayBeRead);
            assertThat(digest(b.local())).isEqualTo(digest(east.node("a")));

            west.cancel(inWest);
            west.register("ORDERS", "next");
            east.time.pass(Duration.ofSeconds(70));
            assertThat(orders(b.local())).containsExactly("next");
            assertThat(b.local().get("/api/v1/applications/orders/ranking").text())
                    .contains("CURRENT_FALLBACK");

            // The nodes must not keep each other's copies young.
            east.member("a").linkToRemotes(Link.CUT);
            east.time.pass(Duration.ofSeconds(62));
            assertThat(east.nodes()).allMatch(node -> orders(node).isEmpty());
        }
    }

    private static long digest(LocalNode node) {
        return node.node.reader().list(Namespace.PUBLIC).digest();
    }

    private static Instance large(String app, int number) {
        return LocalNode.instance(app, "large-" + number).withMoreMetadata(Map.of("text", "x".repeat(10_000)));
    }

    @Test
    void a_copy_that_outgrows_the_heap_keeps_a_failover_and_its_rank() {
        west.register(heavy("CRASHED", 0));
        west.register(heavy("CRASHED", 1));
        try (VirtualCluster east = east(1, Link.OPEN)) {
            east.member("a").setHeap(32 << 20);
            LocalNode node = east.start().node("a");
            IntStream.range(0, 10)
                    .forEach(number -> node.register(Backends.at("CRASHED", "own-" + number, "10.0.0.9", 80)
                            .withLease(new LeaseTerms(1, 3))));
            node.pass(Duration.ofSeconds(6));

            IntStream.range(0, 200).forEach(number -> west.register(heavy("SMALLER-" + number, number)));
            node.pass(Duration.ofSeconds(6));
            assertOutgrownWith(node, "n0", "n1");

            west.register(heavy("CRASHED", 2));
            node.pass(RemoteLink.ROOM_RETRY);
            assertOutgrownWith(node, "n0", "n1", "n2");

            // Now the list alone exceeds the heap, so the node misses this change.
            IntStream.range(0, 100).forEach(number -> west.register(large("LARGE", number)));
            west.register(heavy("CRASHED", 3));
            node.pass(RemoteLink.ROOM_RETRY.plus(RemoteLink.PATIENCE).plusSeconds(3));
            assertOutgrownWith(node, "n0", "n1", "n2");
        }
    }

    @Test
    void a_node_takes_whole_applications_and_new_failovers_from_a_copy_that_is_too_large_for_it() {
        IntStream.range(0, 400).forEach(number -> west.register(heavy("SHOP-" + number % 40, number)));
        try (VirtualCluster east = east(2, Link.OPEN)) {
            VirtualNode b = east.member("b");
            b.setHeap(32 << 20);
            b.linkToRemotes(Link.CUT);
            east.start().time.pass(RemoteLink.ROOM_RETRY.plusSeconds(5));

            assertThat(b.local().json("/eureka/apps").at("/applications/application"))
                    .filteredOn(application -> application.path("name").asText().startsWith("SHOP-"))
                    .extracting(application -> application.path("instance").size())
                    .containsOnly(10)
                    .hasSizeLessThan(40);

            LocalNode node = b.local();
            List<String> listed = node.json("/eureka/apps").findValuesAsText("app");
            String dropped = IntStream.range(0, 40)
                    .mapToObj(number -> "SHOP-" + number)
                    .filter(name -> !listed.contains(name))
                    .findFirst()
                    .orElseThrow();
            node.cancel(node.register(dropped, "own"));
            east.time.pass(RemoteLink.ROOM_RETRY.plusSeconds(5));
            assertThat(node.json("/eureka/apps/" + dropped).findValues("instanceId"))
                    .hasSize(10);
        }
    }

    /** Takes about 20 KB of the heap, and a tenth of that in a list. */
    private static Instance heavy(String app, int number) {
        return Backends.numbered(app, number)
                .withMetadata(IntStream.range(0, 100).boxed().collect(Collectors.toMap(key -> "k" + key, key -> "v")));
    }

    private static void assertOutgrownWith(LocalNode node, String... ids) {
        assertThat(node.json("/eureka/apps/CRASHED").findValuesAsText("instanceId"))
                .containsExactly(ids);
        assertThat(node.node.report().remotes().get(0).failure()).contains("raise -Xmx");
        assertThat(node.budget.room(Share.COPIES)).isPositive();
    }
}
