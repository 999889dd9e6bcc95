package io.rollcall.server.protocol.v1.page;

import static io.rollcall.server.protocol.v1.page.HostsBrowserTest.on;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the page starts and ends maintenance, and when it permits a stop. */
class MaintenanceBrowserTest extends HeadlessBrowserTest {
    static final String STATE = "#maintenance td.says";

    private static final String SAFE = "You can stop it.";

    private static void pass(LocalNode at, int seconds) {
        at.pass(Duration.ofSeconds(seconds));
        pollNow();
    }

    @Test
    void a_stop_is_permitted_after_the_node_s_delay_and_the_end_waits_for_a_restart() {
        node.register(on(1, "ORDERS", "o-1").withMoreMetadata(Map.of("version", "2.4.1")));
        InstanceKey other = node.register(on(2, "ORDERS", "o-2").withMoreMetadata(Map.of("version", "2.5.0")));
        visit("#app=ORDERS");
        press("Start maintenance");
        type("[name=reason]", "release 2.5");
        confirm();
        read(STATE, "Do not stop it yet", "70 s left");
        see("#instances .mark", "maintenance");
        ScreenshotsBrowserTest.take("maintenance");
        pass(node, 69);
        read(STATE, "Do not stop it yet", " 1 s left");
        pass(node, 1);
        see(STATE, SAFE);

        node.cancel(other);
        pollNow();
        read(STATE, "No other instance of ORDERS is healthy.", "only if you accept that outage");

        press("End maintenance");
        read("dialog[open]", "started by 127.0.0.1 for the reason \"release 2.5\"", "ask first");
        press("Wait, then end");
        read("#preview", "has not restarted");
        read("#progress", "Waiting");
        ScreenshotsBrowserTest.take("maintenance-end");
        InstanceKey restarted = node.register(on(1, "ORDERS", "o-1").withLastDirtyTimestamp(node.time.millis()));
        read("#progress", "stay ready", "10 s left");
        pass(node, 10);
        read("#progress", "a sign of life");
        node.renew(restarted);
        see("#outcome", "Maintenance of o-1 of ORDERS has ended. Traffic goes to 1 of its 1 instance.");
        see("#instances td.status", "Up");
        see(STATE);
    }

    @Test
    void rules_of_others_are_listed_and_ended_without_a_restart_or_without_instances() {
        node.register(on(1, "ORDERS", "o-1").withMoreMetadata(Map.of("color", "blue")));
        node.register(on(2, "ORDERS", "o-2"));
        for (String selector : List.of("color=green&expect=3", "color=blue")) {
            node.post("/api/v1/maintenance/on?wait=0s&app=orders&where=" + selector, "")
                    .expect(429);
            node.pass(Duration.ofSeconds(70));
        }
        visit("");
        see("#maintenance tbody th", "ORDERS with color=blue", "ORDERS with color=green");
        see(STATE, "You can stop the matching instance.", "No instance matches.");

        press("ORDERS");
        click("#instances td.action button");
        press("Wait, then end");
        read("#progress", "Waiting");
        clickInDialog("[value=no-restart]");
        see("#progress");
        see("#preview .state", "ready");
        read("dialog pre", "rollcall maintenance off ORDERS --where color=blue --no-restart --namespace public --at");
        confirm();
        see("#instances td.status", "Up", "Up");
        see("#maintenance tbody th", "ORDERS with color=green");

        endMaintenance("force");
        see(STATE);
    }

    @Test
    void a_silent_peer_or_a_stopped_node_withdraws_the_permission_to_stop(@TempDir Path folder) {
        try (VirtualCluster cluster =
                new VirtualCluster(folder, 2).set("maintenance.delay=0s").start()) {
            LocalNode first = cluster.node("a");
            first.register(on(1, "ORDERS", "o-1"));
            first.register(on(2, "ORDERS", "o-2"));
            open(first.url() + "/#app=ORDERS");
            press("Start maintenance");
            confirm();
            passUntil(first, SAFE);

            cluster.isolate(cluster.member("b"));
            passUntil(first, "Do not stop it yet");
            cluster.heal();
            passUntil(first, SAFE);
        }
        pollNow();
        see(STATE, "The node does not respond.");
    }

    private static void passUntil(LocalNode at, String state) {
        pollNow();
        eventually(() -> {
            at.pass(Duration.ofMillis(200));
            assertThat(texts(STATE)).singleElement().asString().startsWith(state);
        });
    }

    @Test
    void a_full_table_turns_the_question_into_that_of_a_drain() {
        try (LocalNode small = LocalNode.withHeap(64 << 20)) {
            small.register(on(1, "ORDERS", "o-1".repeat(20)));
            int rules = 0;
            while (small.post("/api/v1/maintenance/on?wait=0s&app=orders&expect=1&id=" + rules, "")
                            .status()
                    == 429) {
                rules++;
            }
            open(small.url() + "/#app=ORDERS");
            read("#maintenance .pages", "1–5 of " + rules);

            takeLastInstance();
            read("dialog", "Maintenance is not available", "rollcall drain ORDERS");
            clickInDialog("#last input");
            confirm();
            read("#outcome", "is drained.");
            leavePage();
        }
    }

    @Test
    void a_drain_replaces_refused_maintenance_and_never_permits_a_stop() {
        try (LocalNode mixed = new LocalNode("eureka-peers=" + node.serviceUrl())) {
            mixed.time.passUntil(mixed.node::mayBeRead);
            InstanceKey order = mixed.register(on(1, "ORDERS", "o-1"));
            mixed.register(on(2, "ORDERS", "o-2"));
            open(mixed.url() + "/#app=ORDERS&id=o-1");

            press("Drain");
            read("dialog", "Maintenance is not available", "rollcall drain ORDERS o-1");
            confirm();
            read("#outcome", "o-1 is drained. Calls can arrive until");
            assertThat(mixed.stored(order).status()).isEqualTo(InstanceStatus.OUT_OF_SERVICE);
            press("Undrain");
            confirm();
            see(".title .marks", "Up");

            assertThat(texts("button")).noneMatch(label -> label.contains("host"));
            leavePage();
        }
    }
}
