package io.rollcall.server.protocol.eureka.servers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.server.node.LocalNode;
import io.rollcall.server.node.VirtualTime;
import io.rollcall.testkit.InstanceBody;
import io.rollcall.testkit.Instances;
import java.util.HashMap;
import java.util.Map;

/** A Rollcall node that replicates with Eureka servers. */
final class NodeBeside extends LocalNode {
    static final long DIRTY = 1_763_800_000_000L;

    NodeBeside(VirtualTime time, String name, String eurekaPeers, Map<String, String> more) {
        super(with(settings(name, eurekaPeers, more)).on(time));
    }

    NodeBeside(VirtualTime time, String name, String eurekaPeers) {
        this(time, name, eurekaPeers, Map.of());
    }

    private static Map<String, String> settings(String name, String eurekaPeers, Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(
                Map.of("name", name, "eureka-peers", eurekaPeers, "eureka-peers-delay", "20ms", "sync.timeout", "2s"));
        settings.putAll(more);
        return settings;
    }

    static Instance instance(String id) {
        return Instances.up("ORDERS", id).withLastDirtyTimestamp(DIRTY);
    }

    /** Registers through the Eureka API. */
    @Override
    public InstanceKey register(Instance instance) {
        post("/eureka/apps/ORDERS", InstanceBody.of(instance)).expect(204);
        return instance.key();
    }

    int renew(String id) {
        return put("/eureka/apps/ORDERS/" + id + "?status=UP&lastDirtyTimestamp=" + DIRTY)
                .status();
    }

    /** Returns the instance in the native API; a missing node if there is none. */
    JsonNode told(String id) {
        for (JsonNode each : json("/api/v1/applications/ORDERS").path("instances")) {
            if (each.path("id").asText().equals(id)) {
                return each;
            }
        }
        return MissingNode.getInstance();
    }

    boolean has(String id) {
        return !told(id).isMissingNode();
    }

    /** Returns the part of the cluster report about Eureka servers. */
    JsonNode eureka() {
        return json("/api/v1/cluster").path("eureka");
    }

    JsonNode peer() {
        return eureka().path("peers").path(0);
    }

    boolean isReady() {
        return get("/health/ready").status() == 200;
    }
}
