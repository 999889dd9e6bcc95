package io.rollcall.server.protocol.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.server.process.RollcallProcess;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.Instances;
import io.rollcall.testkit.Ports;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Compares the replication metrics of two nodes with the requests of a client. */
@Timeout(120)
class ReplicationMetricsTest {
    private static final String RENEWALS = "registry_renewals_total";
    private static final String INSTANCE = "/eureka/apps/SHOP/s-1";

    private final VirtualTime time = new VirtualTime();

    @Test
    @SuppressWarnings("try") // Node a stops before the test ends.
    void each_write_and_renewal_counts_where_it_arrives_until_the_peer_is_gone(@TempDir Path folder) {
        String secret = "cluster-secret-file=" + RollcallProcess.secretFile(folder);
        int port = Ports.free();
        try (LocalNode a = LocalNode.with("name=a", secret, "sync.timeout=1s", "peers=http://127.0.0.1:" + port)
                        .on(time)
                        .start();
                LocalNode b = LocalNode.with("name=b", secret, "port=" + port, "peers=" + a.url())
                        .on(time)
                        .start()) {
            for (LocalNode node : List.of(a, b)) {
                time.passUntil(() -> ScrapedPage.of(node).sum("registry_replication_link_up") == 1);
            }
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
