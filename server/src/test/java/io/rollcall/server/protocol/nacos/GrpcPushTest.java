package io.rollcall.server.protocol.nacos;

import static io.rollcall.server.protocol.nacos.GrpcClient.ports;
import static io.rollcall.server.protocol.nacos.GrpcClient.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.Port;
import io.rollcall.server.platform.memory.Share;
import io.rollcall.testkit.Eventually;
import io.rollcall.testkit.HttpAnswer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pushes on the stream of a connection. The tests share a node, and no service. */
class GrpcPushTest {
    @AutoClose
    private static final NacosNode NODE = new NacosNode("limits.watcher-lag=20s");

    private static final String PUSH = "NotifySubscriberRequest";

    private final GrpcClient client = NODE.connect();

    @AfterEach
    void clients_leave_nothing_behind() {
        NODE.closeClients();
        Eventually.until(() -> NODE.gauge("registry_nacos_subscriptions") == 0);
        assertThat(NODE.local.budget.used(Share.UNREAD_FRAMES)).isZero();
    }

    private static InstanceKey registerByEureka(String app, int port) {
        return NODE.local.register(Instance.of(app, "at-" + port, "host", "10.0.0.2", new Port(port, true)));
    }

    /** Subscribes, and lets the time pass in which a push could overtake the answer. */
    private void subscribe(String service) {
        client.subscribe(service);
        NODE.pass(2);
    }

    @Test
    void subscribers_and_clients_that_query_or_poll_are_callers() {
        client.subscribe("followed");
        client.query("queried", "");
        NODE.get("/ns/instance/list?serviceName=polled").expect(200);

        for (String service : List.of("followed", "queried", "polled")) {
            JsonNode callers = NODE.local.json("/api/v1/applications/" + service + "/callers");
            assertThat(callers.findValuesAsText("protocol")).containsExactly("Nacos");
            assertThat(callers.findValue("readSecondsAgo").isNull()).isEqualTo(service.equals("followed"));
            assertThat(callers.path("calledBy")).isEmpty();
        }
    }

    @Test
    void clients_that_name_their_application_count_by_connection() {
        for (GrpcClient each : List.of(client, NODE.connect())) {
            each.app = "till";
            each.subscribe("prices");
            each.query("taxes", "");
        }
        NODE.get("/ns/instance/list?serviceName=coupons&app=till").expect(200);

        assertThat(NODE.local.json("/api/v1/applications/prices/callers").path("calledBy"))
                .hasToString("[{\"name\":\"TILL\",\"namespace\":\"public\",\"instances\":2}]");
        for (String till : List.of("till", "stores@@till")) {
            JsonNode calls =
                    NODE.local.json("/api/v1/applications/" + till + "/callers").path("calls");
            assertThat(calls.findValuesAsText("name")).containsExactly("COUPONS", "PRICES", "TAXES");
            assertThat(calls.findValuesAsText("instances")).containsExactly("1", "2", "1");
        }
        assertThat(NODE.local.json("/api/v1/applications/still/callers").path("calls"))
                .isEmpty();
    }

    @Test
    void each_change_by_eureka_is_pushed_with_a_later_time_although_the_clock_stands_still() {
        long answered = client.subscribe("Orders").path("lastRefTime").asLong();

        InstanceKey key = registerByEureka("orders", 1);
        JsonNode added = client.nextPush();
        NODE.local.cancel(key);
        JsonNode removed = client.nextPush();

        assertThat(added.path("name").asText()).isEqualTo("Orders");
        assertThat(ports(added)).containsExactly(1);
        assertThat(ports(removed)).isEmpty();
        assertThat(added.path("lastRefTime").asLong())
                .isStrictlyBetween(answered, removed.path("lastRefTime").asLong());
    }

    @Test
    void each_subscription_is_followed_by_one_push_of_the_list_that_it_was_answered_with() {
        registerByEureka("moved", 1);

        for (int repetition = 0; repetition < 2; repetition++) {
            JsonNode answer = succeeded(client.ask("SubscribeServiceRequest", "moved", "'subscribe':true"));

            assertThat(ports(answer.path("serviceInfo"))).containsExactly(1);
            assertThat(ports(client.nextPush())).containsExactly(1);
            NODE.pass(10, client);
            assertThat(client.unread()).isEmpty();
        }
    }

    @Test
    void repetitions_renewals_and_other_namespaces_cause_no_push() {
        client.register("calm", 1, "");
        subscribe("calm");
        GrpcClient dev = NODE.connect();
        dev.namespace = "dev";

        client.register("calm", 1, "");
        dev.register("calm", 2, "");
        NODE.pass(30, client);

        assertThat(client.unread()).isEmpty();
    }

    @Test
    void changes_during_an_unacknowledged_push_become_one_push() {
        subscribe("burst");
        registerByEureka("burst", 1);
        JsonNode first = client.next(PUSH);
        registerByEureka("burst", 2);
        registerByEureka("burst", 3);
        NODE.pass(1);
        assertThat(client.unread()).isEmpty();

        client.acknowledge(first);

        assertThat(ports(client.nextPush())).containsExactly(1, 2, 3);
    }

    @Test
    void a_push_that_could_overtake_the_answer_is_sent_once_more() {
        client.subscribe("race");
        registerByEureka("race", 1);
        client.nextPush();

        NODE.pass(2);

        assertThat(ports(client.nextPush())).containsExactly(1);
        NODE.pass(10, client);
        assertThat(client.unread()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {GrpcClient.GO, GrpcClient.PYTHON})
    void a_client_that_discards_older_lists_gets_its_first_push_once_more_with_a_later_time(String version) {
        GrpcClient moved = NODE.connect(version);
        moved.subscribe("moved");
        NODE.pass(1, moved);
        long now = NODE.local.time.millis();

        NODE.pass(1);

        assertThat(moved.nextPush().required("lastRefTime").asLong()).isGreaterThan(now);
        NODE.pass(10, moved);
        assertThat(moved.unread()).isEmpty();
    }

    @Test
    void an_unacknowledged_push_is_repeated_until_the_client_is_disconnected() {
        subscribe("deaf");
        registerByEureka("deaf", 1);
        JsonNode first = client.next(PUSH);

        NODE.pass(6, client);
        assertThat(client.next(PUSH).path("requestId")).isNotEqualTo(first.path("requestId"));
        NODE.pass(14, client);
        assertThat(NODE.connections()).isOne();
        NODE.pass(1);

        NODE.awaitConnections(0);
    }

    @Test
    void an_unsubscription_ends_the_pushes() {
        subscribe("left");
        succeeded(client.ask("SubscribeServiceRequest", "left", "'subscribe':false"));

        registerByEureka("left", 1);
        NODE.pass(1);

        assertThat(client.unread()).isEmpty();
    }

    @Test
    void a_drain_waits_for_the_acknowledgement() {
        registerByEureka("drained", 1);
        subscribe("drained");

        CompletableFuture<HttpAnswer> drain =
                NODE.local.sendInBackground("POST", "/api/v1/instances/DRAINED/at-1/drain?wait=30s", "");
        JsonNode push = client.next(PUSH);
        assertThat(ports(push.path("serviceInfo"))).isEmpty();
        NODE.pass(1);
        assertThat(drain).isNotDone();

        client.acknowledge(push);
        NODE.local.pass(Duration.ofMillis(40));

        assertThat(drain.join().json().path("complete").asBoolean()).isTrue();
        assertThat(drain.join().json().path("watchers").asInt()).isOne();
    }
}
