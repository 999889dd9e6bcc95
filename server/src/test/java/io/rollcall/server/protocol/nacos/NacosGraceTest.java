package io.rollcall.server.protocol.nacos;

import static io.rollcall.server.protocol.nacos.GrpcClient.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.rollcall.server.platform.http.TestProofs;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.RawRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests Nacos clients whose token has expired, within the grace period. */
class NacosGraceTest {
    private static final String MOVE = "ConnectResetRequest";

    @AutoClose
    private final TestProofs proofs;

    @AutoClose
    private final NacosNode node;

    private final String token;

    NacosGraceTest(@TempDir Path folder) {
        proofs = new TestProofs(folder).permit("{app}", "register={app}");
        node = new NacosNode(proofs.node("nacos.port=0", "issuers=" + proofs.issuer.entry("sso") + " grace=5m"));
        token = proofs.issuer.token("orders", Duration.ofSeconds(2 - 60));
    }

    private GrpcClient registered() {
        GrpcClient client = node.connect();
        client.token = token;
        client.register("orders", 1, "");
        return client;
    }

    /** The first connection must end, because it has the right to read. */
    private GrpcClient reconnected() {
        GrpcClient first = registered();
        node.pass(5, first);
        first.next(MOVE);
        node.disconnect(List.of(first));
        return registered();
    }

    @Test
    void a_connection_keeps_its_instance_until_the_grace_ends_and_can_do_nothing_else() {
        GrpcClient client = reconnected();

        node.pass(290, client);

        assertThat(client.unread()).doesNotContain(MOVE);
        assertRefused(client.tryRegister("orders", 2, ""), 403, "expired");
        assertRefused(client.ask("SubscribeServiceRequest", "orders", ""), 403, "expired");
        assertThat(node.ids("ORDERS")).containsExactly("10.0.0.1:1");
        node.pass(10, client);
        client.next(MOVE);
    }

    @Test
    void the_instance_leaves_with_its_connection() {
        node.disconnect(List.of(reconnected()));
        node.pass(5);

        assertThat(node.ids("ORDERS")).isEmpty();
    }

    @Test
    void a_client_whose_instance_was_removed_is_asked_for_a_new_token() {
        GrpcClient client = reconnected();

        node.local.registry.apply(new Change.Cancel(NacosNode.key("ORDERS", 1)), Caller.NODE);
        node.pass(5, client);
        client.healthCheck();

        assertThat(node.ids("ORDERS")).isEmpty();
        assertThat(client.unread()).contains(MOVE);
    }

    @Test
    void over_http_the_token_only_beats_and_repeats_its_registration() {
        send("POST", "instance").expect(200);
        node.pass(5);

        assertThat(send("PUT", "instance/beat").expect(200).text()).contains("10200");
        send("POST", "instance").expect(200);
        send("PUT", "instance").expect(403);
        send("DELETE", "instance").expect(403);
        send("GET", "instance/list").expect(403);
    }

    private HttpAnswer send(String method, String route) {
        return RawRequest.of(method, "/nacos/v1/ns/" + route + "?serviceName=orders&ip=10.0.0.1&port=1")
                .header("accessToken", token)
                .sendTo(node);
    }
}
