package io.rollcall.server;

import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.InstanceBody;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The starts of nodes in the documentation of the first release, which go on working. {@code DemoClusterIT} covers
 * {@code demo}, and {@code StartScriptTest} the start script.
 */
class DocumentedStartsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "--port 0",
                "--name a --port 8761 --peers http://127.0.0.1:8761,http://127.0.0.1:8762,http://127.0.0.1:8763"
                        + " --cluster-secret-file cluster-secret",
                "--eureka-peers http://127.0.0.1:18762/eureka/",
                "--name a --bind 0.0.0.0 --insecure"
                        + " --eureka-peers http://eureka-1:8761/eureka/,http://eureka-2:8761/eureka/",
                "--name new-1 --bind 0.0.0.0 --insecure --peers http://new-1:8761,http://new-2:8761"
                        + " --cluster-secret-file cluster-secret"
                        + " --eureka-peers http://old-1:8761/eureka/,http://old-2:8761/eureka/ --lease.eureka-double",
                "--name new-2 --bind 0.0.0.0 --insecure --peers http://new-1:8761,http://new-2:8761"
                        + " --cluster-secret-file cluster-secret",
                "--name new-1 --bind 0.0.0.0 --insecure",
                "--name a --bind 10.0.0.1 --insecure --raft.members a@10.0.0.1:9761,b@10.0.0.2:9761"
                        + " --raft.bind 0.0.0.0"
            })
    void the_settings_of_a_documented_start_are_accepted(String options) {
        CommandRun.of(List.of("config"), options.split(" ", -1)).expect(0);
    }

    @Test
    void insecure_alone_admits_all_callers_over_plain_http() {
        try (LocalNode node = new LocalNode("bind=0.0.0.0", "insecure=true")) {
            node.post("/eureka/apps/SHOP", InstanceBody.up("SHOP", "shop-1").json())
                    .expect(204);
            node.get("/eureka/apps/SHOP/shop-1").expect(200);
            node.post("/api/v1/eviction", "").expect(200);
        }
    }
}
