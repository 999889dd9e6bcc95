package io.rollcall.server.conformance.readers.clients;

import io.rollcall.server.node.LocalNode;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.InstanceBody;
import java.util.Map;

/** A Eureka client. It registers again when a renewal gets 404. */
final class EurekaWriter extends InstanceWriter {
    private final int renewalSeconds;
    private long lastDirtyTimestamp;
    private boolean isRegistered;
    private int seconds;

    EurekaWriter(Kind kind, String address, NodeChoice nodes, int renewalSeconds, int leaseSeconds) {
        super(kind, address, nodes, leaseSeconds);
        this.renewalSeconds = renewalSeconds;
    }

    @Override
    void send() {
        lastDirtyTimestamp = Math.max(
                lastDirtyTimestamp + 1,
                LocalNode.START.plusSeconds(nodes.cluster.second()).toEpochMilli());
        InstanceBody body = body().with("lastDirtyTimestamp", lastDirtyTimestamp)
                .with("leaseInfo", Map.of("renewalIntervalInSecs", 10, "durationInSecs", leaseSeconds));
        isRegistered = status("POST /eureka/apps/ORDERS", body.json()) == 204;
    }

    @Override
    public void tick() {
        if (!isRegistered || (++seconds % renewalSeconds == 0 && renew() == 404)) {
            send();
        }
    }

    private int renew() {
        return status("PUT /eureka/apps/ORDERS/" + id() + "?status=UP&lastDirtyTimestamp=" + lastDirtyTimestamp, "");
    }

    @Override
    boolean deregister() {
        return status("DELETE /eureka/apps/ORDERS/" + id(), "") == 200;
    }

    /** Returns 0 if no node answers. */
    private int status(String line, String json) {
        return nodes.write(node -> node.port, line, json)
                .map(HttpAnswer::status)
                .orElse(0);
    }
}
