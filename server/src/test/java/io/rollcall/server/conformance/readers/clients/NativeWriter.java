package io.rollcall.server.conformance.readers.clients;

import io.rollcall.server.node.VirtualNode;
import io.rollcall.testkit.HttpAnswer;
import io.rollcall.testkit.JsonText;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A user of the native API. It renews its instance while that is ephemeral. */
final class NativeWriter extends InstanceWriter {

    private boolean isRegistered;
    private int seconds;

    NativeWriter(String address, NodeChoice nodes) {
        super(Kind.NATIVE, address, nodes, 30);
        isPersistent = true;
    }

    @Override
    void send() {
        isRegistered = succeeds("PUT", nextBody().json());
        if (isRegistered) {
            listener.registered(claim);
        }
    }

    @Override
    public void tick() {
        if (!isRegistered || (!isPersistent && ++seconds % RENEWAL_SECONDS == 0 && renew() == 404)) {
            send();
        }
    }

    private int renew() {
        String json = JsonText.write(Map.of(
                "renewals", List.of(Map.of("app", "ORDERS", "id", id(), "lastDirtyTimestamp", lastDirtyTimestamp()))));
        int status = nodes.write(node -> node.port, "POST /api/v1/renewals", json)
                .map(answer -> answer.expect(200).json().at("/results/0/status").asInt())
                .orElse(503);
        if (status != 503) {
            listener.renewed(status == 200);
        }
        return status;
    }

    @Override
    boolean deregister() {
        return succeeds("DELETE", "");
    }

    private boolean succeeds(String method, String json) {
        return nodes.write(node -> node.port, method + " " + path() + "?ephemeral=" + !isPersistent, json)
                .filter(HttpAnswer::isGood)
                .isPresent();
    }

    @Override
    public Optional<VirtualNode> node() {
        return isPersistent ? Optional.empty() : super.node();
    }
}
