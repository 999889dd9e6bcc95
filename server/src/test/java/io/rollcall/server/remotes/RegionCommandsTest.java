package io.rollcall.server.remotes;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.api.http.RelayHeader;
import io.rollcall.server.feature.Finding;
import io.rollcall.server.node.Features;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.protocol.nacos.servers.NacosReader;
import io.rollcall.server.registry.routing.Backends;
import io.rollcall.testkit.Eventually;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the commands say about two regions while nothing has failed. */
@Tag("system")
class RegionCommandsTest {
    @AutoClose
    private final LocalNode west = new LocalNode();

    private LocalNode east() {
        west.register("SHOP", "in-west");
        LocalNode east = new LocalNode("remotes=west=" + west.url(), "fallback=public=west");
        Eventually.until(() -> east.get("/eureka/apps").text().contains("in-west"));
        return east;
    }

    private long drainWaitMillis() {
        return west.post("/api/v1/instances/SHOP/in-west/drain", "")
                .expect(200)
                .json()
                .path("slowestPollMillis")
                .asLong();
    }

    @Test
    void ls_marks_what_is_borrowed_and_cluster_lists_the_remote() {
        try (LocalNode east = east()) {
            east.register("ORDERS", "in-east");

            assertThat(CommandRun.at(east, "ls").out())
                    .containsPattern("SHOP +1 +1 up; falls back to west")
                    .containsOnlyOnce("falls back");
            assertThat(CommandRun.at(east, "ls", "shop").out()).contains("from the fallback west");
            assertThat(CommandRun.at(east, "ls", "--namespace", "west", "shop").out())
                    .contains("in-west")
                    .doesNotContain("fallback");
            assertThat(CommandRun.at(east, "cluster").out()).containsPattern("west +1 .* ago +watched +" + west.url());
            assertThat(east.get("/metrics").text())
                    .contains("registry_remote_heap_used_bytes{remote=\"west\"} " + east.budget.used(Share.COPIES));
        }
    }

    @Test
    void a_drain_names_a_wait_for_the_pollers_of_a_region_that_watches() {
        try (LocalNode east = east()) {
            west.pass(Duration.ofSeconds(60));

            var drain = west.sendInBackground("POST", "/api/v1/instances/SHOP/in-west/drain", "");
            // East confirms the drain over a real socket. West notices that only when its virtual clock advances.
            Eventually.until(() -> {
                west.pass(Duration.ofMillis(1));
                return drain.isDone();
            });

            assertThat(drain.join().json().path("confirmed").asInt()).isOne();
            assertThat(drain.join().json().path("slowestPollMillis").asLong()).isEqualTo(70_000);
            Eventually.until(() -> east.get("/ns/west/eureka/apps").text().contains("OUT_OF_SERVICE"));
        }
    }

    @ParameterizedTest
    @CsvSource({"95, 200, 95000", "86400, 200, 300000", "-1, 400, 0"})
    void a_region_that_polls_lengthens_the_wait_up_to_a_limit(String seconds, int status, long waitMillis) {
        west.register("SHOP", "in-west");

        west.get("/eureka/apps?regions=no-region", RelayHeader.NAME, seconds).expect(status);

        assertThat(drainWaitMillis()).isEqualTo(waitMillis);
    }

    @Test
    void doctor_names_a_fallback_that_is_neither_a_remote_nor_a_namespace() {
        String[] settings = {"remotes=west=" + west.url(), "fallback=public=wset west dev; dev=public"};
        try (LocalNode east = new LocalNode(settings)) {
            east.register(Backends.in("dev", Backends.at("CART", "a", "10.0.0.1", 80)));

            assertThat(CommandRun.at(east, "doctor").out())
                    .containsOnlyOnce("neither a remote")
                    .contains("The fallback wset", "its remotes are: west");
        }
        assertThat(new RemotesFeature(NacosReader::new).examine(Features.config(LocalNode.settings(settings))))
                .map(Finding::what)
                .anyMatch(what -> what.startsWith("The fallback wset"))
                .noneMatch(what -> what.startsWith("The fallback west"));
    }
}
