package io.rollcall.server.cli.why;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.CommandRun;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.protocol.metrics.ScrapedPage;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** After a refusal, {@code why} and the metrics name the limit that caused it. */
@Tag("system")
class RefusingLimitsTest {
    private static HttpAnswer register(LocalNode node, String id, boolean isEphemeral) {
        return node.post("/ns/team/eureka/apps/SHOP?ephemeral=" + isEphemeral, InstanceBody.up("SHOP", id));
    }

    private static String why(LocalNode node) {
        return CommandRun.at(node, "why", "shop", "refused", "--namespace", "team")
                .out();
    }

    @ParameterizedTest
    @CsvSource({"instances,true", "instances,false", "instances-per-namespace,true", "instances-per-namespace,false"})
    void a_limit_of_instances_is_named(String limit, boolean isEphemeral) {
        try (LocalNode node = new LocalNode("limits." + limit + "=1")) {
            register(node, "first", isEphemeral).expect(204);
            register(node, "refused", isEphemeral).expect(503);

            assertThat(why(node)).contains("Raise limits." + limit + " at every node");
            ScrapedPage metrics = ScrapedPage.of(node);
            assertThat(metrics.sum("registry_limit_hits_total", "limit", limit)).isEqualTo(1);
            assertThat(metrics.sum("registry_limit_hits_total")).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @CsvSource({"0,true,is full", "0,false,is full", "100000,true,is reserved"})
    void a_full_heap_budget_is_named(long bytesLeft, boolean isEphemeral, String cause) {
        try (LocalNode node = new LocalNode("limits.instances-per-namespace=10")) {
            register(node, "first", isEphemeral).expect(204);
            HeapBudget budget = node.registry.budget();
            budget.take(Share.REGISTRY, budget.room(Share.REGISTRY) - bytesLeft);
            register(node, "refused", isEphemeral).expect(503);

            assertThat(why(node)).contains("heap budget " + cause, "Raise -Xmx").doesNotContain("Raise limits");
        }
    }
}
