package io.rollcall.server.protocol.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualCluster;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.Instances;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the replication metrics of two nodes with the requests of a client. */
@Tag("system")
class ReplicationMetricsTest {
    private static final String RENEWALS = "registry_renewals_total";
    private static final String INSTANCE = "/eureka/apps/SHOP/s-1";

    @Test
    void each_write_and_renewal_counts_where_it_arrives_until_the_peer_is_gone(@TempDir Path folder) {
        try (VirtualCluster cluster = ScrapedCluster.start(folder)) {
            VirtualTime time = cluster.time;
            LocalNode a = cluster.node("a");
            LocalNode b = cluster.node("b");
            a.post("/eureka/apps/SHOP", InstanceBody.up("SHOP", "s-1")).expect(204);
            time.passUntil(() -> b.get(INSTANCE).status() == 200);
            b.post("/eureka/apps/SHOP", InstanceBody.up("SHOP", "s-1")).expect(204);
            assertThat(ScrapedPage.of(b).sum("registry_takeovers_total", "reason", "register"))
                    .isEqualTo(1);

            b.put(INSTANCE).expect(200);
            assertThat(ScrapedPage.of(b).sum(RENEWALS, "path", "home")).isEqualTo(1);
            time.passUntilAsserted(() -> {
                ScrapedPage page = ScrapedPage.of(a);
                assertThat(page.sum("registry_propagation_seconds_count", "stage", "peer_acked"))
                        .isEqualTo(1);
                assertThat(page.sum("registry_replication_behind")).isZero();
                assertThat(page.sum("registry_digest_rounds_total", "result", "equal"))
                        .isPositive();
            });

            a.register(Instances.up("SHOP", "s-2"));
            time.passUntil(() -> b.get("/eureka/apps/SHOP/s-2").status() == 200);
            b.put("/eureka/apps/SHOP/s-2").expect(200);
            assertThat(ScrapedPage.of(b).sum(RENEWALS, "path", "forwarded")).isEqualTo(1);
            time.passUntil(() -> ScrapedPage.of(a).sum(RENEWALS, "path", "batch") > 0);

            a.close();
            b.post("/eureka/apps/SHOP", InstanceBody.up("SHOP", "s-3")).expect(204);
            time.passUntilAsserted(() -> {
                ScrapedPage page = ScrapedPage.of(b);
                assertThat(page.sum("registry_replication_behind", "peer", a.url()))
                        .isPositive();
                assertThat(page.sum("registry_replication_lag_seconds", "peer", a.url()))
                        .isGreaterThan(1);
            });
        }
    }
}
