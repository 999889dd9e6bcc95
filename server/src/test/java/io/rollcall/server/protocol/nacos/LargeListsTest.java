package io.rollcall.server.protocol.nacos;

import static io.rollcall.server.protocol.nacos.GrpcClient.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.server.protocol.nacos.http.OpenApiRoutes;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Lists that need a grant of the heap budget. */
class LargeListsTest {
    private static final String LIST = "/ns/instance/list?serviceName=large";

    @AutoClose
    private final NacosNode node = new NacosNode("cache-mib=64");

    private final HeapBudget budget = node.local.budget;

    private void register(int count) {
        for (int port = 1; port <= count; port++) {
            node.local.register(Instance.of("large", "at-" + port, "host", "10.0.0.1", new Port(port, true))
                    .withMetadata(Map.of("notes", "x".repeat(100_000))));
        }
    }

    @Test
    void without_room_nothing_is_rendered_and_the_push_follows_when_there_is_some() {
        GrpcClient client = node.connect();
        client.subscribe("large");
        node.pass(2);
        budget.take(Share.READS, budget.limitBytes());
        node.local.pause();
        register(10);
        node.local.resume();
        node.pass(3);

        assertThat(node.get(LIST).expect(503).text()).contains("this read needs", "-Xmx");
        assertRefused(client.ask("ServiceQueryRequest", "large", ""), 503, "this read needs");
        assertThat(client.unread()).isEmpty();

        budget.giveBack(Share.READS, budget.limitBytes());
        node.pass(1);

        assertThat(client.nextPush().path("hosts")).hasSize(10);
        assertThat(node.json(LIST).path("hosts")).hasSize(10);
        assertThat(budget.used(Share.READS)).isZero();
    }

    @Test
    void a_copy_needs_room_too_but_a_small_selection_needs_none() {
        register(10);
        node.get(LIST).expect(200);
        budget.take(Share.READS, budget.limitBytes());

        node.get(LIST).expect(503);
        for (String route : OpenApiRoutes.ALL) {
            if (route.matches("GET .*(instance/list|catalog/instances)")) {
                OpenApiRoutes.send(node.port(), route, "?serviceName=large").expect(503);
            }
        }
        assertThat(node.json(LIST + "&clusters=east").path("hosts")).isEmpty();
    }

    @Test
    void a_long_list_of_services_needs_room_but_a_page_of_it_needs_none() {
        for (int number = 0; number < 300; number++) {
            node.local.register("s".repeat(200) + number, "one");
        }
        budget.take(Share.READS, budget.limitBytes());

        node.get("/ns/service/list").expect(503);
        assertRefused(node.connect().ask("ServiceListRequest", "{}"), 503, "this read needs");
        assertThat(node.json("/ns/service/list?pageSize=10").path("doms")).hasSize(10);
    }
}
