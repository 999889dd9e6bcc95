package io.rollcall.server.outages;

import com.fasterxml.jackson.databind.JsonNode;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.LeaseTerms;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.registry.Caller;
import io.rollcall.server.registry.Change;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.Instances;
import java.time.Duration;
import java.util.List;

/** Actions and queries on a node for the tests of verdicts. Most of them use the application ORDERS. */
record Scene(LocalNode node) {
    static final String NONE = "no verdict";

    /** Registers an instance that outlives the test without renewals. */
    InstanceKey run(String id, InstanceStatus status) {
        return node.register(lasting("ORDERS", id).withStatus(status));
    }

    Instance lasting(String app, String id) {
        return Instances.up(app, id).withLease(new LeaseTerms(30, 3_000)).withLastDirtyTimestamp(node.time.millis());
    }

    /** Registers an instance, and waits until it has expired. */
    void crash(Instance instance) {
        InstanceKey key = node.register(instance.withLease(new LeaseTerms(1, 3)));
        node.time.passUntil(() -> node.registry.registered(key) == null);
        pass(2);
    }

    void crash(String id) {
        crash(lasting("ORDERS", id));
    }

    void disconnect(InstanceKey key) {
        node.registry.apply(
                new Change.Disconnect(key, node.stored(key).encoded().lastDirtyTimestamp()), Caller.NODE);
    }

    /** Sends a look-up as a caller, and lets a review pass. */
    void ask(String path, String... headers) {
        node.get(path, headers);
        pass(13);
    }

    void ask() {
        ask("/eureka/apps/ORDERS");
    }

    void pass(int seconds) {
        node.pass(Duration.ofSeconds(seconds));
    }

    String verdict() {
        return verdict("");
    }

    String verdict(String prefix) {
        HttpAnswer answer = node.get(prefix + "/api/v1/applications/orders/verdict");
        return answer.status() == 404
                ? NONE
                : answer.expect(200).json().path("verdict").asText();
    }

    JsonNode document() {
        return node.json("/api/v1/applications/orders/verdict");
    }

    List<String> series(String... headers) {
        return node.get("/metrics", headers)
                .expect(200)
                .text()
                .lines()
                .filter(line -> line.startsWith("registry_application_"))
                .toList();
    }
}
