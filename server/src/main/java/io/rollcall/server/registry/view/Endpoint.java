package io.rollcall.server.registry.view;

import io.rollcall.client.model.Instance;
import io.rollcall.client.model.InstanceKey;
import io.rollcall.client.model.InstanceStatus;
import io.rollcall.client.model.Port;
import io.rollcall.client.wire.Namespace;
import io.rollcall.replication.replica.state.LiveInstance;
import java.util.Map;

/**
 * An instance in parsed form, for protocols that do not send Eureka's documents.
 *
 * @param key the stored key, which includes the namespace; answers use {@link #application} and {@link #id}
 * @param address what the instance registered as its IP address; not validated
 * @param status the effective status, including overrides and health checks
 */
public record Endpoint(
        InstanceKey key,
        String address,
        String hostName,
        Port port,
        Port securePort,
        InstanceStatus status,
        Map<String, String> metadata,
        boolean ephemeral) {

    public static Endpoint of(LiveInstance shown) {
        Instance instance = shown.encoded().instance();
        return new Endpoint(
                shown.key(),
                instance.ipAddr(),
                instance.hostName(),
                instance.port(),
                instance.securePort(),
                shown.status(),
                instance.metadata(),
                !shown.lease().isPermanent());
    }

    /** The application's name in upper case, without the namespace. */
    public String application() {
        return Namespace.shown(key.app());
    }

    public String id() {
        return key.id();
    }

    /** The approximate heap of this endpoint, with two bytes for each character. */
    long bytes() {
        long bytes = 350 + 2L * (address.length() + hostName.length());
        for (Map.Entry<String, String> pair : metadata.entrySet()) {
            bytes += 130 + 2L * (pair.getKey().length() + pair.getValue().length());
        }
        return bytes;
    }
}
