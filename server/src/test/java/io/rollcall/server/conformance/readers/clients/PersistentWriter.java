package io.rollcall.server.conformance.readers.clients;

import io.rollcall.server.node.VirtualNode;
import io.rollcall.testkit.HttpAnswer;
import java.util.Optional;

/** A script that keeps a persistent entry through the native API. */
final class PersistentWriter extends InstanceWriter {
    private boolean isRegistered;

    PersistentWriter(String address, NodeChoice nodes) {
        super(Kind.PERSISTENT, address, nodes, DAY_SECONDS);
    }

    @Override
    void send() {
        isRegistered = succeeds("PUT", body().json());
    }

    @Override
    public void tick() {
        if (!isRegistered) {
            send();
        }
    }

    @Override
    boolean deregister() {
        return succeeds("DELETE", "");
    }

    private boolean succeeds(String method, String json) {
        return nodes.write(node -> node.port, method + " " + path() + "?ephemeral=false", json)
                .filter(HttpAnswer::isGood)
                .isPresent();
    }

    @Override
    public Optional<VirtualNode> node() {
        return Optional.empty();
    }
}
